package dev.handoff.importer.pacemaker;

import dev.handoff.events.spec.Rule;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.Configuration;
import dev.handoff.importer.model.ConfiguredConstraint;
import dev.handoff.importer.model.ConfiguredConstraint.Colocation;
import dev.handoff.importer.model.ConfiguredConstraint.Location;
import dev.handoff.importer.model.ConfiguredConstraint.Order;
import dev.handoff.importer.model.ConfiguredConstraint.Where;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.Entry.Clone;
import dev.handoff.importer.model.Entry.Group;
import dev.handoff.importer.model.Entry.Primitive;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Settings.Setting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns a plain clone into services with {@code runs: everywhere}. */
record EverywhereServices(Configuration from, Layout layout, Remarks remarks) {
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

  /** Adds the services to the first group that they must run with, or to a new group. */
  void add(Clone clone) throws MalformedConfigurationException {
    Set<String> together = Layout.ids(clone);
    List<ConfiguredConstraint> constraints = layout.takeConstraints(together);
    List<Primitive> services =
        clone.primitives().filter(p -> !Probes.isProbe(p)).map(p -> service(p, clone)).toList();
    layout.entries().remove(clone);
    Entry host = host(constraints);
    boolean follows =
        constraints.stream()
            .anyMatch(c -> c instanceof Colocation && together.contains(c.ends().getFirst()));
    remarks.about(services.getFirst().id());
    if (host == null) {
      Settings meta =
          Settings.of(
              Map.of("priority", layout.meta(clone).score("priority").toString()), clone.line());
      layout.entries().add(new Group(clone.id(), clone.line(), meta, services));
    } else {
      if (follows
          && layout.meta(clone).score("priority").compareTo(layout.meta(host).score("priority"))
              > 0) {
        remarks.leftOut(
            clone.line(),
            "priority of " + clone.id(),
            "it made Pacemaker place " + host.id() + " earlier: raise the priority of that group");
      }
      reportFollowedPart(clone, host, constraints);
      together.addAll(Layout.ids(host));
      join(host, services, constraints);
    }
    for (Primitive service : services) {
      allowEverywhere(service);
    }
    remarks.changed(
        clone.line(),
        "clone " + clone.id(),
        "it runs on every node at all times (runs: everywhere)"
            + (host == null ? "" : ", also where " + host.id() + " is not"));
    for (ConfiguredConstraint constraint : constraints) {
      report(constraint, clone, together, follows || clone.of() instanceof Group);
    }
  }

  /** The services become the last members, so the scores of all other members now count first. */
  private void reportFollowedPart(Clone clone, Entry host, List<ConfiguredConstraint> constraints) {
    for (ConfiguredConstraint constraint : constraints) {
      if (constraint instanceof Colocation c
          && host.primitives().dropWhile(p -> !p.id().equals(c.with())).count() > 1) {
        remarks.leftOut(
            c.line(),
            clone.id() + " follows only a part of " + host.id(),
            "if no node suits both the clone and the later members, those members now win");
      }
    }
  }

  private void allowEverywhere(Primitive service) throws MalformedConfigurationException {
    layout.everywhere().add(service.id());
    if (layout.isOptIn()) {
      Where all = new Where.By(new Rule.Defined("#uname"));
      layout.constraints().add(new Location("", service.line(), service.id(), all, Settings.NONE));
    }
  }

