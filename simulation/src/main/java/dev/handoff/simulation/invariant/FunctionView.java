package dev.handoff.simulation.invariant;

import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a function knew when it did something.
 *
 * @param function its number
 * @param begunNanos when it began, in nanoseconds
 * @param record that it last read or committed; null: the store did not answer
 * @param readings of the nodes, as it last read them
 */
public record FunctionView(
    long function,
    long begunNanos,
    @Nullable ClusterRecord record,
    Map<String, NodeReading> readings) {}
