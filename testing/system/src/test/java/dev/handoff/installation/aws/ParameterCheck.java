package dev.handoff.installation.aws;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.handoff.installation.aws.AwsOperations.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Validates request parameters against AWS's service model: names, nesting, types, enum values and
 * required fields.
 */
final class ParameterCheck {

  /** The recorder's placeholder for data. Matches any text. */
  private static final String HIDDEN = "…";

  private final JsonObject shapes;
  private final List<String> faults = new ArrayList<>();

  private ParameterCheck(JsonObject shapes) {
    this.shapes = shapes;
  }

  /** Returns the request's validation errors, if any. */
  static List<String> faults(JsonObject service, Operation operation) {
    JsonObject parameters = operation.parameters();
    if (service.has("version")) {
      parameters = nested(parameters);
      JsonElement version = parameters.remove("Version");
      if (!service.get("version").equals(version)) {
        return List.of("Version is " + version + ", not " + service.get("version"));
      }
    }
    ParameterCheck check = new ParameterCheck(service.getAsJsonObject("shapes"));
    JsonElement input = operation.definition().get("input");
    if (input != null) {
      check.check(parameters, input.getAsString(), operation.name());
    } else if (!parameters.isEmpty()) {
      check.faults.add(operation.name() + " has no parameters, but got " + parameters.keySet());
    }
    return List.copyOf(check.faults);
  }

  /** The query protocols write {@code Filter.1.Name=x} for a member of an element of a list. */
  private static JsonObject nested(JsonObject flat) {
    JsonObject root = new JsonObject();
    for (Map.Entry<String, JsonElement> parameter : flat.entrySet()) {
      String[] path = parameter.getKey().split("\\.", -1);
      JsonObject parent = root;
      for (int i = 0; i < path.length - 1; i++) {
        if (!(parent.get(path[i]) instanceof JsonObject)) {
          parent.add(path[i], new JsonObject());
        }
        parent = parent.getAsJsonObject(path[i]);
      }
      parent.add(path[path.length - 1], parameter.getValue());
    }
    return root;
  }

  private void check(JsonElement value, String name, String at) {
    JsonObject shape = shapes.getAsJsonObject(name);
    boolean fits =
        switch (shape.get("type").getAsString()) {
          case "structure" -> structure(value, shape, at);
          case "list" -> list(value, shape, at);
          case "map" -> map(value, shape, at);
          case "boolean" -> List.of("true", "false").contains(text(value));
          case "integer", "long", "float", "double" -> text(value).matches("-?[0-9.]+");
          default -> value instanceof JsonPrimitive text && text.isString() && isOneOf(shape, text);
        };
    if (!fits) {
      faults.add(at + " is " + value + ", not a " + shape.get("type").getAsString() + " " + name);
    }
  }

  private static boolean isOneOf(JsonObject shape, JsonPrimitive text) {
    return !shape.has("enum")
        || text.getAsString().equals(HIDDEN)
        || shape.getAsJsonArray("enum").contains(text);
  }

  private static String text(JsonElement value) {
    return value instanceof JsonPrimitive primitive ? primitive.getAsString() : "";
  }

  private boolean structure(JsonElement value, JsonObject shape, String at) {
    if (!(value instanceof JsonObject object)) {
      return false;
    }
    JsonObject members = shape.getAsJsonObject("members");
    object
        .asMap()
        .forEach((key, member) -> {
          if (members.has(key)) {
            check(member, members.get(key).getAsString(), at + "." + key);
          } else {
            faults.add(at + " has no parameter " + key);
          }
        });
    if (shape.has("required")) {
      for (JsonElement required : shape.getAsJsonArray("required")) {
        if (!object.has(required.getAsString())) {
          faults.add(at + " lacks " + required.getAsString() + ", which is required");
        }
      }
    }
    return true;
  }

  private boolean list(JsonElement value, JsonObject shape, String at) {
    List<JsonElement> elements =
        value instanceof JsonArray array ? array.asList() : numbered(value, shape);
    elements.forEach(each -> check(each, shape.get("element").getAsString(), at + "[]"));
    return !elements.isEmpty();
  }

  private boolean map(JsonElement value, JsonObject shape, String at) {
    if (!(value instanceof JsonObject object)) {
      return false;
    }
    String element = shape.get("value").getAsString();
    if (!shape.has("names")) {
      object.asMap().forEach((key, each) -> check(each, element, at + "." + key));
      return true;
    }
    List<JsonElement> entries = numbered(value, shape);
    String key = shape.getAsJsonArray("names").get(0).getAsString();
    String member = shape.getAsJsonArray("names").get(1).getAsString();
    for (JsonElement entry : entries) {
      if (!(entry instanceof JsonObject pair && pair.has(key) && pair.has(member))) {
        return false;
      }
      check(pair.get(member), element, at + "." + text(pair.get(key)));
    }
    return !entries.isEmpty();
  }

  /**
   * Returns the elements of a possibly nested {@code {"1": …, "2": …}}; empty if it is not a list.
   */
  private static List<JsonElement> numbered(JsonElement value, JsonObject shape) {
    JsonElement list = value;
    if (shape.has("below")) {
      list = value instanceof JsonObject object ? object.get(text(shape.get("below"))) : null;
    }
    return list instanceof JsonObject object
            && object.keySet().stream().allMatch(key -> key.matches("[1-9][0-9]*"))
        ? List.copyOf(object.asMap().values())
        : List.of();
  }
}
