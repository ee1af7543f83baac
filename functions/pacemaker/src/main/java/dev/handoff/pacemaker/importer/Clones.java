package dev.handoff.pacemaker.importer;

import dev.handoff.pacemaker.model.Configuration;
import dev.handoff.pacemaker.model.ConfiguredConstraint;
import dev.handoff.pacemaker.model.ConfiguredConstraint.Colocation;
import dev.handoff.pacemaker.model.ConfiguredConstraint.Order;
import dev.handoff.pacemaker.model.Entry;
import dev.handoff.pacemaker.model.Entry.Clone;
import dev.handoff.pacemaker.model.Entry.Group;
import dev.handoff.pacemaker.model.Entry.Primitive;
import dev.handoff.pacemaker.model.Malformed;
import dev.handoff.pacemaker.model.Settings;
import dev.handoff.pacemaker.model.Settings.Setting;
import dev.handoff.pacemaker.model.Values;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Removes resources that are not placed on a single node from a layout. Pings become probes, fence
 * devices become {@code fence: stop}, and plain clones become services with {@code runs:
 * everywhere}.
 */
final class Clones {
  /** Agents that need Corosync's membership. */
  private static final Set<String> LOCK_MANAGERS =
      Set.of("controld", "o2cb", "lvmlockd", "clvm", "clvmd");

  private static final Set<String> CLONE_OPTIONS =
      Set.of(
          "clone-max",
          "clone-node-max",
          "interleave",
          "globally-unique",
          "notify",
          "promotable",
          "target-role",
          "priority");

  private final Configuration from;
  private final Remarks remarks;
  private final Layout layout;
  private final Probes probes;

  Clones(Conversion conversion, Layout layout, Probes probes) {
    this.from = conversion.from();
    this.remarks = conversion.findings();
    this.layout = layout;
    this.probes = probes;
  }

  void convert() throws Malformed {
    List<Clone> plain = new ArrayList<>();
    for (Entry entry : List.copyOf(layout.entries())) {
      remarks.about(entry.id());
      List<String> unsupportedReasons =
          entry instanceof Clone clone ? unsupportedReasons(clone) : List.of();
      if (entry.primitives().allMatch(p -> p.agent().standard().equals("stonith"))) {
        replace(entry, "the controller fences through the cloud, without a device");
      } else if (!unsupportedReasons.isEmpty()) {
        layout.entries().remove(entry);
        String agents =
            entry.primitives().map(p -> p.id() + " " + p.agent()).collect(Collectors.joining(", "));
        remarks.leftOut(
            entry.line(),
            "clone %s (%s)".formatted(entry.id(), agents),
            String.join("; ", unsupportedReasons));
      } else if (entry.primitives().allMatch(Probes::isProbe)) {
        addProbes(entry);
        Probes.dismissMeta(entry, remarks);
        replace(entry, "a probe runs on every node");
      } else if (entry instanceof Clone clone) {
        addProbes(clone);
        plain.add(clone);
      }
    }
    for (Clone clone : plain) {
      runEverywhere(clone);
    }
  }

  private void addProbes(Entry entry) throws Malformed {
    for (Primitive ping : entry.primitives().filter(Probes::isProbe).toList()) {
      probes.add(ping);
      layout.replaced().add(ping.id());
    }
  }

  private void replace(Entry entry, String why) {
    Set<String> ids = Layout.ids(entry);
    layout.entries().remove(entry);
    layout.replaced().addAll(ids);
    remarks.changed(entry.line(), entry.id(), why);
    for (ConfiguredConstraint constraint : takeConstraints(ids)) {
      if (constraint instanceof Order
          || !entry.primitives().allMatch(Probes::isProbe)
          || !constraint.settings().value("score", "").startsWith("-")) {
        remarks.notNeeded(constraint, why);
      } else {
        remarks.leftOut(constraint, why);
      }
    }
  }

  private List<ConfiguredConstraint> takeConstraints(Set<String> ids) {
    Predicate<ConfiguredConstraint> names = c -> !Collections.disjoint(c.ends(), ids);
    List<ConfiguredConstraint> taken = layout.constraints().stream().filter(names).toList();
    layout.constraints().removeIf(names);
    return taken;
  }

