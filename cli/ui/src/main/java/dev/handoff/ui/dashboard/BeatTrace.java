package dev.handoff.ui.dashboard;

import dev.handoff.ui.status.BeatSnapshot.NodeBeat;
import dev.handoff.ui.status.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The recent heartbeats of one node, as the dashboard has observed them by polling.
 *
 * @param presence the node's state as recorded by the controller: never seen, online, unreachable
 *     or shut down
 * @param latest the node's newest heartbeat
 * @param quietSince when the newest heartbeat arrived. Initially this is when the controller first
 *     saw the heartbeat, or the time of the first poll if that is unknown
 * @param ticks one entry for each recent heartbeat, oldest first
 * @param booted the node's estimated boot time, on the dashboard's clock
 */
record BeatTrace(
    String node,
    NodeState presence,
    NodeBeat latest,
    Instant quietSince,
    List<Tick> ticks,
    Instant booted) {

  /** How long a heartbeat stays in the trace. */
  static final Duration RETENTION = Duration.ofMinutes(2);

  /**
   * The maximum number of heartbeats that one poll adds to the trace. A beacon sends at most ten
   * regular heartbeats a second.
   */
  private static final int MAX_TICKS_PER_POLL = 50;

  /**
   * The allowance for drift between the node's clock and the dashboard's clock. The time between
   * two polls is divided by this number, so 1,000 allows 0.1%.
   */
  private static final int CLOCK_DRIFT_DIVISOR = 1_000;

  BeatTrace {
    ticks = List.copyOf(ticks);
  }

  /**
   * One heartbeat in the trace.
   *
   * @param at the heartbeat's estimated arrival time
   */
  record Tick(Instant at, Kind kind) {}

  /** The kind of a heartbeat. */
  enum Kind {
    ORDINARY,
    /** The node sent the heartbeat immediately, to report a change. */
    URGENT,
    /** The first heartbeat that was seen after the node booted. */
    BOOT
  }

  /** Starts a node's trace from the result of the first poll. */
  static BeatTrace fromFirstPoll(NodeBeat node, Instant now) {
    Instant since = Objects.requireNonNullElse(node.noted(), now);
    return new BeatTrace(
        node.node(), node.presence(), node, since, List.of(), now.minus(node.uptime()));
  }

  /**
   * Returns a copy that includes the heartbeats sent since the previous poll. Their times are
   * derived from the node's monotonic clock, because a poll sees a heartbeat only after a delay.
   * Heartbeats that no poll saw are spaced evenly.
   *
   * @param previousPollTime the time of the previous poll
   */
  BeatTrace withPoll(NodeBeat node, Instant previousPollTime, Instant now) {
    List<Tick> updatedTicks = new ArrayList<>(ticks);
    boolean rebooted = node.boot() != null && !node.boot().equals(latest.boot());
    boolean hasNewBeat = rebooted || (node.boot() != null && node.sequence() > latest.sequence());
    Instant bootTime =
        rebooted ? now.minus(node.uptime()) : estimateBootTime(node, previousPollTime, now);
    Instant at = hasNewBeat ? bootTime.plus(node.uptime()) : quietSince;
    if (hasNewBeat) {
      long count = rebooted ? 1 : Math.min(node.sequence() - latest.sequence(), MAX_TICKS_PER_POLL);
      Duration spacing = node.uptime().minus(latest.uptime()).dividedBy(count);
      for (long i = 1; i < count; i++) {
        updatedTicks.add(new Tick(at.minus(spacing.multipliedBy(count - i)), Kind.ORDINARY));
      }
      updatedTicks.add(
          new Tick(at, rebooted ? Kind.BOOT : node.urgent() ? Kind.URGENT : Kind.ORDINARY));
    }
    updatedTicks.removeIf(tick -> tick.at().isBefore(now.minus(RETENTION)));
    return new BeatTrace(node.node(), node.presence(), node, at, updatedTicks, bootTime);
  }

  /**
   * Estimates the node's boot time as the poll time minus the node's uptime. The earliest estimate
   * so far is kept, adjusted for clock drift, because it comes from the poll with the least delay.
   */
  private Instant estimateBootTime(NodeBeat node, Instant previousPollTime, Instant now) {
    Instant newEstimate = now.minus(node.uptime());
    Instant previousEstimate =
        booted.plus(Duration.between(previousPollTime, now).dividedBy(CLOCK_DRIFT_DIVISOR));
    return node.sequence() > latest.sequence() && newEstimate.isBefore(previousEstimate)
        ? newEstimate
        : previousEstimate;
  }

  /**
   * Returns a copy with only the heartbeats after the given time, or this trace if the time is
   * null.
   */
  BeatTrace withTicksSince(@Nullable Instant moment) {
    return moment == null
        ? this
        : new BeatTrace(
            node,
            presence,
            latest,
            quietSince,
            ticks.stream().filter(tick -> tick.at().isAfter(moment)).toList(),
            booted);
  }
}
