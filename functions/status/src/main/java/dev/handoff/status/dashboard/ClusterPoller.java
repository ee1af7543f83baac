package dev.handoff.status.dashboard;

import dev.handoff.controller.port.Time;
import dev.handoff.events.JournalEntry;
import dev.handoff.status.BeatSnapshot;
import dev.handoff.status.BeatSnapshot.NodePulse;
import dev.handoff.status.ClusterView;
import dev.handoff.status.client.ClusterClient;
import dev.handoff.status.client.ClusterClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Looks at a cluster, again and again: takes its pulse each time, and reads the rest only when
 * there is something new, so that watching costs the cloud little. For one thread.
 */
final class ClusterPoller {

  /** The slowest pace while all is well, and the fastest. */
  private static final Duration SLOW = Duration.ofSeconds(1);

  private static final Duration FAST = Duration.ofMillis(250);

  /** While nothing can be read, nobody gains by asking more often. */
  private static final Duration PATIENT = Duration.ofSeconds(5);

  /**
   * At least so often, and once per beat timeout, the cloud is asked where the addresses are,
   * though nothing has changed.
   */
  private static final Duration FRESH = Duration.ofSeconds(10);

  /** The journal may be a moment behind the record. */
  private static final Duration CATCHING_UP = Duration.ofSeconds(1);

  /** Strips with a longer hole in what was seen begin anew. */
  private static final Duration HOLE = Duration.ofSeconds(10);

  private final ClusterClient client;
  private final Time time;
  private final Map<String, BeatTrace> strips = new LinkedHashMap<>();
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

  /** One look. What goes wrong is told in what it returns, and tried again next time. */
  DashboardSnapshot look() {
    Instant before = last.at();
    try {
      BeatSnapshot pulse = client.pulse();
      Instant now = time.now();
      advance(pulse, before, now);
      DashboardState scene = last.scene();
      long number = last.number() + 1;
      boolean due = scene == null || isDue(pulse);
      if (due) {
        scene = read(pulse);
      }
      last =
          new DashboardSnapshot(
              number,
              now,
              scene,
              due ? number : last.sceneNumber(),
              new ArrayList<>(strips.values()),
              null,
              pace(pulse));
    } catch (ClusterClientException e) {
      last = troubled(String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      // Whoever watches must see that nothing is seen, whatever has kept us from looking.
      last = troubled(e.getClass().getSimpleName() + ": " + e.getMessage());
    }
    return last;
  }

  private void advance(BeatSnapshot pulse, Instant before, Instant now) {
    boolean anew = last.number() == 0 || Duration.between(before, now).compareTo(HOLE) > 0;
    Map<String, BeatTrace> next = new LinkedHashMap<>();
    for (NodePulse node : pulse.nodes()) {
      BeatTrace known = strips.get(node.node());
      next.put(
          node.node(),
          known == null || anew ? BeatTrace.first(node, now) : known.next(node, before, now));
    }
    strips.clear();
    strips.putAll(next);
  }

  private boolean isDue(BeatSnapshot pulse) {
    BeatSnapshot former = read;
    if (former == null
        || moving
        || !former.revision().equals(pulse.revision())
        || former.newestEntry() != pulse.newestEntry()) {
      return true;
    }
    Duration age = Duration.ofNanos(time.nanos() - readAt);
    return age.compareTo(FRESH) >= 0
        || age.compareTo(pulse.beat().timeout()) >= 0
        || (newestRead() < pulse.newestEntry() && age.compareTo(CATCHING_UP) >= 0);
  }

  private DashboardState read(BeatSnapshot pulse) throws ClusterClientException {
    ClusterView view = client.status();
    if (newestRead() != pulse.newestEntry()) {
      journal = client.history(DashboardState.MOST_ENTRIES);
    }
    read = pulse;
    readAt = time.nanos();

    moving = view.groups().stream().anyMatch(group -> group.state().equals("moving"));
    return DashboardState.of(client.where(), view, pulse.beat(), journal);
  }

  private long newestRead() {
    return journal.isEmpty() ? 0 : journal.getLast().number();
  }

  private static Duration pace(BeatSnapshot pulse) {
    Duration half = pulse.beat().interval().dividedBy(2);
    return half.compareTo(FAST) < 0 ? FAST : half.compareTo(SLOW) > 0 ? SLOW : half;
  }

  private DashboardSnapshot troubled(String why) {
    return new DashboardSnapshot(
        last.number() + 1,
        time.now(),
        last.scene(),
        last.sceneNumber(),
        last.strips(),
        why,
        last.trouble() == null ? SLOW : PATIENT);
  }
}
