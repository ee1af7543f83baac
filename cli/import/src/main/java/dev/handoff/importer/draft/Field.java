package dev.handoff.importer.draft;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A spec key and its value.
 *
 * @param yaml the value as one line of YAML; empty if there are nested fields
 * @param children the nested fields
 * @param fillInHint describes the value that the operator must supply; null if none
 */
public record Field(String key, String yaml, List<Field> children, @Nullable String fillInHint) {

  public Field {
    children = List.copyOf(children);
  }

  /** Creates a field whose value is one line of YAML. */
  public static Field of(String key, String yaml) {
    return new Field(key, yaml, List.of(), null);
  }

  /** Creates a mapping. */
  public static Field of(String key, List<Field> children) {
    return new Field(key, "", children, null);
  }

  /** Creates a mapping of mappings, in the order of the map. */
  public static Field of(String key, Map<String, List<Field>> byName) {
    return of(key, byName.entrySet().stream().map(e -> of(e.getKey(), e.getValue())).toList());
  }

  /** Creates a well-formed placeholder. */
  public static Field placeholder(String key, String yaml, String hint) {
    return new Field(key, yaml, List.of(), hint);
  }
}
