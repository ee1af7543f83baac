package dev.handoff.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.spec.Constraint.ExtraLoad;
import dev.handoff.events.spec.Score;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Without extra load, a and c go to n1, and b goes to n2. */
class ExtraLoadTest {
  private static Scene scene(ExtraLoad extra) {
    return Scene.with("n1", "n2")
        .resource("a")
        .resource("b")
        .resource("c")
        .constraint(new PlacementConstraint.Load("extra", extra));
  }

  private static Scene onOneNode(int n1, int n2) {
    return scene(
        new ExtraLoad("a", 1, null, List.of(), Map.of("n1", new Score(n1), "n2", new Score(n2))));
  }

  @Test
  void countsOnTheNodeOfAResourceForAllLaterGroups() {
    assertEquals("n2", scene(new ExtraLoad("b", 1, "a", List.of(), Map.of())).placed("c"));
  }

  @Test
  void aNegativeCountTakesLoadAway() {
    assertEquals("n1", scene(new ExtraLoad("b", -1, "a", List.of(), Map.of())).placed("b"));
  }

  @Test
  void countsOnlyWhereAServiceIsBelowItsThreshold() {
    Scene scene = scene(new ExtraLoad("a", 1, null, List.of("c"), Map.of())).threshold(1, "c");
    assertEquals("n1", scene.placed("a"));
    assertEquals("n2", scene.failed("c", "n2", 1).placed("a"));
  }

  @Test
  void choosesOneNodeAsAResourceWould() {
    assertEquals("n2", onOneNode(0, 0).placed("a"));
    assertEquals("n1", onOneNode(0, 5).placed("a"));
    assertEquals("n1", onOneNode(-1, -1).placed("a"));
  }

  @Test
  void neverOutweighsAScore() {
    assertEquals("n1", onOneNode(0, 0).location("a", "n1", 1).placed("a"));
  }
}
