package dev.handoff.aws.ec2;

import dev.handoff.aws.client.CallLimits;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.testing.aws.MotoServer;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.autoscaling.AutoScalingClient;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.AllocateAddressResponse;
import software.amazon.awssdk.services.ec2.model.DomainType;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.RunInstancesRequest;
import software.amazon.awssdk.services.ec2.model.Tag;

/** A VPC with one subnet (10.250.0.0/25) on moto, for tests that need named instances. */
public final class ExistingInstances implements AutoCloseable {

  public final URI endpoint = MotoServer.shared().endpoint();

  public final Ec2Client ec2;

  private final String vpc;
  private final String subnet;
  private final Region region;
  private int host = 10;

  public ExistingInstances(Region region) {
    this.region = region;
    ec2 =
        CallLimits.singleAttempt(Duration.ofMinutes(3))
            .configure(Ec2Client.builder(), region, endpoint, DynamoDbLocalServer.TEST)
            .build();
    vpc = ec2.createVpc(r -> r.cidrBlock("10.250.0.0/16")).vpc().vpcId();
    subnet = ec2.createSubnet(r -> r.vpcId(vpc).cidrBlock("10.250.0.0/25")).subnet().subnetId();
  }

  /** Launches an instance with the next IP from 10.250.0.10. */
  public NodeSpec launch(String name) {
    return launch(name, _ -> {});
  }

  /** Like {@link #launch(String)}, with more parameters. */
  public NodeSpec launch(String name, Consumer<RunInstancesRequest.Builder> more) {
    Instance instance =
        ec2.runInstances(
                more.andThen(r ->
                    r.imageId(Ec2Fixture.IMAGE)
                        .minCount(1)
                        .maxCount(1)
                        .subnetId(subnet)
                        .privateIpAddress("10.250.0." + host++)))
            .instances()
            .getFirst();
    return NodeSpec.declared(
        name,
        named(instance.instanceId(), name),
        instance.networkInterfaces().getFirst().networkInterfaceId(),
        Map.of());
  }

  /** Creates an Auto Scaling group with two instances. */
  public void pool(String name) {
    ec2.createLaunchTemplate(r ->
        r.launchTemplateName(name)
            .launchTemplateData(data -> data.imageId(Ec2Fixture.IMAGE).instanceType("t3.micro")));
    try (AutoScalingClient scaling = createScalingClient()) {
      scaling.createAutoScalingGroup(r ->
          r.autoScalingGroupName(name)
              .launchTemplate(t -> t.launchTemplateName(name).version("1"))
              .minSize(2)
              .maxSize(2)
              .vpcZoneIdentifier(subnet));
    }
  }

  /** Deletes an Auto Scaling group and terminates its instances. */
  public void deletePool(String name) {
    try (AutoScalingClient scaling = createScalingClient()) {
      scaling.setDesiredCapacity(r -> r.autoScalingGroupName(name).desiredCapacity(0));
      scaling.deleteAutoScalingGroup(r -> r.autoScalingGroupName(name).forceDelete(true));
    }
  }

  private AutoScalingClient createScalingClient() {
    return CallLimits.singleAttempt(Duration.ofMinutes(3))
        .configure(AutoScalingClient.builder(), region, endpoint, DynamoDbLocalServer.TEST)
        .build();
  }

  /** Creates a route table and returns its ID. */
  public String routeTable(String name) {
    return named(ec2.createRouteTable(r -> r.vpcId(vpc)).routeTable().routeTableId(), name);
  }

  /** Returns the ID of a new NAT gateway. */
  public String createNatGateway() {
    return ec2.createNatGateway(r -> r.subnetId(subnet)).natGateway().natGatewayId();
  }

  /** Returns a new internet gateway, to which the subnet's default route in this table points. */
  public String makeSubnetPublic(String table) {
    String gateway = ec2.createInternetGateway().internetGateway().internetGatewayId();
    ec2.attachInternetGateway(r -> r.vpcId(vpc).internetGatewayId(gateway));
    ec2.associateRouteTable(r -> r.routeTableId(table).subnetId(subnet));
    ec2.createRoute(
        r -> r.routeTableId(table).destinationCidrBlock("0.0.0.0/0").gatewayId(gateway));
    return gateway;
  }

  /** Gives a node an Elastic IP. */
  public AllocateAddressResponse elasticIp(NodeSpec node) {
    AllocateAddressResponse ip = ec2.allocateAddress(r -> r.domain(DomainType.VPC));
    ec2.associateAddress(
        r -> r.allocationId(ip.allocationId()).networkInterfaceId(node.networkInterface()));
    return ip;
  }

  private String named(String id, String name) {
    ec2.createTags(r -> r.resources(id).tags(Tag.builder().key("Name").value(name).build()));
    return id;
  }

  @Override
  public void close() {
    ec2.close();
  }
}
