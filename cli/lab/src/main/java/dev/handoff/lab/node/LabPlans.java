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
 *   <li>The {@link DemoServer} replaces systemd units, OCF agents, commands and programs that are
 *       not installed.
 *   <li>A process replaces an interface address.
 * </ul>
 */
public final class LabPlans {

  private final NodePorts ports;
  private final List<String> demoServer;
  private final BiFunction<String, String, Path> faultFile;
  private final ToIntFunction<String> gateways;
  private final ToIntBiFunction<String, String> databases;

  /**
   * Creates the adapter.
   *
   * @param demoServer the command line that starts a {@link DemoServer}
   * @param faultFile where a service's fault is kept, by node and resource
   * @param gateways the port of each node's gateway
   * @param databases the port of a {@linkplain DemoDatabases database}, by group and node
   */
  public LabPlans(
      NodePorts ports,
      List<String> demoServer,
      BiFunction<String, String, Path> faultFile,
      ToIntFunction<String> gateways,
      ToIntBiFunction<String, String> databases) {
    this.databases = databases;
    this.ports = ports;
    this.demoServer = List.copyOf(demoServer);
    this.faultFile = faultFile;
    this.gateways = gateways;
  }

  /** Returns the plan adapted to the lab. */
  public Plan adapt(Plan plan) {
    return plan.with(
        plan.groups().stream().map(group -> adapt(group, plan.node())).toList(),
        plan.probes().stream().map(probe -> adapt(probe, plan.node())).toList());
  }

