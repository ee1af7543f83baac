package dev.handoff.oci.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Samples;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.dispatch.preflight.NetworkFinding.Severity;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Resource;
import dev.handoff.oci.attempt.OciTimeouts;
import dev.handoff.oci.attempt.PausesOnly;
import dev.handoff.oci.client.OciClients;
import dev.handoff.oci.local.LocalClients;
import dev.handoff.testing.oci.Principal;
import dev.handoff.testing.oci.Vcn;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InspectionTest extends OciFaults {

  private List<NetworkFinding> findings(ClusterSpec spec) {
    // Inspect with a person's rights. OciCloudChecksTest uses those of the function.
    Principal person = fixture.server.user("ann");
    fixture.server.record(person, "operator", Map.of());
    try (OciClients clients = LocalClients.of(fixture.server, "handoff", person)) {
      var network =
          Inspection.read(clients.virtualNetwork(), OciTimeouts.DEFAULT, new PausesOnly(), spec);
      return new Preflight(network, null, Preflight.labelsById(fixture.spec).keySet())
          .findings(spec);
    }
  }

  private List<NetworkFinding> of(Resource... addresses) {
    return findings(Samples.spec("web", fixture.spec.nodes(), List.of(addresses)));
  }

  private NetworkFinding only(Severity weight, List<NetworkFinding> findings) {
    assertEquals(1, findings.size(), findings::toString);
    assertEquals(weight, findings.getFirst().severity());
    return findings.getFirst();
  }

  @Test
  void validNetworkHasNoFindings() {
    assertEquals(List.of(), findings(fixture.spec));
    assertTrue(
        fixture.server.faults().calls(request -> !request.method().equals("GET")).stream()
            .allMatch(r -> r.is("POST", "20160918", "publicIps", "actions", "getByPrivateIpId")),
        "it only reads");
  }

  @Test
  void reportsSourceDestCheckWithFix() {
    fixture.vcn.check(fixture.n2, true);

    NetworkFinding finding = only(Severity.FAIL, of(fixture.route()));

    assertTrue(finding.problem().contains(fixture.n2 + " of n2 drops"), finding.problem());
    assertEquals(
        "run 'oci network vnic update --skip-source-dest-check true --vnic-id %s', and set 'skip_source_dest_check = true' if Terraform manages the node"
            .formatted(fixture.n2),
        finding.remedy());
    assertEquals(List.of(), of(OciFixture.privateIp()), "it matters for routes only");
  }

  @Test
  void reportsEphemeralPrivateIpWithFix() {
    String id = fixture.vcn.ephemeralIp(fixture.n1, "10.0.0.220");

    NetworkFinding finding =
        only(Severity.WARN, of(Address.PrivateIp.inboundOnly("ip", "10.0.0.220", null)));

    assertTrue(finding.remedy().contains(id + " --lifetime RESERVED"), finding.remedy());
  }

  @Test
  void missingPrivateIpIsAWarning() {
    NetworkFinding finding =
        only(Severity.WARN, of(Address.PrivateIp.inboundOnly("ip", "10.0.0.221", null)));

    assertTrue(finding.problem().contains("the first move creates it"), finding.problem());
  }

  @Test
  void aPrimaryPrivateIpFails() {
    NetworkFinding finding =
        only(Severity.FAIL, of(Address.PrivateIp.inboundOnly("ip", "10.0.0.12", null)));

    assertTrue(finding.problem().contains("primary IP of node n2"), finding.problem());
  }

  @Test
  void nodesInSeveralSubnetsCannotShareAPrivateIp() {
    String far = fixture.vcn.vnic(fixture.vcn.subnet("10.1.0.", "2001:db9:"), "10.1.0.11");
    NodeSpec farNode = NodeSpec.declared("far", "ocid1.instance.x", far, Map.of());
    ClusterSpec spec =
        Samples.spec(
            "web",
            List.of(fixture.node("n1"), farNode),
            List.of(OciFixture.privateIp(), fixture.carriedIp()));

    List<NetworkFinding> findings = findings(spec);

    assertEquals(2, findings.size(), findings::toString);
    assertTrue(findings.getFirst().problem().contains("far in "), findings.getFirst().problem());
  }

  @Test
  void aPublicIpThatCannotMoveFails() {
    String ephemeral =
        fixture.vcn.ephemeralPublicIp("198.51.100.9", fixture.vcn.primaryIp(fixture.foreign));

    NetworkFinding finding =
        only(Severity.FAIL, of(new Address.PublicIp("pub", ephemeral, null, null, false)));

    assertTrue(finding.problem().contains("ephemeral"), finding.problem());
  }

  @Test
  void aNodeWhosePrimaryIpHasAPublicIpCannotTakeAnother() {
    String other =
        fixture.vcn.ephemeralPublicIp("198.51.100.10", fixture.vcn.primaryIp(fixture.n2));

    NetworkFinding finding = only(Severity.FAIL, of(fixture.bareIp()));

    assertTrue(finding.problem().contains("bare cannot go to n2"), finding.problem());
    assertTrue(finding.remedy().contains(other), finding.remedy());
    assertEquals(List.of(), of(fixture.carriedIp()), "one that brings its private IP can");
  }

  @Test
  void aTableThatWouldNotBeChangedFails() {
    fixture.vcn.putRules(
        fixture.tables.getFirst(), OciFixture.SERVICE_RULE.replace("SERVICE_CIDR_BLOCK", "FUTURE"));

    NetworkFinding finding = only(Severity.FAIL, of(fixture.route()));

    assertTrue(finding.problem().contains(fixture.tables.getFirst()), finding.problem());
  }

  @Test
  void aFallbackThatIsBeingDeletedFails() {
    String gateway = fixture.vcn.natGateway("TERMINATING");

    NetworkFinding finding =
        only(
            Severity.FAIL,
            of(new Address.Route("route", "192.168.1.1/32", fixture.tables, false, gateway)));

    assertEquals(gateway + ", the fallback of route, is not available", finding.problem());
  }

  @Test
  void reportsEachUnreadableResource() {
    fixture.server.policy(request -> false);

    List<NetworkFinding> findings = findings(fixture.spec);

    assertTrue(findings.stream().allMatch(each -> each.severity() == Severity.FAIL));
    for (String each :
        List.of("interface of n1", "interface of n2", fixture.carried, fixture.tables.get(1))) {
      assertTrue(findings.stream().anyMatch(finding -> finding.problem().contains(each)), each);
    }
  }

  @Test
  void anAddressOfAnotherCloudFails() {
    only(Severity.FAIL, of(new Address.ElasticIp("eip", "eipalloc-1", null, Map.of())));
  }

  @Test
  void aMistypedRouteTableIsCertainlyWrong() {
    String table = fixture.tables.getFirst();

    NetworkFinding finding =
        only(Severity.FAIL, of(Samples.route("route", "192.168.1.1/32", List.of(table + "x"))));

    assertEquals(table + "x", finding.culprit());
    assertEquals("did you mean " + table + "?", finding.remedy());
  }

  @Test
  void nothingIsCertainIfTheCallerMaySeeNothing() {
    fixture.server.policy(_ -> false);

    assertTrue(findings(fixture.spec).stream().allMatch(each -> each.culprit() == null));
  }

  @Test
  void thePublicIpOfANatGatewayIsCertainlyWrong() {
    fixture.vcn.assignPublicIpToNatGateway(fixture.bare, "ocid1.natgateway.oc1.local.1");

    NetworkFinding finding = only(Severity.FAIL, of(fixture.bareIp()));

    assertEquals(fixture.bare, finding.culprit());
    assertTrue(finding.problem().contains("the NAT gateway ocid1.natgateway."), finding.problem());
  }

  @Test
  void theDefaultRouteThatANodesPublicIpNeedsIsCertainlyWrong() {
    fixture.vcn.makePublic(fixture.subnet);
    fixture.vcn.ephemeralPublicIp("198.51.100.11", fixture.vcn.primaryIp(fixture.n2));

    NetworkFinding finding = only(Severity.FAIL, of(defaultRouteOfTheNodes()));

    assertEquals(fixture.vcn.tableOf(fixture.subnet), finding.culprit());
  }

  @Test
  void theDefaultRouteOfNodesWithoutAPublicIpMayMove() {
    fixture.vcn.makePublic(fixture.subnet);

    assertEquals(List.of(), of(defaultRouteOfTheNodes()));
  }

  @Test
  void theIpv6DefaultRouteThatAFloatingIpv6AddressNeedsIsCertainlyWrong() {
    Address route = ipv6DefaultRouteOfTheNodes("internetgateway");

    NetworkFinding finding = only(Severity.FAIL, of(OciFixture.ipv6(), route));

    assertTrue(finding.problem().startsWith("moving ::/0 in "), finding.problem());
  }

  @Test
  void theIpv6DefaultRouteMayMoveIfItLeadsToAnotherGateway() {
    assertEquals(List.of(), of(OciFixture.ipv6(), ipv6DefaultRouteOfTheNodes("drg")));
  }

  private Address ipv6DefaultRouteOfTheNodes(String gateway) {
    String table = fixture.vcn.tableOf(fixture.subnet);
    fixture.vcn.putRules(
        table,
        Vcn.defaultRoute("internetgateway"),
        Vcn.defaultRoute(gateway).replace("0.0.0.0/0", "::/0"));
    return Samples.route("default", "::/0", List.of(table));
  }

  private Address defaultRouteOfTheNodes() {
    return Samples.route("default", "0.0.0.0/0", List.of(fixture.vcn.tableOf(fixture.subnet)));
  }
}
