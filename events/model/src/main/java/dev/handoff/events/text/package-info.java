/** Text formats that all modules share: names, durations, times. */
@NullMarked
package dev.handoff.events.text;

import org.jspecify.annotations.NullMarked;
