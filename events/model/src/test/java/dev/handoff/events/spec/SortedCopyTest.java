package dev.handoff.events.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SortedCopyTest {

  private final Map<String, Integer> source = new HashMap<>(Map.of("r", 3, "b", 1, "q", 2, "z", 4));
  private final Map<String, Integer> copy = SortedCopy.of(source);

  @Test
  void iteratesByKey() {
    assertEquals(List.of(1, 2, 3, 4), List.copyOf(copy.values()));
  }

  @Test
  void findsExactlyTheKeysOfItsSource() {
    for (String key : List.of("a", "b", "c", "q", "r", "s", "z", "zz")) {
      assertEquals(source.get(key), copy.get(key), key);
    }
  }

  @Test
  void doesNotChangeWithItsSource() {
    source.replaceAll((_, _) -> 0);

    assertEquals(1, copy.get("b"));
  }

  @Test
  void refusesRemoval() {
    assertThrows(UnsupportedOperationException.class, () -> copy.remove("b"));
  }
}
