package dev.handoff.oci.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.oracle.bmc.core.VirtualNetwork;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.Samples;
import dev.handoff.dispatch.preflight.InspectionReport;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.oci.attempt.OciTimeouts;
import dev.handoff.oci.attempt.PausesOnly;
import dev.handoff.oci.client.OciClients;
import dev.handoff.oci.local.LocalClients;
import dev.handoff.testing.oci.Principal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Moves each kind of address to both nodes and releases it, with one controller per kind. Requests
 * are recorded per kind, to check that the permissions for {@code moves = ["KIND"]} are enough.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MovesOfEachKindTest {

  private final OciFixture.Site site = new OciFixture.Site();
  private final OciFixture world = new OciFixture(site);

  @AfterAll
  void stop() {
    site.close();
  }

  @Test
  void privateIp() {
    moves(
        "private-ip",
        OciFixture.privateIp(),
        Address.PrivateIp.inboundOnly("new", "10.0.0.210", null));
  }

  @Test
  void ipv6() {
    moves("ipv6", OciFixture.ipv6(), Address.PrivateIp.inboundOnly("new", "2001:db8::210", null));
  }

  @Test
  void publicIp() {
    moves("public-ip", world.carriedIp(), world.bareIp());
  }

  /** The whole table is written back, so unrelated rules matter too. */
  @Test
  void route() {
    String[] others =
        Stream.of("internetgateway", "natgateway", "servicegateway", "localpeeringgateway", "drg")
            .map(gateway ->
                ("{\"destination\":\"10.1.%d.0/24\",\"destinationType\":\"CIDR_BLOCK\","
                        + "\"networkEntityId\":\"ocid1.%s.oc1.local.1\",\"routeType\":\"STATIC\"}")
                    .formatted(gateway.length(), gateway))
            .toArray(String[]::new);
    String table = world.vcn.routeTable(others);

    moves("route", Samples.route("route", "192.168.1.1/32", List.of(table)));
  }

  /** As {@code handoff status} and {@code handoff doctor} do, with a person's rights. */
  @Test
  void userCanReadAllKinds() {
    Principal person = world.server.user("ann");
    world.server.record(person, "operator", Map.of());
    List<Address> all = world.spec.addresses().toList();
    try (OciClients clients = LocalClients.of(world.server, "handoff", person)) {
      VirtualNetwork network = clients.virtualNetwork();

      List<Located> located =
          OciAddresses.of(_ -> network, OciTimeouts.DEFAULT, new PausesOnly())
              .locate(world.spec, all);
      List<NetworkFinding> findings =
          Inspection.read(network, OciTimeouts.DEFAULT, new PausesOnly(), world.spec)
              .cloudSpecificFindings();

      assertEquals(all, located.stream().map(Located::address).toList());
      assertTrue(findings.stream().noneMatch(f -> f.problem().contains("cannot be read")));
    }
  }

  private void moves(String kind, Address... addresses) {
    List<Address> all = List.of(addresses);
    ClusterSpec spec = Samples.spec("web", world.spec.nodes(), all);
    Principal controller = world.server.user(kind);
    world.server.record(controller, "controller moving " + kind, Map.of());
    try (OciClients clients = LocalClients.of(world.server, "handoff", controller)) {
      Addresses cloud =
          OciAddresses.of(clients::virtualNetwork, OciTimeouts.DEFAULT, new PausesOnly());
      for (String node : List.of("n1", "n2")) {
        assertEquals(
            accepted(all),
            cloud.move(spec, Samples.moves(all, Samples.node(spec, node)), () -> true));
        assertAllAt(new Place.AtNode(node), cloud.locate(spec, all));
      }
      new DryRunUpdates(clients.virtualNetwork(), clients.compute(), new PausesOnly())
          .checkPermissions(spec);
      var checks =
          new InspectionReport(
              new OciInspection(clients::virtualNetwork, new PausesOnly()).inspect(spec));
      assertEquals(List.of(), checks.describeFailedReads());
      assertEquals(accepted(all), cloud.release(spec, all, () -> true));
      assertAllAt(new Place.Nowhere(), cloud.locate(spec, all));
    }
  }

  private static List<Moved> accepted(List<Address> addresses) {
    return addresses.stream().<Moved>map(Moved.Accepted::new).toList();
  }

  private static void assertAllAt(Place place, List<Located> located) {
    assertEquals(List.of(place), located.stream().map(Located::place).distinct().toList());
  }
}