  /** Returns all reasons why a clone cannot be a plain service on every node. */
  private List<String> unsupportedReasons(Clone clone) throws Malformed {
    List<String> reasons = new ArrayList<>();
    Settings meta = clone.meta();
    Setting max = meta.get("clone-max");
    if (clone.promotable()) {
      reasons.add("it is promotable, and a spec has no roles");
    }
    if (meta.isTrue("globally-unique")) {
      reasons.add("its instances differ (globally-unique)");
    }
    if (meta.isTrue("notify")
        && clone
            .primitives()
            .anyMatch(p -> p.agent().standard().equals("ocf") && !Probes.isProbe(p))) {
      reasons.add("its agent expects notifications");
    }
    if (max != null
        && Values.score(clone.id() + ": clone-max", max).value()
            < (from.nodes().isEmpty() ? 2 : from.nodes().size())) {
      reasons.add("it runs on only some nodes (clone-max)");
    }
    if (clone.primitives().anyMatch(Addresses::isAddress)) {
      reasons.add("a cloud routes an address to one node only");
    }
    if (clone.primitives().anyMatch(p -> LOCK_MANAGERS.contains(p.agent().type()))) {
      reasons.add("it needs Corosync");
    }
    if (clone
        .primitives()
        .anyMatch(p ->
            inherited(p, clone)
                .orElse(from.defaults().meta())
                .value("target-role", "")
                .equalsIgnoreCase("Stopped"))) {
      reasons.add("it is stopped");
    }
    return reasons;
  }

  private static Settings inherited(Primitive member, Clone clone) {
    return member.meta().orElse(clone.of().meta()).orElse(clone.meta());
  }

  /** Adds the services to the first group that they must run with, or to a new group. */
  private void runEverywhere(Clone clone) {
    Set<String> ids = Layout.ids(clone);
    List<ConfiguredConstraint> constraints = takeConstraints(ids);
    List<Primitive> services =
        clone.primitives().filter(p -> !Probes.isProbe(p)).map(p -> service(p, clone)).toList();
    layout.entries().remove(clone);
    services.forEach(service -> layout.everywhere().add(service.id()));
    Entry host = host(constraints);
    Set<String> together = new HashSet<>(ids);
    if (host == null) {
      Setting priority = clone.meta().get("priority");
      layout
          .entries()
          .add(
              new Group(
                  clone.id(),
                  clone.line(),
                  priority == null ? Settings.NONE : new Settings(Map.of("priority", priority)),
                  services));
    } else {
      together.addAll(Layout.ids(host));
      join(host, services, constraints);
    }
    remarks.changed(
        clone.line(),
        "clone " + clone.id(),
        "it runs on every node at all times (runs: everywhere)"
            + (host == null ? "" : ", also where " + host.id() + " is not"));
    for (ConfiguredConstraint constraint : constraints) {
      report(constraint, together);
    }
  }

  private void report(ConfiguredConstraint constraint, Set<String> together) {
    List<String> ends = constraint.ends();
    remarks.about(ends.getFirst());
    boolean apart = constraint.settings().value("score", "").startsWith("-");
    if (apart || (Layout.isMandatory(constraint) && !together.containsAll(ends))) {
      remarks.leftOut(
          constraint,
          "a service with 'runs: everywhere' runs on every node, and only its own group waits for"
              + " it");
    } else {
      remarks.notNeeded(constraint, "the service runs on every node");
    }
  }

  /** The service must not inherit from the group that it joins, nor add to its stickiness. */
  private Primitive service(Primitive member, Clone clone) {
    Map<String, Setting> meta = new LinkedHashMap<>(inherited(member, clone).byName());
    meta.keySet().removeAll(CLONE_OPTIONS);
    if (meta.remove("ordered") != null && clone.meta().isTrue("ordered")) {
      remarks
          .about(member.id())
          .leftOut(
              clone.line(), clone.id() + ": ordered=true", "nodes start the service independently");
    }
    meta.put("resource-stickiness", new Setting("0", clone.line()));
    for (String name : List.of("migration-threshold", "failure-timeout", "is-managed")) {
      meta.putIfAbsent(
          name, new Setting(from.defaults().meta().value(name, "default"), clone.line()));
    }
    return new Primitive(
        member.id(),
        member.line(),
        member.agent(),
        member.parameters(),
        new Settings(meta),
        member.operations());
  }

  private @Nullable Entry host(List<ConfiguredConstraint> constraints) {
    return constraints.stream()
        .filter(c -> c instanceof Colocation && Layout.isMandatory(c))
        .flatMap(c -> c.ends().stream())
        .sorted()
        .flatMap(id -> Stream.ofNullable(layout.rootOf(id)))
        .filter(entry -> !(entry instanceof Clone))
        .findFirst()
        .orElse(null);
  }

  /** Services that the host needs come before its members, others after them. */
  private void join(Entry host, List<Primitive> services, List<ConfiguredConstraint> constraints) {
    boolean needed =
        constraints.stream()
            .anyMatch(c -> Layout.isMandatory(c) && Layout.ids(host).contains(c.ends().getFirst()));
    List<Primitive> members = new ArrayList<>(host.primitives().toList());
    members.addAll(needed ? 0 : members.size(), services);
    layout.regroup(host, members);
  }
}
