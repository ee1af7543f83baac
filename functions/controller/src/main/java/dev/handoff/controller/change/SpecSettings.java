package dev.handoff.controller.change;

import dev.handoff.events.rule.RuleText;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterOption;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.ResourceOptions;
import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.events.text.Kebab;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Lists the {@link Settings} of a stored spec, with the defaults filled in. */
final class SpecSettings {

  private SpecSettings() {}

  static Settings of(ClusterSpec spec) {
    Settings out = new Settings();
    addClusterKeys(spec, out);
    for (NodeSpec node : spec.nodes()) {
      Settings part = out.addPart("nodes", node.name());
      part.add("instance", node.instance());
      part.add("interface", node.networkInterface());
      part.addFreeTexts("attributes", node.attributes());
    }
    for (PoolSpec pool : spec.pools()) {
      out.addPart("pools", pool.name()).add("auto-scaling-group", pool.autoScalingGroup());
    }
    Map<String, Settings> groups = new HashMap<>();
    for (GroupSpec group : spec.groups()) {
      Settings part = out.addPart("groups", group.name());
      groups.put(group.name(), part);
      addGroup(group, part);
    }
    for (Probe probe : spec.probes()) {
      if (probe instanceof Probe.Primary primary) {
        addProbe(probe, "follows.", groups.getOrDefault(primary.group(), out));
      } else {
        addProbe(probe, "", out.addPart("probes", probe.name()));
      }
    }
    addConstraints(spec.constraints(), out);
    return out;
  }

  private static void addClusterKeys(ClusterSpec spec, Settings out) {
    out.add("heartbeat.interval", spec.beat().interval());
    out.add("heartbeat.timeout", spec.beat().timeout());
    LinkSpec link = spec.beat().link();
    if (link != null) {
      out.add("link.port", link.port());
      out.add("link.interval", link.interval());
      out.add("link.timeout", link.timeout());
    }
    out.add("self-fencing.after", spec.selfFencing().after());
    out.add("self-fencing.do", spec.selfFencing().action());
    out.add("fence", spec.fence());
    out.add("limits.max-moves", spec.limits().maxMoves());
    out.add("limits.window", spec.limits().window());
    out.add("limits.failback-delay", spec.limits().failbackDelay());
    out.add("symmetric-cluster", spec.symmetric());
    out.add("alerts.topic", spec.topic());
    for (ClusterOption option : ClusterOption.values()) {
      boolean on = spec.options().contains(option);
      switch (option) {
        case START_FAILURES_COUNT_ONE -> out.add("defaults.start-failure-is-fatal", !on);
        case KEEP_TRYING -> out.add("defaults.when-all-fail", on ? "retry" : "stop");
        case STOP_ALL -> out.add("stop-all-resources", on);
      }
    }
  }

  private static void addGroup(GroupSpec group, Settings out) {
    out.add("priority", group.meta().priority());
    out.add("resource-stickiness", group.meta().resourceStickiness());
    out.add("migration-threshold", group.meta().migrationThreshold());
    out.add("failure-timeout", group.meta().failureTimeout());
    out.add("target-role", group.targetRole());
    out.add("managed", group.managed());
    out.add("overlap", group.overlap());
    OutsideCheck outside = group.outside();
    if (outside != null) {
      addCheck(outside.check(), "outside-check.", out);
      out.add("outside-check.interval", outside.interval());
      out.add("outside-check.timeout", outside.timeout());
      out.add("outside-check.on-fail", outside.onFail());
    }
    for (Resource resource : group.resources()) {
      Settings part = out.addPart("resources", resource.name());
      switch (resource) {
        case Address address -> addAddress(address, part);
        case Service service -> addService(service, part);
      }
      addOptions(group, resource.name(), part);
    }
  }

  private static void addOptions(GroupSpec group, String resource, Settings out) {
    Meta ofGroup = group.meta();
    var inherited = new ResourceOptions(ofGroup, group.targetRole(), group.managed(), true);
    ResourceOptions options = group.own().getOrDefault(resource, inherited);
    Meta meta = options.meta();
    out.addOption("resource-stickiness", meta.resourceStickiness(), ofGroup.resourceStickiness());
    out.addOption("migration-threshold", meta.migrationThreshold(), ofGroup.migrationThreshold());
    out.addOption("failure-timeout", meta.failureTimeout(), ofGroup.failureTimeout());
    out.addOption("target-role", options.targetRole(), inherited.targetRole());
    out.addOption("managed", options.managed(), inherited.managed());
    out.addOption("critical", options.critical(), inherited.critical());
  }

