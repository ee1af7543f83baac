package dev.handoff.commands.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.client.AwsClients;
import dev.handoff.aws.ec2.Ec2Calls;
import dev.handoff.aws.ec2.Ec2Fixture;
import dev.handoff.aws.ec2.Ec2Timeouts;
import dev.handoff.aws.ec2.EditedResponses;
import dev.handoff.aws.local.AwsServer;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.aws.preflight.Ec2Network;
import dev.handoff.commands.doctor.Check.Outcome;
import dev.handoff.controller.port.Samples;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Resource;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.DescribeNetworkInterfacesResponse;
import software.amazon.awssdk.services.ec2.model.NetworkInterface;
import software.amazon.awssdk.services.ec2.model.Tag;

/** Runs the network checks against an AWS API server. */
@SuppressWarnings("NullAway.Init") // set before each test, or it is skipped
@Requires(Tool.MOTO)
final class NetworkTest {

  private Ec2Fixture world;
  private Ec2Client ec2;
  private ClusterSpec spec;

  @BeforeEach
  void start() {
    URI aws = AwsServer.require();
    world = new Ec2Fixture(aws);
    ec2 =
        new AwsClients(Ec2Fixture.settings(aws), DynamoDbLocalServer.credentials("operator"))
            .ec2(Duration.ofMinutes(1));
    List<NodeSpec> nodes =
        world.spec.nodes().stream()
            .map(node -> NodeSpec.declared(node.name(), null, node.networkInterface(), Map.of()))
            .toList();
    spec = Samples.spec("web", nodes, List.of(world.eip(), world.route(), world.privateIp()));
  }

  @AfterEach
  void stop() {
    if (world != null) {
      ec2.close();
      world.close();
    }
  }

  private List<Check> checks() {
    var calls = new Ec2Calls(ec2, Ec2Timeouts.DEFAULT, new SystemTime());
    var network = Ec2Network.read(calls, "us-east-1", spec);
    return NetworkChecks.checkAddresses(
        spec, new Preflight(network, "prod", calls.listTaggedResourceIds("prod")));
  }

  private void tagAll() {
    List<String> ids = new ArrayList<>(world.tables);
    ids.add(world.allocation);
    spec.nodes().forEach(node -> ids.add(String.valueOf(node.networkInterface())));
    world.ec2.createTags(
        r -> r.resources(ids).tags(Tag.builder().key("handoff").value("prod").build()));
  }

  private void check(NodeSpec node, boolean sourceAndDestination) {
    world.ec2.modifyNetworkInterfaceAttribute(r ->
        r.networkInterfaceId(node.networkInterface())
            .sourceDestCheck(check -> check.value(sourceAndDestination)));
  }

  @Test
  void passesWithTagsAndSourceDestCheckOff() {
    tagAll();
    spec.nodes().forEach(node -> check(node, false));

    List<Check> checks = checks();

    assertEquals(1, checks.size(), checks::toString);
    assertEquals(Outcome.OK, checks.getFirst().outcome(), checks::toString);
  }

  @Test
  void listsEachUntaggedResource() {
    spec.nodes().forEach(node -> check(node, false));

    List<Check> checks = checks();

    assertEquals(5, checks.size(), checks::toString);
    assertTrue(
        checks.stream().allMatch(check -> check.found().contains("has no tag handoff")),
        checks::toString);
  }

  @Test
  void detectsEnabledSourceDestCheck() {
    tagAll();
    check(spec.nodes().get(0), false);
    check(spec.nodes().get(1), true);

    List<Check> checks = checks();

    assertEquals(1, checks.size(), checks::toString);
    assertTrue(checks.getFirst().found().contains("of n2 drops"), checks::toString);
    assertTrue(checks.toString().contains("source_dest_check = false"), checks::toString);
  }

