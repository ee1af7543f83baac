package dev.handoff.installation.aws;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.handoff.installation.aws.AwsOperations.Operation;
import dev.handoff.installation.aws.AwsOperations.ResourceType;
import dev.handoff.installation.iam.Request;
import dev.handoff.installation.iam.Request.Resource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Maps a recorded request to IAM's action, resources and condition keys, per the Service
 * Authorization Reference. Tables, functions and topics get the test installation's names, and
 * taggable resources get its tag.
 */
final class Authorization {

  private static final String INSTANCE = "arn:aws:ec2:eu-central-1:111122223333:instance/";
  private static final String SELF = INSTANCE + "i-1";

  /** Defaults for names that a request omits. {@code Id} is a stack id. */
  private static final Map<String, Set<String>> INSTALLATION =
      Map.of(
          "Partition", Set.of("aws"),
          "Region", Set.of("eu-central-1"),
          "Account", Set.of("111122223333"),
          "Id", Set.of("1"));

  private static final String TAG = "aws:ResourceTag/";
  private static final String KEYS = "dynamodb:LeadingKeys";

  private final AwsOperations operations;

  Authorization(AwsOperations operations) {
    this.operations = operations;
  }

  /** Returns the IAM check for a request. */
  Request of(RecordedRequest request, Operation operation) {
    String action = operation.action();
    List<ResourceType> types = operations.resourceTypes(action);
    Map<String, List<String>> context = new HashMap<>();
    if (request.role().equals("node")) {
      context.put("ec2:SourceInstanceARN", List.of(SELF));
    }
    if (operations.conditionKeys(action).contains(KEYS)) {
      List<String> keys = leadingKeys(operation.parameters());
      if (!keys.isEmpty()) {
        context.put(KEYS, keys);
      }
    }
    if (types.isEmpty()) {
      return new Request(action, List.of(new Resource("*", Map.of())), context);
    }
    Map<String, Set<String>> names = names(operation.parameters());
    List<Resource> resources =
        types.stream().flatMap(type -> resources(type, names).stream()).toList();
    if (resources.isEmpty()) {
      throw new AssertionError("which resource does this name? " + request);
    }
    if (action.equals("ec2:TerminateInstances")) {
      // The function terminates only what it has found by this tag.
      context.put(TAG + "aws:autoscaling:groupName", List.of("web"));
    }
    return new Request(action, innermost(resources), context);
  }

  /** An index query needs permission on the index only, not its table. */
  private static List<Resource> innermost(List<Resource> resources) {
    return resources.stream()
        .filter(outer ->
            resources.stream().noneMatch(inner -> inner.arn().startsWith(outer.arn() + "/")))
        .toList();
  }

  private static List<Resource> resources(ResourceType type, Map<String, Set<String>> names) {
    List<String> arns = List.of(type.arn());
    for (Map.Entry<String, Set<String>> name : names.entrySet()) {
      String variable = "${" + name.getKey() + "}";
      arns =
          arns.stream()
              .flatMap(arn ->
                  arn.contains(variable)
                      ? name.getValue().stream().map(value -> arn.replace(variable, value))
                      : Stream.of(arn))
              .toList();
    }
    Map<String, List<String>> tags =
        type.conditionKeys().contains(TAG + "${TagKey}")
            ? Map.of(TAG + "handoff", List.of("handoff"))
            : Map.of();
    return arns.stream()
        .filter(arn -> !arn.contains("${"))
        .map(arn -> new Resource(arn, tags))
        .toList();
  }

  /** Values for the variables in ARNs, which have the names of parameters. */
  private static Map<String, Set<String>> names(JsonObject parameters) {
    Map<String, Set<String>> names = new HashMap<>(INSTALLATION);
    parameters
        .asMap()
        .forEach((name, value) -> {
          if (value.isJsonPrimitive()) {
            names
                .computeIfAbsent(name.replaceAll("\\.[0-9]+$", ""), key -> new LinkedHashSet<>())
                .add(value.getAsString());
          }
        });
    if (parameters.get("RequestItems") instanceof JsonObject items) {
      names.put("TableName", items.keySet());
    }
    names.computeIfPresent(
        "TableName",
        (key, tables) ->
            tables.stream()
                .map(table -> table.replaceFirst("^(.*-)?(nodes|clusters)$", "handoff-$2"))
                .collect(Collectors.toSet()));
    String qualifier =
        names.containsKey("Qualifier") ? ":" + parameters.get("Qualifier").getAsString() : "";
    names.computeIfPresent(
        "FunctionName",
        (key, functions) ->
            functions.stream()
                // A name, or an ARN that may end with an alias.
                .map(function -> function.replaceFirst("^arn:.*:function:", "") + qualifier)
                .map(function -> function.replaceFirst("^[^:]+", "handoff"))
                .collect(Collectors.toSet()));
    names.computeIfPresent("StackName", (key, stacks) -> Set.of("handoff"));
    if (names.containsKey("AutoScalingGroupName")) {
      names.put("GroupId", Set.of("1"));
      names.put("GroupFriendlyName", Set.of("web"));
    }
    if (names.containsKey("TopicArn")) {
      names.put("TopicName", Set.of("handoff-alerts"));
    }
    if (names.containsKey("AssociationId")) {
      // EC2 looks up what is associated: an address with an interface.
      names.put("AllocationId", Set.of("eipalloc-0"));
      names.put("NetworkInterfaceId", Set.of("eni-0"));
    }
    return names;
  }

  /** The partition keys of all items that a request names. */
  private static List<String> leadingKeys(JsonObject parameters) {
    Collection<JsonElement> items = new ArrayList<>();
    if (parameters.has("Key")) {
      items.add(parameters.get("Key"));
    }
    if (parameters.get("RequestItems") instanceof JsonObject tables) {
      tables
          .asMap()
          .values()
          .forEach(table -> items.addAll(table.getAsJsonObject().getAsJsonArray("Keys").asList()));
    }
    return items.stream()
        .map(JsonElement::getAsJsonObject)
        .map(item -> item.has("node") ? item.get("node") : item.get("cluster"))
        .map(key -> key.getAsJsonObject().get("S").getAsString())
        .map(key -> key.replace("${ec2:SourceInstanceARN}", SELF))
        .map(key -> key.replaceFirst("arn:aws:ec2:[^:]+:[^:]*:instance/", INSTANCE))
        .toList();
  }
}
