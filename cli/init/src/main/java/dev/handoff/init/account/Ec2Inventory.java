package dev.handoff.init.account;

import static java.util.Objects.requireNonNullElse;

import dev.handoff.aws.client.CallLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.DescribeInstancesRequest;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceNetworkInterface;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;
import software.amazon.awssdk.services.ec2.model.Subnet;
import software.amazon.awssdk.services.ec2.model.Tag;

/** Reads an AWS account with EC2's {@code Describe} calls. */
public final class Ec2Inventory implements CloudAccount {

  private static final CallLimits LIMITS =
      CallLimits.retrying(3, Duration.ofSeconds(60), Duration.ofSeconds(90));

  private static final Set<InstanceStateName> GONE =
      Set.of(InstanceStateName.SHUTTING_DOWN, InstanceStateName.TERMINATED);

  private final Ec2Client ec2;
  private final Region region;

  /**
   * Prepares the calls to EC2.
   *
   * @param endpoint null for the region's own
   */
  public Ec2Inventory(Region region, @Nullable URI endpoint, AwsCredentialsProvider credentials) {
    this.ec2 = LIMITS.configure(Ec2Client.builder(), region, endpoint, credentials).build();
    this.region = region;
  }

  @Override
  public List<CloudResource> instances() throws IOException {
    return instances(DescribeInstancesRequest.builder().maxResults(500).build()).stream()
        .filter(instance -> !GONE.contains(instance.state().name()))
        .map(instance ->
            CloudResource.of(
                instance.instanceId(),
                "",
                name(instance.tags()),
                instance.privateIpAddress(),
                requireNonNullElse(instance.privateDnsName(), "").replaceFirst("\\..*", "")))
        .toList();
  }

  private List<Instance> instances(DescribeInstancesRequest request) throws IOException {
    return read(
        "DescribeInstances",
        () ->
            ec2.describeInstancesPaginator(request).reservations().stream()
                .flatMap(reservation -> reservation.instances().stream()));
  }

  @Override
  public PrimaryInterface primaryInterface(String instance) throws IOException {
    InstanceNetworkInterface primary =
        instances(DescribeInstancesRequest.builder().instanceIds(instance).build()).stream()
            .flatMap(found -> found.networkInterfaces().stream())
            .filter(eni ->
                eni.attachment() != null
                    && Integer.valueOf(0).equals(eni.attachment().deviceIndex()))
            .findFirst()
            .orElseThrow(() -> new IOException(instance + " has no primary network interface"));
    List<String> blocks =
        read(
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
  public List<CloudResource> publicIps() throws IOException {
    return read("DescribeAddresses", () -> ec2.describeAddresses().addresses().stream()).stream()
        .map(address ->
            CloudResource.of(
                address.allocationId(),
                requireNonNullElse(address.networkInterfaceId(), ""),
                address.publicIp(),
                name(address.tags())))
        .toList();
  }

  @Override
  public List<CloudResource> routeTables(String network) throws IOException {
    Filter inVpc = Filter.builder().name("vpc-id").values(network).build();
    return read(
        "DescribeRouteTables",
        () ->
            ec2.describeRouteTablesPaginator(r -> r.filters(inVpc)).routeTables().stream()
                .map(table -> CloudResource.of(table.routeTableId(), "", name(table.tags()))));
  }

  @Override
  public Map<String, String> variables() {
    return Map.of("region", region.id());
  }

  private static <T> List<T> read(String action, Supplier<Stream<T>> pages) throws IOException {
    try {
      return pages.get().toList();
    } catch (SdkException | UncheckedIOException e) {
      throw new IOException(action + ": " + e.getMessage(), e);
    }
  }

  private static String name(List<Tag> tags) {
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
