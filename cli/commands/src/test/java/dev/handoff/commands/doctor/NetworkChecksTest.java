package dev.handoff.commands.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.ec2.Listing;
import dev.handoff.commands.doctor.Check.Outcome;
import dev.handoff.controller.port.Samples;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.model.NetworkInterface;
import software.amazon.awssdk.services.ec2.model.NetworkInterfacePrivateIpAddress;
import software.amazon.awssdk.services.ec2.model.RouteTable;
import software.amazon.awssdk.services.ec2.model.Tag;

final class NetworkChecksTest {

  private static final List<NodeSpec> NODES =
      List.of(
          new NodeSpec("n1", "i-1", "eni-1", Map.of()),
          new NodeSpec("n2", "i-2", "eni-2", Map.of()));

  private static final Tag OURS = Tag.builder().key("handoff").value("prod").build();

  private final Map<String, NetworkInterface> interfaces = new HashMap<>();
  private List<Tag> tagsOfElasticIp = List.of(OURS);
  private List<Tag> tagsOfTable = List.of(OURS);

  NetworkChecksTest() {
    interfaces.put("eni-1", networkInterface("i-1", "subnet-a", "eu-central-1a", false));
    interfaces.put("eni-2", networkInterface("i-2", "subnet-a", "eu-central-1a", false));
  }

  private static NetworkInterface networkInterface(
      String instance, String subnet, String zone, boolean checked) {
    return NetworkInterface.builder()
        .subnetId(subnet)
        .availabilityZone(zone)
        .sourceDestCheck(checked)
        .attachment(attachment -> attachment.instanceId(instance))
        .tagSet(OURS)
        .build();
  }

  private List<Check> checks(Address... addresses) {
    ClusterSpec spec = Samples.spec("web", NODES, List.of(addresses));
    var elasticIp =
        software.amazon.awssdk.services.ec2.model.Address.builder().tags(tagsOfElasticIp).build();
    Network network =
        new Network(
            new Listing.Complete<>(interfaces),
            new Listing.Complete<>(Map.of("eipalloc-1", elasticIp)),
            new Listing.Complete<>(Map.of("rtb-1", RouteTable.builder().tags(tagsOfTable).build())),
            new Listing.Complete<>(Map.of()));
    return NetworkChecks.of(spec, network, "prod");
  }

  private static Address eip() {
    return new Address.ElasticIp("eip", "eipalloc-1", null);
  }

  private static Address route() {
    return Samples.route("route", "192.168.1.1/32", List.of("rtb-1"));
  }

  private static Address privateIp() {
    return new Address.PrivateIp("ip", "10.0.0.9", null);
  }

  private static void only(Outcome outcome, String found, String fix, List<Check> checks) {
    assertEquals(1, checks.size(), checks::toString);
    Check check = checks.getFirst();
    assertEquals(outcome, check.outcome(), checks::toString);
    assertTrue(check.found().contains(found), check::toString);
    assertTrue(String.valueOf(check.fix()).contains(fix), check::toString);
  }

  private Address eipByNode(String primaryOfFirst, String... ofSecond) {
    give("eni-1", primaryOfFirst, "10.0.1.11");
    give("eni-2", ofSecond);
    return new Address.ElasticIp(
        "second", "eipalloc-1", null, Map.of("n1", "10.0.1.11", "n2", "10.0.2.11"));
  }

  /** The first address is the primary one. */
  private void give(String id, String... addresses) {
    var all =
        Stream.of(addresses)
            .map(ip -> NetworkInterfacePrivateIpAddress.builder().privateIpAddress(ip).build())
            .toList();
    interfaces.computeIfPresent(
        id,
        (_, eni) -> eni.toBuilder().privateIpAddress(addresses[0]).privateIpAddresses(all).build());
  }

  @Test
  void failsIfANodeLacksThePrivateIpOfAnElasticIp() {
    only(
        Outcome.FAIL,
        "second cannot move to n2, which does not have 10.0.2.11",
        "--network-interface-id eni-2 --private-ip-addresses 10.0.2.11",
        checks(eip(), eipByNode("10.0.1.10", "10.0.2.10")));
  }

