package dev.handoff.simulation.invariant;

import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** No failover without a cause: what a journal entry claims must be true. */
final class NoMoveWithoutReason implements Invariant {

  /** A silence may have ended while the function that saw it was paused. */
  private static final long RECENT_NANOS = Duration.ofMinutes(4).toNanos();

  private static final long QUIET_NANOS = Duration.ofMinutes(10).toNanos();

  private long lastDisturbanceNanos;

  @Override
  public String name() {
    return "no-move-without-reason";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    switch (fact) {
      case Fact.FaultBegan _, Fact.FaultEnded _, Fact.Healed _, Fact.Commanded _ ->
          lastDisturbanceNanos = violations.nowNanos();
      case Fact.Committed committed when committed.after() != null && !committed.isRestore() ->
          committed.entries().forEach(entry -> check(entry, committed, truth, violations));
      default -> {}
    }
  }

  private void check(
      JournalEntry entry, Fact.Committed committed, GroundTruth truth, Violations violations) {
    if (entry.details() instanceof ClusterEvent.HandoverBegun begun) {
      ClusterRecord before = committed.before();
      ClusterRecord record = before == null ? committed.after() : before;
      Optional<String> wrong =
          record == null ? Optional.empty() : wrong(begun, committed, record, truth, violations);
      wrong.ifPresent(why -> violations.report(entry.details() + ", but " + why));
    }
    if (entry.details() instanceof ClusterEvent.NodeSilent silent
        && !wasSilent(silent.node(), committed.after(), truth, violations.nowNanos())) {
      violations.report(silent.node() + " was declared unreachable, but its beats came");
    }
  }

  private Optional<String> wrong(
      ClusterEvent.HandoverBegun begun,
      Fact.Committed committed,
      ClusterRecord record,
      GroundTruth truth,
      Violations violations) {
    long nowNanos = violations.nowNanos();
    return switch (begun.cause()) {
      case Cause.NodeSilent c when !wasSilent(c.node(), record, truth, nowNanos) ->
          Optional.of("its beats came");
      case Cause.NodeLeft c when truth.node(c.node()).leftNanos() < 0 ->
          Optional.of("it never left");
      case Cause.NodeRebooted c
          when !hasRebooted(truth.node(c.node()), begun.group(), committed, violations) ->
          Optional.of("it has not");
      case Cause.ServiceFailed c when !truth.node(c.node()).wasFaulted(c.resource()) ->
          Optional.of("nothing was wrong with it");
      case Cause.BetterNode _, Cause.NoEligibleNode _, Cause.StartFailed _
          when isQuiet(begun.group(), record, nowNanos) ->
          Optional.of(
              "nothing had happened for " + Duration.ofNanos(nowNanos - lastDisturbanceNanos));
      default -> Optional.empty();
    };
  }

  /** Whether the node has rebooted since it got the group, or a late beat makes it seem so. */
  private static boolean hasRebooted(
      NodeGroundTruth node, String group, Fact.Committed committed, Violations violations) {
    if (!node.lastBoot().equals(bootOfOwner(committed.before(), group))) {
      return true;
    }
    boolean overtaken = node.wasOvertaken(bootOfOwner(committed.after(), group));
    if (overtaken) {
      violations.excuse(Excuse.OVERTAKEN_BEAT);
    }
    return overtaken;
  }

  private static String bootOfOwner(@Nullable ClusterRecord record, String group) {
    String boot = record == null ? null : record.group(group).ownerBoot();
    return boot == null ? "" : boot;
  }

  private static boolean wasSilent(
      String node, @Nullable ClusterRecord record, GroundTruth truth, long nowNanos) {
    if (record == null) {
      return true;
    }
    long timeoutNanos = record.spec().beat().timeout().toNanos();
    if (truth.spec().beat().link() != null) {
      // Long gaps between beats are normal here. Faults of the link alone are no reason.
      return truth.node(node).wasImpairedSince(nowNanos - RECENT_NANOS);
    }
    return truth.node(node).wasSilentFor(timeoutNanos / 10 * 9, nowNanos - RECENT_NANOS, nowNanos);
  }

  /** Whether nothing has happened and nothing has expired. */
  private boolean isQuiet(String name, ClusterRecord record, long nowNanos) {
    Assignment group = record.group(name);
    Duration startTime = record.spec().group(name).map(GroupSpec::startTime).orElse(Duration.ZERO);
    boolean runsOut =
        record.constraints().stream().anyMatch(constraint -> constraint.until() != null)
            || !group.moves().isEmpty()
            || group.hold() != null
            || record.spec().groups().stream()
                .anyMatch(g -> g.meta().failureTimeout().isPositive());
    boolean external =
        record.spec().groups().stream()
            .flatMap(g -> g.services().stream())
            .anyMatch(s -> s.runs() == Service.Runs.EVERYWHERE);
    return !runsOut
        && !external
        && nowNanos - lastDisturbanceNanos > QUIET_NANOS + 2 * startTime.toNanos();
  }
}
