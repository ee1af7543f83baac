/** Replays a recorded history with the production code under another spec, without new events. */
@NullMarked
package dev.handoff.simulation.replay;

import org.jspecify.annotations.NullMarked;
