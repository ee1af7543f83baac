package dev.handoff.importer.draft;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A key and its value in the generated spec.
 *
 * @param yaml the value as one line of YAML, or an empty string if the value consists of nested
 *     fields
 * @param children the nested fields
 * @param fillInHint a description of the value that the operator must supply, or null if the value
 *     is not a placeholder
 */
public record Field(String key, String yaml, List<Field> children, @Nullable String fillInHint) {

  public Field {
    children = List.copyOf(children);
  }

  /** Creates a field whose value is one line of YAML. */
  public static Field of(String key, String yaml) {
    return new Field(key, yaml, List.of(), null);
  }

  /** Creates a field whose value is a YAML mapping of nested fields. */
  public static Field of(String key, List<Field> children) {
    return new Field(key, "", children, null);
  }

  /** Creates a field with one nested YAML mapping for each entry of the map, in the map's order. */
  public static Field of(String key, Map<String, List<Field>> byName) {
    return of(key, byName.entrySet().stream().map(e -> of(e.getKey(), e.getValue())).toList());
  }

  /**
   * Creates a field with a syntactically valid placeholder value, and a hint on what the operator
   * must replace it with.
   */
  public static Field placeholder(String key, String yaml, String hint) {
    return new Field(key, yaml, List.of(), hint);
  }
}
