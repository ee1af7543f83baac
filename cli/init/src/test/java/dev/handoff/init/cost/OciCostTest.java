package dev.handoff.init.cost;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.init.cost.Cost.Line;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class OciCostTest {

  private static final double CENT = 0.005;
  private static final Duration TWO_SECONDS = Duration.ofSeconds(2);

  private static Optional<Line> find(Cost cost, String start) {
    return cost.lines().stream().filter(l -> l.what().startsWith(start)).findFirst();
  }

  private static Line line(Cost cost, String start) {
    return find(cost, start).orElseThrow();
  }

  @Test
  void twoNodesAtTwoSecondsWriteTwoAndAHalfMillionTimesFourKilobytes() {
    Line beats = line(OciCost.of(new Traffic(2, TWO_SECONDS, false)), "beats");

    assertEquals(2_628_000L * 4_096 / 1e9, beats.quantity(), 1e-6);
    assertEquals(0.27, beats.usd(), CENT);
  }

  @Test
  void eachBeatAsksForOrders() {
    Line orders = line(OciCost.of(new Traffic(2, TWO_SECONDS, false)), "node reads of orders");

    assertEquals(2_628_000, orders.quantity(), 0.5);
    assertEquals(0.89, orders.usd(), CENT);
    assertFalse(orders.coveredForFree(), "50,000 requests are given, not millions");
  }

  @Test
  void eachNodeReadsTwoPeersAtMost() {
    double one =
        line(OciCost.of(new Traffic(2, TWO_SECONDS, false)), "node reads of peers").quantity();

    assertEquals(
        0,
        line(OciCost.of(new Traffic(1, TWO_SECONDS, false)), "node reads of peers").quantity(),
        1e-9);
    assertEquals(
        5 * one,
        line(OciCost.of(new Traffic(5, TWO_SECONDS, false)), "node reads of peers").quantity(),
        1e-6);
  }

  @Test
  void freeTierCoversFunctionOfSmallCluster() {
    Cost cost = OciCost.of(new Traffic(2, TWO_SECONDS, false));

    assertEquals(2 * 43_800, line(cost, "function, each minute").quantity(), 0.5);
    assertTrue(line(cost, "function, each minute").coveredForFree());
    assertTrue(line(cost, "function, 0.3 s").coveredForFree());
    assertTrue(line(cost, "log").coveredForFree());
    assertTrue(cost.usdAfterFreeTier() < cost.usd());
  }

  @Test
  void freeTierDoesNotCoverFunctionOfLargeCluster() {
    Cost cost = OciCost.of(new Traffic(60, TWO_SECONDS, false));

    assertFalse(line(cost, "function, each minute").coveredForFree());
    assertFalse(line(cost, "function, 0.3 s").coveredForFree());
  }

  @Test
  void fiftyPartitionsHaveAMinimum() {
    assertTrue(find(OciCost.of(new Traffic(49, TWO_SECONDS, false)), "minimum").isEmpty());
    assertEquals(
        182.50, line(OciCost.of(new Traffic(50, TWO_SECONDS, false)), "minimum").usd(), CENT);
    assertEquals(
        2 * 182.50, line(OciCost.of(new Traffic(100, TWO_SECONDS, false)), "minimum").usd(), CENT);
  }

  @Test
  void totalIsSumOfLines() {
    Cost cost = OciCost.of(new Traffic(2, TWO_SECONDS, false));

    assertEquals(cost.lines().stream().mapToDouble(Line::usd).sum(), cost.usd(), 1e-9);
  }

  @Test
  void rejectsEmptyCluster() {
    assertThrows(
        IllegalArgumentException.class, () -> OciCost.of(new Traffic(0, TWO_SECONDS, false)));
    assertThrows(
        IllegalArgumentException.class, () -> OciCost.of(new Traffic(2, Duration.ZERO, false)));
  }
}
