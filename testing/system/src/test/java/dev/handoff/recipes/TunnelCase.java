package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.recipes.LongConnection.Fate;
import org.junit.jupiter.api.Test;

abstract class TunnelCase extends RecipeCase {

  TunnelCase(Recipe recipe) {
    super(recipe);
  }

  @Test
  void connectionsSurviveAPlannedMove() throws Exception {
    assertKeepsConnections(play(Event.MOVE));
  }

  @Test
  void connectionsSurviveAPowerLoss() throws Exception {
    assertKeepsConnections(play(Event.POWER_LOSS));
  }

  private static void assertKeepsConnections(Outcome outcome) {
    assertEquals(Fate.KEPT, outcome.download());
    assertEquals(Fate.KEPT, outcome.idle());
  }
}
