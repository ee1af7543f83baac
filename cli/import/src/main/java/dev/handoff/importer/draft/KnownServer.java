package dev.handoff.importer.draft;

import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The server programs that {@code init} and {@code import} recognise by their systemd unit, each
 * with its recommended monitor and timeouts. {@code SpecsMatchInitTest} checks that the recipes and
 * the README use the same settings.
 */
public enum KnownServer {
  HAPROXY(
      List.of("haproxy"),
      "",
      "500ms",
      """
      # Sends 'show info' to the stats socket to detect a hang. Dead backends, TLS and reaching maxconn do not affect this check.
      monitor: {haproxy: {}, interval: 1s}
      """),
  NGINX(
      List.of("nginx"),
      "80",
      "5s",
      """
      # nginx itself refuses this path, also on a TLS port, so a hang fails the check and a dead backend does not.
      # Full worker_connections fail it too. It needs a port that speaks HTTP, without the PROXY protocol.
      monitor: {http: {url: "http://127.0.0.1:PORT/%00", status: 400}, interval: 1s}
      """),
  UNBOUND(
      List.of("unbound"),
      "53",
      "5s",
      """
      # Unbound answers this name itself, so a hang fails the check and a dead upstream server does not.
      monitor: {dns: {server: PORT, name: localhost}, interval: 1s}
      """),
  /**
   * Proxies that get only a TCP connect check, because we know of no request that they answer
   * without a backend in every configuration.
   */
  OTHER_PROXY(
      List.of("envoy", "traefik", "caddy", "varnish", "squid", "pgbouncer"),
      "",
      "5s",
      KnownServer.TCP_CONNECT_MONITOR_YAML),
  APACHE(
      List.of("apache2", "httpd"),
      "80",
      "10s",
      """
      # Apache itself refuses this path, also on a TLS port, so a hang fails the check and a dead backend does not.
      # At MaxRequestWorkers the check waits in the queue with the clients, so it gets one long attempt.
      monitor: {http: {url: "http://127.0.0.1:PORT/%00", status: 400-499}, interval: 5s, timeout: 30s, fall: 1}
      """),
  POSTFIX(
      List.of("postfix", "postfix@-"),
      "25",
      "",
      """
      # Postfix must greet, so a hang fails the check. So does a full process limit. It needs a port without implicit TLS.
      monitor: {tcp: {server: PORT, expect: '^220'}, interval: 2s}
      """),
  MYSQL(
      List.of(KnownDatabase.MYSQL_UNITS),
      "3306",
      "",
      """
      # The server must send its first packet, so a hang fails the check. 'Too many connections' does not.
      monitor: {tcp: {server: PORT, expect: '^...\\x00'}, interval: 5s}
      """),
  POSTGRESQL(
      List.of(KnownDatabase.POSTGRESQL_UNITS),
      "5432",
      "",
      """
      # PostgreSQL must accept connections, so a hang or a recovery fails the check. 'Too many clients' does not.
      monitor: {command: [/usr/bin/pg_isready, -h, 127.0.0.1, -p, "PORT"], interval: 5s}
      """),
  OTHER(List.of(), "", "", KnownServer.TCP_CONNECT_MONITOR_YAML);

  /** The shortest stop timeout for a server that runs only on the owner. */
  public static final String MIN_EXCLUSIVE_STOP_TIMEOUT = "2s";

  private static final Pattern POSTGRESQL_RPM_UNIT =
      Pattern.compile("postgresql-([0-9]+)(\\.service)?");

  private static final String TCP_CONNECT_MONITOR_YAML =
      """
      # A connect misses a hang, because the kernel accepts it for a frozen server. If you can, use an http check
      # that the server answers itself, or 'expect' for a greeting. A check of its backends fails on all nodes at once.
      monitor: {tcp: PORT, interval: 2s}
      """;

  private static final String NO_MONITOR_YAML =
      """
      # Only the unit's state is checked, which misses a hang. Add a check that the server answers itself.
      # monitor: {http: "http://127.0.0.1/health", interval: 2s}
      """;

  @SuppressWarnings("ImmutableEnumChecker") // The list comes from List.of, so it is immutable.
  private final List<String> units;

  private final String usualPort;
  private final String stopTimeout;
  private final String monitorYaml;

  /**
   * Defines the settings of a known server.
   *
   * @param units regular expressions that match the names of the server's units
   * @param usualPort the server's default port, or an empty string if it has none or the check
   *     needs no port
   * @param stopTimeout the value of {@code stop-timeout}. It is empty for a server that an early
   *     kill could damage, so that Handoff's default applies
   */
  KnownServer(List<String> units, String usualPort, String stopTimeout, String monitorYaml) {
    this.units = units;
    this.usualPort = usualPort;
    this.stopTimeout = stopTimeout;
    this.monitorYaml = monitorYaml;
  }

  /**
   * Returns the server that a systemd unit runs, or {@link #OTHER} if the unit is unknown. The
   * suffix {@code .service} is optional.
   */
  public static KnownServer forUnit(String unit) {
    String name = unit.replaceFirst("\\.service$", "");
    return Stream.of(values())
        .filter(server -> server.units.stream().anyMatch(name::matches))
        .findFirst()
        .orElse(OTHER);
  }

