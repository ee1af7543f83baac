package dev.handoff.recipes;

import dev.handoff.testbed.Mail;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * What the clients got in one event.
 *
 * @param before the node that their packets reached before it
 * @param after the node that they reach now
 * @param isServed whether all their requests are answered now
 * @param gap the longest time without an answer
 * @param mails all mails since the event, also those that are still to come
 */
record Observation(
    Event event,
    String before,
    String after,
    boolean isServed,
    Duration gap,
    Supplier<List<Mail>> mails) {

  boolean hasMoved() {
    return !before.equals(after);
  }
}