  private static void addAddress(Address address, Settings out) {
    out.add("type", Kebab.of(address.getClass()));
    switch (address) {
      case Address.ElasticIp ip -> {
        out.add("allocation", ip.allocation());
        out.add("private-ip", ip.privateIp());
        ip.privateIps().forEach((node, privateIp) -> out.add("private-ip." + node, privateIp));
      }
      case Address.Route route -> {
        out.add("destination", route.destination());
        out.add("tables", route.tables());
        out.add("loopback", route.loopback());
        out.add("fallback", route.fallback());
      }
      case Address.PrivateIp ip -> {
        out.add("address", ip.address());
        out.add("prefix", ip.prefix());
        out.add("source", ip.source());
      }
      case Address.PublicIp ip -> {
        out.add("id", ip.id());
        out.add("private-ip", ip.privateIp());
        out.add("prefix", ip.prefix());
        out.add("source", ip.source());
      }
    }
  }

  private static void addService(Service service, Settings out) {
    ServiceType kind = service.kind();
    out.add("type", kind instanceof ServiceType.Supervised ? "process" : Kebab.of(kind.getClass()));
    switch (kind) {
      case ServiceType.Supervised process -> {
        out.addCommand("command", process.command());
        out.addFreeTexts("environment", process.environment());
        out.add("directory", process.directory());
      }
      case ServiceType.Systemd systemd -> out.add("unit", systemd.unit());
      case ServiceType.Ocf ocf -> {
        out.add("agent", ocf.agent());
        out.addFreeTexts("parameters", ocf.parameters());
      }
      case ServiceType.Command commands -> {
        out.addCommand("start", commands.start());
        out.addCommand("stop", commands.stop());
        out.addCommand("monitor", commands.monitor());
      }
      case ServiceType.External _, ServiceType.InterfaceAddress _ -> {}
    }
    for (int i = 0; i < service.monitors().size(); i++) {
      addMonitor(service.monitors().get(i), numbered("monitor", i) + ".", out);
    }
    out.add("start-timeout", service.startTimeout());
    out.add("stop-timeout", service.stopTimeout());
    out.add("runs", service.runs());
    out.add("port", service.port());
    out.addCommand("backup-check", service.backupCheck());
  }

  private static void addMonitor(Monitor monitor, String prefix, Settings out) {
    addCheck(monitor.check(), prefix, out);
    out.add(prefix + "interval", monitor.interval());
    out.add(prefix + "timeout", monitor.timeout());
    out.add(prefix + "on-fail", monitor.onFail());
    out.add(prefix + "start-delay", monitor.startDelay());
    Monitor.Retry retry = monitor.retry();
    if (retry != null) {
      out.add(prefix + "fall", retry.fall());
      out.add(prefix + "retry-interval", retry.interval());
    }
  }

  private static void addCheck(Check check, String prefix, Settings out) {
    addTarget(check, prefix, 0, out);
  }

  /** Adds a check, which is the target with the given index if a monitor has several. */
  private static void addTarget(Check check, String prefix, int index, Settings out) {
    switch (check) {
      case Check.AnyOf(List<Check> targets) -> {
        for (int i = 0; i < targets.size(); i++) {
          addTarget(targets.get(i), prefix, i, out);
        }
      }
      case Check.Http http -> addHttpCheck(http, numbered(prefix + "http", index) + ".", out);
      case Check.Tcp tcp -> {
        String key = numbered(prefix + "tcp", index);
        out.add(key + ".server", endpoint(tcp.host(), tcp.port()));
        out.add(key + ".expect", tcp.expect());
      }
      case Check.Udp udp -> {
        out.add(prefix + "udp.server", endpoint(udp.host(), udp.port()));
        // The payload may hold a credential, such as an SNMP community.
        out.addHidden(prefix + "udp.send", udp.send());
        out.add(prefix + "udp.expect", udp.expect());
      }
      case Check.Dns dns -> {
        out.add(prefix + "dns.server", endpoint(dns.host(), dns.port()));
        out.add(prefix + "dns.name", dns.name());
        out.add(prefix + "dns.type", dns.recordType());
        out.add(prefix + "dns.answer", dns.answer());
      }
      case Check.Haproxy haproxy ->
          out.add(prefix + "haproxy", haproxy.socket() == null ? "{}" : haproxy.socket());
      case Check.Command(List<String> command) -> out.addCommand(prefix + "command", command);
      case Check.PidFile pidFile -> {
        out.add(prefix + "process.pid-file", pidFile.file());
        out.add(prefix + "process.name", pidFile.name());
      }
      case Check.Processes processes -> {
        out.add(prefix + "process.name", processes.name());
        out.add(prefix + "process.at-least", processes.atLeast());
      }
      case Check.Own _ -> {}
    }
  }

