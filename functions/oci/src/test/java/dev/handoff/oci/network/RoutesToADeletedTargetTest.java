package dev.handoff.oci.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.Samples;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.testing.oci.Fault;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Several routes share a table. The emulator refuses an update of the table while any rule names a
 * deleted private IP.
 */
class RoutesToADeletedTargetTest extends OciFaults {

  private static final String TABLES = "routeTables";
  private static final String GATEWAY = "ocid1.natgateway.oc1.local.1";
  private static final String OTHER_GATEWAY = "ocid1.natgateway.oc1.local.2";

  @Test
  void anotherRouteToTheTerminatedNodeMovesAlong() {
    ClusterSpec spec = pointToN1(route(1, null), route(2, null));
    fixture.vcn.terminate(fixture.n1);

    assertInstanceOf(Moved.Accepted.class, moveFirstRoute(spec));

    assertEquals(List.of(new Place.AtNode("n2"), new Place.AtNode("n2")), places(spec));
  }

  @Test
  void anotherRouteToAnExistingTargetStays() {
    ClusterSpec spec = pointToN1(route(1, null), route(2, null), route(3, null));
    String outside = fixture.rule(route(3, null), fixture.foreign);
    fixture.vcn.putRules(table(), rules().get(0), rules().get(1), outside);
    fixture.vcn.terminate(fixture.n1);

    assertInstanceOf(Moved.Accepted.class, moveFirstRoute(spec));

    assertEquals(outside, rules().getLast());
  }

  @Test
  void anotherRouteStaysIfTheUpdateIsAccepted() {
    ClusterSpec spec = pointToN1(route(1, null), route(2, null));
    fixture.vcn.putRules(
        table(), rules().getFirst(), fixture.rule(route(2, null), fixture.foreign));
    String other = rules().getLast();
    // Oracle also answers 404 for a working target that the function may not see.
    String hidden = fixture.vcn.primaryIp(fixture.foreign);
    fixture.server.faults().always(request -> request.path().contains(hidden), Fault.FORBID);

    assertInstanceOf(Moved.Accepted.class, moveFirstRoute(spec));

    assertEquals(other, rules().getLast());
  }

  @Test
  void anotherRouteStaysIfItsTargetCannotBeRead() {
    ClusterSpec spec = pointToN1(route(1, null), route(2, null));
    String deleted = fixture.vcn.primaryIp(fixture.n1);
    fixture.vcn.terminate(fixture.n1);
    List<String> before = rules();
    fixture.server.faults().always(request -> request.path().contains(deleted), Fault.SERVER_ERROR);

    assertInstanceOf(Moved.Unknown.class, moveFirstRoute(spec));

    assertEquals(before, rules());
  }

  @Test
  void aRuleThatIsNotInTheSpecIsNeverChanged() {
    pointToN1(route(1, null), route(2, null), route(3, null));
    Address inAnotherTable =
        Samples.route("r3", route(3, null).destination(), List.of(fixture.tables.getFirst()));
    ClusterSpec spec = specOf(route(1, null), route(2, null), inAnotherTable);
    fixture.vcn.terminate(fixture.n1);
    List<String> before = rules();

    assertInstanceOf(Moved.Refused.class, moveFirstRoute(spec));

    assertEquals(before, rules());
  }

  @Test
  void aRefusedUpdateIsNotRepeatedIfTheTableHasNoOtherRoute() {
    ClusterSpec spec = pointToN1(route(1, null));
    always("PUT", TABLES, Fault.FORBID);

    assertInstanceOf(Moved.Refused.class, moveFirstRoute(spec));

    assertEquals(1, count("PUT", TABLES));
  }

  @Test
  void anotherRouteFallsBackToItsOwnGateway() {
    ClusterSpec spec = pointToN1(route(1, GATEWAY), route(2, OTHER_GATEWAY));
    fixture.vcn.terminate(fixture.n1);

    addresses.fallBack(spec, List.of(route(1, GATEWAY)), () -> true);

    assertEquals(
        List.of(new Place.AtFallback(GATEWAY), new Place.AtFallback(OTHER_GATEWAY)), places(spec));
  }

  @Test
  void aRouteWithoutAFallbackGoesToNoGateway() {
    ClusterSpec spec = pointToN1(route(1, GATEWAY), route(2, null));
    fixture.vcn.terminate(fixture.n1);
    String other = rules().getLast();

    addresses.fallBack(spec, List.of(route(1, GATEWAY)), () -> true);

    assertEquals(other, rules().getLast());
  }

  private String table() {
    return fixture.tables.getLast();
  }

  private List<String> rules() {
    return fixture.vcn.rules(table());
  }

  private Address.Route route(int number, @Nullable String fallback) {
    return new Address.Route(
        "r" + number, "192.168." + number + ".0/24", List.of(table()), false, fallback);
  }

  private ClusterSpec specOf(Address... routes) {
    return Samples.spec("web", fixture.spec.nodes(), List.of(routes));
  }

  /** Fills the table with a rule for each route, and returns a spec of these routes. */
  private ClusterSpec pointToN1(Address.Route... routes) {
    fixture.vcn.putRules(
        table(),
        Stream.of(routes).map(route -> fixture.rule(route, fixture.n1)).toArray(String[]::new));
    return specOf(routes);
  }

  private Moved moveFirstRoute(ClusterSpec spec) {
    return addresses
        .move(
            spec, Samples.moves(spec.addresses().limit(1).toList(), fixture.node("n2")), () -> true)
        .getFirst();
  }

  private List<Place> places(ClusterSpec spec) {
    return addresses.locate(spec, spec.addresses().toList()).stream()
        .map(located -> located.place())
        .toList();
  }
}
