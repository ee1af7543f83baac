package dev.handoff.tools.zone;

import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.events.Beat;
import dev.handoff.simulation.chaos.Functions;
import dev.handoff.simulation.world.EventQueue;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A model of how Lambda invokes one installation, with the settings of infra/terraform/aws. The
 * stream has one shard, the worst case, and so ten lanes. A node's beats stay in one lane, and a
 * lane's next batch waits until the function has returned.
 */
final class Triggers {

  private static final int LANES = 10;
  private static final int BATCH = 100;
  private static final Duration POLL = Duration.ofMillis(250);
  private static final Duration MAX_RECORD_AGE = Duration.ofMinutes(1);

  /** The dispatcher's evaluations at a time. */
  private static final int CONCURRENCY = 32;

  private record StreamRecord(String cluster, long atNanos) {}

  private final EventQueue queue;
  private final Functions functions;
  private final List<Deque<StreamRecord>> lanes =
      Stream.<Deque<StreamRecord>>generate(ArrayDeque::new).limit(LANES).toList();

  Triggers(EventQueue queue, Functions functions) {
    this.queue = queue;
    this.functions = functions;
    lanes.forEach(this::poll);
  }

  void urgent(Beat beat) {
    int lane = Math.floorMod(List.of(beat.cluster(), beat.node()).toString().hashCode(), LANES);
    lanes.get(lane).add(new StreamRecord(beat.cluster(), queue.nowNanos()));
  }

  /** Evaluates all clusters now, and then every minute. */
  void schedule(Collection<String> clusters) {
    queue.after(Duration.ofMinutes(1), () -> schedule(clusters));
    new Invocation(clusters, Trigger.SCHEDULE, () -> {}).advance();
  }

  private void poll(Deque<StreamRecord> lane) {
    lane.removeIf(record -> queue.nowNanos() - record.atNanos() > MAX_RECORD_AGE.toNanos());
    Set<String> clusters = new LinkedHashSet<>();
    for (int i = 0; i < BATCH && !lane.isEmpty(); i++) {
      clusters.add(lane.remove().cluster());
    }
    new Invocation(clusters, Trigger.BEAT, () -> queue.after(POLL, () -> poll(lane))).advance();
  }

  private final class Invocation {
    private final Deque<String> waiting;
    private final Trigger trigger;
    private final Runnable returned;
    private int running;

    Invocation(Collection<String> clusters, Trigger trigger, Runnable returned) {
      this.waiting = new ArrayDeque<>(clusters);
      this.trigger = trigger;
      this.returned = returned;
    }

    void advance() {
      while (running < CONCURRENCY && !waiting.isEmpty()) {
        running++;
        functions.evaluate(
            waiting.remove(), trigger, () -> queue.after(Duration.ZERO, this::ended));
      }
      if (running == 0) {
        returned.run();
      }
    }

    private void ended() {
      running--;
      advance();
    }
  }
}
