package dev.handoff.simulation.invariant;

import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The real state of one cluster, and since when the controller could have known it. */
public final class GroundTruth {

  /** For the evaluation that notices a silence, beyond the timeout. */
  private static final Duration MARGIN = Duration.ofSeconds(5);

  private final ClusterSpec spec;
  private final Map<String, NodeGroundTruth> nodes = new HashMap<>();
  private final Map<String, Seen> seen = new HashMap<>();
  private final Map<String, Long> strayed = new HashMap<>();
  private long clocksWrongNanos = Long.MIN_VALUE / 2;
  private @Nullable ClusterRecord record;

  /** When the record last got another start of its grace window, in nanoseconds. */
  private long graceBeganNanos;

  /** A node's last beat, and when it was first committed. */
  private record Seen(LastBeat beat, long atNanos) {}

  public GroundTruth(ClusterSpec spec) {
    this.spec = spec;
  }

  /** Returns the initial spec, which operators may have replaced since. */
  public ClusterSpec spec() {
    return spec;
  }

  public NodeGroundTruth node(String name) {
    return nodes.computeIfAbsent(
        name, n -> new NodeGroundTruth(spec.beat().timeout().toNanos() / 2));
  }

  /** The record as it is committed; null: there is none. */
  public @Nullable ClusterRecord record() {
    return record;
  }

  void committed(@Nullable ClusterRecord next, long atNanos) {
    Instant grace = record == null ? null : record.graceSince();
    if (next != null && !Objects.equals(next.graceSince(), grace)) {
      graceBeganNanos = atNanos;
    }
    record = next;
    if (next == null) {
      seen.clear();
      nodes.values().forEach(NodeGroundTruth::forget);
      return;
    }
    seen.keySet().retainAll(next.nodes().keySet()); // A backup may not know a node yet.
    next.nodes()
        .forEach((name, node) -> {
          LastBeat lastBeat = node.lastBeat();
          if (lastBeat == null) {
            seen.remove(name);
          } else if (!isNewest(name, seen.get(name))
              || !isNewest(name, new Seen(lastBeat, atNanos))) {
            seen.put(name, new Seen(lastBeat, atNanos));
          }
        });
  }

  /** The record was restored from a backup. */
  void restored() {
    nodes.values().forEach(NodeGroundTruth::restored);
  }

  /** Notes that function clocks were wrong at this time. That may only cause delays. */
  public void clocksWrong(long atNanos) {
    clocksWrongNanos = Math.max(clocksWrongNanos, atNanos);
  }

  /**
   * Whether a function had to know that a node is silent: the record that it read names the beat
   * that is still the newest, and has done so for more than the timeout. Every node has that time
   * again after a hold.
   */
  boolean wasKnownToBeSilent(String node, FunctionView view) {
    Seen known = seen.get(node);
    if (view.record() == null || known == null || !isNewest(node, known)) {
      return false;
    }
    long sinceNanos = Math.max(known.atNanos, graceBeganNanos);
    BeatSpec beat = view.record().spec().beat();
    Duration timeout = beat.timeout().plus(beat.quietDelay());
    return view.begunNanos() - sinceNanos > timeout.plus(MARGIN).toNanos();
  }

  /** Whether a function's clock was wrong while the node's newest beat grew old. */
  boolean wereClocksWrongDuringSilence(String node) {
    Seen known = seen.get(node);
    return known != null && clocksWrongNanos >= Math.max(known.atNanos, graceBeganNanos);
  }

  /**
   * Whether the recorded beat is the last one, and was committed after it arrived. A controller
   * that mistakes a dead node for a live one may record a later beat than was ever sent.
   */
  private boolean isNewest(String node, @Nullable Seen known) {
    NodeGroundTruth truth = node(node);
    return known != null
        && known.beat.boot().equals(truth.boot())
        && known.beat.sequence() >= truth.sequence()
        && truth.lastArrivalNanos() <= known.atNanos;
  }

  /** An address was not at its owner, at this moment. */
  public void strayed(String address, long atNanos) {
    strayed.put(address, atNanos);
  }

  long strayed(String address) {
    return strayed.getOrDefault(address, Long.MIN_VALUE / 2);
  }
}
