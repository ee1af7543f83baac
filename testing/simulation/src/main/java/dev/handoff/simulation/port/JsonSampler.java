package dev.handoff.simulation.port;

import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks that stored values survive a JSON round trip. Checking all of them would take most of a
 * simulation's time, so it checks the first of each kind and then a sample.
 */
final class JsonSampler {

  private static final int ONE_IN = 251;

  private final Set<Class<?>> seen = new HashSet<>();
  private long values;

  void sample(Object value) {
    sample(value, value.getClass());
  }

  /** Checks the value if it is the first of this kind, or if the sample includes it. */
  void sample(Object value, Class<?> kind) {
    if (seen.add(kind) || ++values % ONE_IN == 0) {
      check(value);
    }
  }

  private static void check(Object value) {
    String text = Json.write(value);
    try {
      if (!Json.read(text, value.getClass()).equals(value)) {
        throw new IllegalStateException("a value changes in a JSON round trip: " + text);
      }
    } catch (MalformedMessageException e) {
      throw new IllegalStateException("what was written cannot be read: " + text, e);
    }
  }
}
