package dev.handoff.oci.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.spec.Address;
import dev.handoff.testing.oci.Fault;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PrivateIpReleaseTest extends OciFaults {

  private static final String IPS = "privateIps";
  private static final Address.PrivateIp IP = OciFixture.privateIp();

  @Test
  void reservesEphemeralIpBeforeDetaching() {
    Address.PrivateIp ip = Address.PrivateIp.inboundOnly("ip", "10.0.0.213", null);
    String id = fixture.vcn.ephemeralIp(fixture.n1, ip.address());

    assertEquals(new Moved.Accepted(ip), release(ip));

    assertEquals(id, fixture.vcn.ipAt(fixture.subnet, ip.address()));
    assertEquals("", fixture.vcn.vnicOf(id));
    assertEquals(new Moved.Accepted(ip), move(ip, "n2"));
    assertEquals(fixture.n2, fixture.vcn.vnicOf(id));
  }

  @Test
  void aReleaseWhoseRepliesAreLostIsReadBack() {
    Address.PrivateIp ip = Address.PrivateIp.inboundOnly("ip", "10.0.0.214", null);
    String id = fixture.vcn.ephemeralIp(fixture.n1, ip.address());
    always("PUT", IPS, Fault.LOSE_REPLY);
    always("POST", IPS, Fault.LOSE_REPLY);

    assertEquals(new Moved.Accepted(ip), release(ip));
    assertEquals(id, fixture.vcn.ipAt(fixture.subnet, ip.address()));
    assertEquals("", fixture.vcn.vnicOf(id));
  }

  @Test
  void anIpThatMovesAwayWhileItIsReleasedIsLeftThere() {
    move(IP, "n1");
    next(
        "POST",
        IPS,
        new Fault.Meanwhile(() -> fixture.vcn.assign(fixture.floating, fixture.foreign)));

    assertEquals(new Moved.Accepted(IP), release(IP));
    assertEquals(fixture.foreign, fixture.vcn.vnicOf(fixture.floating));
  }

  @Test
  void aReleaseThatIsOvertakenHalfWayIsUnknown() {
    Address.PrivateIp ip = Address.PrivateIp.inboundOnly("ip", "10.0.0.215", null);
    String id = fixture.vcn.ephemeralIp(fixture.n1, ip.address());
    AtomicInteger asked = new AtomicInteger();

    Moved released =
        addresses.release(fixture.spec, List.of(ip), () -> asked.incrementAndGet() <= 2).getFirst();

    assertInstanceOf(Moved.Unknown.class, released);
    assertTrue(fixture.vcn.isReserved(id), "the first of two changes was made");
    assertEquals(fixture.n1, fixture.vcn.vnicOf(id));
  }

  @Test
  void unreadableIpDoesNotCountAsReleased() {
    move(IP, "n1");
    fixture.server.policy(request -> false);

    assertInstanceOf(Place.Unreadable.class, place(IP));
    assertInstanceOf(Moved.Refused.class, release(IP));
  }
}
