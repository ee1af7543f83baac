package dev.handoff.simulation.invariant;

import dev.handoff.events.Beat;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Checks invariant 18: a node is excluded only by a real command or a real failure. Every spec
 * change, standby, ban, failure and shutdown in the journal must have really happened, and a
 * command that lifts a restriction must take effect. A failure or a shutdown must also be new, so
 * that an old one cannot exclude a node a second time.
 *
 * <p>The other checkers accept these journal entries as reasons to avoid a node, so a controller
 * that invented one would otherwise go unnoticed. For that reason this checker excuses nothing.
 * Entries that declare a node unreachable are checked by {@link NoMoveWithoutReason} instead.
 * Violations are printed as {@code no-invented-reason}.
 */
final class NoInventedReason implements Invariant {
  /** How long a beacon may need to report a failure, in addition to one heartbeat timeout. */
  private static final Duration MAX_REPORTING_DELAY = Duration.ofSeconds(15);

  /**
   * For each node, when the state store received the latest heartbeat whose failures the controller
   * has certainly counted.
   */
  private final Map<String, Long> countedBeatStoredNanos = new HashMap<>();

  /**
   * The commands that should lift a standby, a ban or maintenance mode, by the invocation that
   * handles each. A command is removed once the restriction has ended. If it is still here when the
   * operator is told that it succeeded, it has had no effect.
   */
  private final Map<Long, OperatorCommand> pendingLiftCommands = new HashMap<>();

  @Override
  public String name() {
    return "no-invented-reason";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    long nowNanos = violations.nowNanos();
    switch (fact) {
      case Fact.CommandSent sent when liftsActiveRestriction(sent.command(), truth, nowNanos) ->
          pendingLiftCommands.put(sent.function(), sent.command());
      case Fact.CommandSucceeded succeeded
          when pendingLiftCommands.containsKey(succeeded.function())
              && liftsActiveRestriction(succeeded.command(), truth, nowNanos) ->
          violations.report(
              "'" + succeeded.command().describe() + "' is granted, but has no effect");
      case Fact.Committed commit -> {
        for (ClusterEvent event : commit.events()) {
          describeInventedReason(event, commit.view(), truth, nowNanos)
              .ifPresent(violations::report);
        }
      }
      default -> {}
    }
    if (fact instanceof Fact.RecordChanged change) {
      recordCountedBeats(change, truth);
      pendingLiftCommands
          .values()
          .removeIf(command -> !liftsActiveRestriction(command, truth, nowNanos));
    }
  }

  /**
   * Records the heartbeats whose failures a commit has counted. A new spec, or a record that is
   * restored or removed, discards what is known, because the controller may then count old failures
   * again.
   */
  private void recordCountedBeats(Fact.RecordChanged change, GroundTruth truth) {
    if (!(change instanceof Fact.Committed commit)
        || commit.events().stream().anyMatch(ClusterEvent.SpecApplied.class::isInstance)) {
      countedBeatStoredNanos.clear();
    } else if (commit.events().stream().anyMatch(NoInventedReason::showsThatFailuresWereCounted)) {
      for (Beat beat : commit.view().beats()) {
        NodeGroundTruth node = truth.node(beat.node());
        // The time of storing is known only for the node's latest heartbeat.
        if (node.storedBeatBoot().equals(beat.boot())
            && node.storedBeatSequence() == beat.sequence()) {
          countedBeatStoredNanos.put(beat.node(), node.lastBeatStoredNanos());
        }
      }
    }
  }

  /**
   * Returns whether the controller writes this entry only after it has counted the failures in the
   * heartbeats. Other commits, such as that of an operator's command, may leave them for later.
   */
  private static boolean showsThatFailuresWereCounted(ClusterEvent event) {
    return event instanceof ClusterEvent.HandoverBegun
        || event instanceof ClusterEvent.ResourceFailed
        || event instanceof ClusterEvent.ResourceRecovered;
  }

  /**
   * Returns whether this command would end a standby, ban or maintenance mode that is certainly in
   * force.
   */
  private static boolean liftsActiveRestriction(
      OperatorCommand command, GroundTruth truth, long nowNanos) {
    OperatorIntent intent = truth.intent();
    return intent != null
        && switch (command) {
          case OperatorCommand.Maintenance(boolean on, _) ->
              !on && intent.isCertainlyInMaintenance(truth, nowNanos);
          case OperatorCommand.Online(String node) -> intent.isOnStandby(node);
          case OperatorCommand.Clear(String target, String namedNode) ->
              intent.spec().nodes().stream()
                  .map(NodeSpec::name)
                  .filter(node -> namedNode == null || namedNode.equals(node))
                  .anyMatch(node ->
                      intent.isCertainlyBanned(intent.groupOf(target), node, truth, nowNanos));
          default -> false;
        };
  }

