package dev.handoff.importer.pacemaker;

import dev.handoff.events.spec.Rule;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.Configuration;
import dev.handoff.importer.model.ConfiguredConstraint;
import dev.handoff.importer.model.ConfiguredConstraint.Colocation;
import dev.handoff.importer.model.ConfiguredConstraint.Location;
import dev.handoff.importer.model.ConfiguredConstraint.NodeSelector;
import dev.handoff.importer.model.ConfiguredConstraint.Order;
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

/**
 * Converts an ordinary (not promotable) Pacemaker clone into services with {@code runs:
 * everywhere}.
 */
record EverywhereServices(Configuration configuration, Layout layout, Remarks remarks) {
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

  /**
   * Converts a clone into services, and adds them to a group with which the clone has a mandatory
   * colocation. If several resources are colocated with the clone, the one whose ID sorts first
   * determines the group. If there is no such group, the services get a new group.
   */
  void convertClone(Clone clone) throws MalformedConfigurationException {
    Set<String> groupedIds = Layout.selfAndMemberIds(clone);
    List<ConfiguredConstraint> constraints = layout.takeConstraints(groupedIds);
    List<Primitive> services =
        clone
            .primitives()
            .filter(p -> !Probes.isPingResource(p))
            .map(p -> convertCloneMemberToService(p, clone))
            .toList();
    layout.entries().remove(clone);
    Entry targetGroup = findColocatedGroup(constraints);
    boolean cloneIsDependent =
        constraints.stream()
            .anyMatch(
                c -> c instanceof Colocation && groupedIds.contains(c.resourceIds().getFirst()));
    remarks.setSubject(services.getFirst().id());
    if (targetGroup == null) {
      Settings meta =
          Settings.of(
              Map.of("priority", layout.effectiveMeta(clone).score("priority").toString()),
              clone.line());
      layout.entries().add(new Group(clone.id(), clone.line(), meta, services));
    } else {
      if (cloneIsDependent
          && layout
                  .effectiveMeta(clone)
                  .score("priority")
                  .compareTo(layout.effectiveMeta(targetGroup).score("priority"))
              > 0) {
        remarks.reportLeftOut(
            clone.line(),
            "priority of " + clone.id(),
            "it made Pacemaker place "
                + targetGroup.id()
                + " earlier: raise the priority of that group");
      }
      reportColocationWithPartOfGroup(clone, targetGroup, constraints);
      groupedIds.addAll(Layout.selfAndMemberIds(targetGroup));
      insertServicesIntoGroup(targetGroup, services, constraints);
    }
    for (Primitive service : services) {
      allowServiceOnAllNodes(service);
    }
    remarks.reportChanged(
        clone.line(),
        "clone " + clone.id(),
        "it runs on every node at all times (runs: everywhere)"
            + (targetGroup == null ? "" : ", also where " + targetGroup.id() + " is not"));
    for (ConfiguredConstraint constraint : constraints) {
      reportCloneConstraint(
          constraint, clone, groupedIds, cloneIsDependent || clone.clonedEntry() instanceof Group);
    }
  }

  /**
   * Reports a clone that is colocated with a group member other than the last. Placement may
   * change, because the clone's services are appended to the group, so the scores of all other
   * members now take precedence over the clone's.
   */
  private void reportColocationWithPartOfGroup(
      Clone clone, Entry targetGroup, List<ConfiguredConstraint> constraints) {
    for (ConfiguredConstraint constraint : constraints) {
      if (constraint instanceof Colocation colocation
          && targetGroup
                  .primitives()
                  .dropWhile(p -> !p.id().equals(colocation.primaryResource()))
                  .count()
              > 1) {
        remarks.reportLeftOut(
            colocation.line(),
            clone.id() + " follows only a part of " + targetGroup.id(),
            "if no node suits both the clone and the later members, those members now win");
      }
    }
  }

