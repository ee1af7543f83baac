package dev.handoff.simulation.node;

import dev.handoff.simulation.world.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A node's network: what arrives, and how long it takes. Faults may overlap, so they are counted.
 */
final class Uplink {

  private static final long QUICK_NANOS = Duration.ofMillis(1).toNanos();
  private static final long USUAL_NANOS = Duration.ofMillis(25).toNanos();
  private static final long SLOW_NANOS = Duration.ofSeconds(6).toNanos();

  private final SeededRandom random;
  int cut;
  int repliesLost;
  int peersLost;
  int peersLate;
  int slow;

  /** The longest delay of each active fault that makes calls slow. */
  final List<Long> slowCallsNanos = new ArrayList<>();

  /** The delay that each active fault adds to every reply of the store. */
  final List<Long> lateRepliesNanos = new ArrayList<>();

  Uplink(SeededRandom random) {
    this.random = random;
  }

  /** Whether what is sent now reaches the store. */
  boolean reaches() {
    return cut == 0;
  }

  /** Whether what the store answers now comes back. */
  boolean returns() {
    return cut == 0 && repliesLost == 0;
  }

  boolean showsPeers() {
    return returns() && peersLost == 0;
  }

  boolean isSlow() {
    return slow > 0 || !slowCallsNanos.isEmpty() || !lateRepliesNanos.isEmpty();
  }

  /** How long one way takes. */
  long delayNanos() {
    if (!slowCallsNanos.isEmpty() && random.chance(0.2)) {
      return random.between(QUICK_NANOS, slowCallsNanos.getLast());
    }
    return slow > 0 && random.chance(0.4)
        ? random.between(USUAL_NANOS, SLOW_NANOS)
        : random.between(QUICK_NANOS, USUAL_NANOS);
  }

  /** How long the way back from the store takes. */
  long replyNanos() {
    return delayNanos() + (lateRepliesNanos.isEmpty() ? 0 : lateRepliesNanos.getLast());
  }

  /** Whether a lost connection is noticed, instead of there just being no answer. */
  boolean noticesLoss() {
    return random.chance(0.5);
  }
}
