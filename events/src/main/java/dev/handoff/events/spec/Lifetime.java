package dev.handoff.events.spec;

import java.time.DateTimeException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How long an operator's command is in force. In JSON it is a string: {@code "forever"}, or an
 * ISO-8601 duration.
 *
 * @param limit counted from when the command was granted; more than zero and at most {@link
 *     #LONGEST}; null: until it is cleared
 */
public record Lifetime(@Nullable Duration limit) {

  /** The maximum limit. For anything longer, use forever. */
  public static final Duration LONGEST = Duration.ofDays(3650);

  /** Lasts until it is cleared. */
  public static final Lifetime FOREVER = new Lifetime(null);

  private static final String FOREVER_WORD = "forever";

  /**
   * Validates the limit.
   *
   * @throws IllegalArgumentException if the limit is out of its range
   */
  public Lifetime {
    if (limit != null && (limit.compareTo(LONGEST) > 0 || !limit.isPositive())) {
      throw new IllegalArgumentException(
          "a lifetime of %s is not more than nothing and at most %d days; longer ones are forever"
              .formatted(limit, LONGEST.toDays()));
    }
  }

  public static Lifetime of(Duration limit) {
    return new Lifetime(limit);
  }

  /**
   * Reads what {@link #toString} writes.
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