  /**
   * Returns a violation message if a journal entry reports something that did not happen, and empty
   * otherwise.
   */
  private Optional<String> describeInventedReason(
      ClusterEvent event, InvocationView view, GroundTruth truth, long nowNanos) {
    OperatorCommand sentCommand = truth.commandOf(view);
    return Optional.ofNullable(
        switch (event) {
          case ClusterEvent.SpecApplied _
              when Ledger.isSpecStep(event, ClusterEvent.SpecApplied.SECOND_STEP) ->
              Optional.ofNullable(truth.previousLedger()).map(Ledger::pendingSpec).isPresent()
                  ? null
                  : "a second step is taken, although no spec waits for one";
          case ClusterEvent.SpecApplied _ when !(sentCommand instanceof OperatorCommand.Apply) ->
              "the spec has changed, which no operator has asked for";
          // The controller may cancel a standby without a command. That is accepted here, because
          // EligibleTargetOnly checks that the standby's switchover can have failed.
          case ClusterEvent.OperatorActed(OperatorCommand.Online _, _) -> null;
          case ClusterEvent.OperatorActed(OperatorCommand journaledCommand, _)
              when !journaledCommand.equals(sentCommand)
                  && !isExpiryOfMaintenance(journaledCommand, truth, nowNanos) ->
              "'"
                  + journaledCommand.describe()
                  + "' is carried out, which no operator has asked for";
          case ClusterEvent.NodeShutDown(String node)
              when truth.node(node).shutdownAnnouncedNanos() < 0 || !view.hasReadShutdownOf(node) ->
              node + " counts as shut down, but has not announced that";
          case ClusterEvent.ResourceFailed failed
              when !hasRealFailureCause(failed.resource(), failed.node(), truth) ->
              failed.resource()
                  + " has a fail-count on "
                  + failed.node()
                  + ", but never failed there";
          case ClusterEvent.ResourceFailed failed when isOldFailure(failed, truth) ->
              "%s has a new failure on %s, but has not failed there again"
                  .formatted(failed.resource(), failed.node());
          case ClusterEvent.StartFailed failed
              when !hasRealStartFailureCause(failed, view, truth) ->
              failed.group()
                  + " is banned from "
                  + failed.node()
                  + ", but nothing hindered its start";
          default -> null;
        });
  }

  private static boolean isExpiryOfMaintenance(
      OperatorCommand command, GroundTruth truth, long nowNanos) {
    Ledger before = truth.previousLedger();
    return command.equals(OperatorCommand.Maintenance.ofDefaultLifetime(false))
        && (before == null || !before.intent().isCertainlyInMaintenance(truth, nowNanos));
  }

  private static boolean hasRealFailureCause(String target, String node, GroundTruth truth) {
    ClusterSpec spec = Objects.requireNonNull(truth.intent()).spec();
    return spec.groups().stream()
        .flatMap(group -> group.services().stream())
        .filter(service -> JournalState.namesResourceOrItsGroup(target, service.name(), spec))
        .anyMatch(truth.node(node)::hasRealFailureCause);
  }

  /**
   * Returns whether the service's latest real failure had ended well before a heartbeat whose
   * failures the controller has already counted.
   */
  private boolean isOldFailure(ClusterEvent.ResourceFailed failed, GroundTruth truth) {
    Long countedNanos = countedBeatStoredNanos.get(failed.node());
    if (countedNanos == null) {
      return false;
    }
    long sinceNanos =
        countedNanos - MAX_REPORTING_DELAY.plus(truth.slowestBeatSettings().timeout()).toNanos();
    return Objects.requireNonNull(truth.intent()).spec().groups().stream()
        .flatMap(group -> group.services().stream())
        .filter(service -> service.name().equals(failed.resource()))
        .anyMatch(
            service -> !truth.node(failed.node()).hadRealFailureCauseSince(service, sinceNanos));
  }

  /**
   * Returns whether a failed start in the journal can have a real cause. Besides a failure of a
   * service, a start can miss its deadline because the node could not read its start order, or
   * because the controller's clock was wrong.
   */
  private static boolean hasRealStartFailureCause(
      ClusterEvent.StartFailed failed, InvocationView view, GroundTruth truth) {
    NodeGroundTruth node = truth.node(failed.node());
    // Look back one more heartbeat timeout, because a node that has self-fenced waits that long
    // before it starts anything.
    long sinceNanos =
        view.begunNanos()
            - GroundTruth.MAX_CONTROLLER_LAG.plus(truth.slowestBeatSettings().timeout()).toNanos();
    return hasRealFailureCause(failed.group(), failed.node(), truth)
        || node.anyFault().wasTrueAnytimeSince(sinceNanos)
        || node.wasOutOfContactSince(sinceNanos)
        || truth.wasControllerClockWrongSince(sinceNanos);
  }
}