  private void allowServiceOnAllNodes(Primitive service) throws MalformedConfigurationException {
    layout.runsEverywhereIds().add(service.id());
    if (layout.isOptInCluster()) {
      NodeSelector allNodes = new NodeSelector.ByRule(new Rule.Defined("#uname"));
      layout
          .constraints()
          .add(new Location("", service.line(), service.id(), allNodes, Settings.NONE));
    }
  }

  /**
   * Reports one of the clone's constraints as not needed, changed or left out, now that the clone's
   * services run on every node.
   *
   * @param locationAffectsPlacement whether, in Pacemaker, the clone's preference for a node can
   *     move the group that the clone joins, or the clone's own instances (see
   *     internals/findings/pacemaker-cloned-group-loses-node.sh)
   */
  private void reportCloneConstraint(
      ConfiguredConstraint constraint,
      Clone clone,
      Set<String> groupedIds,
      boolean locationAffectsPlacement)
      throws MalformedConfigurationException {
    boolean isSatisfied =
        switch (constraint) {
          case Location location ->
              location.score().value() == 0
                  || (location.score().value() > 0 && !locationAffectsPlacement);
          case Colocation c -> Layout.isMandatory(c) && groupedIds.containsAll(c.resourceIds());
          default ->
              !Layout.isMandatory(constraint) || groupedIds.containsAll(constraint.resourceIds());
        };
    remarks.setSubject(constraint.resourceIds().getFirst());
    Set<String> cloneIds = Layout.selfAndMemberIds(clone);
    boolean startsAfterOtherResource =
        constraint instanceof Order
            && Layout.isMandatory(constraint)
            && !cloneIds.contains(constraint.resourceIds().getLast());
    if (isSatisfied && startsAfterOtherResource) {
      remarks.reportChanged(
          constraint.line(),
          constraint.describe(),
          "the service also runs where "
              + constraint.resourceIds().getLast()
              + " is not; if it binds an address of the group, a backup needs"
              + " net.ipv4.ip_nonlocal_bind=1, or the service must bind the wildcard address");
    } else if (isSatisfied) {
      remarks.reportNotNeeded(constraint, "the service runs on every node");
    } else {
      remarks.reportLeftOut(
          constraint,
          "a service with 'runs: everywhere' runs on every node, and only its own group waits for it");
    }
  }

  /**
   * Inserts a clone's services into a group, before the first member that depends on them, or at
   * the end if no member does.
   */
  private void insertServicesIntoGroup(
      Entry targetGroup, List<Primitive> services, List<ConfiguredConstraint> constraints)
      throws MalformedConfigurationException {
    List<String> dependents =
        constraints.stream()
            .filter(Layout::isMandatory)
            .map(c -> c.resourceIds().getFirst())
            .toList();
    List<Primitive> members = new ArrayList<>(targetGroup.primitives().toList());
    int insertIndex = 0;
    while (insertIndex < members.size()
        && !dependents.contains(targetGroup.id())
        && !dependents.contains(members.get(insertIndex).id())) {
      insertIndex++;
    }
    if (insertIndex > 0 && insertIndex < members.size()) {
      remarks.reportLeftOut(
          targetGroup.line(),
          "only a part of " + targetGroup.id() + " needs " + services.getFirst().id(),
          "the whole group now leaves a node where that service is down");
    }
    members.addAll(insertIndex, services);
    for (Primitive member : members) {
      if (!layout.effectiveMeta(member).isManaged()) {
        remarks.reportLeftOut(
            member.line(),
            member.id() + " is unmanaged",
            "it now holds the clone's services and "
                + targetGroup.id()
                + " as one group: check that");
      }
    }
    // If the services are inserted at the front, make them and the previous first member critical.
    // Only a critical member can make the members before it move to another node.
    Settings critical = Settings.of(Map.of("critical", "true"), targetGroup.line());
    if (insertIndex == 0) {
      members
          .subList(0, services.size() + 1)
          .replaceAll(p -> p.withMeta(critical.withDefaults(p.meta())));
    }
    Group group = layout.replaceWithGroup(targetGroup, members);
    layout.regroupedIds().add(services.getFirst().id());
    if (insertIndex == 0) {
      transferConstraintsToGroup(members.get(services.size()).id(), group);
    }
  }

