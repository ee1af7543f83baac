package dev.handoff.ui.dashboard;

import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.client.RecentEntries;
import dev.handoff.ui.status.BeatSnapshot;
import dev.handoff.ui.status.BeatSnapshot.NodeBeat;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.GroupState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Polls a cluster for the dashboard. Every poll reads the heartbeats. To save cloud calls, the full
 * status and the journal are read only if they may be outdated. Not thread-safe.
 */
final class ClusterPoller {

  /** The longest poll interval while the cluster can be read. */
  private static final Duration MAX_INTERVAL = Duration.ofSeconds(1);

  private static final Duration MIN_INTERVAL = Duration.ofMillis(250);

  /** Poll interval while the cluster cannot be read. */
  private static final Duration ERROR_INTERVAL = Duration.ofSeconds(5);

  /**
   * The age at which the full status, including address locations, is read again even if no change
   * was seen. The heartbeat timeout applies instead if it is shorter.
   */
  private static final Duration MAX_STATUS_AGE = Duration.ofSeconds(10);

  /**
   * The longest gap between two polls that the heartbeat traces can span. After a longer gap, the
   * traces start over.
   */
  private static final Duration MAX_POLL_GAP = Duration.ofSeconds(10);

  private final ClusterClient client;
  private final Time time;
  private final RecentEntries journal;
  private final Map<String, BeatTrace> beatTraces = new LinkedHashMap<>();
  private DashboardSnapshot lastSnapshot;
  private @Nullable BeatSnapshot beatsAtLastFullRead;
  private @Nullable ClusterRecord record;
  private long lastFullReadNanos;
  private boolean anyGroupMoving;

  ClusterPoller(ClusterClient client, Time time) {
    this.client = client;
    this.time = time;
    this.journal = new RecentEntries(client);
    this.lastSnapshot = DashboardSnapshot.initial(time.now());
  }

  /** Polls once. An error is reported in the result, and the next poll retries. */
  DashboardSnapshot poll() {
    Instant previousPollTime = lastSnapshot.at();
    try {
      BeatSnapshot beats = client.newestBeats();
      Instant now = time.now();
      updateBeatTraces(beats, previousPollTime, now);
      DashboardState state = lastSnapshot.state();
      long number = lastSnapshot.number() + 1;
      boolean due = state == null || isFullReadDue(beats);
      if (due) {
        state = readFullState(beats);
      }
      lastSnapshot =
          new DashboardSnapshot(
              number,
              now,
              state,
              due ? number : lastSnapshot.stateNumber(),
              new ArrayList<>(beatTraces.values()),
              null,
              pollInterval(beats));
    } catch (ClusterClientException e) {
      lastSnapshot = buildErrorSnapshot(String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      // Catch unexpected exceptions too, so that the dashboard always shows that polling has
      // failed.
      lastSnapshot = buildErrorSnapshot(e.getClass().getSimpleName() + ": " + e.getMessage());
    }
    return lastSnapshot;
  }

  private void updateBeatTraces(BeatSnapshot beats, Instant previousPollTime, Instant now) {
    boolean restart =
        lastSnapshot.number() == 0
            || Duration.between(previousPollTime, now).compareTo(MAX_POLL_GAP) > 0;
    Map<String, BeatTrace> next = new LinkedHashMap<>();
    for (NodeBeat node : beats.nodes()) {
      BeatTrace previousTrace = beatTraces.get(node.node());
      next.put(
          node.node(),
          previousTrace == null || restart
              ? BeatTrace.fromFirstPoll(node, now)
              : previousTrace.withPoll(node, previousPollTime, now));
    }
    beatTraces.clear();
    beatTraces.putAll(next);
  }

  private boolean hasChanged(BeatSnapshot beats) {
    BeatSnapshot previous = beatsAtLastFullRead;
    return previous == null
        || !previous.revision().equals(beats.revision())
        || previous.newestEntry() != beats.newestEntry();
  }

  private boolean isFullReadDue(BeatSnapshot beats) {
    if (anyGroupMoving || hasChanged(beats)) {
      return true;
    }
    Duration age = Duration.ofNanos(time.nanos() - lastFullReadNanos);
    return age.compareTo(MAX_STATUS_AGE) >= 0 || age.compareTo(beats.beat().timeout()) >= 0;
  }

  private DashboardState readFullState(BeatSnapshot beats) throws ClusterClientException {
    ClusterView view = client.status();
    ClusterRecord current = record == null || hasChanged(beats) ? client.record() : record;
    journal.update(current, view.at().minus(DashboardState.WINDOW));
    record = current;
    beatsAtLastFullRead = beats;
    lastFullReadNanos = time.nanos();

    anyGroupMoving = view.groups().stream().anyMatch(group -> group.state() == GroupState.MOVING);
    return DashboardState.of(
        client.describeLocation(), view, current, journal.entries(), journal.isCut());
  }

  private static Duration pollInterval(BeatSnapshot beats) {
    Duration half = beats.beat().interval().dividedBy(2);
    return half.compareTo(MIN_INTERVAL) < 0
        ? MIN_INTERVAL
        : half.compareTo(MAX_INTERVAL) > 0 ? MAX_INTERVAL : half;
  }

  private DashboardSnapshot buildErrorSnapshot(String errorMessage) {
    return new DashboardSnapshot(
        lastSnapshot.number() + 1,
        time.now(),
        lastSnapshot.state(),
        lastSnapshot.stateNumber(),
        lastSnapshot.beatTraces(),
        errorMessage,
        lastSnapshot.error() == null ? MAX_INTERVAL : ERROR_INTERVAL);
  }
}
