/**
 * Converts all messages to and from JSON.
 *
 * <p>Start reading at {@code Json}.
 */
@NullMarked
package dev.handoff.events.json;

import org.jspecify.annotations.NullMarked;
