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
 * Merges the two resources of one private address. The cloud's agent assigns the address and
 * IPaddr2 puts it on the interface; a {@code private-ip} does both.
 */
record AddressPairs(Layout layout, Remarks remarks) {
  void merge() throws MalformedConfigurationException {
    List<Primitive> addresses =
        layout.entries().stream()
            .filter(entry -> !(entry instanceof Clone))
            .flatMap(Entry::primitives)
            .filter(p -> ImportedAddresses.movedAddress(p) != null)
            .toList();
    for (Primitive cloud : addresses) {
      Primitive local =
          addresses.stream()
              .filter(p ->
                  isLocal(p)
                      && Objects.equals(
                          ImportedAddresses.movedAddress(p), ImportedAddresses.movedAddress(cloud)))
              .findFirst()
              .orElse(null);
      if (local != null && !isLocal(cloud)) {
        boolean route = ImportedAddresses.isRoute(cloud);
        merge(route ? local : cloud, route ? cloud : local);
      }
    }
  }

  private void merge(Primitive dropped, Primitive other) throws MalformedConfigurationException {
    Entry ofOther = layout.rootOf(other.id());
    if (layout.rootOf(dropped.id()) == null || ofOther == null) {
      return;
    }
    reportDifferences(dropped, other, ofOther);
    reportNegativeLocations(dropped, other, ofOther);
    Primitive kept = withStickinessOf(dropped, other, ofOther);
    Entry home = Objects.requireNonNull(layout.rootOf(dropped.id()));
    remarks
        .about(kept.id())
        .notNeeded(
            dropped.line(),
            "%s (%s)".formatted(dropped.id(), dropped.agent()),
            "the address " + kept.id() + " covers both the cloud and the interface");
    new ConsumableSettings(dropped.id(), dropped.meta().without("resource-stickiness"))
        .dismissRest(remarks, "those of " + kept.id() + " apply");
    ImportedAddresses.reportOnFail(dropped, Settings.NONE, remarks);
    layout.constraints().removeIf(c -> c.ends().containsAll(List.of(dropped.id(), kept.id())));
    layout.replaced().add(dropped.id());
    layout.regrouped().add(kept.id());
    layout.redirect(dropped.id(), kept.id());
    List<Primitive> rest = home.primitives().filter(p -> !p.id().equals(dropped.id())).toList();
    if (rest.isEmpty()) {
      layout.entries().remove(home);
      layout.replaced().add(home.id());
      layout.redirect(home.id(), kept.id());
    } else {
      layout.regroup(home, rest);
    }
    if (layout.entries().contains(kept)) {
      joinFollowers(kept);
    }
  }

  private void reportDifferences(Primitive dropped, Primitive kept, Entry home)
      throws MalformedConfigurationException {
    EffectiveMeta lost = layout.meta(dropped);
    EffectiveMeta meta = layout.meta(kept);
    String what = dropped.id() + " is merged into " + kept.id();
    remarks.about(kept.id());
    if (lost.isStopped() != meta.isStopped() || lost.isManaged() != meta.isManaged()) {
      remarks.leftOut(
          dropped.line(), what, "only one of them is stopped or unmanaged: check the state");
    }
    if (!lost.isCritical() || !meta.isCritical()) {
      remarks.leftOut(
          dropped.line(), what, "despite critical=false, the scores of both now move the address");
    }
    if (layout.isOptIn() && !Layout.ids(home).contains(dropped.id())) {
      remarks.leftOut(
          dropped.line(), what, "a location of either one now allows a node: check the locations");
    }
  }

  /**
   * Pacemaker stops adding the scores of dependents at the first one that leaves no node with 0 or
   * more. That can be the second agent, which the spec does not have.
   */
  private void reportNegativeLocations(Primitive dropped, Primitive kept, Entry home)
      throws MalformedConfigurationException {
    List<String> ids = List.of(dropped.id(), kept.id(), home.id());
    boolean hasDependents =
        home.primitives().anyMatch(p -> !ids.contains(p.id()))
            || layout.constraints().stream()
                .anyMatch(c ->
                    c instanceof Colocation o
                        && ids.contains(o.with())
                        && !ids.contains(o.resource()));
    for (ConfiguredConstraint c : layout.constraints()) {
      if (hasDependents && ids.contains(c.ends().getFirst()) && Layout.avoids(c)) {
        remarks.leftOut(
            c,
            "it is kept, but if no node scores 0 or more, dependents of the merged address may now outweigh it");
      }
    }
  }

  /** Both agents hold the address on its node, so the one that is kept gets the sum. */
  private Primitive withStickinessOf(Primitive dropped, Primitive kept, Entry home)
      throws MalformedConfigurationException {
    String name = "resource-stickiness";
    Score more = layout.meta(dropped).score(name);
    if (more.value() <= 0) {
      return kept;
    }
    String sum = more.plus(layout.meta(kept).score(name)).toString();
    Primitive both = kept.withMeta(Settings.of(Map.of(name, sum), kept.line()).orElse(kept.meta()));
    if (home instanceof Primitive) {
      layout.entries().set(layout.entries().indexOf(home), both);
    } else {
      layout.regroup(
          home, home.primitives().map(p -> p.id().equals(kept.id()) ? both : p).toList());
    }
    return both;
  }

  private static boolean isLocal(Primitive address) {
    return address.agent().type().toLowerCase(Locale.ROOT).matches("ipaddr.*|ipv6addr");
  }

  /**
   * Groups the address with a chain of primitives that each run with and after the previous one.
   */
  private void joinFollowers(Primitive address) {
    List<Primitive> chain = new ArrayList<>(List.of(address));
    for (Primitive next = follower(address);
        next != null && !chain.contains(next);
        next = follower(next)) {
      chain.add(next);
      layout.entries().remove(next);
      remarks.changed(next.line(), next.id(), "it is in one group with " + address.id());
    }
    if (chain.size() > 1) {
      layout.regroup(address, chain);
    }
  }

  private @Nullable Primitive follower(Primitive leader) {
    List<ConfiguredConstraint> needs =
        layout.constraints().stream().filter(c -> c.ends().indexOf(leader.id()) == 1).toList();
    boolean chained =
        needs.size() == 2
            && needs.stream().allMatch(Layout::isMandatory)
            && needs.stream().filter(Order.class::isInstance).count() == 1
            && needs.getFirst().ends().equals(needs.getLast().ends());
    return chained && layout.rootOf(needs.getFirst().ends().getFirst()) instanceof Primitive next
        ? next
        : null;
  }
}
