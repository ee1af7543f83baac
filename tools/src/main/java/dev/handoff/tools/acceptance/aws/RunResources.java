package dev.handoff.tools.acceptance.aws;

import static dev.handoff.dispatch.EventJson.text;

import com.google.gson.JsonObject;
import dev.handoff.status.client.ClusterClientException;
import dev.handoff.tools.acceptance.Run;
import dev.handoff.tools.acceptance.terraform.Unrecorded;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.regions.PartitionMetadata;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Address;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;
import software.amazon.awssdk.services.ec2.model.InternetGateway;
import software.amazon.awssdk.services.ec2.model.RouteTable;
import software.amazon.awssdk.services.ec2.model.SecurityGroup;
import software.amazon.awssdk.services.ec2.model.Subnet;
import software.amazon.awssdk.services.ec2.model.Vpc;
import software.amazon.awssdk.services.ec2.model.VpcEndpoint;
import software.amazon.awssdk.services.resourcegroupstaggingapi.model.ResourceTagMapping;
import software.amazon.awssdk.services.resourcegroupstaggingapi.model.TagFilter;
import software.amazon.awssdk.services.sqs.model.QueueDoesNotExistException;

/** Finds a run's resources in an account, by tag or by derived name. */
final class RunResources implements Unrecorded.Ids {

  /** For each of Terraform's EC2 types, the ids of the existing resources that match filters. */
  private static final Map<String, BiFunction<Ec2Client, List<Filter>, Stream<String>>> EC2 =
      Map.of(
          "aws_instance",
              (ec2, filters) ->
                  ec2.describeInstances(r -> r.filters(filters)).reservations().stream()
                      .flatMap(reservation -> reservation.instances().stream())
                      .filter(instance -> instance.state().name() != InstanceStateName.TERMINATED)
                      .map(Instance::instanceId),
          "aws_eip",
              (ec2, filters) ->
                  ec2.describeAddresses(r -> r.filters(filters)).addresses().stream()
                      .map(Address::allocationId),
          "aws_vpc",
              (ec2, filters) ->
                  ec2.describeVpcs(r -> r.filters(filters)).vpcs().stream()
                      .filter(vpc -> exists(vpc.stateAsString()))
                      .map(Vpc::vpcId),
          "aws_subnet",
              (ec2, filters) ->
                  ec2.describeSubnets(r -> r.filters(filters)).subnets().stream()
                      .filter(subnet -> exists(subnet.stateAsString()))
                      .map(Subnet::subnetId),
          "aws_route_table",
              (ec2, filters) ->
                  ec2.describeRouteTables(r -> r.filters(filters)).routeTables().stream()
                      .map(RouteTable::routeTableId),
          "aws_internet_gateway",
              (ec2, filters) ->
                  ec2.describeInternetGateways(r -> r.filters(filters)).internetGateways().stream()
                      .map(InternetGateway::internetGatewayId),
          "aws_security_group",
              (ec2, filters) ->
                  ec2.describeSecurityGroups(r -> r.filters(filters)).securityGroups().stream()
                      .map(SecurityGroup::groupId),
          "aws_vpc_endpoint",
              (ec2, filters) ->
                  ec2.describeVpcEndpoints(r -> r.filters(filters)).vpcEndpoints().stream()
                      .filter(endpoint -> exists(endpoint.stateAsString()))
                      .map(VpcEndpoint::vpcEndpointId));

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
    if (EC2.containsKey(type)) {
      return listed(type, name(planned)).stream().findFirst();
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
          case "aws_sqs_queue" ->
              AwsApi.call("GetQueueUrl", () -> queue(text(planned, "name"))).orElse(null);
          // Other types belong to one of these and are removed with it.
          default -> null;
        });
  }

  private String partition() {
    return PartitionMetadata.of(api.region()).id();
  }

  private Optional<String> queue(String name) {
    try {
      return Optional.of(api.sqs().getQueueUrl(r -> r.queueName(name)).queueUrl());
    } catch (QueueDoesNotExistException e) {
      return Optional.empty();
    }
  }

  private static String name(JsonObject planned) {
    return planned.get("tags") instanceof JsonObject tags ? text(tags, "Name") : "";
  }

  /** EC2 lists a deleted resource for a while, as {@code deleting} or {@code deleted}. */
  private static boolean exists(@Nullable String state) {
    return state == null || !state.toLowerCase(Locale.ROOT).startsWith("delet");
  }

  /** Lists the run's resources of one of the types in {@link #EC2}. An empty name matches all. */
  private List<String> listed(String type, String name) throws ClusterClientException {
    List<Filter> filters = new ArrayList<>();
    filters.add(Filter.builder().name("tag:" + Run.TAG).values(run).build());
    if (!name.isEmpty()) {
      filters.add(Filter.builder().name("tag:Name").values(name).build());
    }
    var ids = Objects.requireNonNull(EC2.get(type));
    return AwsApi.call("listing " + type, () -> ids.apply(api.ec2(), filters).toList());
  }

  /** Returns the id or ARN of every existing resource with the run's tag. */
  List<String> all() throws ClusterClientException {
    List<String> all = new ArrayList<>();
    for (String type : EC2.keySet()) {
      all.addAll(listed(type, ""));
    }
    all.addAll(AwsApi.call("GetResources", this::taggedOutsideEc2));
    return all;
  }

  /** EC2's own calls are better for its resources, because they exclude deleted ones. */
  private List<String> taggedOutsideEc2() {
    return api
        .tagging()
        .getResourcesPaginator(
            r -> r.tagFilters(TagFilter.builder().key(Run.TAG).values(run).build()))
        .resourceTagMappingList()
        .stream()
        .map(ResourceTagMapping::resourceARN)
        .filter(arn -> !arn.contains(":ec2:"))
        .toList();
  }
}
