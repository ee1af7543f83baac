package dev.handoff.controller.availability;

import dev.handoff.controller.record.Availability.Down;
import java.time.Instant;

/**
 * An outage as one evaluation finds it, without regard to what the record already has.
 *
 * @param since when its fault or its planned move began
 * @param isOver whether the same heartbeat has reported the fault and the recovery
 */
record Onset(Instant since, Down down, boolean isOver) {}
