package dev.handoff.init.account;

import dev.handoff.aws.client.AwsSettings;
import dev.handoff.aws.ec2.Ec2Query;
import dev.handoff.aws.ec2.Reply;
import dev.handoff.aws.ec2.Xml;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.regions.Region;

/** Reads an AWS account with EC2's {@code Describe} calls. */
public final class Ec2Inventory implements CloudAccount {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Ec2Query ec2;
  private final Region region;

  /** Prepares the calls to the EC2 endpoint of a region. */
  public Ec2Inventory(Region region, URI endpoint, AwsCredentialsProvider credentials) {
    // No installation exists yet, so there are no account number and table names.
    AwsSettings settings =
        new AwsSettings(region, "", "", new AwsSettings.Endpoints(null, endpoint, null));
    this.ec2 = new Ec2Query(settings, credentials, TIMEOUT);
    this.region = region;
  }

  @Override
  public List<CloudResource> instances() throws IOException {
    return describeInstances(Map.of("MaxResults", "500"))
        .filter(item -> !item.text("instanceState", "name").matches("terminated|shutting-down"))
        .map(item ->
            CloudResource.of(
                item.text("instanceId"),
                "",
                name(item),
                item.text("privateIpAddress"),
                item.text("privateDnsName").replaceFirst("\\..*", "")))
        .toList();
  }

  @Override
  public PrimaryInterface primaryInterface(String instance) throws IOException {
    Xml primary =
        describeInstances(Map.of("InstanceId.1", instance))
            .flatMap(item -> item.items("networkInterfaceSet").stream())
            .filter(item -> item.text("attachment", "deviceIndex").equals("0"))
            .findFirst()
            .orElseThrow(() -> new IOException(instance + " has no primary network interface"));
    String subnet = primary.text("subnetId");
    return new PrimaryInterface(
        primary.text("networkInterfaceId"),
        primary.text("privateIpAddress"),
        subnet,
        describe("Subnets", "subnetSet", Map.of("SubnetId.1", subnet))
            .map(item -> item.text("cidrBlock"))
            .toList(),
        primary.text("vpcId"),
        !primary.text("sourceDestCheck").equals("false"));
  }

  @Override
  public List<CloudResource> publicIps() throws IOException {
    return describe("Addresses", "addressesSet", Map.of())
        .map(item ->
            CloudResource.of(
                item.text("allocationId"),
                item.text("networkInterfaceId"),
                item.text("publicIp"),
                name(item)))
        .toList();
  }

  @Override
  public List<CloudResource> routeTables(String network) throws IOException {
    Map<String, String> filter = Map.of("Filter.1.Name", "vpc-id", "Filter.1.Value.1", network);
    return describe("RouteTables", "routeTableSet", filter)
        .map(item -> CloudResource.of(item.text("routeTableId"), "", name(item)))
        .toList();
  }

  @Override
  public Map<String, String> variables() {
    return Map.of("region", region.id());
  }

  private Stream<Xml> describeInstances(Map<String, String> parameters) throws IOException {
    return describe("Instances", "reservationSet", parameters)
        .flatMap(reservation -> reservation.items("instancesSet").stream());
  }

  private Stream<Xml> describe(String kind, String set, Map<String, String> parameters)
      throws IOException {
    String action = "Describe" + kind;
    Map<String, String> request = new HashMap<>(parameters);
    List<Xml> items = new ArrayList<>();
    while (true) {
      Xml page =
          switch (ec2.call(action, request)) {
            case Reply.Success success -> success.body();
            case Reply.Failure failure -> throw new IOException(failure.describe(action));
            case Reply.Silence silence -> throw new IOException(silence.detail());
          };
      items.addAll(page.items(set));
      if (page.text("nextToken").isEmpty()) {
        return items.stream();
      }
      request.put("NextToken", page.text("nextToken"));
    }
  }

  private static String name(Xml item) {
    return item.items("tagSet").stream()
        .filter(tag -> tag.text("key").equals("Name"))
        .map(tag -> tag.text("value"))
        .findFirst()
        .orElse("");
  }

  @Override
  public void close() {
    ec2.close();
  }
}