  /**
   * Returns a message that recommends a monitor that detects hangs, if the service only checks that
   * a known server's unit or process is running. Otherwise returns empty.
   */
  static Optional<String> suggestCheck(Service service) {
    String name = service.kind() instanceof ServiceType.Systemd(String unit) ? unit : "";
    for (Monitor serviceMonitor : service.monitors()) {
      if (serviceMonitor.check() instanceof Monitor.Check.Processes processes) {
        name = processes.name();
      } else if (!(serviceMonitor.check() instanceof Monitor.Check.Own)) {
        return Optional.empty();
      }
    }
    KnownServer server = forUnit(name);
    if (server.hasConnectOnlyCheck()) {
      return Optional.empty();
    }
    String check = server.monitorYamlFor(name, server.usualPort).lines().toList().getLast();
    String stop =
        server
            .stopTimeout(service.runs() == Service.Runs.EVERYWHERE)
            .filter(_ -> service.kind() instanceof ServiceType.Systemd)
            .map(timeout -> " and 'stop-timeout: " + timeout + "'")
            .orElse("");
    return Optional.of(
        "a hang of %s goes unnoticed; to handle one, use '%s'%s".formatted(name, check, stop));
  }

  /**
   * Returns whether the server can run on all nodes at once, because its instances share no state.
   */
  public boolean runsEverywhere() {
    return switch (this) {
      case HAPROXY, NGINX, UNBOUND, OTHER_PROXY, POSTFIX -> true;
      // Run Apache only on the owner, because it often hosts the application itself, with state
      // such as sessions and uploads.
      case APACHE, MYSQL, POSTGRESQL, OTHER -> false;
    };
  }

  /** Returns advice on how to let the server start on a node that does not have the floating IP. */
  public String describeBindRemedy() {
    return switch (this) {
      case HAPROXY -> "add 'transparent' to that 'bind' line";
      case UNBOUND -> "set 'ip-freebind: yes'";
      case POSTFIX -> "set 'inet_interfaces = all'";
      case NGINX, OTHER_PROXY, APACHE, MYSQL, POSTGRESQL, OTHER -> "let it listen on all addresses";
    };
  }

  /**
   * Returns the value of {@code start-timeout}, or empty to keep the default. A server without data
   * to recover starts quickly, so a longer timeout would only delay the failover.
   */
  public Optional<String> startTimeout() {
    return runsEverywhere() ? Optional.of("20s") : Optional.empty();
  }

  /**
   * Returns the value of {@code stop-timeout}, or empty to keep the default.
   *
   * @param everywhere whether the service runs on all nodes. A service that runs only on the owner
   *     needs a timeout that suffices on a busy node, because the failover is blocked if the
   *     service is still running after the timeout and the kill.
   */
  public Optional<String> stopTimeout(boolean everywhere) {
    return Optional.of(this == HAPROXY && !everywhere ? MIN_EXCLUSIVE_STOP_TIMEOUT : stopTimeout)
        .filter(timeout -> !timeout.isEmpty());
  }

  /** Returns whether the server's check only opens a connection, and expects no answer. */
  public boolean hasConnectOnlyCheck() {
    return monitorYaml.equals(TCP_CONNECT_MONITOR_YAML);
  }

  /** Returns whether the server's check connects to a port. */
  public boolean needsPort() {
    return monitorYaml.contains("PORT");
  }

  /**
   * Returns the port to check if the user specifies none, or an empty string if the server has no
   * default port.
   */
  public String usualPort() {
    return usualPort;
  }

  /**
   * Returns the YAML for the service's monitor, timeouts and {@code runs} setting, to be written
   * after its type and unit.
   *
   * @param port the port to check, or an empty string if the port is unknown
   */
  public String serviceSettingsYaml(String unit, String port) {
    String check = needsPort() && port.isEmpty() ? NO_MONITOR_YAML : monitorYamlFor(unit, port);
    String start =
        startTimeout()
            .map("# A start that takes longer counts as failed.\nstart-timeout: %s\n"::formatted)
            .orElse("");
    String stop =
        !stopTimeout.isEmpty()
            ? "# A server that hangs is killed after this time.\nstop-timeout: %s\n"
                .formatted(stopTimeout)
            : "";
    String runs =
        "# Run the service on all nodes. By default, it is stopped on the backup.\n"
            + (runsEverywhere()
                ? """
                runs: everywhere
                # Fail over on the first failure. The service is restarted, and can take over again after being healthy for a minute.
                migration-threshold: 1
                """
                : "# runs: everywhere\n");
    // Do not suggest a second copy of something that writes data.
    boolean holdsData = ImportedProtection.isStorage(unit) || KnownDatabase.isDatabase(unit);
    return check + start + stop + (holdsData ? "" : runs);
  }

  /**
   * Returns the monitor's YAML for a unit and a port. Distributions install {@code pg_isready} in
   * /usr/bin, but the PostgreSQL project's own RPMs, whose units are named like {@code
   * postgresql-17}, install it only in that version's directory.
   */
  private String monitorYamlFor(String unit, String port) {
    Matcher rpm = POSTGRESQL_RPM_UNIT.matcher(unit);
    String yaml = monitorYaml.replace("PORT", port);
    return rpm.matches() ? yaml.replace("/usr/bin/", "/usr/pgsql-" + rpm.group(1) + "/bin/") : yaml;
  }
}
