package dev.handoff.commands.account;

import static java.util.Objects.requireNonNullElse;

import dev.handoff.aws.client.CallLimits;
import dev.handoff.aws.ec2.Ec2Calls;
import dev.handoff.aws.ec2.Ec2Timeouts;
import dev.handoff.aws.preflight.Ec2Network;
import dev.handoff.aws.preflight.StorePaths;
import dev.handoff.commands.pool.PoolSetup;
import dev.handoff.commands.stack.StackSetup;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.dispatch.preflight.CloudNetwork;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.autoscaling.AutoScalingClient;
import software.amazon.awssdk.services.cloudformation.CloudFormationClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.DescribeInstancesRequest;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.IamInstanceProfileAssociation;
import software.amazon.awssdk.services.ec2.model.IamInstanceProfileAssociationState;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceNetworkInterface;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;
import software.amazon.awssdk.services.ec2.model.RouteTable;
import software.amazon.awssdk.services.ec2.model.Subnet;
import software.amazon.awssdk.services.ec2.model.Tag;
import software.amazon.awssdk.services.ec2.model.TagDescription;
import software.amazon.awssdk.services.iam.IamClient;

/** Implements {@link CloudAccount} for AWS with the EC2 API. */
public final class Ec2Inventory implements CloudAccount {

  private static final CallLimits CALL_LIMITS =
      CallLimits.retrying(3, Duration.ofSeconds(60), Duration.ofSeconds(90));

  private static final Set<InstanceStateName> TERMINATED_STATES =
      Set.of(InstanceStateName.SHUTTING_DOWN, InstanceStateName.TERMINATED);

  private final Ec2Client ec2;
  private final Region region;

  private final PoolSetup poolSetup;
  private final StackSetup stackSetup;

  /**
   * Creates the inventory of one region. The constructor makes no API call.
   *
   * @param endpoints maps a service's name, as spelled in the SDK's environment variables (for
   *     example {@code EC2}), to a custom endpoint, or to null for the region's default endpoint
   */
  public Ec2Inventory(
      Region region,
      Function<String, @Nullable URI> endpoints,
      AwsCredentialsProvider credentials) {
    this.ec2 =
        CALL_LIMITS
            .configure(Ec2Client.builder(), region, endpoints.apply("EC2"), credentials)
            .build();
    this.region = region;
    URI autoScalingEndpoint = endpoints.apply("AUTO_SCALING");
    URI cloudFormationEndpoint = endpoints.apply("CLOUDFORMATION");
    URI iamEndpoint = endpoints.apply("IAM");
    Supplier<DynamoDbClient> dynamoDbFactory =
        () ->
            CALL_LIMITS
                .configure(
                    DynamoDbClient.builder(), region, endpoints.apply("DYNAMODB"), credentials)
                .build();
    this.poolSetup =
        new PoolSetup(
            ec2,
            () ->
                CALL_LIMITS
                    .configure(
                        AutoScalingClient.builder(), region, autoScalingEndpoint, credentials)
                    .build(),
            dynamoDbFactory);
    this.stackSetup =
        new StackSetup(
            region,
            ec2,
            () ->
                CALL_LIMITS
                    .configure(
                        CloudFormationClient.builder(), region, cloudFormationEndpoint, credentials)
                    .build(),
            () ->
                CALL_LIMITS
                    .configure(IamClient.builder(), region, iamEndpoint, credentials)
                    .build(),
            dynamoDbFactory);
  }

  @Override
  public StackSetup stackSetup() {
    return stackSetup;
  }

  @Override
  public PoolSetup poolSetup() {
    return poolSetup;
  }

  @Override
  public List<CloudResource> listInstances() throws IOException {
    return describeInstances(DescribeInstancesRequest.builder().maxResults(500).build()).stream()
        .filter(instance -> !TERMINATED_STATES.contains(instance.state().name()))
        .map(instance ->
            CloudResource.of(
                instance.instanceId(),
                "",
                nameTagValue(instance.tags()),
                instance.privateIpAddress(),
                requireNonNullElse(instance.privateDnsName(), "").replaceFirst("\\..*", "")))
        .toList();
  }

  @Override
  public Map<String, List<String>> listInstancesByPool() throws IOException {
    Map<String, List<String>> pools = new TreeMap<>();
    for (Instance instance :
        describeInstances(DescribeInstancesRequest.builder().maxResults(500).build())) {
      for (var tag : instance.tags()) {
        if (tag.key().equals("aws:autoscaling:groupName")
            && !TERMINATED_STATES.contains(instance.state().name())) {
          pools.computeIfAbsent(tag.value(), _ -> new ArrayList<>()).add(instance.instanceId());
        }
      }
    }
    return pools;
  }

  private List<Instance> describeInstances(DescribeInstancesRequest request) throws IOException {
    return readAllPages(
        "DescribeInstances",
        () ->
            ec2.describeInstancesPaginator(request).reservations().stream()
                .flatMap(reservation -> reservation.instances().stream()));
  }

