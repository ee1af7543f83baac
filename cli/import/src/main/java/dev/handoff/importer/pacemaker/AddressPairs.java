package dev.handoff.importer.pacemaker;

import dev.handoff.events.spec.Score;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.ConfiguredConstraint;
import dev.handoff.importer.model.ConfiguredConstraint.Colocation;
import dev.handoff.importer.model.ConfiguredConstraint.Order;
import dev.handoff.importer.model.EffectiveMeta;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.Entry.Clone;
import dev.handoff.importer.model.Entry.Primitive;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Merges two Pacemaker resources that manage the same private address into one resource. In
 * Pacemaker, a cloud agent assigns the address and IPaddr2 adds it to the interface. Handoff's
 * {@code private-ip} does both.
 */
record AddressPairs(Layout layout, Remarks remarks) {
  void mergeAll() throws MalformedConfigurationException {
    List<Primitive> addresses =
        layout.entries().stream()
            .filter(entry -> !(entry instanceof Clone))
            .flatMap(Entry::primitives)
            .filter(p -> ImportedAddresses.findPrivateIp(p) != null)
            .toList();
    for (Primitive cloudAddress : addresses) {
      Primitive localAddress =
          addresses.stream()
              .filter(p ->
                  usesLocalInterfaceAgent(p)
                      && Objects.equals(
                          ImportedAddresses.findPrivateIp(p),
                          ImportedAddresses.findPrivateIp(cloudAddress)))
              .findFirst()
              .orElse(null);
      if (localAddress != null && !usesLocalInterfaceAgent(cloudAddress)) {
        boolean route = ImportedAddresses.isRoute(cloudAddress);
        mergeAddressResources(
            route ? localAddress : cloudAddress, route ? cloudAddress : localAddress);
      }
    }
  }

  private void mergeAddressResources(Primitive dropped, Primitive survivor)
      throws MalformedConfigurationException {
    Entry survivorRoot = layout.findTopLevelEntry(survivor.id());
    if (layout.findTopLevelEntry(dropped.id()) == null || survivorRoot == null) {
      return;
    }
    reportMergeSideEffects(dropped, survivor, survivorRoot);
    reportNegativeLocations(dropped, survivor, survivorRoot);
    Primitive kept = mergeStickiness(dropped, survivor, survivorRoot);
    Entry droppedRoot = Objects.requireNonNull(layout.findTopLevelEntry(dropped.id()));
    remarks
        .setSubject(kept.id())
        .reportNotNeeded(
            dropped.line(),
            "%s (%s)".formatted(dropped.id(), dropped.agent()),
            "the address " + kept.id() + " covers both the cloud and the interface");
    new ConsumableSettings(dropped.id(), dropped.meta().without("resource-stickiness"))
        .reportRemainingAsNotNeeded(remarks, "those of " + kept.id() + " apply");
    ImportedAddresses.reportNonDefaultOnFail(dropped, Settings.NONE, remarks);
    layout
        .constraints()
        .removeIf(
            constraint -> constraint.resourceIds().containsAll(List.of(dropped.id(), kept.id())));
    layout.replacedIds().add(dropped.id());
    layout.regroupedIds().add(kept.id());
    layout.redirectConstraints(dropped.id(), kept.id());
    List<Primitive> remainingMembers =
        droppedRoot.primitives().filter(p -> !p.id().equals(dropped.id())).toList();
    if (remainingMembers.isEmpty()) {
      layout.entries().remove(droppedRoot);
      layout.replacedIds().add(droppedRoot.id());
      layout.redirectConstraints(droppedRoot.id(), kept.id());
    } else {
      layout.replaceWithGroup(droppedRoot, remainingMembers);
    }
    if (layout.entries().contains(kept)) {
      groupAddressWithDependents(kept);
    }
  }

  private void reportMergeSideEffects(Primitive dropped, Primitive kept, Entry keptRoot)
      throws MalformedConfigurationException {
    EffectiveMeta droppedMeta = layout.effectiveMeta(dropped);
    EffectiveMeta keptMeta = layout.effectiveMeta(kept);
    String description = dropped.id() + " is merged into " + kept.id();
    remarks.setSubject(kept.id());
    if (droppedMeta.isStopped() != keptMeta.isStopped()
        || droppedMeta.isManaged() != keptMeta.isManaged()) {
      remarks.reportLeftOut(
          dropped.line(), description, "only one of them is stopped or unmanaged: check the state");
    }
    if (!droppedMeta.isCritical() || !keptMeta.isCritical()) {
      remarks.reportLeftOut(
          dropped.line(),
          description,
          "despite critical=false, the scores of both now move the address");
    }
    if (layout.isOptInCluster() && !Layout.selfAndMemberIds(keptRoot).contains(dropped.id())) {
      remarks.reportLeftOut(
          dropped.line(),
          description,
          "a location of either one now allows a node: check the locations");
    }
  }

