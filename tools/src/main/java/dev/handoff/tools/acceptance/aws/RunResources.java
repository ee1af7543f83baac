package dev.handoff.tools.acceptance.aws;

import static dev.handoff.dispatch.EventJson.text;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.handoff.aws.ec2.Xml;
import dev.handoff.status.client.ClusterClientException;
import dev.handoff.tools.acceptance.Run;
import dev.handoff.tools.acceptance.aws.AwsApi.Service;
import dev.handoff.tools.acceptance.terraform.Unrecorded;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.regions.PartitionMetadata;

/** Finds a run's resources in an account, by tag or by derived name. */
final class RunResources implements Unrecorded.Ids {

  /** An EC2 list call, and its element names for the list, item id and item state. */
  private record Listing(String action, String set, String id, String state) {}

  private static final Map<String, Listing> EC2 =
      Map.of(
          "aws_eip", new Listing("DescribeAddresses", "addressesSet", "allocationId", ""),
          "aws_vpc", new Listing("DescribeVpcs", "vpcSet", "vpcId", "state"),
          "aws_subnet", new Listing("DescribeSubnets", "subnetSet", "subnetId", "state"),
          "aws_route_table",
              new Listing("DescribeRouteTables", "routeTableSet", "routeTableId", ""),
          "aws_internet_gateway",
              new Listing(
                  "DescribeInternetGateways", "internetGatewaySet", "internetGatewayId", ""),
          "aws_security_group",
              new Listing("DescribeSecurityGroups", "securityGroupInfo", "groupId", ""),
          "aws_vpc_endpoint",
              new Listing("DescribeVpcEndpoints", "vpcEndpointSet", "vpcEndpointId", "state"));

  private final AwsApi api;
  private final String account;
  private final String run;

  RunResources(AwsApi api, String account, String run) {
    this.api = api;
    this.account = account;
    this.run = run;
  }

  @Override
  public Optional<String> of(String type, JsonObject planned) throws ClusterClientException {
    if (type.equals("aws_instance")) {
      return instances(name(planned)).stream().findFirst();
    }
    Listing listing = EC2.get(type);
    if (listing != null) {
      return listed(listing, name(planned)).stream().findFirst();
    }
    return Optional.ofNullable(
        switch (type) {
          case "aws_dynamodb_table",
              "aws_iam_role",
              "aws_iam_instance_profile",
              "aws_cloudwatch_log_group" ->
              text(planned, "name");
          case "aws_lambda_function" -> text(planned, "function_name");
          case "aws_cloudwatch_metric_alarm" -> text(planned, "alarm_name");
          case "aws_cloudwatch_dashboard" -> text(planned, "dashboard_name");
          case "aws_s3_bucket" -> text(planned, "bucket");
          case "aws_scheduler_schedule" -> "default/" + text(planned, "name");
          case "aws_iam_policy" ->
              "arn:%s:iam::%s:policy/%s".formatted(partition(), account, text(planned, "name"));
          case "aws_route" ->
              text(planned, "route_table_id") + "_" + text(planned, "destination_cidr_block");
          case "aws_route_table_association" ->
              text(planned, "subnet_id") + "/" + text(planned, "route_table_id");
          case "aws_lambda_alias" -> text(planned, "function_name") + "/" + text(planned, "name");
          case "aws_iam_role_policy" -> text(planned, "role") + ":" + text(planned, "name");
          case "aws_iam_role_policy_attachment" ->
              text(planned, "role") + "/" + text(planned, "policy_arn");
          case "aws_sns_topic" ->
              "arn:%s:sns:%s:%s:%s"
                  .formatted(partition(), api.region().id(), account, text(planned, "name"));
          case "aws_sqs_queue" -> queue(text(planned, "name"));
          // Other types belong to one of these and are removed with it.
          default -> null;
        });
  }

  private String partition() {
    return PartitionMetadata.of(api.region()).id();
  }

  private @org.jspecify.annotations.Nullable String queue(String name) {
    var named = Map.of("QueueName", name);
    try {
      return api.call(Service.SQS, "GetQueueUrl", named).get("QueueUrl").getAsString();
    } catch (ClusterClientException e) {
      // There is no such queue.
      return null;
    }
  }

  private static String name(JsonObject planned) {
    return planned.get("tags") instanceof JsonObject tags ? text(tags, "Name") : "";
  }

  private List<String> listed(Listing listing, String name) throws ClusterClientException {
    List<String> ids = new ArrayList<>();
    for (Xml item : api.ec2(listing.action, filters(name)).items(listing.set)) {
      if (!item.text(listing.state).startsWith("delet")) {
        ids.add(item.text(listing.id));
      }
    }
    return ids;
  }

  /** Lists non-terminated instances. An empty name matches all. */
  private List<String> instances(String name) throws ClusterClientException {
    List<String> ids = new ArrayList<>();
    for (Xml reservation : api.ec2("DescribeInstances", filters(name)).items("reservationSet")) {
      for (Xml instance : reservation.items("instancesSet")) {
        if (!instance.text("instanceState", "name").equals("terminated")) {
          ids.add(instance.text("instanceId"));
        }
      }
    }
    return ids;
  }

  private Map<String, String> filters(String name) {
    Map<String, String> filters = new java.util.HashMap<>();
    filters.put("Filter.1.Name", "tag:" + Run.TAG);
    filters.put("Filter.1.Value.1", run);
    if (!name.isEmpty()) {
      filters.put("Filter.2.Name", "tag:Name");
      filters.put("Filter.2.Value.1", name);
    }
    return filters;
  }

  /** Returns the id or ARN of every existing resource with the run's tag. */
  List<String> all() throws ClusterClientException {
    List<String> all = new ArrayList<>(instances(""));
    for (Listing listing : EC2.values()) {
      all.addAll(listed(listing, ""));
    }
    var parameters = Map.of("TagFilters", List.of(Map.of("Key", Run.TAG, "Values", List.of(run))));
    JsonObject found = api.call(Service.TAGGING, "GetResources", parameters);
    for (JsonElement each : found.getAsJsonArray("ResourceTagMappingList")) {
      String arn = each.getAsJsonObject().get("ResourceARN").getAsString();
      // The calls above already cover EC2 and exclude deleted resources.
      if (!arn.contains(":ec2:")) {
        all.add(arn);
      }
    }
    return all;
  }
}
