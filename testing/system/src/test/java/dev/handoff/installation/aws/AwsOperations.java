package dev.handoff.installation.aws;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An extract of AWS's published data on operations and actions. */
final class AwsOperations {

  private static final String FILE = "/dev/handoff/installation/aws-operations.json";
  private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");

  private final JsonObject data;

  private AwsOperations(JsonObject data) {
    this.data = data;
  }

  /** Reads the file that {@code aws_operations.py} writes. */
  static AwsOperations read() {
    try (Reader file =
        new InputStreamReader(
            Objects.requireNonNull(AwsOperations.class.getResourceAsStream(FILE)),
            StandardCharsets.UTF_8)) {
      return new AwsOperations(JsonParser.parseReader(file).getAsJsonObject());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * An operation of a service.
   *
   * @param action what IAM calls it, for example {@code lambda:InvokeFunction}
   * @param parameters of the request, with those in its path
   */
  record Operation(String name, String action, JsonObject definition, JsonObject parameters) {}

  /** The operation that a request asks for; empty if it is not in the file. */
  Optional<Operation> find(RecordedRequest request) {
    JsonObject service = service(request);
    if (service == null) {
      return Optional.empty();
    }
    return service.getAsJsonObject("operations").entrySet().stream()
        .flatMap(
            each -> matched(request, each.getKey(), each.getValue().getAsJsonObject()).stream())
        .findFirst();
  }

  private static Optional<Operation> matched(
      RecordedRequest request, String name, JsonObject definition) {
    String action = definition.get("action").getAsString();
    if (!definition.has("http")) {
      return name.equals(request.operation())
          ? Optional.of(new Operation(name, action, definition, request.parameters()))
          : Optional.empty();
    }
    String http = definition.get("http").getAsString();
    Matcher path =
        Pattern.compile(VARIABLE.matcher(http).replaceAll("(?<$1>[^/]+)"))
            .matcher(request.operation());
    if (!path.matches()) {
      return Optional.empty();
    }
    JsonObject parameters = request.parameters().deepCopy();
    path.namedGroups().keySet().forEach(key -> parameters.addProperty(key, path.group(key)));
    return Optional.of(new Operation(name, action, definition, parameters));
  }

  JsonObject service(RecordedRequest request) {
    return data.getAsJsonObject("services").getAsJsonObject(request.service());
  }

  /** A type of resource that an action can be allowed for, and the condition keys it then has. */
  record ResourceType(String arn, List<String> conditionKeys) {}

  /** The types of resources of an action; none: it can be allowed for {@code *} only. */
  List<ResourceType> resourceTypes(String action) {
    return action(action).getAsJsonObject("resources").asMap().values().stream()
        .map(JsonElement::getAsJsonObject)
        .map(type ->
            new ResourceType(
                type.get("arn").getAsString(), texts(type.get("conditionKeys").getAsJsonArray())))
        .toList();
  }

  /** The condition keys that every request for an action has. */
  List<String> conditionKeys(String action) {
    return texts(action(action).getAsJsonArray("conditionKeys"));
  }

  private JsonObject action(String name) {
    JsonObject action = data.getAsJsonObject("actions").getAsJsonObject(name);
    if (action == null) {
      throw new AssertionError(FILE + " has no action " + name + ": run aws_operations.py");
    }
    return action;
  }

  private static List<String> texts(JsonArray array) {
    return array.asList().stream().map(JsonElement::getAsString).toList();
  }
}
