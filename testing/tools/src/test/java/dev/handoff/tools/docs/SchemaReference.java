package dev.handoff.tools.docs;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders a JSON Schema as Markdown. Each definition with a title gets a section. */
final class SchemaReference {

  private final JsonObject root;
  private final Set<JsonObject> referenced = new LinkedHashSet<>();
  private final Map<String, String> sectionByRow = new HashMap<>();
  private final List<String> lines = new ArrayList<>();

  private SchemaReference(JsonObject root) {
    this.root = root;
  }

  static List<String> render(JsonObject schema) {
    SchemaReference page = new SchemaReference(schema);
    page.section("Top level", schema);
    page.lines.addAll(List.of("", "## Value types", "", "| Type | Description |", "| --- | --- |"));
    page.referenced.stream()
        .filter(type -> !type.has("properties"))
        .forEach(type -> page.row(text(type, "title"), text(type, "description")));
    return page.lines;
  }

  /** Renders a mapping, followed by the mappings that it is the first to use. */
  private void section(String title, JsonObject schema) {
    int before = referenced.size();
    lines.addAll(List.of("", "## " + title, "", text(schema, "description"), ""));
    row("Key", "Value", "Default", "Description");
    row("---", "---", "---", "---");
    int first = lines.size();
    keys("", schema);
    referToRepeatedRows(title, lines.subList(first, lines.size()));
    for (JsonObject used : referenced.stream().skip(before).toList()) {
      if (used.has("properties")) {
        section(text(used, "title"), used);
      }
    }
  }

  /** Replaces the rows that an earlier section has word for word by a sentence that leads there. */
  private void referToRepeatedRows(String title, List<String> rows) {
    Map<String, List<String>> keysBySection = new LinkedHashMap<>();
    for (String row : List.copyOf(rows)) {
      String earlier = sectionByRow.putIfAbsent(row, title);
      if (earlier != null && !row.contains("| required |")) {
        rows.remove(row);
        keysBySection.computeIfAbsent(earlier, _ -> new ArrayList<>()).add(row.split(" ", -1)[1]);
      }
    }
    keysBySection.forEach((section, keys) ->
        rows.addAll(
            List.of(
                "",
                "It also takes %s, as in [%s](#%s)."
                    .formatted(String.join(", ", keys), section, MarkdownPage.slug(section)))));
  }

  private void keys(String prefix, JsonObject schema) {
    for (var entry : schema.getAsJsonObject("properties").entrySet()) {
      String key = prefix + entry.getKey();
      JsonObject value = entry.getValue().getAsJsonObject();
      boolean required =
          elements(schema, "required").anyMatch(name -> name.getAsString().equals(entry.getKey()));
      String fallback = value.has("default") ? code(value.get("default")) : "";
      row(
          "`" + key + "`",
          type(value),
          required ? "required" : fallback,
          text(value, "description"));
      if (value.has("properties")) {
        keys(key + ".", value);
      }
    }
  }

  private String type(JsonElement element) {
    JsonObject schema = element.getAsJsonObject();
    if (schema.has("$ref")) {
      JsonObject target = root;
      for (String step : text(schema, "$ref").substring(2).split("/", -1)) {
        target = target.getAsJsonObject(step);
      }
      return link(target);
    }
    if (schema.has("allOf")) {
      return type(schema.getAsJsonArray("allOf").get(0));
    }
    if (!schema.has("type")) {
      return Stream.concat(
              elements(schema, "oneOf").map(this::type),
              Stream.concat(elements(schema, "enum"), elements(schema, "const"))
                  .map(SchemaReference::code))
          .collect(Collectors.joining(" or "));
    }
    String type = elements(schema, "type").findFirst().orElseThrow().getAsString();
    return switch (type) {
      case "array" -> "list of " + type(schema.get("items"));
      case "object" ->
          schema.get("additionalProperties") instanceof JsonObject values
              ? "map of " + type(values)
              : "mapping";
      default ->
          schema.has("maximum") ? text(schema, "minimum") + " to " + text(schema, "maximum") : type;
    };
  }

  private String link(JsonObject definition) {
    if (!definition.has("title") && !definition.has("properties")) {
      return type(definition);
    }
    referenced.add(definition);
    String title = text(definition, "title");
    return "[%s](#%s)"
        .formatted(title, definition.has("properties") ? MarkdownPage.slug(title) : "value-types");
  }

  private void row(String... cells) {
    lines.add(
        Arrays.stream(cells)
            .map(cell -> cell.replace("|", "\\|"))
            .collect(Collectors.joining(" | ", "| ", " |")));
  }

  private static Stream<JsonElement> elements(JsonObject schema, String key) {
    return schema.get(key) instanceof JsonArray array
        ? array.asList().stream()
        : Stream.ofNullable(schema.get(key));
  }

  private static String code(JsonElement value) {
    return "`" + value.getAsString() + "`";
  }

  private static String text(JsonObject schema, String key) {
    assertTrue(schema.has(key), () -> "Add \"" + key + "\" to this part of the schema: " + schema);
    return schema.get(key).getAsString();
  }
}
