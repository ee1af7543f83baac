package dev.handoff.ui.operator;

import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.PinnedGroups;
import dev.handoff.controller.record.Probation;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Waits for the final outcome of {@code move}, {@code standby} or {@code ban}. The controller's
 * reply is not enough: it comes as soon as the old owner is ordered to stop, and the cloud or the
 * new owner may still fail afterwards.
 */
public final class MoveOutcome {

  /** A wait limit that is effectively infinite, so that only the spec's timeouts bound the wait. */
  public static final Duration NO_LIMIT = ChronoUnit.YEARS.getDuration();

  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /**
   * The time allowed for the cloud and the controller, in addition to the services' own timeouts.
   */
  private static final Duration MARGIN = Duration.ofMinutes(1);

  /** Reads the cluster's record, as {@link ClusterClient#record} does. */
  @FunctionalInterface
  public interface RecordReader {
    /**
     * Returns the cluster's current record.
     *
     * @throws ClusterClientException if the record cannot be read
     */
    ClusterRecord record() throws ClusterClientException;
  }

  private final ClusterRecord record;
  private final OperatorCommand command;
  private final @Nullable String nodeToLeave;

  private MoveOutcome(ClusterRecord record, OperatorCommand command, @Nullable String nodeToLeave) {
    this.record = record;
    this.command = command;
    this.nodeToLeave = nodeToLeave;
  }

  /**
   * Waits until each group that the command moves has passed its {@link Probation} on the new
   * owner, or has stopped with the operator's consent. Returns immediately for a command that moves
   * no groups.
   *
   * @param nodeToLeave for a move without a target, the group's owner before the command, or null
   *     if that is not known. The record no longer names it once another command replaces the move
   * @throws ClusterClientException if a group is not where the command requested, its owner has
   *     failed, a move is stuck or has not finished within the limit, or the cluster's state cannot
   *     be read
   */
  public static void await(
      RecordReader client,
      OperatorCommand command,
      @Nullable String nodeToLeave,
      Time time,
      Duration limit)
      throws ClusterClientException {
    if (!PinnedGroups.movesGroups(command)) {
      return;
    }
    var outcome = new MoveOutcome(client.record(), command, nodeToLeave);
    long start = time.nanos();
    while (time.nanos() - start < Math.min(limit.toNanos(), outcome.maxWaitTime().toNanos())) {
      time.pause(POLL_INTERVAL);
      outcome = new MoveOutcome(client.record(), command, nodeToLeave);
    }
    Optional<String> failure = outcome.describeFailure();
    if (failure.isPresent()) {
      throw new ClusterClientException(failure.get(), true);
    }
  }

  /**
   * Returns the maximum total time to wait for the command, or zero if waiting would not change its
   * outcome.
   */
  private Duration maxWaitTime() {
    boolean isInProgress =
        (record.isHandingOver() || record.hasActiveProbation())
            && groupsWithUnfinishedMove().anyMatch(group -> record.group(group).hold() == null);
    if (isInProgress) {
      // Allow time for one attempt per node, because each node may try to take over in turn, ending
      // with a rollback to the previous owner.
      return record.spec().groups().stream()
          .map(MoveOutcome::maxMoveAttemptTime)
          .reduce(MARGIN, Duration::plus)
          .multipliedBy(record.spec().nodes().size());
    }
    boolean mayStillStart =
        !record.maintenance()
            && describeFailedAttempt().isEmpty()
            && describeGroupProblems(this::describeWrongPlacement).isPresent();
    return mayStillStart ? record.spec().beat().timeToReport(Duration.ZERO) : Duration.ZERO;
  }

  private static Duration maxMoveAttemptTime(GroupSpec group) {
    OutsideCheck check = group.outside();
    return group
        .stopTime()
        .plus(group.startTime())
        .plus(check == null ? Duration.ZERO : check.maxDetectionTime());
  }

  private Optional<String> describeFailure() {
    return describeFailedAttempt()
        .or(() -> describeGroupProblems(this::describeWrongPlacement))
        .or(() ->
            groupsWithUnfinishedMove()
                .findFirst()
                .map(
                    "the move of %s has not finished; 'handoff status' shows what it waits for"
                        ::formatted));
  }

