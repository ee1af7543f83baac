package dev.handoff.aws.ec2;

import dev.handoff.aws.client.AwsClients;
import dev.handoff.aws.client.AwsSettings;
import dev.handoff.aws.client.AwsSettings.Endpoints;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.controller.port.Samples;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import software.amazon.awssdk.services.autoscaling.AutoScalingClient;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.ConnectivityType;
import software.amazon.awssdk.services.ec2.model.DomainType;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;
import software.amazon.awssdk.services.ec2.model.Tag;

/**
 * A test network on an AWS API server: two nodes with an interface each, a foreign interface, an
 * Elastic IP and two route tables.
 */
public final class Ec2Fixture implements AutoCloseable {

  /** One of the images that moto and LocalStack come with. Listing them takes seconds. */
  static final String IMAGE = "ami-12c6146b";

  private static final AtomicInteger NETWORKS = new AtomicInteger();

  public final String allocation;
  public final List<String> tables;
  public final String foreign;
  public final ClusterSpec spec;

  /** The test's own client, which bypasses our adapters. */
  public final Ec2Client ec2;

  private final String subnet;
  private final String network;
  private final AtomicInteger interfaces = new AtomicInteger(10);

  /** Makes the network. Its nodes' instances are only names, because starting one takes long. */
  public Ec2Fixture(URI endpoint) {
    this(endpoint, false);
  }

  /** Makes the network, with instances that exist, as {@code handoff apply} demands. */
  public static Ec2Fixture withInstances(URI endpoint) {
    return new Ec2Fixture(endpoint, true);
  }

  private Ec2Fixture(URI endpoint, boolean launches) {
    ec2 = new AwsClients(settings(endpoint), DynamoDbLocalServer.TEST).ec2(Duration.ofMinutes(1));
    network = "10." + NETWORKS.incrementAndGet() + ".0.";
    String vpc = ec2.createVpc(r -> r.cidrBlock(network + "0/24")).vpc().vpcId();
    subnet = ec2.createSubnet(r -> r.vpcId(vpc).cidrBlock(network + "0/24")).subnet().subnetId();
    allocation = ec2.allocateAddress(r -> r.domain(DomainType.VPC)).allocationId();
    addInternetGateway(ec2, vpc);
    tables = List.of(table(vpc), table(vpc));
    foreign = networkInterface();
    spec =
        Samples.spec(
            "web",
            Stream.of("n1", "n2").map(name -> launches ? launched(name) : node(name)).toList(),
            List.of(eip(), route(), privateIp()));
  }

  /** Gives a VPC's main route table a default route to an internet gateway. */
  public static void addInternetGateway(Ec2Client ec2, String vpc) {
    String gateway = ec2.createInternetGateway().internetGateway().internetGatewayId();
    ec2.attachInternetGateway(r -> r.vpcId(vpc).internetGatewayId(gateway));
    ec2
        .describeRouteTables(r -> r.filters(Ec2Calls.buildFilter("vpc-id", List.of(vpc))))
        .routeTables()
        .stream()
        .filter(table -> table.associations().stream().anyMatch(a -> Boolean.TRUE.equals(a.main())))
        .forEach(main ->
            ec2.createRoute(r ->
                r.routeTableId(main.routeTableId())
                    .destinationCidrBlock("0.0.0.0/0")
                    .gatewayId(gateway)));
  }

  /** Returns settings that point EC2 and SNS to this server. */
  public static AwsSettings settings(URI endpoint) {
    URI nowhere = URI.create("http://127.0.0.1:1");
    return new AwsSettings(
        DynamoDbLocalServer.REGION,
        DynamoDbLocalServer.ACCOUNT,
        "none",
        new Endpoints(nowhere, endpoint, endpoint, endpoint, endpoint));
  }

  /** Returns the client that the function would use for this server. */
  public static Ec2Client clientOfFunction(URI endpoint, Ec2Timeouts limits) {
    return new AwsClients(settings(endpoint), DynamoDbLocalServer.CREDENTIALS)
        .ec2(limits.attemptTimeout());
  }

  public Address.ElasticIp eip() {
    return new Address.ElasticIp("eip", allocation, null, Map.of());
  }

  public Address.Route route() {
    return Samples.route("route", "192.168.1.1/32", tables);
  }

  public Address.PrivateIp privateIp() {
    return Address.PrivateIp.inboundOnly("ip", network + "200", null);
  }

  private String table(String vpc) {
    return ec2.createRouteTable(r -> r.vpcId(vpc)).routeTable().routeTableId();
  }

