package dev.handoff.oci.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.Samples;
import dev.handoff.events.spec.Address;
import dev.handoff.testing.oci.Fault;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RouteFaultsTest extends OciFaults {

  private static final String TABLES = "routeTables";
  private static final String OTHERS =
      "{\"destination\":\"172.16.0.0/12\",\"destinationType\":\"CIDR_BLOCK\","
          + "\"networkEntityId\":\"ocid1.drg.oc1.local.1\",\"routeType\":\"STATIC\"}";

  /** An unrelated rule after an update, without the deprecated field. */
  private static final String GATEWAY_AS_PUT =
      "{\"destination\":\"0.0.0.0/0\",\"destinationType\":\"CIDR_BLOCK\","
          + "\"networkEntityId\":\"ocid1.internetgateway.oc1.local.1\",\"description\":\"out\","
          + "\"routeType\":\"STATIC\"}";

  private String first() {
    return fixture.tables.getFirst();
  }

  private Address.Route route(String destination, String... tables) {
    return Samples.route("r", destination, List.of(tables));
  }

  private String assign(String vnic) {
    return fixture.rule(fixture.route(), vnic);
  }

  private String added(String destination, String vnic) {
    return "{\"destination\":\"%s\",\"destinationType\":\"CIDR_BLOCK\",\"networkEntityId\":\"%s\"}"
        .formatted(destination, fixture.vcn.primaryIp(vnic));
  }

  @Test
  void allOtherRulesStayAsTheyWere() {
    move(fixture.route(), "n1");

    assertEquals(
        List.of(
            GATEWAY_AS_PUT,
            OciFixture.SERVICE_RULE,
            added(fixture.route().destination(), fixture.n1)),
        fixture.vcn.rules(first()));
  }

  @Test
  void existingRuleIsUpdatedInPlace() {
    fixture.vcn.putRules(first(), OTHERS, assign(fixture.n1), OciFixture.SERVICE_RULE);

    move(route(fixture.route().destination(), first()), "n2");

    assertEquals(
        List.of(OTHERS, assign(fixture.n2), OciFixture.SERVICE_RULE), fixture.vcn.rules(first()));
  }

  @Test
  void keepsConcurrentlyAddedRule() {
    next("PUT", TABLES, new Fault.Meanwhile(() -> fixture.vcn.putRules(first(), OTHERS)));
    Address.Route route = route(fixture.route().destination(), first());

    assertEquals(new Moved.Accepted(route), move(route, "n1"));

    assertEquals(
        List.of(OTHERS, added(route.destination(), fixture.n1)), fixture.vcn.rules(first()));
    assertEquals(2, count("PUT", TABLES));
  }

  @Test
  void endlessConflictsOfEtagsAreUnknownAndNameTheTable() {
    always("PUT", TABLES, new Fault.Meanwhile(() -> fixture.vcn.putRules(first(), OTHERS)));
    Address.Route route = route("10.7.0.0/16", first());

    Moved.Unknown unknown = assertInstanceOf(Moved.Unknown.class, move(route, "n1"));

    assertTrue(unknown.detail().contains(first() + ": UpdateRouteTable: NoEtagMatch"));
  }

  @Test
  void skipsRouteAlreadyAtTarget() {
    move(fixture.route(), "n1");
    fixture.server.faults().heal();

    assertEquals(new Moved.Accepted(fixture.route()), move(fixture.route(), "n1"));
    assertEquals(0, count("PUT", TABLES));
  }

  @Test
  void aVnicThatChecksSourceAndDestinationIsRefusedWithTheRemedy() {
    fixture.vcn.check(fixture.n1, true);

    Moved.Refused refused = assertInstanceOf(Moved.Refused.class, move(fixture.route(), "n1"));

    assertTrue(refused.detail().contains("source/destination check is on"), refused.detail());
    assertTrue(refused.detail().contains("--skip-source-dest-check true --vnic-id " + fixture.n1));
    assertEquals(0, count("PUT", TABLES));
  }

  @Test
  void unreadableSourceDestCheckDoesNotBlockMove() {
    always("GET", "vnics", Fault.FORBID);

    assertEquals(new Moved.Accepted(fixture.route()), move(fixture.route(), "n1"));
  }

  @Test
  void aMissingTableIsSkipped() {
    Address.Route half = route("10.7.0.0/16", first(), "ocid1.routetable.oc1.local.none");

    assertEquals(new Moved.Accepted(half), move(half, "n1"));
  }

  @Test
  void eachTableThatCanBeReadButNotChangedIsAttemptedAndNamed() {
    Address.Route both = route("10.7.0.0/16", first(), fixture.tables.get(1));
    always("PUT", "routeTables", Fault.FORBID);

    Moved.Refused refused = assertInstanceOf(Moved.Refused.class, move(both, "n1"));

    assertTrue(refused.detail().contains(first() + ": UpdateRouteTable: "), refused.detail());
    assertTrue(refused.detail().contains(fixture.tables.get(1) + ": UpdateRouteTable: "));
  }

  @Test
  void aRouteBetweenTwoPlacesIsElsewhereAndSaysWhere() {
    fixture.vcn.putRules(first(), assign(fixture.n1));

    Place.Elsewhere elsewhere = assertInstanceOf(Place.Elsewhere.class, place(fixture.route()));

    assertEquals("n1 in " + first() + ", nothing in " + fixture.tables.get(1), elsewhere.detail());
  }

  @Test
  void aRouteIntoABlackHoleIsElsewhereAndIsMoved() {
    String gone =
        assign(fixture.n1)
            .replace(fixture.vcn.primaryIp(fixture.n1), "ocid1.privateip.oc1.local.none");
    fixture.tables.forEach(table -> fixture.vcn.putRules(table, gone));

    Place.Elsewhere elsewhere = assertInstanceOf(Place.Elsewhere.class, place(fixture.route()));
    assertTrue(elsewhere.detail().contains("not found or not permitted"), elsewhere.detail());

    assertEquals(new Moved.Accepted(fixture.route()), move(fixture.route(), "n2"));
    assertEquals(new Place.AtNode("n2"), place(fixture.route()));
  }

  @Test
  void aRuleThatThisVersionDoesNotKnowIsNotDestroyed() {
    String future = OTHERS.replace("CIDR_BLOCK", "NETWORK_SECURITY_GROUP");
    fixture.vcn.putRules(first(), future, assign(fixture.n1));
    Address.Route route = route(fixture.route().destination(), first());

    Moved.Refused refused = assertInstanceOf(Moved.Refused.class, move(route, "n2"));

    assertTrue(refused.detail().contains("172.16.0.0/12"), refused.detail());
    assertEquals(List.of(future, assign(fixture.n1)), fixture.vcn.rules(first()));
    assertEquals(new Moved.Accepted(route), move(route, "n1"), "nothing is to be put");
  }

  @Test
  void aRuleThatOciItselfHasAddedIsNotTaken() {
    String local = assign(fixture.n1).replace("STATIC", "LOCAL");
    fixture.vcn.putRules(first(), local);

    assertEquals(new Place.Nowhere(), place(route(fixture.route().destination(), first())));
  }

  @Test
  void ipv6RouteIsRefusedWithReason() {
    Moved.Refused refused =
        assertInstanceOf(Moved.Refused.class, move(route("2001:db8::/64", first()), "n1"));

    assertTrue(refused.detail().contains("gateways"), refused.detail());
    assertEquals(0, count("PUT", TABLES));
  }

  @Test
  void routesInOneTableDoNotConflict() {
    List<Address> many = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      many.add(Samples.route("r" + i, "10." + i + ".0.0/16", List.of(first())));
    }

    List<Moved> moved =
        addresses.move(fixture.spec, Samples.moves(many, fixture.node("n1")), () -> true);

    assertEquals(many.stream().map(each -> (Moved) new Moved.Accepted(each)).toList(), moved);
    assertEquals(10, fixture.vcn.rules(first()).size());
    assertEquals(8, count("PUT", TABLES));
  }

  @Test
  void retriesTransientErrors() {
    next("PUT", TABLES, Fault.THROTTLE, Fault.CONFLICT, Fault.SERVER_ERROR);

    assertEquals(new Moved.Accepted(fixture.route()), move(fixture.route(), "n1"));
  }

  @Test
  void aMoveWhoseRepliesAreLostIsReadBack() {
    always("PUT", TABLES, Fault.LOSE_REPLY);

    assertEquals(new Moved.Accepted(fixture.route()), move(fixture.route(), "n1"));
    assertEquals(new Place.AtNode("n1"), place(fixture.route()));
  }

  @Test
  void unansweredMoveIsUnknown() {
    // One attempt, because each takes as long as the client waits.
    addresses = fixture.addresses(SINGLE_ATTEMPT);
    always("PUT", TABLES, Fault.HANG);

    assertInstanceOf(Moved.Unknown.class, move(fixture.route(), "n1"));
  }

  @Test
  void aReleaseTakesAwayItsOwnRuleOnly() {
    move(fixture.route(), "n1");

    assertEquals(new Moved.Accepted(fixture.route()), release(fixture.route()));

    assertEquals(List.of(GATEWAY_AS_PUT, OciFixture.SERVICE_RULE), fixture.vcn.rules(first()));
    assertEquals(List.of(), fixture.vcn.rules(fixture.tables.get(1)));
  }

  @Test
  void releaseKeepsConcurrentlyChangedRule() {
    Address.Route route = route(fixture.route().destination(), first());
    move(route, "n1");
    next(
        "PUT",
        TABLES,
        new Fault.Meanwhile(() -> fixture.vcn.putRules(first(), assign(fixture.foreign))));

    assertEquals(new Moved.Accepted(route), release(route));
    assertEquals(List.of(assign(fixture.foreign)), fixture.vcn.rules(first()));
  }
}
