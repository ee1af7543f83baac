package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Compares what one output says about the group {@code web} with what a client sees. */
final class Claims {
  private final Duration allowed;
  private final Map<String, Integer> counts = new TreeMap<>();
  private @Nullable Instant lastRight;
  private Duration longest = Duration.ZERO;

  /** The output may wrongly say "served" for the detection time plus two seconds. */
  Claims(Duration detection) {
    allowed = detection.plusSeconds(2);
  }

  static String ofStatus(JsonObject line) {
    return line.getAsJsonArray("groups")
        .get(0)
        .getAsJsonObject()
        .getAsJsonObject("availability")
        .get("state")
        .getAsString();
  }

  static String ofTitle(String title) {
    if (title.startsWith("web is served by")) {
      return "served";
    }
    return title.startsWith("web is not served") ? "not-served" : "unknown";
  }

  void check(Instant now, String claim, boolean answered) {
    counts.merge(claim, 1, Integer::sum);
    assertFalse(
        answered && claim.equals("not-served"), () -> now + ": 'not served', but it answers");
    if (lastRight == null || answered || !claim.equals("served")) {
      lastRight = now;
    }
    Duration wrong = Duration.between(lastRight, now);
    longest = wrong.compareTo(longest) > 0 ? wrong : longest;
    assertTrue(
        wrong.compareTo(allowed) <= 0, () -> now + ": 'served' without an answer for " + wrong);
  }

  @Override
  public String toString() {
    return counts + ", wrongly served for " + longest.toMillis() + " ms";
  }
}