  /**
   * Reports each location constraint with a finite negative score on a merged address that other
   * resources depend on, because placement may change.
   *
   * <p>Pacemaker stops adding up the scores of dependent resources at the first dependent that
   * would leave no node with a score of 0 or more. That dependent can be the second address
   * resource, which the merge removes.
   */
  private void reportNegativeLocations(Primitive dropped, Primitive kept, Entry keptRoot)
      throws MalformedConfigurationException {
    List<String> ids = List.of(dropped.id(), kept.id(), keptRoot.id());
    boolean hasDependents =
        keptRoot.primitives().anyMatch(p -> !ids.contains(p.id()))
            || layout.constraints().stream()
                .anyMatch(constraint ->
                    constraint instanceof Colocation colocation
                        && ids.contains(colocation.primaryResource())
                        && !ids.contains(colocation.resource()));
    for (ConfiguredConstraint constraint : layout.constraints()) {
      if (hasDependents
          && ids.contains(constraint.resourceIds().getFirst())
          && Layout.isFiniteNegativeLocation(constraint)) {
        remarks.reportLeftOut(
            constraint,
            "it is kept, but if no node scores 0 or more, dependents of the merged address may now outweigh it");
      }
    }
  }

  /**
   * Adds the dropped resource's stickiness to the kept resource, and returns the updated resource.
   * The sum is needed because in Pacemaker the stickiness of both resources keeps the address on
   * its node.
   */
  private Primitive mergeStickiness(Primitive dropped, Primitive kept, Entry keptRoot)
      throws MalformedConfigurationException {
    String name = "resource-stickiness";
    Score droppedStickiness = layout.effectiveMeta(dropped).score(name);
    if (droppedStickiness.value() <= 0) {
      return kept;
    }
    String sum = droppedStickiness.plus(layout.effectiveMeta(kept).score(name)).toString();
    Primitive merged =
        kept.withMeta(Settings.of(Map.of(name, sum), kept.line()).withDefaults(kept.meta()));
    if (keptRoot instanceof Primitive) {
      layout.entries().set(layout.entries().indexOf(keptRoot), merged);
    } else {
      layout.replaceWithGroup(
          keptRoot, keptRoot.primitives().map(p -> p.id().equals(kept.id()) ? merged : p).toList());
    }
    return merged;
  }

  private static boolean usesLocalInterfaceAgent(Primitive address) {
    return address.agent().type().toLowerCase(Locale.ROOT).matches("ipaddr.*|ipv6addr");
  }

  /**
   * Puts a standalone address into one group with the chain of resources that depend on it. Each
   * resource in the chain must be colocated with, and ordered after, the previous resource.
   */
  private void groupAddressWithDependents(Primitive address) {
    List<Primitive> chain = new ArrayList<>(List.of(address));
    for (Primitive next = findSoleDependent(address);
        next != null && !chain.contains(next);
        next = findSoleDependent(next)) {
      chain.add(next);
      layout.entries().remove(next);
      remarks.reportChanged(next.line(), next.id(), "it is in one group with " + address.id());
    }
    if (chain.size() > 1) {
      layout.replaceWithGroup(address, chain);
    }
  }

  private @Nullable Primitive findSoleDependent(Primitive resource) {
    List<ConfiguredConstraint> dependencies =
        layout.constraints().stream()
            .filter(constraint -> constraint.resourceIds().indexOf(resource.id()) == 1)
            .toList();
    boolean chained =
        dependencies.size() == 2
            && dependencies.stream().allMatch(Layout::isMandatory)
            && dependencies.stream().filter(Order.class::isInstance).count() == 1
            && dependencies.getFirst().resourceIds().equals(dependencies.getLast().resourceIds());
    return chained
            && layout.findTopLevelEntry(dependencies.getFirst().resourceIds().getFirst())
                instanceof Primitive next
        ? next
        : null;
  }
}
