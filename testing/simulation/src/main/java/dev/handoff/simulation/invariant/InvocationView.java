package dev.handoff.simulation.invariant;

import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.events.Beat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What one invocation of the controller had read from the state store when it acted. Checkers use
 * it to judge an action by what the controller could know at that moment.
 *
 * @param invocationNumber the serial number of the invocation
 * @param begunNanos when the invocation began, in nanoseconds of virtual time
 * @param recordVersion the version of the record that the invocation last read or committed, or
 *     zero if there is no record or the state store did not answer
 * @param readings the result of the invocation's latest read of each node's heartbeat, by node
 *     name. The extra read before a power-off appears only in the view of that power-off
 */
public record InvocationView(
    long invocationNumber, long begunNanos, long recordVersion, Map<String, NodeReading> readings) {
  /** Returns the node's heartbeat, or empty if the invocation has not read a valid one. */
  Optional<Beat> beat(String node) {
    return readings.get(node) instanceof NodeReading.Heard(Beat beat, _)
        ? Optional.of(beat)
        : Optional.empty();
  }

  /**
   * Returns whether the heartbeat that the invocation has read says that the node is shutting down
   * or has shut down.
   */
  boolean hasReadShutdownOf(String node) {
    return beat(node).filter(beat -> beat.leaving() || beat.beacon().shuttingDown()).isPresent();
  }

  List<Beat> beats() {
    return readings.keySet().stream().flatMap(node -> beat(node).stream()).toList();
  }

  /**
   * Returns the boot ID in the node's heartbeat, or an empty string if the invocation has not read
   * a valid heartbeat.
   */
  String boot(String node) {
    return beat(node).map(Beat::boot).orElse("");
  }
}