  /** Picks the address itself, because moto might pick the floating one. */
  String networkInterface() {
    return interfaceWith(network + interfaces.incrementAndGet());
  }

  private String interfaceWith(String address) {
    return ec2.createNetworkInterface(r -> r.subnetId(subnet).privateIpAddress(address))
        .networkInterface()
        .networkInterfaceId();
  }

  private NodeSpec launched(String name) {
    String address = network + interfaces.incrementAndGet();
    var instance =
        ec2.runInstances(r ->
                r.imageId(IMAGE).minCount(1).maxCount(1).subnetId(subnet).privateIpAddress(address))
            .instances()
            .getFirst();
    String eni = instance.networkInterfaces().getFirst().networkInterfaceId();
    setSourceCheck(eni, false);
    return NodeSpec.declared(name, instance.instanceId(), eni, Map.of());
  }

  private NodeSpec node(String name) {
    String instance = "i-%08x%s".formatted(NETWORKS.get(), name);
    String eni = networkInterface();
    setSourceCheck(eni, false);
    return NodeSpec.declared(name, instance, eni, Map.of());
  }

  /** Turns the source/destination check of an interface on or off. */
  void setSourceCheck(String eni, boolean on) {
    ec2.modifyNetworkInterfaceAttribute(
        r -> r.networkInterfaceId(eni).sourceDestCheck(check -> check.value(on)));
  }

  /** Creates an Auto Scaling group of one instance, which has the tag {@code handoff}. */
  PoolSpec pool(AutoScalingClient scaling, String installation) {
    String name = "pool-" + network + installation;
    ec2.createLaunchTemplate(r ->
        r.launchTemplateName(name)
            .launchTemplateData(data -> data.imageId(IMAGE).instanceType("t3.micro")));
    scaling.createAutoScalingGroup(r ->
        r.autoScalingGroupName(name)
            .launchTemplate(t -> t.launchTemplateName(name).version("1"))
            .minSize(1)
            .maxSize(1)
            .vpcZoneIdentifier(subnet)
            .tags(
                software.amazon.awssdk.services.autoscaling.model.Tag.builder()
                    .key("handoff")
                    .value(installation)
                    .propagateAtLaunch(true)
                    .build()));
    return new PoolSpec("pool", name);
  }

  String natGateway() {
    return ec2.createNatGateway(r -> r.subnetId(subnet).connectivityType(ConnectivityType.PRIVATE))
        .natGateway()
        .natGatewayId();
  }

  /** A node whose instance runs. */
  NodeSpec running() {
    String instance =
        ec2.runInstances(r -> r.imageId(IMAGE).minCount(1).maxCount(1).subnetId(subnet))
            .instances()
            .getFirst()
            .instanceId();
    return NodeSpec.declared("running", instance, null, Map.of());
  }

  /** Points an address to the foreign interface, or to one created with it. */
  void pointElsewhere(Address address) {
    switch (address) {
      case Address.ElasticIp eip ->
          ec2.associateAddress(r ->
              r.allocationId(eip.allocation())
                  .networkInterfaceId(foreign)
                  .allowReassociation(true));
      case Address.Route route ->
          route
              .tables()
              .forEach(table ->
                  ec2.createRoute(r ->
                      r.routeTableId(table)
                          .destinationCidrBlock(route.destination())
                          .networkInterfaceId(foreign)));
      case Address.PrivateIp ip -> tag(strangerWith(ip));
      case Address.PublicIp other -> throw new IllegalArgumentException("not on AWS: " + other);
    }
  }

  /** Creates an untagged foreign interface with this address. */
  String strangerWith(Address.PrivateIp ip) {
    return interfaceWith(ip.address());
  }

  /** Permits this installation to take an address from there. */
  void tag(String networkInterface) {
    ec2.createTags(r ->
        r.resources(networkInterface).tags(Tag.builder().key("handoff").value("none").build()));
  }

  /** Returns the Elastic IP's interface, bypassing our adapters. */
  public String interfaceOfElasticIp() {
    return Objects.requireNonNullElse(
        ec2.describeAddresses(r -> r.allocationIds(allocation))
            .addresses()
            .getFirst()
            .networkInterfaceId(),
        "");
  }

  InstanceStateName stateOf(String instance) {
    return ec2.describeInstances(r -> r.instanceIds(instance))
        .reservations()
        .getFirst()
        .instances()
        .getFirst()
        .state()
        .name();
  }

  @Override
  public void close() {
    ec2.close();
  }
}
