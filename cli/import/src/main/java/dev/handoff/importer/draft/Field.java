package dev.handoff.importer.draft;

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
public record Field(String key, String yaml, List<Field> inner, @Nullable String fillIn) {

  public Field {
    inner = List.copyOf(inner);
  }

  /** Creates a field whose value is one line of YAML. */
  public static Field of(String key, String yaml) {
    return new Field(key, yaml, List.of(), null);
  }

  /** Creates a mapping. */
  public static Field of(String key, List<Field> inner) {
    return new Field(key, "", inner, null);
  }

  /** Creates a mapping of mappings, in the order of the map. */
  public static Field of(String key, Map<String, List<Field>> byName) {
    return of(key, byName.entrySet().stream().map(e -> of(e.getKey(), e.getValue())).toList());
  }

  /** Creates a well-formed placeholder. */
  public static Field toFillIn(String key, String yaml, String what) {
    return new Field(key, yaml, List.of(), what);
  }
}
