package dev.handoff.tools.chaos.switchover;

import static dev.handoff.tools.chaos.switchover.Switchover.TARGET;

import dev.handoff.simulation.chaos.StoryCluster;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.node.Machine;
import dev.handoff.simulation.world.EventQueue;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** What is wrong with the target. Nobody repairs it. */
enum LatentFault {
  /** The control: the group must arrive. */
  NONE,
  /** A firewall drops clients, and the checks of other nodes. */
  CLOSED_PORT,
  /** The same from the moment when the address moves, so no check of a backup can see it. */
  PORT_CLOSES,
  /** The server cannot start. A proxy that runs already does not notice. */
  START_FAILS,
  /** The server exits whenever it has had clients for a second. */
  EXITS,
  /** The cloud refuses to move the address to this node. */
  REFUSED,
  /** The machine loses power when it has had clients for three seconds. */
  LOSES_POWER;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** Returns whether the node is healthy until it gets the group. */
  boolean waitsForTheSwitchover() {
    return this != CLOSED_PORT && this != START_FAILS && this != REFUSED;
  }

  /** Gives the target this fault. */
  void plant(StoryCluster cluster, Observer observer) {
    Machine target = cluster.machine(TARGET);
    EventQueue queue = cluster.cloud().queue();
    switch (this) {
      case NONE -> {}
      case CLOSED_PORT -> cluster.inject(FaultKind.DROPS_CLIENTS, target);
      case PORT_CLOSES ->
          cluster.watch(fact -> {
            if (fact instanceof Fact.MoveRequested move && move.node().equals(TARGET)) {
              queue.after(Duration.ZERO, () -> CLOSED_PORT.plant(cluster, observer));
            }
          });
      case START_FAILS -> cluster.inject(FaultKind.START_FAILS, target);
      case EXITS ->
          whenever(
              queue,
              () -> observer.hasServed(TARGET, Duration.ofSeconds(1)),
              () -> cluster.failOnce(FaultKind.SERVICE_CRASH, target));
      case REFUSED -> cluster.refuseMovesTo(TARGET);
      case LOSES_POWER ->
          whenever(
              queue,
              () -> observer.hasServed(TARGET, Duration.ofSeconds(3)),
              () -> cluster.inject(FaultKind.NODE_CRASH, target));
    }
  }

  private static void whenever(EventQueue queue, BooleanSupplier condition, Runnable action) {
    if (condition.getAsBoolean()) {
      action.run();
    }
    queue.after(POLL_INTERVAL, () -> whenever(queue, condition, action));
  }
}
