/** Text formats that all modules share: names, durations, times and secrets. */
@NullMarked
package dev.handoff.events.text;

import org.jspecify.annotations.NullMarked;
