package dev.handoff.simulation.node;

import dev.handoff.simulation.world.EventQueue;
import java.time.Duration;

/**
 * One machine's replica of a database that Handoff does not manage. An {@link Election} leads it.
 */
final class Database {

  /** Its own supervisor restarts a replica that has crashed before the others elect anew. */
  private static final Duration RESTARTS_AFTER = Duration.ofSeconds(5);

  private static final Duration HANGS_FOR = Duration.ofSeconds(30);

  private final EventQueue queue;
  private long downUntilNanos;
  private long hangsUntilNanos;

  boolean elected;

  Database(EventQueue queue) {
    this.queue = queue;
  }

  void boot() {
    downUntilNanos = 0;
    hangsUntilNanos = 0;
  }

  void shutDown() {
    downUntilNanos = Long.MAX_VALUE;
  }

  void crash() {
    downUntilNanos = Math.max(downUntilNanos, queue.nowNanos() + RESTARTS_AFTER.toNanos());
  }

  void hang() {
    hangsUntilNanos = queue.nowNanos() + HANGS_FOR.toNanos();
  }

  boolean hangs() {
    return queue.nowNanos() < hangsUntilNanos;
  }

  boolean works() {
    return queue.nowNanos() >= downUntilNanos && !hangs();
  }

  boolean takesWrites() {
    return elected && works();
  }
}