  @Override
  public PrimaryInterface primaryInterface(String instanceId) throws IOException {
    InstanceNetworkInterface primary =
        describeInstances(DescribeInstancesRequest.builder().instanceIds(instanceId).build())
            .stream()
            .flatMap(found -> found.networkInterfaces().stream())
            .filter(eni ->
                eni.attachment() != null
                    && Integer.valueOf(0).equals(eni.attachment().deviceIndex()))
            .findFirst()
            .orElseThrow(() -> new IOException(instanceId + " has no primary network interface"));
    List<String> blocks =
        readAllPages(
            "DescribeSubnets",
            () ->
                ec2.describeSubnets(r -> r.subnetIds(primary.subnetId())).subnets().stream()
                    .map(Subnet::cidrBlock)
                    .flatMap(Stream::ofNullable));
    return new PrimaryInterface(
        primary.networkInterfaceId(),
        requireNonNullElse(primary.privateIpAddress(), ""),
        primary.subnetId(),
        blocks,
        primary.vpcId(),
        !Boolean.FALSE.equals(primary.sourceDestCheck()));
  }

  @Override
  public List<CloudResource> listPublicIps() throws IOException {
    return readAllPages("DescribeAddresses", () -> ec2.describeAddresses().addresses().stream())
        .stream()
        .map(address ->
            CloudResource.of(
                address.allocationId(),
                requireNonNullElse(address.networkInterfaceId(), ""),
                address.publicIp(),
                nameTagValue(address.tags())))
        .toList();
  }

  @Override
  public List<CloudResource> listRouteTables(String networkId) throws IOException {
    return describeRouteTables(networkId).stream()
        .map(table -> CloudResource.of(table.routeTableId(), "", nameTagValue(table.tags())))
        .toList();
  }

  private List<RouteTable> describeRouteTables(String vpcId) throws IOException {
    Filter inVpc = buildFilter("vpc-id", List.of(vpcId));
    return readAllPages(
        "DescribeRouteTables",
        () -> ec2.describeRouteTablesPaginator(r -> r.filters(inVpc)).routeTables().stream());
  }

  @Override
  public Map<String, String> readInstallationTags(List<String> resourceIds) throws IOException {
    List<Filter> filters =
        List.of(buildFilter("resource-id", resourceIds), buildFilter("key", List.of("handoff")));
    return readAllPages(
            "DescribeTags",
            () -> ec2.describeTagsPaginator(r -> r.filters(filters)).tags().stream())
        .stream()
        .collect(Collectors.toMap(TagDescription::resourceId, TagDescription::value));
  }

  @Override
  public CloudNetwork readNetwork(ClusterSpec spec) {
    return Ec2Network.read(newEc2Calls(), region.id(), spec);
  }

  private Ec2Calls newEc2Calls() {
    return new Ec2Calls(ec2, Ec2Timeouts.DEFAULT, new SystemTime());
  }

  @Override
  public List<String> routeTablesNeedingEndpoint(ClusterSpec spec, List<String> instanceIds)
      throws IOException {
    var request = DescribeInstancesRequest.builder().instanceIds(instanceIds).build();
    return new StorePaths(spec, region.id())
            .readTablesNeedingEndpoint(
                newEc2Calls(), instanceIds.isEmpty() ? List.of() : describeInstances(request))
            .orElseThrow(
                () -> new IOException("DescribeVpcEndpoints or DescribeRouteTables has failed"))
            .values()
            .stream()
            .map(RouteTable::routeTableId)
            .distinct()
            .sorted()
            .toList();
  }

  @Override
  public Optional<String> attach(NodeSpec node, String profile) throws IOException {
    var request = DescribeInstancesRequest.builder().instanceIds(node.instance()).build();
    if (describeInstances(request).stream()
        .anyMatch(instance -> instance.iamInstanceProfile() != null)) {
      return Optional.empty();
    }
    callEc2(
        "AssociateIamInstanceProfile",
        () ->
            ec2.associateIamInstanceProfile(
                r -> r.instanceId(node.instance()).iamInstanceProfile(p -> p.name(profile))));
    return Optional.of("attached the instance profile " + profile);
  }

  @Override
  public void detach(NodeSpec node, String profile) throws IOException {
    Filter instanceFilter = buildFilter("instance-id", List.of(String.valueOf(node.instance())));
    for (IamInstanceProfileAssociation association :
        callEc2(
                "DescribeIamInstanceProfileAssociations",
                () -> ec2.describeIamInstanceProfileAssociations(r -> r.filters(instanceFilter)))
            .iamInstanceProfileAssociations()) {
      if (association.state() == IamInstanceProfileAssociationState.ASSOCIATED
          && association.iamInstanceProfile().arn().endsWith("/" + profile)) {
        callEc2(
            "DisassociateIamInstanceProfile",
            () ->
                ec2.disassociateIamInstanceProfile(
                    r -> r.associationId(association.associationId())));
      }
    }
  }

  private static Filter buildFilter(String name, List<String> values) {
    return Filter.builder().name(name).values(values).build();
  }

  @Override
  public Map<String, String> terraformVariables() {
    return Map.of("region", region.id());
  }

  private static <T> List<T> readAllPages(String action, Supplier<Stream<T>> pages)
      throws IOException {
    return callEc2(action, () -> pages.get().toList());
  }

  private static <T> T callEc2(String action, Supplier<T> request) throws IOException {
    try {
      return request.get();
    } catch (SdkException | UncheckedIOException e) {
      throw new IOException(action + ": " + e.getMessage(), e);
    }
  }

  private static String nameTagValue(List<Tag> tags) {
    return tags.stream()
        .filter(tag -> tag.key().equals("Name"))
        .map(Tag::value)
        .flatMap(Stream::ofNullable)
        .findFirst()
        .orElse("");
  }

  @Override
  public void close() {
    ec2.close();
  }
}
