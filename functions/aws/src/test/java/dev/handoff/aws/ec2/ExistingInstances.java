package dev.handoff.aws.ec2;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.aws.client.AwsSettings;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.aws.local.MotoServer;
import dev.handoff.events.spec.NodeSpec;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import software.amazon.awssdk.regions.Region;

/** A VPC with one subnet (10.250.0.0/25) on moto, for tests that need named instances. */
public final class ExistingInstances implements AutoCloseable {

  public final URI endpoint = MotoServer.shared().endpoint();

  private final Ec2Query ec2;
  private final String vpc;
  private final String subnet;
  private int host = 10;

  public ExistingInstances(Region region) {
    var endpoints = new AwsSettings.Endpoints(null, endpoint, null);
    ec2 =
        new Ec2Query(
            new AwsSettings(region, DynamoDbLocalServer.ACCOUNT, "none", endpoints),
            DynamoDbLocalServer.TEST,
            Duration.ofMinutes(3));
    vpc = call("CreateVpc", Map.of("CidrBlock", "10.250.0.0/16")).text("vpc", "vpcId");
    subnet =
        call("CreateSubnet", Map.of("VpcId", vpc, "CidrBlock", "10.250.0.0/25"))
            .text("subnet", "subnetId");
  }

  /**
   * Launches an instance with the next IP from 10.250.0.10, and more parameters of RunInstances.
   */
  public NodeSpec launch(String name, Map<String, String> more) {
    Map<String, String> parameters = new HashMap<>(more);
    parameters.putAll(
        Map.of("ImageId", "ami-12c6146b", "MinCount", "1", "MaxCount", "1", "SubnetId", subnet));
    parameters.put("PrivateIpAddress", "10.250.0." + host++);
    Xml instance = call("RunInstances", parameters).items("instancesSet").getFirst();
    return new NodeSpec(
        name,
        named(instance.text("instanceId"), name),
        instance.items("networkInterfaceSet").getFirst().text("networkInterfaceId"),
        Map.of());
  }

  /** Creates a route table and returns its ID. */
  public String routeTable(String name) {
    return named(
        call("CreateRouteTable", Map.of("VpcId", vpc)).text("routeTable", "routeTableId"), name);
  }

  /** Gives a node an Elastic IP. The result has its {@code allocationId} and {@code publicIp}. */
  public Xml elasticIp(NodeSpec node) {
    Xml ip = call("AllocateAddress", Map.of("Domain", "vpc"));
    call(
        "AssociateAddress",
        Map.of(
            "AllocationId",
            ip.text("allocationId"),
            "NetworkInterfaceId",
            String.valueOf(node.networkInterface())));
    return ip;
  }

  private String named(String id, String name) {
    call("CreateTags", Map.of("ResourceId.1", id, "Tag.1.Key", "Name", "Tag.1.Value", name));
    return id;
  }

  /** Makes a call that must succeed. */
  public Xml call(String action, Map<String, String> parameters) {
    Reply reply = ec2.call(action, parameters);
    return assertInstanceOf(Reply.Success.class, reply, reply::toString).body();
  }

  @Override
  public void close() {
    ec2.close();
  }
}
