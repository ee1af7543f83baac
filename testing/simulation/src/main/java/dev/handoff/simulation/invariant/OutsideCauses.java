package dev.handoff.simulation.invariant;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.OutsideCheck;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The part of {@link NoMoveWithoutReason} that judges the claim that a group is not reached. */
final class OutsideCauses {
  /** A group on a node; null: on any. */
  private record Site(String group, @Nullable String node) {}

  /** The node that a group has left because it was not reached, in the boot that was known then. */
  private record Departure(String node, String boot) {}

  private final long recentNanos;
  private final Set<Site> passed = new HashSet<>();

  /** When a check last failed, and when it last did so where a client would have failed too. */
  private final Map<Site, Long> failedNanos = new HashMap<>();

  private final Map<Site, Long> unservedNanos = new HashMap<>();
  private final Map<String, Departure> departures = new HashMap<>();

  /**
   * The nodes that have failed the check as a backup, or have got the group in a switchover, and
   * have not passed as its owner since. The group may leave those without {@code on-fail: move}.
   */
  private final Set<Site> unverified = new HashSet<>();

  /** A failure counts as a cause for so long. */
  OutsideCauses(long recentNanos) {
    this.recentNanos = recentNanos;
  }

  void observe(Fact fact, GroundTruth truth, Invariant.Violations violations) {
    Ledger ledger = truth.ledger();
    if (fact instanceof Fact.CheckedFromOutside check && ledger != null) {
      note(check, ledger, violations.nowNanos());
    } else if (fact instanceof Fact.Committed commit && ledger != null) {
      for (ClusterEvent event : commit.events()) {
        check(event, commit.view(), ledger, truth, violations);
        forgetDepartures(event);
      }
    } else if (fact instanceof Fact.BackupNotReached(_, String group, String node)) {
      unverified.add(new Site(group, node));
    } else if (fact instanceof Fact.Stored) {
      departures.clear();
    }
  }

  /** After these entries a group may move again. */
  private void forgetDepartures(ClusterEvent event) {
    switch (event) {
      case ClusterEvent.SpecApplied _, ClusterEvent.OperatorActed(OperatorCommand.Cleanup _, _) ->
          departures.clear();
      case ClusterEvent.HandoverBegun(String group, _, String to, _, _) ->
          departures.computeIfPresent(group, (_, left) -> left.node().equals(to) ? null : left);
      case ClusterEvent.OwnerChanged done
          when done.cause().isSwitchover() || done.cause() instanceof Cause.TakeoverFailed ->
          unverified.add(new Site(done.group(), done.to()));
      default -> {}
    }
  }

  private void note(Fact.CheckedFromOutside check, Ledger ledger, long nowNanos) {
    String group = check.group();
    if (check.passed()) {
      if (check.node() != null && ledger.announced().group(group).isServedBy(check.node())) {
        unverified.remove(new Site(group, check.node()));
      }
      passed.addAll(List.of(new Site(group, check.node()), new Site(group, null)));
      return;
    }
    // A shared address that leads elsewhere does not reach the owner either.
    boolean shared = ledger.spec().group(group).flatMap(GroupSpec::sharedAddress).isPresent();
    Site site = new Site(group, shared ? ledger.announced().group(group).owner() : check.node());
    failedNanos.put(site, nowNanos);
    if (!check.serves()) {
      unservedNanos.put(site, nowNanos);
    }
  }

  private void check(
      ClusterEvent event,
      FunctionView view,
      Ledger ledger,
      GroundTruth truth,
      Invariant.Violations violations) {
    if (event
        instanceof
        ClusterEvent.HandoverBegun(String group, _, _, _, Cause.OutsideCheckFailed(String node))) {
      Site site = new Site(group, node);
      Optional<Site> closed =
          ledger.spec().colocatedWith(Set.of(group)).stream()
              .map(tied -> new Site(tied, node))
              .filter(tied -> unverified.contains(tied) && failedNanos.containsKey(tied))
              .max(Comparator.comparingLong(tied -> failedNanos.getOrDefault(tied, 0L)));
      if (closed.isPresent()) {
        demandCause(event, closed.get(), new Site(closed.get().group(), null), truth, violations);
        return;
      }
      demandCause(event, site, site, truth, violations);
      Departure last = departures.put(group, new Departure(node, view.boot(node)));
      if (ledger
          .spec()
          .group(group)
          .map(GroupSpec::outside)
          .filter(its -> its.onFail() == OutsideCheck.OnFail.MOVE)
          .isEmpty()) {
        violations.report(event + ", but the spec asks for no move");
      } else if (last != null
          && !last.node().equals(node) // The same move may get another target.
          && ledger.spec().node(last.node()).isPresent()
          && truth.node(last.node()).lastBoot().equals(last.boot())) {
        violations.report(event + ", but it has moved for that reason already");
      }
    } else if (event instanceof ClusterEvent.WarningRaised(Warning warning, Duration lasted)
        && warning.kind() == WarningKind.OUTSIDE_CHECK_FAILED
        && lasted.toDays() == 0) { // A daily reminder goes on until the check passes.
      String group = Objects.requireNonNull(warning.group());
      Ledger before = Objects.requireNonNullElse(truth.formerLedger(), ledger);
      Site site = new Site(group, before.announced().group(group).owner());
      demandCause(event, site, new Site(group, null), truth, violations);
    }
  }

  private void demandCause(
      ClusterEvent event,
      Site failing,
      Site proven,
      GroundTruth truth,
      Invariant.Violations violations) {
    // The last report of a node that has died stands until its beats have timed out.
    long sinceNanos = violations.nowNanos() - recentNanos - truth.slowestBeat().timeout().toNanos();
    if (!passed.contains(proven)) {
      violations.report(event + ", but the check has never passed");
    } else if (failedNanos.getOrDefault(failing, Long.MIN_VALUE) < sinceNanos) {
      violations.report(event + ", but no check has failed there lately");
    } else if (unservedNanos.getOrDefault(failing, Long.MIN_VALUE) < sinceNanos) {
      violations.excuse(Excuse.FALSE_ALARM);
    }
  }
}
