package dev.handoff.beacon.linux;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.linux.Rtnetlink.Entry;
import dev.handoff.beacon.linux.Rtnetlink.Lifetime;
import dev.handoff.testbed.Namespace;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;

/** Tests what the tests of addresses on loopback cannot. */
@Requires({Tool.ROOT, Tool.IPROUTE2})
class RtnetlinkTest {

  private static final int NO_SUCH_DEVICE = 19;
  private static final Lifetime SHORT = new Lifetime(0, 5);

  @Test
  void anInterfaceThatDoesNotExistIsRefused() {
    Entry entry = new Entry(Integer.MAX_VALUE, InetAddress.ofLiteral("127.77.0.4"), 32, SHORT);

    IOException refused =
        assertThrows(IOException.class, () -> Rtnetlink.setLifetime(entry, SHORT));

    assertEquals("the kernel refused 127.77.0.4: errno " + NO_SUCH_DEVICE, refused.getMessage());
  }

  /** With {@code ip addr change}, Linux lets the shared route expire (inet6_addr_modify). */
  @Test
  void theRouteToAnIpv6NetworkOutlastsOneOfItsAddresses() throws Exception {
    Namespace node = Namespace.create("node");
    try {
      node.sh(
          """
          ip link add name eth0 up type veth peer name eth1; ip link set eth1 up
          ip address add fd00::10/64 dev eth0 nodad; ip address add fd00::50/64 dev eth0 nodad
          """);

      node.open(() -> {
        for (Entry entry : Rtnetlink.listAddresses()) {
          if (entry.address().equals(InetAddress.ofLiteral("fd00::50"))) {
            Rtnetlink.setLifetime(entry, SHORT);
          }
        }
        return node;
      });

      assertTrue(node.sh("ip address show to fd00::50").contains("deprecated"));
      assertEquals(
          "fd00::/64 dev eth0 proto kernel metric 256 pref medium",
          node.sh("ip -6 route show fd00::/64"));
    } finally {
      node.remove();
    }
  }
}
