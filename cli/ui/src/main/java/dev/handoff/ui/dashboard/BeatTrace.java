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
 * The observed beats of one node since the first poll.
 *
 * @param presence never-seen, online, unreachable or shut-down, as recorded by the controller
 * @param latest the newest beat
 * @param quietSince when the newest beat arrived; initially when the controller saw it, or else the
 *     first poll
 * @param ticks oldest first
 * @param booted estimated boot time on the observer's clock
 */
record BeatTrace(
    String node,
    NodeState presence,
    NodeBeat latest,
    Instant quietSince,
    List<Tick> ticks,
    Instant booted) {

  /** How far back ticks are kept. */
  static final Duration RETENTION = Duration.ofMinutes(2);

  /** Maximum ticks between two polls. A beacon sends at most ten beats a second. */
  private static final int MAX_TICKS_PER_POLL = 50;

  /** Clocks may drift by one part in this many between two polls. */
  private static final int CLOCK_DRIFT_DIVISOR = 1_000;

  BeatTrace {
    ticks = List.copyOf(ticks);
  }

  /**
   * A beat.
   *
   * @param at estimated arrival time
   */
  record Tick(Instant at, Kind kind) {}

  /** The kind of beat. */
  enum Kind {
    ORDINARY,
    /** Something has changed. */
    URGENT,
    /** The first beat seen after a boot. */
    BOOT
  }

  /** Returns the trace of the first poll. */
  static BeatTrace fromFirstPoll(NodeBeat node, Instant now) {
    Instant since = Objects.requireNonNullElse(node.noted(), now);
    return new BeatTrace(
        node.node(), node.presence(), node, since, List.of(), now.minus(node.uptime()));
  }

  /**
   * Returns the trace after another poll. Polls lag behind beats, so the spacing comes from the
   * node's monotonic clock. Missed beats are spread evenly.
   *
   * @param previousPollTime time of the previous poll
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

  /** Estimates the boot time from the poll with the least lag, allowing for drift. */
  private Instant estimateBootTime(NodeBeat node, Instant previousPollTime, Instant now) {
    Instant newEstimate = now.minus(node.uptime());
    Instant previousEstimate =
        booted.plus(Duration.between(previousPollTime, now).dividedBy(CLOCK_DRIFT_DIVISOR));
    return node.sequence() > latest.sequence() && newEstimate.isBefore(previousEstimate)
        ? newEstimate
        : previousEstimate;
  }

  /** Returns a copy with the ticks after the given time, or all if it is null. */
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