  private Optional<String> describeFailedAttempt() {
    return PinnedGroups.describeFailedCommand(record, command)
        .or(() ->
            describeGroupProblems(this::describeFailedProbation)
                .map(why -> why + PinnedGroups.describeWithdrawal(record, command)));
  }

  /**
   * Returns a message that explains what happened to a group after its new owner failed. Returns
   * null if the new owner has not failed, or if another node took over and that satisfies the
   * command.
   */
  private @Nullable String describeFailedProbation(String group) {
    Assignment assignment = record.group(group);
    Probation probation = assignment.probation();
    if (probation == null || probation.failure() == null) {
      return null;
    }
    String owner = assignment.owner();
    if (owner == null
        || owner.equals(probation.failedOn())
        || assignment.phase().handoverUnderWay() != null
        || record.node(owner).readiness(group).outsideCheckFinding().isPresent()) {
      String advice =
          RuntimeConstraints.has(record, Kind.BAN, group, probation.from())
              ? "'handoff clear %s %s' lifts the ban from its former owner"
                  .formatted(group, probation.from())
              : "see 'handoff status'";
      return "%s may not be served: %s; %s%s"
          .formatted(
              group,
              probation.failure(),
              advice,
              owner == null ? "" : ". Its owner is now " + owner);
    }
    if (!owner.equals(probation.from()) && describeWrongPlacement(group) == null) {
      // Treat a takeover by a third node as success, because the command did not name a target
      // node.
      return null;
    }
    return owner.equals(probation.from())
        ? "the switchover of %s was rolled back to %s, because %s. Fix that, run 'handoff cleanup %s', and repeat the command"
            .formatted(group, owner, probation.failure(), group)
        : "%s serves %s, because %s".formatted(owner, group, probation.failure());
  }

  /**
   * Returns a message if the group is not on the requested node or is still on a node that it must
   * leave, otherwise null.
   */
  private @Nullable String describeWrongPlacement(String group) {
    String owner = record.group(group).owner();
    String advice =
        record.maintenance()
            ? "the group moves after 'handoff maintenance off'"
            : "'handoff status' shows what the move waits for";
    if (command instanceof OperatorCommand.Move(_, String to, _, _, _) && to != null) {
      return to.equals(owner) || !isNamedByMove(group)
          ? null
          : "%s is not on %s; %s".formatted(group, to, advice);
    }
    if (owner == null || record.node(owner).isKnownToBeGone()) {
      return null;
    }
    boolean mustLeave =
        switch (command) {
          case OperatorCommand.Standby standby -> owner.equals(standby.node());
          case OperatorCommand.Ban _ -> RuntimeConstraints.has(record, Kind.BAN, group, owner);
          default -> RuntimeConstraints.has(record, Kind.AWAY, group, owner);
        };
    if (mustLeave) {
      return "%s still has %s, so do not shut it down; %s".formatted(owner, group, advice);
    }
    return owner.equals(nodeToLeave) && isNamedByMove(group)
        ? "%s has %s again, so do not shut it down; the move is no longer in force, and 'handoff history' shows why"
            .formatted(owner, group)
        : null;
  }

  private boolean isNamedByMove(String group) {
    return command instanceof OperatorCommand.Move move
        && record.spec().groupOf(move.group()).filter(g -> g.name().equals(group)).isPresent();
  }

  private Optional<String> describeGroupProblems(
      Function<String, @Nullable String> problemOfGroup) {
    return groupsMovedByCommand()
        .flatMap(group -> Stream.ofNullable(problemOfGroup.apply(group)))
        .reduce((one, other) -> one + ". " + other);
  }

  /** Returns the groups whose switchover may still fail, or whose rollback has not ended. */
  private Stream<String> groupsWithUnfinishedMove() {
    return groupsMovedByCommand()
        .filter(name ->
            record.group(name).phase().handoverUnderWay() != null
                || record.group(name).isOnProbation());
  }

  /**
   * Returns the managed groups that this command moves. Other groups are excluded, so that an
   * unrelated problem, such as an earlier hold, does not fail the command.
   */
  private Stream<String> groupsMovedByCommand() {
    return record.spec().groups().stream()
        .filter(GroupSpec::isManaged)
        .map(GroupSpec::name)
        .filter(group -> PinnedGroups.isMovedBy(record, command, group));
  }
}
