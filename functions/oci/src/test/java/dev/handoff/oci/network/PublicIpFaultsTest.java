package dev.handoff.oci.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.spec.Address;
import dev.handoff.testing.oci.Fault;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PublicIpFaultsTest extends OciFaults {

  private static final String IPS = "publicIps";

  @Test
  void retriesSilentFailure() {
    fixture.vcn.failSilently(2);

    assertEquals(new Moved.Accepted(fixture.bareIp()), move(fixture.bareIp(), "n1"));

    assertEquals(3, count("PUT", IPS));
    assertEquals(new Place.AtNode("n1"), place(fixture.bareIp()));
  }

  @Test
  void endlessSilentFailuresReportUnknownWithCount() {
    fixture.vcn.failSilently(Integer.MAX_VALUE);

    Moved.Unknown unknown = assertInstanceOf(Moved.Unknown.class, move(fixture.bareIp(), "n1"));

    int sent = count("PUT", IPS);
    assertTrue(unknown.detail().endsWith(", sent " + sent + " times"), unknown.detail());
    assertTrue(sent > 2, "sent again and again");
  }

  @Test
  void pollsSlowAssignmentUntilDone() {
    fixture.vcn.slowPublicIps(8);

    assertEquals(new Moved.Accepted(fixture.bareIp()), move(fixture.bareIp(), "n1"));

    assertEquals(1, count("PUT", IPS));
    assertEquals(fixture.vcn.primaryIp(fixture.n1), fixture.vcn.privateIpOf(fixture.bare));
  }

  @Test
  void pendingAssignmentIsAcceptedButNotComplete() {
    fixture.vcn.slowPublicIps(Integer.MAX_VALUE);

    assertEquals(new Moved.Accepted(fixture.bareIp()), move(fixture.bareIp(), "n1"));

    Place.Elsewhere elsewhere = assertInstanceOf(Place.Elsewhere.class, place(fixture.bareIp()));
    assertTrue(elsewhere.detail().contains("ASSIGNING"), elsewhere.detail());
  }

  @Test
  void waitsForOtherAssignmentBeforeMoving() {
    fixture.vcn.assignPublicIp(fixture.bare, fixture.vcn.primaryIp(fixture.n2));
    fixture.vcn.publicIpState(fixture.bare, "ASSIGNING");

    assertEquals(new Moved.Accepted(fixture.bareIp()), move(fixture.bareIp(), "n1"));
    assertEquals(new Place.AtNode("n1"), place(fixture.bareIp()));
  }

  @Test
  void keepsConflictingPublicIp() {
    String other = fixture.vcn.ephemeralPublicIp("198.51.100.7", fixture.vcn.primaryIp(fixture.n1));

    Moved.Refused refused = assertInstanceOf(Moved.Refused.class, move(fixture.bareIp(), "n1"));

    assertTrue(refused.detail().contains(other), refused.detail());
    assertTrue(refused.detail().contains("198.51.100.7"), refused.detail());
    assertEquals(fixture.vcn.primaryIp(fixture.n1), fixture.vcn.privateIpOf(other));
  }

  @Test
  void ephemeralPublicIpIsRefusedWithReason() {
    Address.PublicIp ephemeral =
        new Address.PublicIp(
            "e",
            fixture.vcn.ephemeralPublicIp("198.51.100.8", fixture.vcn.primaryIp(fixture.n2)),
            null,
            null,
            false);

    Moved.Refused refused = assertInstanceOf(Moved.Refused.class, move(ephemeral, "n1"));

    assertTrue(refused.detail().contains("ephemeral"), refused.detail());
    assertInstanceOf(Moved.Refused.class, release(ephemeral));
    assertEquals(0, count("PUT", IPS));
  }

  @Test
  void aDeletedOneIsRefusedAndUnreadable() {
    fixture.vcn.publicIpState(fixture.bare, "TERMINATED");

    assertInstanceOf(Moved.Refused.class, move(fixture.bareIp(), "n1"));
    assertInstanceOf(Place.Unreadable.class, place(fixture.bareIp()));
  }

  @Test
  void retriesTransientErrors() {
    next("PUT", IPS, Fault.CONFLICT, Fault.THROTTLE, Fault.SERVER_ERROR);

    assertEquals(new Moved.Accepted(fixture.bareIp()), move(fixture.bareIp(), "n1"));
    assertEquals(4, count("PUT", IPS));
  }

  @Test
  void pollsAfterLostReply() {
    always("PUT", IPS, Fault.LOSE_REPLY);

    assertEquals(new Moved.Accepted(fixture.bareIp()), move(fixture.bareIp(), "n1"));
    assertEquals(new Place.AtNode("n1"), place(fixture.bareIp()));
  }

  @Test
  void moveSupersededAfterRequestIsUnknown() {
    fixture.vcn.failSilently(1);
    AtomicInteger asked = new AtomicInteger();

    Moved moved = move(fixture.bareIp(), "n1", () -> asked.incrementAndGet() <= 2);

    assertInstanceOf(Moved.Unknown.class, moved);
    assertEquals(1, count("PUT", IPS));
  }

  @Test
  void boundIpMovesWithItsPrivateIp() {
    move(fixture.carriedIp(), "n1");
    fixture.server.faults().heal();

    assertEquals(new Moved.Accepted(fixture.carriedIp()), move(fixture.carriedIp(), "n2"));

    assertEquals(1, count("PUT", "privateIps"));
    assertEquals(0, count("PUT", IPS), "it is where it is bound to");
    assertEquals(new Place.AtNode("n2"), place(fixture.carriedIp()));
  }

  @Test
  void boundIpIsReassignedToItsPrivateIp() {
    fixture.vcn.assignPublicIp(fixture.carried, fixture.vcn.primaryIp(fixture.n1));
    assertInstanceOf(Place.Elsewhere.class, place(fixture.carriedIp()));

    assertEquals(new Moved.Accepted(fixture.carriedIp()), move(fixture.carriedIp(), "n1"));

    assertEquals(fixture.carrier, fixture.vcn.privateIpOf(fixture.carried));
  }

  @Test
  void ipOnDetachedPrivateIpIsElsewhere() {
    fixture.vcn.assignPublicIp(fixture.carried, fixture.carrier);

    Place.Elsewhere elsewhere = assertInstanceOf(Place.Elsewhere.class, place(fixture.carriedIp()));
    assertTrue(elsewhere.detail().contains("at no VNIC"), elsewhere.detail());
  }

  @Test
  void pollsReleaseUntilUnassigned() {
    move(fixture.bareIp(), "n1");
    fixture.vcn.slowPublicIps(5);

    assertEquals(new Moved.Accepted(fixture.bareIp()), release(fixture.bareIp()));
    assertEquals(new Place.Nowhere(), place(fixture.bareIp()));
  }

  @Test
  void unreadableHolderDoesNotCountAsReleased() {
    move(fixture.bareIp(), "n1");
    always("GET", "privateIps", Fault.FORBID);

    assertInstanceOf(Moved.Refused.class, release(fixture.bareIp()));
    assertEquals(fixture.vcn.primaryIp(fixture.n1), fixture.vcn.privateIpOf(fixture.bare));
  }

  @Test
  void theFirstMoveCreatesAMissingPrivateIp() {
    Address.PublicIp address =
        new Address.PublicIp("new", fixture.carried, "10.0.0.230", 24, false);

    assertEquals(new Moved.Accepted(address), move(address, "n2"));

    String created = fixture.vcn.ipAt(fixture.subnet, "10.0.0.230");
    assertEquals(created, fixture.vcn.privateIpOf(fixture.carried));
    assertEquals(new Place.AtNode("n2"), place(address));
  }
}
