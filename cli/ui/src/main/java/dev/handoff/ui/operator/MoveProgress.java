package dev.handoff.ui.operator;

import dev.handoff.controller.alert.Alerts;
import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.PinnedGroups;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.client.JournalSearch;
import dev.handoff.ui.status.JournalMessages;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports the progress of a command's moves while {@link MoveOutcome} waits for them. Afterwards it
 * describes their results, with the same wording as the alert emails.
 */
public final class MoveProgress {

  /** How long a move can have been under way when its command is repeated. */
  private static final Duration MAX_MOVE_TIME = Duration.ofHours(1);

  /** How long the controller may take to reply to a command. */
  private static final Duration MAX_REPLY_TIME = Duration.ofMinutes(1);

  private final ClusterClient client;
  private final OperatorCommand command;
  private final Consumer<String> progressOutput;
  private final Map<String, String> lastPhases = new HashMap<>();
  private final Set<ClusterEvent.NodePoweredOff> powerOffs = new LinkedHashSet<>();

  /**
   * The journal entries seen so far, by entry number. They are collected from both the journal and
   * the record's outbox, because the newest entries may not have reached the journal yet.
   */
  private final NavigableMap<Long, JournalEntry> entries = new TreeMap<>();

  /** The group's owner before a move without a target, or null for any other command. */
  private @Nullable String nodeToLeave;

  /**
   * Creates a progress reporter for a command that has yet to be {@linkplain #sendCommand sent}.
   *
   * @param progressOutput receives a line whenever a group enters another phase
   */
  public MoveProgress(
      ClusterClient client, OperatorCommand command, Consumer<String> progressOutput) {
    this.client = client;
    this.command = command;
    this.progressOutput = progressOutput;
  }

  /**
   * Returns the controller's reply to the command, after sending it.
   *
   * @throws ClusterClientException if the command is refused, or the cluster cannot be reached
   */
  public String sendCommand() throws ClusterClientException {
    if (command instanceof OperatorCommand.Move move && move.node() == null) {
      try {
        ClusterRecord before = client.record();
        nodeToLeave =
            before
                .spec()
                .groupOf(move.group())
                .map(g -> before.group(g.name()).owner())
                .orElse(null);
      } catch (ClusterClientException _) {
        // Send the move anyway. The controller may reach a store that this machine cannot read.
      }
    }
    return client.operate(command);
  }

  /**
   * Waits for the command to succeed, and returns a line for each group that has moved or stopped,
   * and for each node that was powered off.
   *
   * @throws ClusterClientException if {@link MoveOutcome} reports a failure. After a rollback, the
   *     message's last line gives the group's location and the elapsed time
   */
  public List<String> await(Time time, Duration limit) throws ClusterClientException {
    if (!PinnedGroups.movesGroups(command)) {
      return List.of();
    }
    Instant start = time.now();
    try {
      MoveOutcome.await(this::readRecordAndReportProgress, command, nodeToLeave, time, limit);
    } catch (ClusterClientException e) {
      if (!e.isRefused()) {
        throw e;
      }
      List<String> lines = new ArrayList<>(List.of(String.valueOf(e.getMessage())));
      lines.addAll(describeResults(start, false));
      throw new ClusterClientException(String.join("\n", lines), e.kind());
    }
    return describeResults(start, true);
  }

  private ClusterRecord readRecordAndReportProgress() throws ClusterClientException {
    ClusterRecord record = client.record();
    record.outbox().forEach(entry -> entries.put(entry.number(), entry));
    record
        .groups()
        .forEach((group, assignment) -> {
          String phase =
              PinnedGroups.isMovedBy(record, command, group) ? describePhase(assignment) : "";
          if (!phase.isEmpty() && !phase.equals(lastPhases.put(group, phase))) {
            progressOutput.accept("... " + group + ": " + phase);
          }
        });
    return record;
  }

  /**
   * Describes the current step of a group's move, or returns an empty string if no move is in
   * progress.
   */
  private static String describePhase(Assignment assignment) {
    Phase.Handover handover = assignment.phase().handoverUnderWay();
    String prefix = handover != null && handover.cause().isRollback() ? "rolling back; " : "";
    String stopping =
        assignment.otherHolders().isEmpty()
            ? "stopping"
            : "stopping on " + String.join(", ", assignment.otherHolders());
    return prefix
        + switch (assignment.phase()) {
          case Phase.Releasing _ -> stopping;
          case Phase.Waiting waiting -> "waiting for " + waiting.first();
          case Phase.Moving moving ->
              moving.moved() == null
                  ? "moving its addresses to " + assignment.destination()
                  : stopping;
          case Phase.Starting _ -> "starting on " + assignment.owner();
          case Phase.Settled _, Phase.PartiallyActive _ ->
              assignment.isOnProbation()
                  ? "started on " + assignment.owner() + "; checking that it stays healthy"
                  : "";
          case Phase.Stopped _ -> "";
        };
  }

  private List<String> describeResults(Instant start, boolean succeeded) {
    Map<String, String> results = new TreeMap<>();
    for (JournalEntry entry : readEntriesSinceCommand(start)) {
      switch (entry.details()) {
        case ClusterEvent.HandoverBegun begun -> results.remove(begun.group());
        // If the command failed, report only the owner changes that a failure caused. Otherwise the
        // error message could end with "moved a -> b" although b has since failed.
        case ClusterEvent.OwnerChanged changed when succeeded || changed.cause().isFailure() ->
            results.put(changed.group(), Alerts.describeResult(entry, changed));
        case ClusterEvent.NodePoweredOff off -> powerOffs.add(off);
        case ClusterEvent.GroupStopped stopped ->
            results.put(stopped.group(), JournalMessages.describe(entry));
        case ClusterEvent.GroupPartiallyActive part ->
            results.put(part.group(), JournalMessages.describe(entry));
        default -> {}
      }
    }
    return Stream.concat(results.values().stream(), describePowerOffs().stream()).toList();
  }

  /** Returns a line for each node that Handoff powered off during the last {@link #await}. */
  public List<String> describePowerOffs() {
    return powerOffs.stream().map(ClusterEvent.NodePoweredOff::describe).toList();
  }

  private List<JournalEntry> readEntriesSinceCommand(Instant start) {
    // Look for an older entry of the command only if we saw a move in progress. A repeated command
    // that changes nothing writes no entry, so the match could be days old.
    Instant earliest = start.minus(lastPhases.isEmpty() ? MAX_REPLY_TIME : MAX_MOVE_TIME);
    JournalSearch search = new JournalSearch(client, earliest);
    try {
      search.readUntil(Integer.MAX_VALUE, read -> read.stream().anyMatch(this::isCommandEntry));
    } catch (ClusterClientException e) {
      // Report the failed journal read without throwing. The move's outcome is already known, so
      // the read must not change the exit code.
      progressOutput.accept("... the duration of the move cannot be read: " + e.getMessage());
      return List.of();
    }
    search.entries().forEach(entry -> entries.put(entry.number(), entry));
    return entries.reversed().values().stream()
        .filter(entry -> isCommandEntry(entry) && entry.at().isAfter(earliest))
        .findFirst()
        .map(commandEntry -> List.copyOf(entries.tailMap(commandEntry.number()).values()))
        .orElse(List.of());
  }

  private boolean isCommandEntry(JournalEntry entry) {
    return entry.details() instanceof ClusterEvent.OperatorActed acted
        && acted.command().equals(command);
  }
}
