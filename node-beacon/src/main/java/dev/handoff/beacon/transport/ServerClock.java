package dev.handoff.beacon.transport;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;

/**
 * The wall clock of Oracle's services, learned from the {@code Date} of their answers. They refuse
 * a request that was signed more than five minutes off their own time. A node whose clock jumps can
 * then use its token until that ends.
 */
public final class ServerClock implements InstantSource {

  /** Smaller differences are ignored: dates have whole seconds, and responses take time. */
  static final Duration TOLERANCE = Duration.ofSeconds(5);

  private final InstantSource machineClock;
  private volatile Duration offset = Duration.ZERO;

  /**
   * Creates a clock without a correction yet.
   *
   * @param machineClock the clock that is corrected
   */
  public ServerClock(InstantSource machineClock) {
    this.machineClock = machineClock;
  }

  @Override
  public Instant instant() {
    return machineClock.instant().plus(offset);
  }

  /**
   * Adjusts the clock to the {@code Date} header of a new response.
   *
   * @return whether the clock was corrected
   */
  public boolean adjust(@Nullable String dateHeader) {
    if (dateHeader == null) {
      return false;
    }
    try {
      Instant serverTime =
          ZonedDateTime.parse(dateHeader, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant();
      Duration difference = Duration.between(instant(), serverTime);
      if (difference.abs().compareTo(TOLERANCE) <= 0) {
        return false;
      }
      offset = offset.plus(difference);
      return true;
    } catch (DateTimeParseException _) {
      return false; // Ignore an invalid date. The response still counts.
    }
  }
}
