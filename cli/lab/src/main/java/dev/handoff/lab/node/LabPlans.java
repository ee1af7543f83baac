package dev.handoff.lab.node;

import dev.handoff.events.Plan;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.events.text.Secrets;
import java.io.File;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.ToIntBiFunction;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adapts a node's plan so that an ordinary spec runs on one machine.
 *
 * <ul>
 *   <li>A service's port becomes a per-node port in its command, environment and loopback checks.
 *   <li>Probes of other machines go to the node's {@link Gateways gateway}.
 *   <li>The {@link DemoServer} replaces all systemd units, OCF agents and custom commands. It also
 *       replaces programs that are not installed, and some external services.
 *   <li>A variable that refers to a secret file gets a placeholder, because only real nodes have
 *       such files.
 *   <li>An idle process stands in for an address on a network interface.
 * </ul>
 */
public final class LabPlans {

  private static final String SECRET_PLACEHOLDER = "lab-placeholder";

  private final NodePorts ports;
  private final List<String> demoServerCommand;
  private final BiFunction<String, String, Path> faultFile;
  private final ToIntFunction<String> gatewayPorts;
  private final ToIntBiFunction<String, String> databasePorts;

  /**
   * Creates the adapter.
   *
   * @param demoServerCommand the command line that starts a {@link DemoServer}
   * @param faultFile returns the file with a service's injected HTTP status, given the node and the
   *     service
   * @param gatewayPorts the port of each node's gateway
   * @param databasePorts the port of a {@linkplain DemoDatabases database}, by group and node
   */
  public LabPlans(
      NodePorts ports,
      List<String> demoServerCommand,
      BiFunction<String, String, Path> faultFile,
      ToIntFunction<String> gatewayPorts,
      ToIntBiFunction<String, String> databasePorts) {
    this.databasePorts = databasePorts;
    this.ports = ports;
    this.demoServerCommand = List.copyOf(demoServerCommand);
    this.faultFile = faultFile;
    this.gatewayPorts = gatewayPorts;
  }

  /** Returns the plan adapted to the lab. */
  public Plan adapt(Plan plan) {
    return plan.withGroupsAndProbes(
        plan.groups().stream().map(group -> adaptGroup(group, plan.node())).toList(),
        plan.probes().stream().map(probe -> adaptProbe(probe, plan.node())).toList());
  }

  /**
   * Returns a version of the probe that can run in the lab. For example, ping and remote TCP probes
   * are redirected to the node's simulated gateway.
   */
  private Probe adaptProbe(Probe probe, String node) {
    Probe.Endpoint gateway = new Probe.Endpoint("127.0.0.1", gatewayPorts.applyAsInt(node));
    return switch (probe) {
      case Probe.Ping ping ->
          new Probe.Tcp(
              ping.name(),
              Collections.nCopies(ping.hosts().size(), gateway),
              ping.multiplier(),
              ping.timing());
      case Probe.Tcp tcp ->
          new Probe.Tcp(
              tcp.name(),
              tcp.endpoints().stream()
                  .map(e -> NodePorts.isLoopback(e.host()) ? e : gateway)
                  .toList(),
              tcp.multiplier(),
              tcp.timing());
      case Probe.Command check when isCheckScript(check) ->
          new Probe.Command(check.name(), List.of("echo", "1"), check.timing(), null, false);
      case Probe.Primary primary ->
          new Probe.Primary(
              primary.group(),
              Check.Http.ofUrl(
                  "http://127.0.0.1:" + databasePorts.applyAsInt(primary.group(), node) + "/"),
              primary.timing());
      case Probe.Command _, Probe.Disk _, Probe.Load _ -> probe;
    };
  }

  private GroupSpec adaptGroup(GroupSpec group, String node) {
    List<Resource> resources = new ArrayList<>();
    for (Resource resource : group.resources()) {
      resources.add(
          switch (resource) {
            case Service service -> adaptService(service, node);
            case Address address -> adaptAddress(address);
          });
    }
    // Remove the outside check, because it cannot work in the lab: all nodes share one IP address,
    // and the spec's private IPs do not exist.
    return group.withResources(resources).withOutside(null);
  }

  /**
   * Returns an idle process in place of an address that must be configured on the node's network
   * interface, because lab nodes have no interface of their own. Other addresses are returned
   * unchanged.
   */
  private static Resource adaptAddress(Address address) {
    return address
        .interfaceService()
        .<Resource>map(LabPlans::replaceWithIdleProcess)
        .orElse(address);
  }

