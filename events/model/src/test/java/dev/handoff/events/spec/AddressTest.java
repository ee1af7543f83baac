package dev.handoff.events.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.spec.GroupSpec.TargetRole;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** How nodes configure an address on the machine. */
class AddressTest {

  private static final Service HTTPD =
      new Service(
          "httpd",
          new ServiceType.Systemd("httpd"),
          List.of(Address.MONITOR),
          Duration.ofSeconds(5),
          Duration.ofSeconds(3),
          Service.Runs.ACTIVE,
          80,
          List.of());

  @Test
  void aPrivateIpWithAPrefixIsPutOnTheOwnersInterface() {
    Service vip =
        Address.PrivateIp.inboundOnly("vip", "10.0.0.9", 24).interfaceService().orElseThrow();

    assertEquals("vip", vip.name());
    assertEquals(new ServiceType.InterfaceAddress("10.0.0.9", 24, false, false), vip.kind());
    assertEquals(Service.Runs.ACTIVE, vip.runs());
  }

  @Test
  void aPrivateIpWithoutAPrefixIsLeftToTheMachine() {
    assertTrue(Address.PrivateIp.inboundOnly("vip", "10.0.0.9", null).interfaceService().isEmpty());
  }

  @Test
  void theTargetOfARouteIsOnTheLoopbackOfEveryNodeWhereTheSpecSaysSo() {
    Address four = new Address.Route("four", "10.9.0.1/32", List.of("rtb-1"), true, null);
    Address six = new Address.Route("six", "2001:db8::1/128", List.of("rtb-1"), true, null);

    assertEquals(Service.Runs.EVERYWHERE, four.interfaceService().orElseThrow().runs());
    assertEquals(
        new ServiceType.InterfaceAddress("10.9.0.1", 32, true, false),
        four.interfaceService().orElseThrow().kind());
    assertEquals(
        new ServiceType.InterfaceAddress("2001:db8::1", 128, true, false),
        six.interfaceService().orElseThrow().kind());
  }

  @Test
  void elasticIpNeedsNothingOnTheMachine() {
    assertTrue(
        new Address.ElasticIp("eip", "eipalloc-1", null, Map.of()).interfaceService().isEmpty());
  }

  @Test
  void anAddressStartsInItsPlaceAmongTheServices() {
    Address vip = Address.PrivateIp.inboundOnly("vip", "10.0.0.9", 24);
    GroupSpec group =
        new GroupSpec(
            "web",
            List.of(HTTPD, vip),
            Meta.PACEMAKER,
            TargetRole.STARTED,
            true,
            false,
            Map.of(),
            null);

    assertEquals(List.of(HTTPD, vip.interfaceService().orElseThrow()), group.services());
    assertEquals(Duration.ofSeconds(4), group.stopTime());
  }
}
