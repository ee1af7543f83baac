package dev.handoff.oci.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.spec.Address;
import dev.handoff.testing.oci.Fault;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An ephemeral private IP is deleted with the instance that held it. */
class PrivateIpRecreatedTest extends OciFaults {

  private static final String IPS = "privateIps";

  @Test
  void deletedIpIsRecreatedAsReserved() {
    Address.PrivateIp ip = Address.PrivateIp.inboundOnly("ip", "10.0.0.210", null);
    String before = fixture.vcn.ephemeralIp(fixture.foreign, ip.address());
    assertInstanceOf(Place.Elsewhere.class, place(ip));
    fixture.vcn.terminate(fixture.foreign);
    assertEquals(new Place.Nowhere(), place(ip));

    assertEquals(new Moved.Accepted(ip), move(ip, "n1"));

    String after = fixture.vcn.ipAt(fixture.subnet, ip.address());
    assertNotEquals(before, after);
    assertEquals(fixture.n1, fixture.vcn.vnicOf(after));
    assertTrue(fixture.vcn.isReserved(after));
    assertEquals(new Place.AtNode("n1"), place(ip));
  }

  @Test
  void anIpIsMadeOnlyOnceWhenTheReplyIsLost() {
    Address.PrivateIp ip = Address.PrivateIp.inboundOnly("ip", "10.0.0.211", null);
    next("POST", IPS, Fault.LOSE_REPLY);

    assertEquals(new Moved.Accepted(ip), move(ip, "n1"));

    List<String> tokens =
        fixture.server.faults().calls(OciFixture.calls("POST", IPS)).stream()
            .map(request -> request.header("opc-retry-token").orElse(""))
            .distinct()
            .toList();
    assertEquals(1, tokens.size());
    assertFalse(tokens.getFirst().isEmpty());
  }

  @Test
  void concurrentlyCreatedIpIsMoved() {
    Address.PrivateIp ip = Address.PrivateIp.inboundOnly("ip", "10.0.0.212", null);
    next(
        "POST",
        IPS,
        new Fault.Meanwhile(() -> fixture.vcn.ephemeralIp(fixture.foreign, ip.address())));

    assertEquals(new Moved.Accepted(ip), move(ip, "n1"));
    assertEquals(new Place.AtNode("n1"), place(ip));
  }

  @Test
  void anAddressOfAnotherSubnetIsRefused() {
    Address.PrivateIp foreign = Address.PrivateIp.inboundOnly("ip", "10.0.9.9", null);

    Moved.Refused refused = assertInstanceOf(Moved.Refused.class, move(foreign, "n1"));
    assertTrue(refused.detail().contains("not in the subnet"), refused.detail());
  }
}
