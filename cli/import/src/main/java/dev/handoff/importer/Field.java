package dev.handoff.importer;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A spec key and its value.
 *
 * @param yaml the value as one line of YAML; empty if there are nested fields
 * @param inner the nested fields
 * @param fillIn describes the value that the operator must supply; null if none
 */
record Field(String key, String yaml, List<Field> inner, @Nullable String fillIn) {

  Field {
    inner = List.copyOf(inner);
  }

  static Field of(String key, String yaml) {
    return new Field(key, yaml, List.of(), null);
  }

  static Field of(String key, List<Field> inner) {
    return new Field(key, "", inner, null);
  }

  static Field of(String key, Map<String, List<Field>> byName) {
    return of(key, byName.entrySet().stream().map(e -> of(e.getKey(), e.getValue())).toList());
  }

  /** Creates a well-formed placeholder. */
  static Field toFillIn(String key, String yaml, String what) {
    return new Field(key, yaml, List.of(), what);
  }
}
