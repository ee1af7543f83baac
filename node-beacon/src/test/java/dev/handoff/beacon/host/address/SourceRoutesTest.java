package dev.handoff.beacon.host.address;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.beacon.linux.Routes.Hop;
import dev.handoff.beacon.linux.Routes.Route;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SourceRoutesTest {

  private static final String OWN = "10.0.1.10";
  private static final String FLOATING = "10.0.1.50";
  private static final Hop GATEWAY = new Hop(2, (byte) 0, false, Map.of(5, "0a000101"));
  private static final Route DEFAULT = new Route("0.0.0.0/0", 100, OWN, 16, GATEWAY);
  private static final String HIDES = "30350: from all lookup main suppress_prefixlength 0\n";

  @Test
  void aRouteIsCoveredByItsHalvesExceptForTheMetadataAndTheResolver() {
    assertEquals(
        List.of(
            ours("169.254.0.0/16", 65_535, OWN),
            ours("10.0.0.2/32", 65_535, OWN),
            ours("0.0.0.0/1", 65_535, FLOATING),
            ours("128.0.0.0/1", 65_535, FLOATING)),
        SourceRoutes.desiredRoutes(List.of(DEFAULT), "", source(true)));
  }

  @Test
  void trafficThatLeavesByAnotherInterfaceKeepsItsPath() {
    Route other = new Route("0.0.0.0/0", 50, "", 16, new Hop(3, (byte) 0, false, Map.of()));

    assertEquals(List.of(), SourceRoutes.desiredRoutes(List.of(other, DEFAULT), "", source(false)));
  }

  @Test
  void aDefaultRouteThatATunnelReplacesIsNotCovered() {
    assertEquals(List.of(), SourceRoutes.desiredRoutes(List.of(DEFAULT), HIDES, source(false)));
  }

  @Test
  void aHiddenDefaultRouteThatIsStillUsedGetsACopyWithABetterMetric() {
    assertEquals(
        List.of(
            ours("169.254.0.0/16", 65_535, OWN),
            ours("10.0.0.2/32", 65_535, OWN),
            ours("0.0.0.0/0", 99, FLOATING)),
        SourceRoutes.desiredRoutes(List.of(DEFAULT), HIDES, source(true)));
  }

  private static SourceRoutes.Source source(boolean leadsOutside) {
    return new SourceRoutes.Source(FLOATING, 2, OWN, List.of("10.0.0.2"), leadsOutside);
  }

  private static Route ours(String block, long metric, String source) {
    return new Route(block, metric, source, AddressRouting.PROTOCOL, GATEWAY);
  }
}
