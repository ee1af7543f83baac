package dev.handoff.events.spec;

import java.time.DateTimeException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How long an operator's command is in force. In JSON it is a string: {@code "forever"}, or an
 * ISO-8601 duration.
 *
 * @param limit the duration from when the command was accepted (positive, and at most {@link
 *     #MAX_LIMIT}), or null if the command lasts until it is cleared
 */
public record Lifetime(@Nullable Duration limit) {

  /** The longest finite lifetime. For a longer time, use {@link #FOREVER}. */
  public static final Duration MAX_LIMIT = Duration.ofDays(3650);

  /** The lifetime of a command that lasts until it is cleared. */
  public static final Lifetime FOREVER = new Lifetime(null);

  private static final String FOREVER_WORD = "forever";

  /**
   * Validates the limit.
   *
   * @throws IllegalArgumentException if the limit is out of its range
   */
  public Lifetime {
    if (limit != null && (limit.compareTo(MAX_LIMIT) > 0 || !limit.isPositive())) {
      throw new IllegalArgumentException(
          ("a lifetime of %s is out of range: use more than zero and at most %d days, "
                  + "or forever")
              .formatted(limit, MAX_LIMIT.toDays()));
    }
  }

  public static Lifetime of(Duration limit) {
    return new Lifetime(limit);
  }

  /**
   * Parses {@code "forever"} or an ISO-8601 duration, as written by {@link #toString}.
   *
   * @throws IllegalArgumentException if the text is not a valid lifetime
   */
  public static Lifetime parse(String text) {
    if (text.equals(FOREVER_WORD)) {
      return FOREVER;
    }
    try {
      return new Lifetime(Duration.parse(text));
    } catch (DateTimeException e) {
      throw new IllegalArgumentException("'" + text + "' is neither a duration nor forever", e);
    }
  }

  @Override
  public String toString() {
    return limit == null ? FOREVER_WORD : limit.toString();
  }
}
