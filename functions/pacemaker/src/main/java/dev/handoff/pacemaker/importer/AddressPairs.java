package dev.handoff.pacemaker.importer;

import dev.handoff.pacemaker.model.ConfiguredConstraint;
import dev.handoff.pacemaker.model.ConfiguredConstraint.Order;
import dev.handoff.pacemaker.model.Entry;
import dev.handoff.pacemaker.model.Entry.Clone;
import dev.handoff.pacemaker.model.Entry.Primitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Merges the two resources of one private address. The cloud's agent assigns the address and
 * IPaddr2 puts it on the interface; a {@code private-ip} does both.
 */
record AddressPairs(Layout layout, Remarks findings) {
  void merge() {
    List<Primitive> addresses =
        layout.entries().stream()
            .filter(entry -> !(entry instanceof Clone))
            .flatMap(Entry::primitives)
            .filter(p -> Addresses.movedAddress(p) != null)
            .toList();
    for (Primitive cloud : addresses) {
      if (!isLocal(cloud)) {
        addresses.stream()
            .filter(local ->
                isLocal(local)
                    && Objects.equals(Addresses.movedAddress(local), Addresses.movedAddress(cloud)))
            .findFirst()
            .ifPresent(local ->
                merge(
                    Addresses.isRoute(cloud) ? local : cloud,
                    Addresses.isRoute(cloud) ? cloud : local));
      }
    }
  }

  private void merge(Primitive dropped, Primitive kept) {
    Entry home = layout.rootOf(dropped.id());
    if (home == null) {
      return;
    }
    findings
        .about(kept.id())
        .notNeeded(
            dropped.line(),
            "%s (%s)".formatted(dropped.id(), dropped.agent()),
            "the address " + kept.id() + " covers both the cloud and the interface");
    new ConsumableSettings(dropped.id(), dropped.meta())
        .dismissRest(findings, "those of " + kept.id() + " apply");
    layout.constraints().removeIf(c -> c.ends().containsAll(List.of(dropped.id(), kept.id())));
    layout.replaced().add(dropped.id());
    layout.redirect(dropped.id(), kept.id());
    List<Primitive> rest = home.primitives().filter(p -> !p.equals(dropped)).toList();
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

  private static boolean isLocal(Primitive address) {
    return address.agent().type().toLowerCase(Locale.ROOT).startsWith("ipaddr");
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
      findings.changed(next.line(), next.id(), "it is in one group with " + address.id());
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