  /**
   * Transfers the location and colocation constraints of a group's previous first member to the
   * group, after services were inserted before that member. This preserves the member's
   * preferences, because the first member determines a group's node. In an opt-in cluster, only the
   * colocations are transferred to the group.
   */
  private void transferConstraintsToGroup(String previousFirstId, Group group)
      throws MalformedConfigurationException {
    String newFirstId = group.members().getFirst().id();
    for (ListIterator<ConfiguredConstraint> iterator = layout.constraints().listIterator();
        iterator.hasNext(); ) {
      ConfiguredConstraint constraint = iterator.next();
      String subject = constraint.resourceIds().getFirst();
      if (constraint instanceof Order
          || !(subject.equals(previousFirstId) || subject.equals(group.id()))) {
        continue;
      }
      boolean isFiniteNegative = Layout.isFiniteNegativeLocation(constraint);
      if (!(constraint instanceof Location location) || !layout.isOptInCluster()) {
        iterator.set(
            constraint.withResourceIds(id -> id.equals(previousFirstId) ? group.id() : id));
      } else if (isFiniteNegative && subject.equals(previousFirstId)) {
        // In an opt-in cluster, give the score to the new first member, and leave the previous
        // first member a location without a score so that it may still run on the node. A location
        // on the whole group would also allow all other members on that node.
        iterator.set(constraint.withResourceIds(_ -> newFirstId));
        iterator.add(
            new Location(
                location.id(),
                constraint.line(),
                previousFirstId,
                location.nodeSelector(),
                location.settings().without("score")));
      }
      if (isFiniteNegative && group.members().size() > 2) {
        remarks.reportLeftOut(
            constraint,
            "it is kept, but if no node scores 0 or more, stickiness may no longer outweigh it");
      }
    }
  }

  /**
   * Returns a clone's member as a resource that can join a group. The resource gets explicit
   * meta-attributes and a stickiness of 0, so that it neither inherits from that group nor adds to
   * the group's stickiness.
   */
  private Primitive convertCloneMemberToService(Primitive member, Clone clone) {
    Map<String, Setting> meta =
        new LinkedHashMap<>(inheritedMetaAttributes(member, clone).byName());
    meta.keySet().removeAll(CLONE_OPTIONS);
    if (meta.remove("ordered") != null && clone.meta().isTrue("ordered")) {
      remarks
          .setSubject(member.id())
          .reportLeftOut(
              clone.line(), clone.id() + ": ordered=true", "nodes start the service independently");
    }

    meta.put("resource-stickiness", new Setting("0", clone.line()));
    for (String name :
        List.of(
            "migration-threshold", "failure-timeout", "is-managed", "maintenance", "critical")) {
      meta.putIfAbsent(
          name, new Setting(configuration.defaults().meta().value(name, "default"), clone.line()));
    }
    return member.withMeta(new Settings(meta));
  }

  private @Nullable Entry findColocatedGroup(List<ConfiguredConstraint> constraints) {
    return constraints.stream()
        .filter(c -> c instanceof Colocation && Layout.isMandatory(c))
        .flatMap(c -> c.resourceIds().stream())
        .sorted()
        .flatMap(id -> Stream.ofNullable(layout.findTopLevelEntry(id)))
        .filter(entry -> !(entry instanceof Clone))
        .findFirst()
        .orElse(null);
  }

  static Settings inheritedMetaAttributes(Primitive member, Clone clone) {
    return member.meta().withDefaults(clone.clonedEntry().meta()).withDefaults(clone.meta());
  }
}
