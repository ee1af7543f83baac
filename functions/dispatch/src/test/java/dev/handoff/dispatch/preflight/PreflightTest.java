package dev.handoff.dispatch.preflight;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.dispatch.preflight.CloudNetwork.Nic;
import dev.handoff.events.spec.ClusterSpec;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PreflightTest {
  private static final String EIP = "eip: {type: elastic-ip, allocation: eipalloc-1}";
  private static final String ROUTE =
      "route: {type: route, destination: 192.168.1.1/32, tables: [rtb-1]}";
  private static final String BY_NODE =
      "second: {type: elastic-ip, allocation: eipalloc-2, private-ip: {n1: 10.0.0.11, n2: 10.0.0.22}}";

  private final Map<String, Nic> interfaces = new HashMap<>();
  private final Set<String> missing = new HashSet<>();
  private final Map<String, String> primaryIps = new HashMap<>();
  private final Map<String, String> tags = new HashMap<>(Map.of("eipalloc-1", "prod"));

  PreflightTest() {
    add("eni-1", "i-1", "subnet-a", false, "10.0.0.11");
    add("eni-2", "i-2", "subnet-a", false, "10.0.0.12");
  }

  private void add(String id, String instance, String subnet, boolean checked, String... ips) {
    interfaces.put(
        id, new Nic(id, instance, List.of(ips), subnet, List.of("10.0.0.0/24"), checked));
  }

  private static String privateIp(String address) {
    return "ip: {type: private-ip, address: " + address + ", prefix: 24}";
  }

  private static ClusterSpec spec(String... resources) {
    String text =
        """
        cluster: web
        nodes: {n1: {instance: i-1, interface: eni-1}, n2: {instance: i-2, interface: eni-2}}
        groups: {web: {resources: {%s}}}
        """
            .formatted(String.join(", ", resources));
    return ((SpecResult.Valid) SpecReader.read("cluster.yaml", text)).spec();
  }

  private Preflight preflight() {
    var network =
        new CloudNetwork(
            interfaces,
            missing,
            primaryIps,
            tags,
            Map.of(),
            Map.of(new CloudNetwork.DefaultRoute("rtb-1", "0.0.0.0/0"), "n1"),
            List.of(),
            List.of(),
            List.of());
    return new Preflight(network, "prod", List.of("eni-2", "eipalloc-7"));
  }

  private NetworkFinding only(String found, String... resources) {
    List<NetworkFinding> findings = preflight().findings(spec(resources));
    assertEquals(1, findings.size(), findings::toString);
    assertTrue(findings.getFirst().problem().contains(found), findings::toString);
    return findings.getFirst();
  }

  @Test
  void findsNothingIfAllResourcesExistAndAreTagged() {
    assertEquals(List.of(), preflight().findings(spec(EIP, ROUTE, privateIp("10.0.0.9"))));
  }

  @Test
  void aMissingIdIsCertainAndGetsTheNearestOne() {
    missing.add("eipalloc-1");

    NetworkFinding fault = only("shows no eipalloc-1 (eip)", EIP);

    assertEquals("eipalloc-1", fault.culprit());
    assertEquals("did you mean eipalloc-7?", fault.remedy());
  }

  @Test
  void concludesNothingAboutAnInterfaceThatCouldNotBeRead() {
    interfaces.clear();

    assertEquals(List.of(), preflight().findings(spec(ROUTE, privateIp("10.0.0.11"))));
  }

  @Test
  void thePrimaryIpOfANodeCannotMove() {
    assertEquals("10.0.0.12", only("primary IP of node n2", privateIp("10.0.0.12")).culprit());
  }

  @Test
  void thePrimaryIpOfAnotherMachineCannotMove() {
    primaryIps.put("10.0.0.5", "eni-9");

    assertEquals("10.0.0.5", only("primary IP of eni-9", privateIp("10.0.0.5")).culprit());
  }

  @Test
  void aPrivateIpOutsideOfTheSubnetCannotMove() {
    assertEquals("10.0.1.9", only("not in the subnet", privateIp("10.0.1.9")).culprit());
  }

  @Test
  void aPrivateIpCannotCrossSubnets() {
    add("eni-2", "i-2", "subnet-b", false, "10.0.1.12");

    only("cannot move between n1 in subnet-a and n2 in subnet-b", privateIp("10.0.0.9"));
  }

  @Test
  void anElasticIpCrossesSubnets() {
    add("eni-2", "i-2", "subnet-b", false, "10.0.1.12");

    assertEquals(List.of(), preflight().findings(spec(EIP)));
  }

  @Test
  void anElasticIpNeedsItsPrivateIpOnEachNode() {
    only("second cannot move to n2, which does not have 10.0.0.22", BY_NODE);
  }

  @Test
  void twoElasticIpsCannotShareThePrimaryPrivateIp() {
    add("eni-2", "i-2", "subnet-a", false, "10.0.0.12", "10.0.0.22");

    only("second would displace eip on n1", EIP, BY_NODE);
  }

  @Test
  void theSourceCheckMattersOnlyToRoutesAndCanBeTurnedOffLater() {
    add("eni-2", "i-2", "subnet-a", true, "10.0.0.12");

    assertNull(only("eni-2 of n2 drops", ROUTE).culprit());
    assertEquals(List.of(), preflight().findings(spec(EIP)));
  }

  @Test
  void theInterfaceOfAnotherInstanceIsCertainlyWrong() {
    add("eni-2", "i-9", "subnet-a", false, "10.0.0.12");

    assertEquals("eni-2", only("attached to i-9, not to i-2", EIP).culprit());
  }

  @Test
  void aMissingTagCanBeSetLater() {
    tags.put("eipalloc-1", "");

    assertNull(only("eipalloc-1 (eip) has no tag handoff", EIP).culprit());
  }

  @Test
  void anUntaggedInstanceCannotBePoweredOff() {
    tags.put("i-1", "");

    assertNull(only("so the function may not power it off", EIP).culprit());
  }

  @Test
  void theResourceOfAnotherInstallationIsCertainlyWrong() {
    tags.put("eipalloc-1", "test");

    assertEquals("eipalloc-1", only("belongs to the installation 'test'", EIP).culprit());
  }

  @Test
  void aFaultIsKnownOnlyIfTheOtherSpecHasIt() {
    missing.add("eipalloc-1");

    assertEquals(preflight().findings(spec(EIP, ROUTE)), preflight().preexistingErrors(spec(EIP)));
    assertEquals(List.of(), preflight().preexistingErrors(spec(ROUTE)));
  }

  @Test
  void anotherRouteInThePublicTableDoesNotExcuseMovingItsDefaultRoute() {
    String harmful = "default: {type: route, destination: 0.0.0.0/0, tables: [rtb-1]}";

    assertEquals("rtb-1", only("would cut node n1 off", harmful).culprit());
    assertEquals(List.of(), preflight().preexistingErrors(spec(ROUTE)));
  }
}
