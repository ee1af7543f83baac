package dev.handoff.simulation.chaos;

import java.time.Duration;

/**
 * What the hour of a {@link RecurringStory} has cost.
 *
 * @param lost the time in which the clients of at least one group got no answer
 * @param lostWithoutHandoff the time that clients would have lost if the addresses had stayed on
 *     the first owner, and systemd had restarted its services
 * @param lostWithoutPage the part of {@code lost} in which no critical alert was open
 * @param moves how often the first group's address has moved to the other node
 * @param pages the number of critical alerts
 */
public record HourlyTotals(
    Duration lost, Duration lostWithoutHandoff, Duration lostWithoutPage, int moves, int pages) {

  private static final Duration MAX_EXTRA_LOSS = Duration.ofMinutes(5);

  /**
   * Returns whether clients have lost, while no page was open, at most five minutes more than they
   * would have lost in all without Handoff.
   */
  boolean isHarmlessOrPaged() {
    return lostWithoutPage.compareTo(lostWithoutHandoff.plus(MAX_EXTRA_LOSS)) <= 0;
  }
}
