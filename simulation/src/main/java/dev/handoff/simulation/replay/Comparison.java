package dev.handoff.simulation.replay;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.spec.ClusterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares a recorded history with its replay under another spec.
 *
 * @param rows the external events and their outcomes, in time order
 * @param recorded the totals of the journal
 * @param control the totals of the replay under the recorded spec; null: there was none
 * @param changed the totals of the replay under the other spec
 * @param gaps descriptions of what the replay cannot know
 */
public record Comparison(
    List<Row> rows,
    ReplayTotals recorded,
    @Nullable ReplayTotals control,
    ReplayTotals changed,
    List<String> gaps) {

  /** Outcomes without an external cause match if they are at most this far apart. */
  private static final Duration SAME_TIME = Duration.ofMinutes(5);

  public Comparison {
    rows = List.copyOf(rows);
    gaps = List.copyOf(gaps);
  }

  /**
   * The result of an event in one run.
   *
   * @param outcomes in time order
   * @param refusal why the command was refused; null: it was accepted, or the event is no command
   */
  public record Side(List<JournalEntry> outcomes, @Nullable String refusal) {
    static final Side NOTHING = new Side(List.of(), null);

    public Side {
      outcomes = List.copyOf(outcomes);
    }

    /** Whether the results are equal, ignoring times and counts. */
    public boolean isAs(Side other) {
      return gist().equals(other.gist()) && (refusal == null) == (other.refusal == null);
    }

    private Set<String> gist() {
      return outcomes.stream().map(o -> Comparison.gist(o.details())).collect(Collectors.toSet());
    }
  }

  /**
   * One line of the comparison.
   *
   * @param occurrence the external event; null: none, the controller acted by itself
   * @param control the result of the replay under the recorded spec; null: there was none
   */
  public record Row(
      Instant at,
      @Nullable Occurrence occurrence,
      Side recorded,
      @Nullable Side control,
      Side changed) {

    /** Whether the other spec makes a difference. */
    public boolean differs() {
      return !(control == null ? recorded : control).isAs(changed);
    }

    /** Whether the replay under the recorded spec matches the journal. */
    public boolean isReproduced() {
      return control == null || control.isAs(recorded);
    }
  }

  /** Compares without progress reports. */
  public static Comparison of(
      RecordedHistory past, @Nullable ClusterSpec recordedSpec, ClusterSpec changedSpec) {
    return of(past, recordedSpec, changedSpec, at -> {});
  }

  /**
   * Runs the replays, and compares them with the journal.
   *
   * @param recordedSpec the spec of the control; null: there is none
   * @param changedSpec the other spec
   * @param progress receives the journal time that the replay under the other spec has reached, on
   *     another thread
   */
  public static Comparison of(
      RecordedHistory past,
      @Nullable ClusterSpec recordedSpec,
      ClusterSpec changedSpec,
      Consumer<Instant> progress) {
    CompletableFuture<Replayed> other = Replay.begin(past, changedSpec, progress);
    Replayed control = recordedSpec == null ? null : Replay.run(past, recordedSpec);
    Replayed changed = Replay.result(other);
    Pace pace = Pace.of(past.entries());
    ClusterSpec then = recordedSpec == null ? changedSpec : recordedSpec;
    Map<String, String> owners = new HashMap<>();
    then.groups()
        .forEach(group -> {
          String owner = past.owner(group);
          if (owner != null) {
            owners.put(group.name(), owner);
          }
        });
    Set<String> gaps = new LinkedHashSet<>(past.gaps());
    gaps.addAll(changed.gaps());
    return new Comparison(
        rows(past, control, changed),
        DowntimeCalculator.balance(past, past.entries(), owners, then, Pace.UNKNOWN),
        control == null
            ? null
            : DowntimeCalculator.balance(past, control.entries(), control.owners(), then, pace),
        DowntimeCalculator.balance(past, changed.entries(), changed.owners(), changedSpec, pace),
        List.copyOf(gaps));
  }

  private static List<Row> rows(
      RecordedHistory past, @Nullable Replayed control, Replayed changed) {
    Outcomes then = Outcomes.of(past.entries(), past.occurrences());
    Outcomes now = Outcomes.of(changed.entries(), past.occurrences());
    Outcomes again = control == null ? null : Outcomes.of(control.entries(), past.occurrences());
    List<Row> rows = new ArrayList<>();
    for (Occurrence o : past.occurrences()) {
      rows.add(
          new Row(
              o.at(),
              o,
              new Side(then.of(o), null),
              again == null || control == null
                  ? null
                  : new Side(again.of(o), control.refusals().get(o)),
              new Side(now.of(o), changed.refusals().get(o))));
    }
    rows.addAll(unasked(then, again, now));
    rows.sort(Comparator.comparing(Row::at));
    return rows;
  }

  private static List<Row> unasked(Outcomes then, @Nullable Outcomes again, Outcomes now) {
    List<JournalEntry> replayed = new ArrayList<>(again == null ? List.of() : again.unasked());
    List<JournalEntry> others = new ArrayList<>(now.unasked());
    List<JournalEntry> heads =
        Stream.of(then.unasked(), List.copyOf(replayed), List.copyOf(others))
            .flatMap(List::stream)
            .toList();
    List<JournalEntry> recorded = new ArrayList<>(then.unasked());
    List<Row> rows = new ArrayList<>();
    for (JournalEntry head : heads) {
      Side was = taken(recorded, head);
      Side control = taken(replayed, head);
      Side changed = taken(others, head);
      if (!(was.outcomes().isEmpty()
          && control.outcomes().isEmpty()
          && changed.outcomes().isEmpty())) {
        rows.add(new Row(head.at(), null, was, again == null ? null : control, changed));
      }
    }
    return rows;
  }

  /** Removes the first matching entry from a list. */
  private static Side taken(List<JournalEntry> from, JournalEntry like) {
    for (JournalEntry entry : from) {
      boolean near = Duration.between(entry.at(), like.at()).abs().compareTo(SAME_TIME) < 0;
      if (near && gist(entry.details()).equals(gist(like.details()))) {
        from.remove(entry);
        return new Side(List.of(entry), null);
      }
    }
    return Side.NOTHING;
  }

  private static String gist(ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.OwnerChanged h -> "moved " + h.group() + " to " + h.to();
      case ClusterEvent.HandoverBegun h -> "moving " + h.group() + " to " + h.to();
      case ClusterEvent.GroupStopped h -> "stopped " + h.group();
      case ClusterEvent.GroupPartiallyActive h ->
          "in part " + h.group() + " on " + h.node() + h.running();
      case ClusterEvent.Held h -> "held " + h.group() + h.hold().getClass();
      case ClusterEvent.HoldEnded h -> "hold ended " + h.group() + h.hold().getClass();
      case ClusterEvent.ResourceRecovered h -> "restarted " + h.resource() + " on " + h.node();
      case ClusterEvent.ResourceFailed h -> "failed " + h.resource() + " on " + h.node();
      case ClusterEvent.StartFailed h -> "not started " + h.group() + " on " + h.node();
      default -> event.toString();
    };
  }
}
