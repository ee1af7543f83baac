/** {@code handoff replay}: replays an exported journal with another spec. */
@NullMarked
package dev.handoff.console.replay;

import org.jspecify.annotations.NullMarked;
