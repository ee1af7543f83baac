package dev.handoff.commands.init;

import java.util.List;
import java.util.stream.Stream;

/** The servers that {@code init} recognises by their unit, and how it has each one checked. */
enum KnownServer {
  HAPROXY(
      List.of("haproxy"),
      "",
      "2s",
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
  /** No request is known that these answer themselves in every configuration. */
  OTHER_PROXY(
      List.of("envoy", "traefik", "caddy", "varnish", "squid", "pgbouncer"),
      "",
      "5s",
      KnownServer.CONNECT),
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
      monitor: {tcp: {server: PORT, expect: '^220'}, interval: 5s}
      """),
  MYSQL(
      List.of("mariadb", "mysql", "mysqld"),
      "3306",
      "",
      """
      # The server must send its first packet, so a hang fails the check. 'Too many connections' does not.
      monitor: {tcp: {server: PORT, expect: '^...\\x00'}, interval: 5s}
      """),
  OTHER(List.of(), "", "", KnownServer.CONNECT);

  private static final String CONNECT =
      """
      # A connect misses a hang, because the kernel accepts it for a frozen server. If you can, use an http check
      # that the server answers itself, or 'expect' for a greeting. A check of its backends fails on all nodes at once.
      monitor: {tcp: PORT, interval: 2s}
      """;

  private static final String UNCHECKED =
      """
      # Only the unit's state is checked, which misses a hang. Add a check that the server answers itself.
      # monitor: {http: "http://127.0.0.1/health", interval: 2s}
      """;

  @SuppressWarnings("ImmutableEnumChecker") // made by List.of
  private final List<String> units;

  private final String usualPort;
  private final String stopTimeout;
  private final String monitor;

  /**
   * Creates a server.
   *
   * @param usualPort empty if there is none, or the check needs none
   * @param stopTimeout empty to keep the default, for a server that an early kill could damage
   */
  KnownServer(List<String> units, String usualPort, String stopTimeout, String monitor) {
    this.units = units;
    this.usualPort = usualPort;
    this.stopTimeout = stopTimeout;
    this.monitor = monitor;
  }

  /** Returns the server of a unit, whose name may end with {@code .service}. */
  static KnownServer of(String unit) {
    String name = unit.replaceFirst("\\.service$", "");
    return Stream.of(values())
        .filter(server -> server.units.contains(name))
        .findFirst()
        .orElse(OTHER);
  }

  /** Returns whether the server keeps no state of its own, and so can run on all nodes at once. */
  boolean isStateless() {
    return switch (this) {
      case HAPROXY, NGINX, UNBOUND, OTHER_PROXY -> true;
      // Apache often runs the application itself, with its sessions and uploads.
      case APACHE, POSTFIX, MYSQL, OTHER -> false;
    };
  }

  /** Returns whether the server's check only opens a connection, and expects no answer. */
  boolean isOnlyConnectedTo() {
    return monitor.equals(CONNECT);
  }

  boolean needsPort() {
    return monitor.contains("PORT");
  }

  /** Returns the port that is checked unless the user names one; empty: none. */
  String usualPort() {
    return usualPort;
  }

  /**
   * Returns the service's keys that follow its type and unit.
   *
   * @param port empty if it is not known
   */
  String yaml(String port, boolean mayRunEverywhere) {
    String check = needsPort() && port.isEmpty() ? UNCHECKED : monitor.replace("PORT", port);
    String stop =
        !stopTimeout.isEmpty()
            ? "# A server that hangs is killed after this time.\nstop-timeout: %s\n"
                .formatted(stopTimeout)
            : "";
    String runs =
        "# Run the service on all nodes. By default, it is stopped on the backup.\n"
            + (mayRunEverywhere && isStateless()
                ? """
                runs: everywhere
                # Fail over on the first failure. The service is restarted, and can take over again after being healthy for a minute.
                migration-threshold: 1
                """
                : "# runs: everywhere\n");
    return check + stop + runs;
  }
}