  private static void addHttpCheck(Check.Http http, String prefix, Settings out) {
    out.addFreeText(prefix + "url", http.url());
    out.add(
        prefix + "status",
        http.status().stream()
            .map(range -> range.from() + (range.from() == range.to() ? "" : "-" + range.to()))
            .toList());
    out.add(prefix + "body", http.body());
    out.add(prefix + "host", http.host());
    Monitor.Tls tls = http.tls();
    if (tls != null) {
      out.add(prefix + "tls.verify", tls.verify());
      out.add(prefix + "tls.server-name", tls.serverName());
      out.add(prefix + "tls.ca", tls.ca());
      out.add(prefix + "tls.certificate", tls.certificate());
      out.add(prefix + "tls.key", tls.key());
    }
  }

  private static void addProbe(Probe probe, String prefix, Settings out) {
    if (!(probe instanceof Probe.Primary)) {
      out.add("type", Kebab.of(probe.getClass()));
    }
    switch (probe) {
      case Probe.Primary primary -> addCheck(primary.check(), prefix, out);
      case Probe.Ping ping -> {
        out.add("hosts", ping.hosts());
        out.add("multiplier", ping.multiplier());
        out.add("attempts", ping.attemptsOrDefault());
      }
      case Probe.Tcp tcp -> {
        out.add(
            "endpoints", tcp.endpoints().stream().map(e -> endpoint(e.host(), e.port())).toList());
        out.add("multiplier", tcp.multiplier());
      }
      case Probe.Command command -> {
        out.addCommand("command", command.command());
        out.add("result", Probe.Command.publishesExitCode(command) ? "exit-code" : "output");
        out.add("same-everywhere", command.sameEverywhere());
      }
      case Probe.Disk disk -> out.add("path", disk.path());
      case Probe.Load load -> out.add("minutes", load.minutes());
    }
    out.add(prefix + "interval", probe.timing().interval());
    out.add(prefix + "timeout", probe.timing().timeout());
    out.add(prefix + "dampen", probe.timing().dampen());
  }

  /** Adds the constraints. They have no names, so each is keyed by what it is about. */
  private static void addConstraints(List<Constraint> constraints, Settings out) {
    Map<String, Integer> counts = new HashMap<>();
    for (Constraint constraint : constraints) {
      String subject = "constraints[" + describeSubject(constraint) + "]";
      String prefix = numbered(subject, counts.merge(subject, 1, Integer::sum) - 1) + ".";
      switch (constraint) {
        case Constraint.OnNode location -> out.add(prefix + "score", location.score());
        case Constraint.ByRule location -> {
          out.add(prefix + "rule", describeRule(location.rule()));
          out.add(prefix + "score", location.score());
        }
        case Constraint.Colocation colocation -> {
          out.add(prefix + "score", colocation.score());
          out.add(prefix + "influence", colocation.influence());
        }
        case Constraint.Order order -> {
          out.add(prefix + "mandatory", order.mandatory());
          out.add(prefix + "symmetrical", order.isSymmetrical());
        }
      }
    }
  }

  private static String describeRule(Rule rule) {
    try {
      return RuleText.write(rule);
    } catch (IllegalArgumentException _) {
      // The stored form can hold names that the syntax cannot, and an apply must not fail for that.
      return rule.toString();
    }
  }

  private static String describeSubject(Constraint constraint) {
    return switch (constraint) {
      case Constraint.OnNode location -> location.group() + " on " + location.node();
      case Constraint.ByRule location -> location.group() + " by rule";
      case Constraint.Colocation colocation -> colocation.group() + " with " + colocation.with();
      case Constraint.Order order -> order.first() + " before " + order.then();
    };
  }

  /**
   * Returns the key of one item of a list. The first has no number, so that it keeps its key when a
   * second item is added.
   */
  private static String numbered(String key, int index) {
    return index == 0 ? key : key + "#" + (index + 1);
  }

  private static String endpoint(String host, int port) {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