  private static Service replaceWithIdleProcess(Service addressService) {
    String labPid = Long.toString(ProcessHandle.current().pid());
    boolean linux = System.getProperty("os.name").equals("Linux");
    List<String> command =
        linux
            ? List.of("tail", "--pid=" + labPid, "-f", "/dev/null")
            : List.of("tail", "-f", "/dev/null");
    return new Service(
        addressService.name(),
        new ServiceType.Supervised(command, Map.of(), null),
        addressService.monitors(),
        addressService.startTimeout(),
        addressService.stopTimeout(),
        addressService.runs(),
        null,
        List.of());
  }

  private Service adaptService(Service service, String node) {
    if (service.kind() instanceof ServiceType.External && !isSimulated(service)) {
      return service;
    }
    int specPort = NodePorts.findSpecPort(service).orElse(0);
    int labPort = ports.portOf(node, service.name());
    ServiceType kind = adaptServiceType(service, node, specPort, labPort);
    boolean typeChanged = !kind.getClass().equals(service.kind().getClass());
    List<Monitor> monitors =
        service.monitors().stream()
            .map(m ->
                m.withCheck(
                    adaptCheck(m.check(), specPort, labPort, typeChanged, isSimulated(service))))
            .toList();
    return new Service(
        service.name(),
        kind,
        monitors,
        service.startTimeout(),
        service.stopTimeout(),
        service.runs(),
        labPort,
        typeChanged ? List.of() : service.backupCheck());
  }

  /**
   * Returns one line for the user about each service or probe that the lab replaces with a
   * simulation.
   */
  public static List<String> describeSubstitutions(ClusterSpec spec) {
    List<String> lines = new ArrayList<>();
    for (GroupSpec group : spec.groups()) {
      for (Service service : group.services()) {
        if (service.kind() instanceof ServiceType.InterfaceAddress) {
          lines.add("A lab process simulates " + service.name() + " on the interface of a node.");
        } else if (isSimulated(service) && !isDemoServer(service)) {
          lines.add("A demo web server replaces " + service.name() + " on each node.");
        } else if (!isSimulated(service) && service.kind() instanceof ServiceType.Supervised real) {
          new TreeMap<>(real.environment())
              .forEach((name, value) -> {
                if (Secrets.refersToFile(name, value)) {
                  lines.add(
                      "%s gets %s=%s; its secret file is not read."
                          .formatted(service.name(), name, SECRET_PLACEHOLDER));
                }
              });
        }
      }
    }
    for (Probe probe : spec.probes()) {
      if (probe instanceof Probe.Ping || probe instanceof Probe.Tcp) {
        lines.add("Probe " + probe.name() + " checks a simulated gateway, one for each node.");
      } else if (probe instanceof Probe.Primary primary) {
        lines.add(
            "%1$s follows a simulated database; 'elect %1$s NODE' changes its primary."
                .formatted(primary.group()));
      } else if (probe instanceof Probe.Command check && isCheckScript(check)) {
        lines.add("Probe " + probe.name() + " always passes; its check is not run.");
      }
    }
    return lines.stream().distinct().toList();
  }

  /**
   * Returns whether the probe is a check script whose exit code is its result, such as one imported
   * from keepalived. The lab does not run these scripts, because they need a real node and may
   * restart services when they fail.
   */
  private static boolean isCheckScript(Probe.Command probe) {
    return Probe.Command.publishesExitCode(probe);
  }

  private static boolean isDemoServer(Service service) {
    return service.kind() instanceof ServiceType.Supervised supervised
        && supervised.command().getFirst().equals(DemoServer.COMMAND);
  }

  /** Returns whether the demo server replaces this service on this machine. */
  public static boolean isSimulated(Service service) {
    return switch (service.kind()) {
      case ServiceType.Supervised supervised -> !isInstalled(supervised.command().getFirst());
      case ServiceType.Systemd _, ServiceType.Ocf _, ServiceType.Command _ -> true;
      case ServiceType.InterfaceAddress _ -> false;
      // Simulate an external service that runs everywhere and has no HTTP or TCP check, because its
      // checks need processes and files that exist only on a real node.
      case ServiceType.External _ ->
          service.runs() == Service.Runs.EVERYWHERE
              && service.monitors().stream()
                  .noneMatch(
                      m -> m.check() instanceof Check.Http || m.check() instanceof Check.Tcp);
    };
  }

