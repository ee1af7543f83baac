package dev.handoff.beacon.host.address;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The listings have the format of iproute2 6.1. */
class SourceRoutesTest {
  private static final SourceRoutes.Source SOURCE =
      new SourceRoutes.Source("10.0.1.50", "eth0", "10.0.1.10", List.of("10.0.0.2"));
  private static final String DEFAULT =
      "default via 10.0.1.1 dev eth0 proto dhcp src 10.0.1.10 metric 100 \n";

  @Test
  void aRouteIsCoveredByItsHalvesExceptForTheMetadataAndTheResolver() {
    assertEquals(
        List.of(
            "route add 169.254.0.0/16 via 10.0.1.1 dev eth0 src 10.0.1.10 proto 104 metric 65535",
            "route add 10.0.0.2/32 via 10.0.1.1 dev eth0 src 10.0.1.10 proto 104 metric 65535",
            "route add 0.0.0.0/1 via 10.0.1.1 dev eth0 src 10.0.1.50 proto 104 metric 65535",
            "route add 128.0.0.0/1 via 10.0.1.1 dev eth0 src 10.0.1.50 proto 104 metric 65535"),
        SourceRoutes.changes(DEFAULT, "", SOURCE));
  }

  @Test
  void routesThatAreRightAreLeftAlone() {
    String listing =
        """
        10.0.1.0/24 dev eth0 proto kernel scope link src 10.0.1.10
        10.0.1.0/25 dev eth0 proto 104 scope link src 10.0.1.50
        10.0.1.128/25 dev eth0 proto 104 scope link src 10.0.1.50
        """;

    assertEquals(List.of(), SourceRoutes.changes(listing, "", SOURCE));
  }

  @Test
  void trafficThatLeavesByAnotherInterfaceKeepsItsPath() {
    assertEquals(
        List.of(),
        SourceRoutes.changes("default via 10.0.2.1 dev eth1 metric 50\n" + DEFAULT, "", SOURCE));
  }

  @Test
  void aDefaultRouteThatWgQuickHidesIsNotCovered() {
    String rules =
        """
        32764: from all lookup main suppress_prefixlength 0
        32765: not from all fwmark 0xca6c lookup 51820
        """;

    assertEquals(List.of(), SourceRoutes.changes(DEFAULT, rules, SOURCE));
  }

  @Test
  void theExceptionsGoWithTheSource() {
    assertEquals(
        List.of("route del 10.0.0.2/32 via 10.0.1.1 dev eth0 src 10.0.1.10 proto 104 metric 65535"),
        SourceRoutes.changes(
            DEFAULT + "10.0.0.2 via 10.0.1.1 dev eth0 proto 104 src 10.0.1.10", "", null));
  }
}
