package dev.handoff.ui.dashboard;

import dev.handoff.controller.port.Time;
import dev.handoff.events.JournalEntry;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.status.BeatSnapshot;
import dev.handoff.ui.status.BeatSnapshot.NodeBeat;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.GroupState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Polls a cluster's beats, and reads the rest only after a change, to save cloud calls. Not
 * thread-safe.
 */
final class ClusterPoller {

  /** Bounds of the normal poll interval. */
  private static final Duration MAX_INTERVAL = Duration.ofSeconds(1);

  private static final Duration MIN_INTERVAL = Duration.ofMillis(250);

  /** Poll interval while the cluster cannot be read. */
  private static final Duration ERROR_INTERVAL = Duration.ofSeconds(5);

  /** Address locations are read at least this often, and once per beat timeout. */
  private static final Duration MAX_AGE = Duration.ofSeconds(10);

  /** The journal may be a moment behind the record. */
  private static final Duration JOURNAL_LAG = Duration.ofSeconds(1);

  /** Traces restart after a longer gap between polls. */
  private static final Duration MAX_GAP = Duration.ofSeconds(10);

  private final ClusterClient client;
  private final Time time;
  private final Map<String, BeatTrace> beatTraces = new LinkedHashMap<>();
  private DashboardSnapshot last;
  private @Nullable BeatSnapshot read;
  private long readAt;
  private List<JournalEntry> journal = List.of();
  private boolean moving;

  ClusterPoller(ClusterClient client, Time time) {
    this.client = client;
    this.time = time;
    this.last = DashboardSnapshot.none(time.now());
  }

  /** Polls once. An error is reported in the result, and the next poll retries. */
  DashboardSnapshot poll() {
    Instant before = last.at();
    try {
      BeatSnapshot beats = client.newestBeats();
      Instant now = time.now();
      advance(beats, before, now);
      DashboardState state = last.state();
      long number = last.number() + 1;
      boolean due = state == null || isDue(beats);
      if (due) {
        state = read(beats);
      }
      last =
          new DashboardSnapshot(
              number,
              now,
              state,
              due ? number : last.stateNumber(),
              new ArrayList<>(beatTraces.values()),
              null,
              pollInterval(beats));
    } catch (ClusterClientException e) {
      last = failed(String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      // The page must show that polling failed, whatever the cause.
      last = failed(e.getClass().getSimpleName() + ": " + e.getMessage());
    }
    return last;
  }

  private void advance(BeatSnapshot beats, Instant before, Instant now) {
    boolean restart = last.number() == 0 || Duration.between(before, now).compareTo(MAX_GAP) > 0;
    Map<String, BeatTrace> next = new LinkedHashMap<>();
    for (NodeBeat node : beats.nodes()) {
      BeatTrace known = beatTraces.get(node.node());
      next.put(
          node.node(),
          known == null || restart
              ? BeatTrace.first(node, now)
              : known.withPoll(node, before, now));
    }
    beatTraces.clear();
    beatTraces.putAll(next);
  }

  private boolean isDue(BeatSnapshot beats) {
    BeatSnapshot former = read;
    if (former == null
        || moving
        || !former.revision().equals(beats.revision())
        || former.newestEntry() != beats.newestEntry()) {
      return true;
    }
    Duration age = Duration.ofNanos(time.nanos() - readAt);
    return age.compareTo(MAX_AGE) >= 0
        || age.compareTo(beats.beat().timeout()) >= 0
        || (newestRead() < beats.newestEntry() && age.compareTo(JOURNAL_LAG) >= 0);
  }

  private DashboardState read(BeatSnapshot beats) throws ClusterClientException {
    ClusterView view = client.status();
    if (newestRead() != beats.newestEntry()) {
      journal = client.history(DashboardState.MAX_ENTRIES);
    }
    read = beats;
    readAt = time.nanos();

    moving = view.groups().stream().anyMatch(group -> group.state() == GroupState.MOVING);
    return DashboardState.of(client.where(), view, beats.beat(), journal);
  }

  private long newestRead() {
    return journal.isEmpty() ? 0 : journal.getLast().number();
  }

  private static Duration pollInterval(BeatSnapshot beats) {
    Duration half = beats.beat().interval().dividedBy(2);
    return half.compareTo(MIN_INTERVAL) < 0
        ? MIN_INTERVAL
        : half.compareTo(MAX_INTERVAL) > 0 ? MAX_INTERVAL : half;
  }

  private DashboardSnapshot failed(String why) {
    return new DashboardSnapshot(
        last.number() + 1,
        time.now(),
        last.state(),
        last.stateNumber(),
        last.beatTraces(),
        why,
        last.error() == null ? MAX_INTERVAL : ERROR_INTERVAL);
  }
}