  private ServiceType adaptServiceType(Service service, String node, int specPort, int labPort) {
    Map<String, String> environment = new TreeMap<>();
    environment.put(DemoServer.NODE_ENV, node);
    environment.put(DemoServer.PORT_ENV, Integer.toString(labPort));
    environment.put(DemoServer.FAULT_FILE_ENV, faultFile.apply(node, service.name()).toString());
    environment.put(DemoServer.LAB_PID_ENV, Long.toString(ProcessHandle.current().pid()));
    if (service.kind() instanceof ServiceType.Supervised real
        && isInstalled(real.command().getFirst())) {
      real.environment()
          .forEach((name, value) ->
              environment.put(
                  name,
                  Secrets.refersToFile(name, value)
                      ? SECRET_PLACEHOLDER
                      : replacePort(value, specPort, labPort)));
      return new ServiceType.Supervised(
          real.command().stream().map(word -> replacePort(word, specPort, labPort)).toList(),
          environment,
          real.directory());
    }
    return new ServiceType.Supervised(demoServerCommand, environment, null);
  }

  private static Check adaptCheck(
      Check check, int specPort, int labPort, boolean typeChanged, boolean usesDemoServer) {
    // Redirect checks of the service's port to the port that the lab assigned. If the demo server
    // replaces the service, redirect checks of any loopback port, because the demo server stands in
    // for all of them.
    boolean redirected =
        NodePorts.loopbackPort(check).filter(p -> usesDemoServer || p == specPort).isPresent();
    return switch (check) {
      case Check.Http http when redirected ->
          // If the lab changed the service's type, keep only the check's URL, because only the real
          // service can meet the check's other conditions.
          typeChanged
              ? Check.Http.ofUrl(withPort(http.url(), labPort))
              : http.withUrl(withPort(http.url(), labPort));
      case Check.Tcp tcp when redirected ->
          typeChanged
              ? Check.Tcp.connectOnly(tcp.host(), labPort)
              : tcp.withEndpoint(tcp.host(), labPort);
      case Check.AnyOf any ->
          new Check.AnyOf(
              any.checks().stream()
                  .map(one -> adaptCheck(one, specPort, labPort, typeChanged, usesDemoServer))
                  .toList());
      case Check.Command command when !typeChanged ->
          new Check.Command(
              command.command().stream()
                  .map(word -> replacePort(word, specPort, labPort))
                  .toList());
      case Check.Command _ -> new Check.Own();
      case Check.PidFile _, Check.Processes _, Check.Haproxy _ ->
          typeChanged ? new Check.Own() : check;
      // If the lab changed the service's type, replace UDP and DNS checks with the built-in check,
      // because the demo server speaks only HTTP.
      case Check.Udp _, Check.Dns _ when typeChanged -> new Check.Own();
      case Check.Udp udp when redirected ->
          new Check.Udp(udp.host(), labPort, udp.send(), udp.expect());
      case Check.Dns dns when redirected ->
          new Check.Dns(dns.host(), labPort, dns.name(), dns.recordType(), dns.answer());
      case Check.Http _, Check.Tcp _, Check.Udp _, Check.Dns _, Check.Own _ -> check;
    };
  }

  private static String withPort(String url, int port) {
    URI uri = URI.create(url);
    String rest =
        url.substring(url.indexOf(uri.getRawAuthority()) + uri.getRawAuthority().length());
    return uri.getScheme() + "://" + uri.getHost() + ":" + port + rest;
  }

  /**
   * Returns the text with one port number replaced by another, except where the digits are part of
   * a longer number or an IP address. If {@code oldPort} is 0, the text is unchanged.
   */
  private static String replacePort(String text, int oldPort, int newPort) {
    return oldPort == 0
        ? text
        : Pattern.compile("(?<![0-9.])" + oldPort + "(?![0-9.])")
            .matcher(text)
            .replaceAll(Matcher.quoteReplacement(Integer.toString(newPort)));
  }

  private static boolean isInstalled(String program) {
    if (program.contains(File.separator)) {
      return Files.isExecutable(Path.of(program));
    }
    for (String directory :
        System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
      if (!directory.isEmpty() && Files.isExecutable(Path.of(directory, program))) {
        return true;
      }
    }
    return false;
  }
}
