package dev.handoff.oci.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Samples;
import dev.handoff.dispatch.Permission;
import dev.handoff.dispatch.Permission.Decision;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.oci.client.OciClients;
import dev.handoff.oci.local.LocalClients;
import dev.handoff.testing.oci.Fault;
import dev.handoff.testing.oci.Instances;
import dev.handoff.testing.oci.LocalOci;
import dev.handoff.testing.oci.OciRequest;
import dev.handoff.testing.oci.Vcn;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DryRunUpdatesTest {

  private final Vcn vcn = new Vcn();
  private final Instances instances = new Instances();
  private final LocalOci server = LocalOci.start(vcn, instances);
  private final OciClients clients = LocalClients.of(server, "handoff");
  private final String subnet = vcn.subnet("10.0.0.", "2001:db8:");
  private final String vnic = vcn.vnic(subnet, "10.0.0.11");
  private final String instance = instances.instance("RUNNING");
  private final String held = vcn.ephemeralIp(vnic, "10.0.0.200");
  private final String free = vcn.reservedIp(subnet, "2001:db8::200");
  private final String carrier = vcn.reservedIp(subnet, "10.0.0.201");
  private final String publicIp = vcn.reservedPublicIp("203.0.113.1", carrier);
  private final String table = vcn.routeTable(OciFixture.SERVICE_RULE);

  @BeforeEach
  void heal() {
    server.faults().heal();
    server.policy(request -> true);
  }

  @AfterAll
  void stop() {
    clients.close();
    server.close();
  }

  private ClusterSpec spec() {
    ClusterSpec plain =
        Samples.spec(
            "web",
            List.of(NodeSpec.declared("n1", instance, vnic, Map.of())),
            List.of(
                Address.PrivateIp.inboundOnly("ip", "10.0.0.200", null),
                Address.PrivateIp.inboundOnly("ip6", "2001:db8::200", null),
                new Address.PublicIp("pub", publicIp, "10.0.0.201", 24, false),
                Samples.route("route", "10.9.0.0/16", List.of(table))));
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

  private List<Permission> dryRuns() {
    return new DryRunUpdates(clients.virtualNetwork(), clients.compute(), new SystemTime())
        .checkPermissions(spec());
  }

  private static Set<String> calls(List<Permission> permissions, Decision result) {
    return permissions.stream()
        .filter(permission -> permission.decision() == result)
        .map(Permission::call)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static boolean isChange(OciRequest request) {
    return !request.method().equals("GET");
  }

  @Test
  void fullAccessIsReportedWithoutChanges() {
    List<Permission> permissions = dryRuns();

    assertEquals(
        Set.of(
            "GetInstance",
            "GetIpv6",
            "GetPrivateIp",
            "GetPublicIp",
            "GetRouteTable",
            "GetVnic",
            "ListIpv6s",
            "ListPrivateIps",
            "UpdateIpv6",
            "UpdatePrivateIp",
            "UpdatePublicIp",
            "UpdateRouteTable"),
        calls(permissions, Decision.PERMITTED));
    assertEquals(Set.of("InstanceAction"), calls(permissions, Decision.UNCLEAR));
    assertEquals(Set.of(), calls(permissions, Decision.REFUSED));
    assertUnchanged();
  }

  @Test
  void aServerThatOverlooksTheEtagChangesNothingEither() {
    for (OciRequest request : changes()) {
      assertTrue(request.header("if-match").isPresent(), request::toString);
    }
    // Each update is empty or sets the current value.
    assertEquals(
        Set.of(
            "{\"vnicId\":\"" + vnic + "\"}",
            "{\"lifetime\":\"RESERVED\"}",
            "{\"privateIpId\":\"" + carrier + "\"}",
            "{}"),
        changes().stream().map(OciRequest::text).collect(Collectors.toSet()));
  }

  private List<OciRequest> changes() {
    server.faults().heal();
    dryRuns();
    return server.faults().calls(DryRunUpdatesTest::isChange);
  }

  @Test
  void noMachineIsPoweredOffForATrial() {
    dryRuns();

    assertEquals("RUNNING", instances.state(instance));
    assertTrue(
        server.faults().calls(r -> isChange(r) && r.is("POST", "20160918", "instances")).isEmpty());
  }

  @Test
  void readOnlyCallerIsRefusedEveryChange() {
    server.policy(request -> request.method().equals("GET"));

    List<Permission> permissions = dryRuns();

    assertEquals(
        Set.of("UpdateIpv6", "UpdatePrivateIp", "UpdatePublicIp", "UpdateRouteTable"),
        calls(permissions, Decision.REFUSED));
    Permission one =
        permissions.stream()
            .filter(permission -> permission.call().equals("UpdateRouteTable"))
            .findFirst()
            .orElseThrow();
    assertEquals(table, one.on());
    assertTrue(one.detail().contains("not found or not permitted"), one.detail());
  }

  @Test
  void callerWithoutAccessIsRefusedEveryRead() {
    server.policy(request -> false);

    List<Permission> permissions = dryRuns();

    assertEquals(
        Set.of(
            "GetInstance",
            "GetPublicIp",
            "GetRouteTable",
            "GetVnic",
            "ListIpv6s",
            "ListPrivateIps"),
        calls(permissions, Decision.REFUSED));
    assertEquals(Set.of(), calls(permissions, Decision.PERMITTED));
  }

  @Test
  void unansweredCallIsUnclear() {
    server.faults().always(DryRunUpdatesTest::isChange, Fault.SERVER_ERROR);

    assertTrue(calls(dryRuns(), Decision.UNCLEAR).contains("UpdatePrivateIp"));
  }

  private void assertUnchanged() {
    assertEquals(vnic, vcn.vnicOf(held));
    assertEquals("", vcn.vnicOf(free));
    assertEquals(carrier, vcn.privateIpOf(publicIp));
    assertEquals(List.of(OciFixture.SERVICE_RULE), vcn.rules(table));
  }
}