  @Test
  void warnsOfAnElasticIpForASubnetWithoutAnInternetGateway() {
    tagAll();
    spec.nodes().forEach(node -> check(node, false));
    String subnet =
        world
            .ec2
            .describeNetworkInterfaces(r -> r.networkInterfaceIds(world.foreign))
            .networkInterfaces()
            .getFirst()
            .subnetId();
    world.ec2.associateRouteTable(r -> r.subnetId(subnet).routeTableId(world.tables.getFirst()));

    List<Check> checks = checks();

    assertEquals(List.of(Outcome.WARN, Outcome.WARN), checks.stream().map(Check::outcome).toList());
    assertTrue(checks.getFirst().found().contains("would serve nobody"), checks::toString);
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "2, 2"})
  void aMicroInstanceHasRoomForOnlyOneFloatingIp(int floating, int faults) {
    try (Ec2Fixture launched = Ec2Fixture.withInstances(AwsServer.require())) {
      for (NodeSpec node : launched.spec.nodes()) {
        launched.ec2.modifyInstanceAttribute(
            r -> r.instanceId(node.instance()).instanceType(type -> type.value("t3.micro")));
      }
      String first = launched.privateIp().address();
      List<Resource> ips =
          List.of(
              launched.privateIp(),
              Address.PrivateIp.inboundOnly("other", first.replaceFirst("0$", "1"), null));
      spec = Samples.spec("web", launched.spec.nodes(), ips.subList(0, floating));

      List<Check> checks = checks();

      String fault = ".* may have to hold 3 IPv4 addresses on .*, but a t3.micro has room for 2.*";
      assertEquals(
          faults,
          checks.stream().filter(check -> check.found().matches(fault)).count(),
          checks::toString);
    }
  }

  /** moto shows no interface as requester-managed, so that flag and the type are fakes. */
  @ParameterizedTest
  @CsvSource({"true, nat_gateway, true", "true, lambda, false", "false, interface, false"})
  void anElasticIpThatAServiceKeepsIsCertainlyWrong(boolean managed, String type, boolean refused) {
    world.ec2.associateAddress(
        r -> r.allocationId(world.allocation).networkInterfaceId(world.foreign));
    UnaryOperator<NetworkInterface> fake =
        eni -> eni.toBuilder().requesterManaged(managed).interfaceType(type).build();
    try (Ec2Client edited =
        EditedResponses.createClient(
            AwsServer.require(),
            DescribeNetworkInterfacesResponse.class,
            response ->
                response.toBuilder()
                    .networkInterfaces(response.networkInterfaces().stream().map(fake).toList())
                    .build())) {
      var network =
          Ec2Network.read(
              new Ec2Calls(edited, Ec2Timeouts.DEFAULT, new SystemTime()), "us-east-1", spec);

      var findings = new Preflight(network, null, List.of()).findings(spec);

      assertEquals(
          refused,
          findings.stream().anyMatch(each -> world.allocation.equals(each.culprit())),
          findings::toString);
    }
  }

  @ParameterizedTest
  @CsvSource({"NONE, 0", "STOP, 1", "TERMINATE, 1"})
  void stopProtectionFailsIfTheNodeMayBeFenced(Fencing fence, int faults) {
    try (Ec2Fixture launched = Ec2Fixture.withInstances(AwsServer.require())) {
      spec = launched.spec.withFence(fence);
      launched.ec2.modifyInstanceAttribute(r ->
          r.instanceId(spec.nodes().getFirst().instance()).disableApiStop(on -> on.value(true)));

      List<Check> checks = checks();

      assertEquals(
          Collections.nCopies(faults, Outcome.FAIL),
          checks.stream()
              .filter(check -> check.found().contains("stop protection"))
              .map(Check::outcome)
              .toList(),
          checks::toString);
    }
  }

  @Test
  void fencingRequiresExistingInstance() {
    NodeSpec node = NodeSpec.declared("n1", "i-00000000000000001", null, Map.of());
    spec = fenced(Samples.spec("web", List.of(node), List.of()));

    List<Check> checks = checks();

    assertEquals(1, checks.size(), checks::toString);
    assertTrue(checks.getFirst().found().contains("the cloud shows no i-0"), checks::toString);
  }

  private static ClusterSpec fenced(ClusterSpec plain) {
    return new ClusterSpec(
        plain.cluster(),
        plain.beat(),
        plain.selfFencing(),
        Fencing.STOP,
        plain.limits(),
        plain.symmetric(),
        plain.nodes(),
        plain.groups(),
        plain.constraints(),
        plain.probes(),
        List.of(),
        plain.topic(),
        List.of());
  }
}