  /**
   * Reports a constraint of the clone.
   *
   * @param movesHost whether a node that the clone prefers can change the node of its host, or of
   *     its instances: findings/pacemaker-cloned-group-loses-node.sh
   */
  private void report(
      ConfiguredConstraint constraint, Clone clone, Set<String> together, boolean movesHost)
      throws MalformedConfigurationException {
    boolean kept =
        switch (constraint) {
          case Location l -> l.score().value() == 0 || (l.score().value() > 0 && !movesHost);
          case Colocation c -> Layout.isMandatory(c) && together.containsAll(c.ends());
          default -> !Layout.isMandatory(constraint) || together.containsAll(constraint.ends());
        };
    remarks.about(constraint.ends().getFirst());
    Set<String> own = Layout.ids(clone);
    boolean waited =
        constraint instanceof Order
            && Layout.isMandatory(constraint)
            && !own.contains(constraint.ends().getLast());
    if (kept && waited) {
      remarks.changed(
          constraint.line(),
          constraint.describe(),
          "the service also runs where "
              + constraint.ends().getLast()
              + " is not; if it binds an address of the group, a backup needs"
              + " net.ipv4.ip_nonlocal_bind=1, or the service must bind the wildcard address");
    } else if (kept) {
      remarks.notNeeded(constraint, "the service runs on every node");
    } else {
      remarks.leftOut(
          constraint,
          "a service with 'runs: everywhere' runs on every node, and only its own group waits for it");
    }
  }

  /** The services come before the first member that needs them, or else last. */
  private void join(Entry host, List<Primitive> services, List<ConfiguredConstraint> constraints)
      throws MalformedConfigurationException {
    List<String> dependents =
        constraints.stream().filter(Layout::isMandatory).map(c -> c.ends().getFirst()).toList();
    List<Primitive> members = new ArrayList<>(host.primitives().toList());
    int at = 0;
    while (at < members.size()
        && !dependents.contains(host.id())
        && !dependents.contains(members.get(at).id())) {
      at++;
    }
    if (at > 0 && at < members.size()) {
      remarks.leftOut(
          host.line(),
          "only a part of " + host.id() + " needs " + services.getFirst().id(),
          "the whole group now leaves a node where that service is down");
    }
    members.addAll(at, services);
    for (Primitive member : members) {
      if (!layout.meta(member).isManaged()) {
        remarks.leftOut(
            member.line(),
            member.id() + " is unmanaged",
            "it now holds the clone's services and " + host.id() + " as one group: check that");
      }
    }
    // A member must be critical to take the services before it along.
    Settings critical = Settings.of(Map.of("critical", "true"), host.line());
    if (at == 0) {
      members
          .subList(0, services.size() + 1)
          .replaceAll(p -> p.withMeta(critical.orElse(p.meta())));
    }
    Group group = layout.regroup(host, members);
    layout.regrouped().add(services.getFirst().id());
    if (at == 0) {
      passToGroup(members.get(services.size()).id(), group);
    }
  }

  /**
   * The first member chooses a group's node, so the group takes over what the former one wanted.
   */
  private void passToGroup(String former, Group group) throws MalformedConfigurationException {
    String first = group.members().getFirst().id();
    for (ListIterator<ConfiguredConstraint> all = layout.constraints().listIterator();
        all.hasNext(); ) {
      ConfiguredConstraint c = all.next();
      String subject = c.ends().getFirst();
      if (c instanceof Order || !(subject.equals(former) || subject.equals(group.id()))) {
        continue;
      }
      boolean avoids = Layout.avoids(c);
      if (!(c instanceof Location location) || !layout.isOptIn()) {
        all.set(c.renamed(id -> id.equals(former) ? group.id() : id));
      } else if (avoids && subject.equals(former)) {
        // A location of the group would also allow the other members. So the new first member
        // gets the score, and the former one only stays allowed.
        all.set(c.renamed(_ -> first));
        all.add(
            new Location(
                location.id(),
                c.line(),
                former,
                location.where(),
                location.settings().without("score")));
      }
      if (avoids && group.members().size() > 2) {
        remarks.leftOut(
            c, "it is kept, but if no node scores 0 or more, stickiness may no longer outweigh it");
      }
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
    for (String name :
        List.of(
            "migration-threshold", "failure-timeout", "is-managed", "maintenance", "critical")) {
      meta.putIfAbsent(
          name, new Setting(from.defaults().meta().value(name, "default"), clone.line()));
    }
    return member.withMeta(new Settings(meta));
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

  static Settings inherited(Primitive member, Clone clone) {
    return member.meta().orElse(clone.of().meta()).orElse(clone.meta());
  }
}
