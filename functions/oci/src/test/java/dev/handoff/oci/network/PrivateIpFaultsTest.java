package dev.handoff.oci.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.Samples;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.testing.oci.Fault;
import dev.handoff.testing.oci.OciRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrivateIpFaultsTest extends OciFaults {

  private static final String IPS = "privateIps";
  private static final Address.PrivateIp IP = OciFixture.privateIp();

  @Test
  void moveIsOneConditionalCall() {
    assertEquals(new Moved.Accepted(IP), move(IP, "n1"));

    List<OciRequest> updates = fixture.server.faults().calls(OciFixture.calls("PUT", IPS));
    assertEquals(1, updates.size());
    assertTrue(updates.getFirst().header("if-match").isPresent());
    assertEquals("{\"vnicId\":\"" + fixture.n1 + "\"}", updates.getFirst().text());
  }

  @Test
  void skipsIpAlreadyAtTarget() {
    move(IP, "n1");
    fixture.server.faults().heal();

    assertEquals(new Moved.Accepted(IP), move(IP, "n1"));
    assertEquals(0, count("PUT", IPS));
  }

  @Test
  void theNextMoveLooksNothingUp() {
    move(IP, "n1");
    move(IP, "n2");
    fixture.server.faults().heal();

    move(IP, "n1");

    assertEquals(2, fixture.server.faults().calls(request -> true).size(), "one read, one change");
  }

  @Test
  void aMoveAfterARoutineCheckIsOneRequest() {
    fixture.vcn.assign(fixture.floating, fixture.n1);
    place(IP);
    fixture.server.faults().heal();

    assertEquals(new Moved.Accepted(IP), move(IP, "n2"));

    assertEquals(1, fixture.server.faults().calls(request -> true).size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  void aMoveArrivesAlthoughTheLastCheckIsOutdated(String target) {
    fixture.vcn.assign(fixture.floating, fixture.n1);
    place(IP);
    fixture.vcn.assign(fixture.floating, fixture.n2);

    assertEquals(new Moved.Accepted(IP), move(IP, target));

    assertEquals(new Place.AtNode(target), place(IP));
  }

  @Test
  void rereadsAfterConcurrentChange() {
    next("PUT", IPS, new Fault.Meanwhile(() -> fixture.vcn.touch(fixture.floating)));

    assertEquals(new Moved.Accepted(IP), move(IP, "n1"));
    assertEquals(2, count("PUT", IPS));
    assertEquals(fixture.n1, fixture.vcn.vnicOf(fixture.floating));
  }

  @Test
  void acceptsConcurrentMoveToTarget() {
    next("PUT", IPS, new Fault.Meanwhile(() -> fixture.vcn.assign(fixture.floating, fixture.n1)));

    assertEquals(new Moved.Accepted(IP), move(IP, "n1"));
    assertEquals(1, count("PUT", IPS));
  }

  @Test
  void endlessEtagConflictsReportUnknown() {
    always("PUT", IPS, new Fault.Meanwhile(() -> fixture.vcn.touch(fixture.floating)));

    Moved.Unknown unknown = assertInstanceOf(Moved.Unknown.class, move(IP, "n1"));

    assertTrue(unknown.detail().contains("NoEtagMatch"), unknown.detail());
    assertTrue(count("PUT", IPS) > 2, "tried again and again");
  }

  @Test
  void aLateCallOfAnOlderEvaluationFindsAnotherEtag() {
    AtomicInteger asked = new AtomicInteger();
    next("PUT", IPS, new Fault.Meanwhile(() -> move(IP, "n2")));

    Moved late = move(IP, "n1", () -> asked.incrementAndGet() <= 2);

    assertEquals(new Moved.NotCurrent(IP), late);
    assertEquals(fixture.n2, fixture.vcn.vnicOf(fixture.floating));
  }

  @Test
  void retriesTransientErrors() {
    next(
        "PUT",
        IPS,
        Fault.THROTTLE,
        Fault.CONFLICT,
        new Fault.Answer(409, "LockConflict"),
        Fault.UNAVAILABLE);

    assertEquals(new Moved.Accepted(IP), move(IP, "n1"));
    assertEquals(5, count("PUT", IPS));
  }

  @Test
  void doesNotRetryPermanentErrors() {
    for (Fault fault :
        List.of(
            new Fault.Answer(409, "Conflict"),
            new Fault.Answer(400, "InvalidParameter"),
            new Fault.Answer(501, "NotImplemented"),
            new Fault.Answer(403, "NotAuthorized"))) {
      fixture.server.faults().heal();
      always("PUT", IPS, fault);

      assertInstanceOf(Moved.Refused.class, move(IP, "n1"), fault::toString);
      assertEquals(1, count("PUT", IPS), fault.toString());
    }
  }

  @Test
  void anEndlesslyThrottledMoveIsUnknownAndNotRefused() {
    always("PUT", IPS, Fault.THROTTLE);

    Moved.Unknown unknown = assertInstanceOf(Moved.Unknown.class, move(IP, "n1"));

    assertTrue(unknown.detail().contains("TooManyRequests"), unknown.detail());
    assertTrue(count("PUT", IPS) > 1);
  }

  @Test
  void aMoveWhoseReplyIsLostIsReadBack() {
    always("PUT", IPS, Fault.LOSE_REPLY);

    assertEquals(new Moved.Accepted(IP), move(IP, "n1"));
    assertEquals(fixture.n1, fixture.vcn.vnicOf(fixture.floating));
  }

  @Test
  void unansweredMoveIsUnknown() {
    // One attempt, because each takes as long as the client waits.
    addresses = fixture.addresses(SINGLE_ATTEMPT);
    always("PUT", IPS, Fault.HANG);

    Moved.Unknown unknown = assertInstanceOf(Moved.Unknown.class, move(IP, "n1"));

    assertTrue(unknown.detail().contains("no answer"), unknown.detail());
    assertEquals("", fixture.vcn.vnicOf(fixture.floating));
  }

  @Test
  void malformedResponseCountsAsNoResponse() {
    next("PUT", IPS, Fault.GARBAGE);

    assertEquals(new Moved.Accepted(IP), move(IP, "n1"));
    assertEquals(2, count("PUT", IPS));
  }

  @Test
  void aForbiddenMoveIsRefusedAtOnceAndSaysSo() {
    fixture.server.policy(request -> request.method().equals("GET"));

    Moved.Refused refused = assertInstanceOf(Moved.Refused.class, move(IP, "n1"));

    assertTrue(refused.detail().contains("not found or not permitted"), refused.detail());
    assertTrue(refused.detail().contains("UpdatePrivateIp"), refused.detail());
    assertEquals(1, count("PUT", IPS));
  }

  @Test
  void thePrimaryIpOfAVnicIsNeverTouched() {
    Address.PrivateIp primary = Address.PrivateIp.inboundOnly("primary", "10.0.0.12", null);

    for (Moved moved : List.of(move(primary, "n1"), release(primary))) {
      Moved.Refused refused = assertInstanceOf(Moved.Refused.class, moved);
      assertTrue(refused.detail().contains("primary IP of " + fixture.n2), refused.detail());
    }
    assertEquals(0, count("PUT", IPS) + count("POST", IPS));
  }

  @Test
  void malformedResponseMakesOnlyOneAddressUnreadable() {
    always("GET", IPS, Fault.GARBAGE);
    Address.PrivateIp six = OciFixture.ipv6();

    List<Located> located = addresses.locate(fixture.spec, List.of(IP, six));

    assertInstanceOf(Place.Unreadable.class, located.getFirst().place());
    assertEquals(Located.withoutPublicIp(six, new Place.Nowhere()), located.getLast());
  }

  @Test
  void aNodeThatIsGoneHidesNoAddress() {
    move(IP, "n2");
    fixture.vcn.terminate(fixture.n1);

    assertEquals(new Place.AtNode("n2"), place(IP));
  }

  @Test
  void missingAddressIsLookedUpOncePerSubnet() {
    place(Address.PrivateIp.inboundOnly("none", "10.0.0.99", null));

    assertEquals(1, count("GET", IPS));
  }

  @Test
  void aPlaceThatIsNotAnsweredIsUnreadable() {
    always("GET", IPS, Fault.SERVER_ERROR);

    Place.Unreadable unreadable = assertInstanceOf(Place.Unreadable.class, place(IP));
    assertTrue(unreadable.detail().contains("InternalServerError"), unreadable.detail());
  }

  @Test
  void newerEvaluationStopsRetries() {
    always("PUT", IPS, Fault.THROTTLE);
    AtomicInteger asked = new AtomicInteger();

    assertEquals(new Moved.NotCurrent(IP), move(IP, "n1", () -> asked.incrementAndGet() < 4));
    assertEquals(2, count("PUT", IPS));
  }

  @Test
  void makesNoCallIfCurrentCheckFails() {
    Moved moved =
        move(
            IP,
            "n1",
            () -> {
              throw new CloudUnavailableException("the store is away", new IllegalStateException());
            });

    assertInstanceOf(Moved.Unknown.class, moved);
    assertEquals(0, count("PUT", IPS));
  }

  @Test
  void ipv6MovesInOneCallInAnyNotation() {
    Address.PrivateIp long6 = Address.PrivateIp.inboundOnly("ip6", "2001:DB8:0::0200", null);

    assertEquals(new Moved.Accepted(long6), move(long6, "n1"));

    assertEquals(1, count("PUT", "ipv6"));
    assertEquals(fixture.n1, fixture.vcn.vnicOf(fixture.sixth));
  }

  @Test
  void nodeWithoutInterfaceIsRefusedWithReason() {
    NodeSpec noVnic = NodeSpec.declared("bare", "ocid1.instance.x", null, Map.of());

    Moved moved =
        addresses.move(fixture.spec, Samples.moves(List.of(IP), noVnic), () -> true).getFirst();

    assertTrue(assertInstanceOf(Moved.Refused.class, moved).detail().contains("interface"));
  }

  @Test
  void anAddressOfAnotherCloudIsRefusedAndUnreadable() {
    Address foreign = new Address.ElasticIp("eip", "eipalloc-1", null, Map.of());

    assertInstanceOf(Moved.Refused.class, move(foreign, "n1"));
    assertInstanceOf(Moved.Refused.class, release(foreign));
    assertInstanceOf(Place.Unreadable.class, place(foreign));
  }
}