  @Test
  void failsIfTwoElasticIpsNeedThePrimaryPrivateIp() {
    only(
        Outcome.FAIL,
        "second would displace eip on n1",
        "a secondary private IP",
        checks(eip(), eipByNode("10.0.1.11", "10.0.2.10", "10.0.2.11")));
  }

  @Test
  void passesIfAllResourcesExistAndAreTagged() {
    only(Outcome.OK, "can be moved to every", "null", checks(eip(), route(), privateIp()));
  }

  @Test
  void aPrivateIpCannotCrossAZone() {
    interfaces.put("eni-2", networkInterface("i-2", "subnet-b", "eu-central-1b", false));

    only(
        Outcome.FAIL,
        "10.0.0.9 cannot move between n1 in subnet-a and n2 in subnet-b: a private IP cannot leave"
            + " its subnet or its zone (eu-central-1a, eu-central-1b)",
        "use a route",
        checks(privateIp()));
  }

  @Test
  void aPrivateIpCannotCrossASubnetOfTheSameZoneEither() {
    interfaces.put("eni-2", networkInterface("i-2", "subnet-b", "eu-central-1a", false));

    List<Check> checks = checks(privateIp());

    only(Outcome.FAIL, "cannot leave its subnet", "into one subnet", checks);
    assertTrue(checks.getFirst().found().endsWith("subnet"), checks::toString);
  }

  @Test
  void anElasticIpCrossesZones() {
    interfaces.put("eni-2", networkInterface("i-2", "subnet-b", "eu-central-1b", false));

    assertEquals(Outcome.OK, checks(eip()).getFirst().outcome());
  }

  @Test
  void aRoutesTargetMustNotCheckSourceAndDestination() {
    interfaces.put("eni-2", networkInterface("i-2", "subnet-a", "eu-central-1a", true));

    only(Outcome.FAIL, "eni-2 of n2 drops", "--no-source-dest-check", checks(route()));
    assertEquals(Outcome.OK, checks(eip()).getFirst().outcome(), "it matters to routes only");
  }

  @Test
  void wrongAttachmentReportsBothInstances() {
    interfaces.put("eni-2", networkInterface("i-9", "subnet-a", "eu-central-1a", false));

    only(Outcome.FAIL, "attached to i-9, not to i-2", "'interface' or 'instance'", checks(eip()));
  }

  @Test
  void untaggedResourceFails() {
    tagsOfElasticIp = List.of();

    only(
        Outcome.FAIL,
        "eipalloc-1 (eip) has no tag handoff",
        "--resources eipalloc-1 --tags Key=handoff,Value=prod",
        checks(eip()));
  }

  @Test
  void resourceOfAnotherInstallationFails() {
    tagsOfTable = List.of(OURS.toBuilder().value("test").build());

    only(Outcome.FAIL, "has the tag handoff = test, not prod", "create-tags", checks(route()));
  }

  @Test
  void reportsMissingResource() {
    interfaces.remove("eni-1");

    only(
        Outcome.FAIL,
        "EC2 shows no eni-1 (the interface of n1)",
        "the id in the spec",
        checks(eip()));
  }

  @Test
  void unreadableResourceIsNotReportedMissing() {
    ClusterSpec spec = Samples.spec("web", NODES, List.of(eip()));
    Network hidden =
        new Network(
            new Listing.Unreadable<>("", "DescribeNetworkInterfaces: forbidden"),
            new Listing.Unreadable<>("", "DescribeAddresses: forbidden"),
            new Listing.Complete<>(Map.of()),
            new Listing.Complete<>(Map.of()));

    List<Check> checks = NetworkChecks.of(spec, hidden, "prod");

    assertEquals(2, checks.size(), checks::toString);
    assertTrue(
        checks.stream().allMatch(check -> check.outcome() == Outcome.WARN), checks::toString);
  }
}
