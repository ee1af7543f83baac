package dev.handoff.testbed;

import dev.handoff.aws.client.CallLimits;
import dev.handoff.aws.ec2.Ec2Fixture;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.testing.aws.MotoServer;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.core.client.builder.SdkSyncClientBuilder;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.Tag;
import software.amazon.awssdk.services.sns.SnsClient;

/**
 * What an operator has before Handoff, created on moto: a VPC with the nodes, two Elastic IPs and a
 * route table. moto chooses the IDs, so a spec names them by the placeholders of the manual.
 */
public final class AwsAccount implements AutoCloseable {

  /** The address of {@code eipalloc-0ccc}. */
  public static final String ELASTIC_IP = "203.0.113.1";

  /** The address of {@code eipalloc-0ddd}. */
  public static final String SECOND_ELASTIC_IP = "203.0.113.2";

  final URI moto = MotoServer.shared().endpoint();
  final Ec2Client ec2 = configure(Ec2Client.builder(), moto).build();

  private final Map<String, String> idByPlaceholder = new LinkedHashMap<>();
  private final Map<Host, Instance> instances = new HashMap<>();
  private final String topic;

  /**
   * The nodes get the placeholders {@code i-0aaa} and {@code eni-0aaa}, {@code i-0bbb} and so on.
   */
  public AwsAccount(String installation, List<Host> nodes) {
    String vpc = ec2.createVpc(r -> r.cidrBlock("10.0.0.0/16")).vpc().vpcId();
    Map<String, String> subnets = new HashMap<>();
    for (Host node : nodes) {
      String subnet =
          subnets.computeIfAbsent(
              node.subnet(),
              block -> ec2.createSubnet(r -> r.vpcId(vpc).cidrBlock(block)).subnet().subnetId());
      launch(node, subnet, "0" + Character.toString('a' + nodes.indexOf(node)).repeat(3));
    }
    idByPlaceholder.put("eipalloc-0ccc", allocate(ELASTIC_IP));
    idByPlaceholder.put("eipalloc-0ddd", allocate(SECOND_ELASTIC_IP));
    idByPlaceholder.put(
        "rtb-0aaa", ec2.createRouteTable(r -> r.vpcId(vpc)).routeTable().routeTableId());
    ec2.createTags(r ->
        r.resources(idByPlaceholder.values())
            .tags(Tag.builder().key("handoff").value(installation).build()));
    Ec2Fixture.addInternetGateway(ec2, vpc);
    try (SnsClient sns = configure(SnsClient.builder(), moto).build()) {
      topic = sns.createTopic(r -> r.name(installation + "-alerts")).topicArn();
    }
  }

  /** Configures a client of the test itself. It waits long, and its requests are not recorded. */
  static <B extends AwsClientBuilder<B, ?> & SdkSyncClientBuilder<B, ?>> B configure(
      B builder, URI endpoint) {
    return CallLimits.singleAttempt(Duration.ofMinutes(1))
        .configure(builder, DynamoDbLocalServer.REGION, endpoint, DynamoDbLocalServer.TEST);
  }

  private void launch(Host node, String subnet, String placeholder) {
    Instance instance =
        ec2.runInstances(r ->
                r.imageId("ami-12c6146b")
                    .minCount(1)
                    .maxCount(1)
                    .subnetId(subnet)
                    .privateIpAddress(node.primary()))
            .instances()
            .getFirst();
    instances.put(node, instance);
    // Let EC2 report that the source/destination check is off, so that any node can receive a
    // route. Whether its packets arrive is a setting of the Vpc.
    ec2.modifyNetworkInterfaceAttribute(
        r -> r.networkInterfaceId(interfaceOf(node)).sourceDestCheck(check -> check.value(false)));
    ec2.assignPrivateIpAddresses(r ->
        r.networkInterfaceId(interfaceOf(node)).privateIpAddresses(node.addresses().getLast()));
    idByPlaceholder.put("eni-" + placeholder, interfaceOf(node));
    idByPlaceholder.put("i-" + placeholder, instance.instanceId());
  }

  private String allocate(String address) {
    return ec2.allocateAddress(r -> r.domain("vpc").address(address)).allocationId();
  }

  /**
   * Creates {@code nat-0bbb} with {@code eipalloc-0ddd}, as the default route of {@code rtb-0aaa}.
   */
  void createNatGateway() {
    String subnet = instances.values().iterator().next().subnetId();
    String gateway =
        ec2.createNatGateway(r -> r.subnetId(subnet).allocationId(withIds("eipalloc-0ddd")))
            .natGateway()
            .natGatewayId();
    idByPlaceholder.put("nat-0bbb", gateway);
    ec2.createRoute(r ->
        r.routeTableId(withIds("rtb-0aaa"))
            .destinationCidrBlock("0.0.0.0/0")
            .natGatewayId(gateway));
  }

  /** Takes the installation's tag off all resources. */
  void removeTags() {
    ec2.deleteTags(
        r -> r.resources(idByPlaceholder.values()).tags(Tag.builder().key("handoff").build()));
  }

  /** Replaces the placeholders in a text by this account's IDs. */
  public String withIds(String text) {
    for (var id : idByPlaceholder.entrySet()) {
      text = text.replaceAll("\\b" + id.getKey() + "\\b", id.getValue());
    }
    return text;
  }

  public String topic() {
    return topic;
  }

  String instanceOf(Host node) {
    return Objects.requireNonNull(instances.get(node)).instanceId();
  }

  public String interfaceOf(Host node) {
    Instance instance = Objects.requireNonNull(instances.get(node));
    return instance.networkInterfaces().getFirst().networkInterfaceId();
  }

  /** Returns the node that has an instance ID or an interface ID. */
  public Host nodeWith(String id) {
    return instances.keySet().stream()
        .filter(node -> id.equals(instanceOf(node)) || id.equals(interfaceOf(node)))
        .findFirst()
        .orElseThrow();
  }

  String addressOf(String allocation) {
    return allocation.equals(withIds("eipalloc-0ccc")) ? ELASTIC_IP : SECOND_ELASTIC_IP;
  }

  @Override
  public void close() {
    ec2.close();
  }
}
