package dev.handoff.ui.operator;

import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.KeptGroups;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.Probation;
import dev.handoff.events.Cause;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Waits for what becomes of {@code move}, {@code standby} or {@code ban}. The controller replies
 * once the old owner is ordered to stop, and the cloud may still fail after that.
 */
public final class MoveOutcome {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /** What the cloud and the controller may take, beyond the timeouts of the services. */
  private static final Duration MARGIN = Duration.ofMinutes(1);

  /** Reads the cluster's record, as {@link ClusterClient#record} does. */
  @FunctionalInterface
  public interface RecordReader {
    /**
     * Returns the present record.
     *
     * @throws ClusterClientException if it cannot be read
     */
    ClusterRecord record() throws ClusterClientException;
  }

  private MoveOutcome() {}

  /**
   * Returns when the addresses that a command moves have arrived, and after {@code standby} when
   * each new owner has served for {@link Probation#LENGTH}. After other commands it returns at
   * once.
   *
   * @throws ClusterClientException if a group stays where it was, or a new owner has failed, or a
   *     move is stuck, or the cluster's state cannot be read
   */
  public static void await(RecordReader client, OperatorCommand command, Time time)
      throws ClusterClientException {
    if (!KeptGroups.movesGroups(command)) {
      return;
    }
    ClusterRecord record = client.record();
    Duration limit =
        record.spec().groups().stream()
            .map(group -> group.stopTime().plus(group.startTime()))
            .reduce(MARGIN, Duration::plus);
    // Each node may try in turn, and the last one to do so is the node on standby.
    long turns = command instanceof OperatorCommand.Standby ? record.spec().nodes().size() : 1;
    long end = time.nanos() + limit.multipliedBy(turns).toNanos();
    while (isProgressing(record, command) && time.nanos() - end < 0) {
      time.pause(POLL_INTERVAL);
      record = client.record();
    }
    Optional<String> failure = KeptGroups.failureOf(record, command);
    failure = failure.isPresent() ? failure : failedTakeover(record, command);
    if (failure.isPresent()) {
      throw new ClusterClientException(failure.get(), true);
    }
    if (command instanceof OperatorCommand.Standby(String node)) {
      failIfLeftOn(record, node);
    }
    // Maintenance or a hold may end the wait, but 'standby' must not pass for that.
    boolean counts = isBusy(record) || command instanceof OperatorCommand.Standby;
    if (counts && !undecided(record, command).isEmpty()) {
      throw new ClusterClientException(
          "the move of %s has not finished; 'handoff status' shows what it waits for"
              .formatted(String.join(", ", undecided(record, command))),
          true);
    }
  }

  /** Fails if a node still owns a group. A script may shut that node down next. */
  private static void failIfLeftOn(ClusterRecord record, String node)
      throws ClusterClientException {
    for (GroupSpec group : record.spec().groups()) {
      if (group.isManaged()
          && node.equals(record.group(group.name()).owner())
          && !record.node(node).isKnownToBeGone()) {
        throw new ClusterClientException(
            "%s still has %s, so do not shut it down; %s"
                .formatted(
                    node,
                    group.name(),
                    record.maintenance()
                        ? "the group moves after 'handoff maintenance off'"
                        : "'handoff status' shows what the move waits for"),
            true);
      }
    }
  }

  /** Returns what has become of a group whose new owner has failed, and that has not returned. */
  private static Optional<String> failedTakeover(ClusterRecord record, OperatorCommand command) {
    for (GroupSpec group : record.spec().groups()) {
      Assignment now = record.group(group.name());
      Probation probation = now.probation();
      if (probation != null
          && probation.failure() != null
          && moves(command, record, group.name())
          && command instanceof OperatorCommand.Standby) {
        String owner = now.owner();
        boolean elsewhere =
            now.phase() instanceof Phase.Settled
                && probation.failedOn() != null
                && !probation.failedOn().equals(owner);
        return Optional.of(
            elsewhere
                ? "%s serves %s, because %s".formatted(owner, group.name(), probation.failure())
                : "%s may not be served, and has not returned to %s: %s; see 'handoff status'"
                    .formatted(group.name(), probation.from(), probation.failure()));
      }
    }
    return Optional.empty();
  }

  private static boolean isBusy(ClusterRecord record) {
    return record.isHandingOver() || record.awaitsProbation();
  }

  /** Returns whether a wait can decide a group. A hold lasts until a person acts. */
  private static boolean isProgressing(ClusterRecord record, OperatorCommand command) {
    return isBusy(record)
        && undecided(record, command).stream()
            .anyMatch(group -> record.group(group).hold() == null);
  }

  private static List<String> undecided(ClusterRecord record, OperatorCommand command) {
    return record.spec().groups().stream()
        .map(GroupSpec::name)
        .filter(group -> isUndecided(record.group(group), command) && moves(command, record, group))
        .toList();
  }

  /** Another group may be on hold since yesterday. That must not fail this command. */
  private static boolean moves(OperatorCommand command, ClusterRecord record, String group) {
    Assignment now = record.group(group);
    Phase.Handover handover = now.phase().handoverUnderWay();
    return switch (command) {
      case OperatorCommand.Move move -> KeptGroups.isTied(record, move.group(), group);
      case OperatorCommand.Ban ban -> KeptGroups.isTied(record, ban.group(), group);
      case OperatorCommand.Standby standby ->
          standby.node().equals(now.owner())
              || (handover != null && standby.node().equals(handover.from()))
              || (now.probation() != null && standby.node().equals(now.probation().from()));
      default -> false;
    };
  }

  /** Whether a switchover may still fail, or has failed and the old owner does not serve yet. */
  private static boolean isUndecided(Assignment group, OperatorCommand command) {
    Phase.Handover handover = group.phase().handoverUnderWay();
    if (command instanceof OperatorCommand.Standby) {
      return handover != null || group.isOnProbation();
    }
    return handover != null
        && (handover.cause() instanceof Cause.MoveFailed
            || (handover.due() != null && !(group.phase() instanceof Phase.Starting)));
  }
}
