package dev.handoff.ui.operator;

import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.KeptGroups;
import dev.handoff.controller.record.Phase;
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
   * Returns when the addresses that a command moves have arrived; after other commands, at once.
   *
   * @throws ClusterClientException if a group stays where it was, or its move is stuck, or the
   *     cluster's state cannot be read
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
    long end = time.nanos() + limit.toNanos();
    while (isProgressing(record, command) && time.nanos() - end < 0) {
      time.pause(POLL_INTERVAL);
      record = client.record();
    }
    Optional<String> failure = KeptGroups.failureOf(record, command);
    if (failure.isPresent()) {
      throw new ClusterClientException(failure.get(), true);
    }
    if (record.isHandingOver() && !undecided(record, command).isEmpty()) {
      throw new ClusterClientException(
          "the move of %s has not finished; 'handoff status' shows what it waits for"
              .formatted(String.join(", ", undecided(record, command))),
          true);
    }
  }

  /** A hold lasts until a person acts. */
  private static boolean isProgressing(ClusterRecord record, OperatorCommand command) {
    return record.isHandingOver()
        && undecided(record, command).stream()
            .anyMatch(group -> record.group(group).hold() == null);
  }

  private static List<String> undecided(ClusterRecord record, OperatorCommand command) {
    return record.spec().groups().stream()
        .map(GroupSpec::name)
        .filter(group -> isUndecided(record.group(group)) && moves(command, record, group))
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
              || (handover != null && standby.node().equals(handover.from()));
      default -> false;
    };
  }

  /** Whether a planned move may still fail, or has failed and the old owner does not serve yet. */
  private static boolean isUndecided(Assignment group) {
    Phase.Handover handover = group.phase().handoverUnderWay();
    return handover != null
        && (handover.cause() instanceof Cause.MoveFailed
            || (handover.due() != null && !(group.phase() instanceof Phase.Starting)));
  }
}
