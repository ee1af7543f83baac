package dev.handoff.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.spec.Score;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void acceptsAndPlacesAChainOfGroupsInEitherDirection(boolean followsPrevious) {
    chainOfGroups(40, followsPrevious);

    assertEquals("none", obstacle());
    assertEquals(Set.of("node1"), chosenNodes());
    assertEquals(40, Placement.explain(problem()).size());
  }

  @Test
  void theFarEndOfAChainOfGroupsPullsTheWholeChain() {
    chainOfGroups(40, false);
    constraints.add(PlacementConstraint.OnNode.configured("ban", "g0", "node1", Score.of(-1)));

    assertEquals(Set.of("node2"), chosenNodes());
  }

  private void chainOfGroups(int length, boolean followsPrevious) {
    for (int i = 0; i < length; i++) {
      group("g" + i);
      if (i > 0) {
        String dependent = "g" + (followsPrevious ? i : i - 1);
        String primary = "g" + (followsPrevious ? i - 1 : i);
        constraints.add(
            new PlacementConstraint.Colocation("c" + i, dependent, primary, Score.INFINITY, true));
      }
    }
  }

  private Set<String> chosenNodes() {
    PlacementResult result = Placement.place(problem());
    return units.stream()
        .map(unit -> result.unit(unit.name()).orElseThrow().node().orElse("none"))
        .collect(Collectors.toSet());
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
    units.add(new Unit(name, 0, List.of(member(name)), false));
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
