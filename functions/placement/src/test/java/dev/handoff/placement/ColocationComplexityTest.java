package dev.handoff.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.spec.Score;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Detection of colocations that cannot be placed in bounded time. */
final class ColocationComplexityTest {

  private final List<Unit> units = new ArrayList<>();
  private final List<PlacementConstraint> constraints = new ArrayList<>();

  @Test
  void refusesManyStackedDiamonds() {
    layersOfTwo(60);
    assertTrue(obstacle().contains("200000 paths"), obstacle());
  }

  @Test
  void refusesDiamondsOfGroups() {
    for (int layer = 0; layer < 60; layer++) {
      for (String side : List.of("a", "b")) {
        group(side + layer);
        if (layer > 0) {
          together(side + layer, "a" + (layer - 1));
          together(side + layer, "b" + (layer - 1));
        }
      }
    }
    assertTrue(obstacle().contains("200000 paths"), obstacle());
  }

  @Test
  void refusesAChainThatWouldOverflowTheStack() {
    chain(5_000);
    assertTrue(obstacle().contains("chain of more than 400"), obstacle());
  }

  @Test
  void acceptsAndPlacesAFewDiamonds() {
    layersOfTwo(8);
    assertEquals("none", obstacle());
    assertTrue(Placement.place(problem()).unit("a7").orElseThrow().isFullyPlaced());
  }

  @Test
  void acceptsCyclesAndChainsOfHundreds() {
    chain(300);
    together("a0", "a299");
    assertEquals("none", obstacle());
    assertTrue(Placement.place(problem()).unit("a299").orElseThrow().isFullyPlaced());
  }

  private void layersOfTwo(int layers) {
    for (int layer = 0; layer < layers; layer++) {
      for (String side : List.of("a", "b")) {
        lone(side + layer);
        if (layer > 0) {
          together(side + layer, "a" + (layer - 1));
          together(side + layer, "b" + (layer - 1));
        }
      }
    }
  }

  private void chain(int length) {
    for (int i = 0; i < length; i++) {
      lone("a" + i);
      if (i > 0) {
        together("a" + i, "a" + (i - 1));
      }
    }
  }

  private void lone(String name) {
    units.add(Unit.ofSingleResource(member(name)));
  }

  private void group(String name) {
    units.add(new Unit(name, 0, List.of(member(name + "-1"), member(name + "-2")), true));
  }

  private static Member member(String name) {
    return new Member(name, Member.Settings.DEFAULT, Member.Observed.STOPPED);
  }

  private void together(String dependent, String primary) {
    constraints.add(
        new PlacementConstraint.Colocation(
            dependent + "-with-" + primary, dependent, primary, Score.of(100), true));
  }

  private String obstacle() {
    return Placement.findComplexityProblem(problem()).orElse("none");
  }

  private PlacementProblem problem() {
    List<Candidate> nodes =
        List.of(
            new Candidate("node1", Candidate.Availability.ONLINE, Map.of()),
            new Candidate("node2", Candidate.Availability.ONLINE, Map.of()));
    return new PlacementProblem(Instant.EPOCH, Scene.NORMAL, nodes, units, constraints);
  }
}