  /** Redirects ping and remote TCP probes to the gateway. */
  private Probe adapt(Probe probe, String node) {
    Probe.Endpoint gateway = new Probe.Endpoint("127.0.0.1", gateways.applyAsInt(node));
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
      case Probe.Command check when isCheck(check) ->
          new Probe.Command(check.name(), List.of("echo", "1"), check.timing(), null, false);
      case Probe.Primary primary ->
          new Probe.Primary(
              primary.group(),
              Check.Http.ofUrl(
                  "http://127.0.0.1:" + databases.applyAsInt(primary.group(), node) + "/"),
              primary.timing());
      case Probe.Command _, Probe.Disk _, Probe.Load _ -> probe;
    };
  }

  private GroupSpec adapt(GroupSpec group, String node) {
    List<Resource> resources = new ArrayList<>();
    for (Resource resource : group.resources()) {
      resources.add(
          switch (resource) {
            case Service service -> adapt(service, node);
            case Address address -> adapt(address);
          });
    }
    // All nodes of the lab share one address, and the private IPs of the spec do not exist.
    return group.with(resources).withOutside(null);
  }

  /** Replaces an interface address with an idle process: lab nodes have no interface. */
  private static Resource adapt(Address address) {
    return address.onMachine().<Resource>map(LabPlans::simulated).orElse(address);
  }

  private static Service simulated(Service onInterface) {
    String lab = Long.toString(ProcessHandle.current().pid());
    boolean linux = System.getProperty("os.name").equals("Linux");
    List<String> command =
        linux
            ? List.of("tail", "--pid=" + lab, "-f", "/dev/null")
            : List.of("tail", "-f", "/dev/null");
    return new Service(
        onInterface.name(),
        new ServiceType.Supervised(command, Map.of(), null),
        onInterface.monitors(),
        onInterface.startTimeout(),
        onInterface.stopTimeout(),
        onInterface.runs(),
        null,
        List.of());
  }

  private Service adapt(Service service, String node) {
    if (service.kind() instanceof ServiceType.External && !isSimulated(service)) {
      return service;
    }
    int named = NodePorts.named(service).orElse(0);
    int own = ports.of(node, service.name());
    ServiceType kind = kind(service, node, named, own);
    boolean simulated = !kind.getClass().equals(service.kind().getClass());
    List<Monitor> monitors =
        service.monitors().stream()
            .map(m -> m.withCheck(check(m.check(), named, own, simulated, isSimulated(service))))
            .toList();
    return new Service(
        service.name(),
        kind,
        monitors,
        service.startTimeout(),
        service.stopTimeout(),
        service.runs(),
        own,
        simulated ? List.of() : service.backupCheck());
  }

  /** Returns one line for each substitution. */
  public static List<String> standIns(ClusterSpec spec) {
    List<String> lines = new ArrayList<>();
    for (GroupSpec group : spec.groups()) {
      for (Service service : group.services()) {
        if (service.kind() instanceof ServiceType.InterfaceAddress) {
          lines.add("A lab process simulates " + service.name() + " on the interface of a node.");
        } else if (isSimulated(service) && !isDemoServer(service)) {
          lines.add("A demo web server replaces " + service.name() + " on each node.");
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
      } else if (probe instanceof Probe.Command check && isCheck(check)) {
        lines.add("Probe " + probe.name() + " always passes; its check is not run.");
      }
    }
    return lines.stream().distinct().toList();
  }

  /**
   * A check, such as one from keepalived, needs a real node, and may restart services when it
   * fails.
   */
  private static boolean isCheck(Probe.Command probe) {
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
      // These checks need processes and files that exist only on a real node.
      case ServiceType.External _ ->
          service.runs() == Service.Runs.EVERYWHERE
              && service.monitors().stream()
                  .noneMatch(
                      m -> m.check() instanceof Check.Http || m.check() instanceof Check.Tcp);
    };
  }

  private ServiceType kind(Service service, String node, int named, int own) {
    Map<String, String> environment = new TreeMap<>();
    environment.put(DemoServer.NODE, node);
    environment.put(DemoServer.PORT, Integer.toString(own));
    environment.put(DemoServer.FAULT, faultFile.apply(node, service.name()).toString());
    environment.put(DemoServer.LAB_PID, Long.toString(ProcessHandle.current().pid()));
    if (service.kind() instanceof ServiceType.Supervised real
        && isInstalled(real.command().getFirst())) {
      real.environment().forEach((k, v) -> environment.put(k, replaced(v, named, own)));
      return new ServiceType.Supervised(
          real.command().stream().map(word -> replaced(word, named, own)).toList(),
          environment,
          real.directory());
    }
    return new ServiceType.Supervised(demoServer, environment, null);
  }

  private static Check check(Check check, int named, int own, boolean simulated, boolean demo) {
    // The demo server answers for every loopback port that its monitors ask.
    boolean redirected = NodePorts.loopbackPort(check).filter(p -> demo || p == named).isPresent();
    return switch (check) {
      case Check.Http http when redirected ->
          // Drop the conditions that only the real service can meet.
          simulated
              ? Check.Http.ofUrl(withPort(http.url(), own))
              : http.withUrl(withPort(http.url(), own));
      case Check.Tcp tcp when redirected ->
          simulated ? Check.Tcp.connectOnly(tcp.host(), own) : tcp.withEndpoint(tcp.host(), own);
      case Check.AnyOf any ->
          new Check.AnyOf(
              any.checks().stream().map(one -> check(one, named, own, simulated, demo)).toList());
      case Check.Command command when !simulated ->
          new Check.Command(
              command.command().stream().map(word -> replaced(word, named, own)).toList());
      case Check.Command _ -> new Check.Own();
      case Check.PidFile _, Check.Processes _, Check.Haproxy _ ->
          simulated ? new Check.Own() : check;
      // The demo server speaks only HTTP.
      case Check.Udp _, Check.Dns _ when simulated -> new Check.Own();
      case Check.Udp udp when redirected ->
          new Check.Udp(udp.host(), own, udp.send(), udp.expect());
      case Check.Dns dns when redirected ->
          new Check.Dns(dns.host(), own, dns.name(), dns.recordType(), dns.answer());
      case Check.Http _, Check.Tcp _, Check.Udp _, Check.Dns _, Check.Own _ -> check;
    };
  }

  private static String withPort(String url, int port) {
    URI uri = URI.create(url);
    String rest =
        url.substring(url.indexOf(uri.getRawAuthority()) + uri.getRawAuthority().length());
    return uri.getScheme() + "://" + uri.getHost() + ":" + port + rest;
  }

  /** Replaces a number unless it is part of a longer one. */
  private static String replaced(String word, int number, int by) {
    return number == 0
        ? word
        : Pattern.compile("(?<![0-9.])" + number + "(?![0-9.])")
            .matcher(word)
            .replaceAll(Matcher.quoteReplacement(Integer.toString(by)));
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
