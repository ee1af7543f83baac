package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.recipes.LongConnection.Fate;
import org.junit.jupiter.api.Test;

/** The tests of a recipe that needs none of its own: one switchover and one failover. */
abstract class ServerRecipeCase extends RecipeCase {

  ServerRecipeCase(Recipe recipe) {
    super(recipe);
  }

  @Test
  void clientsAreServedAfterAStandby() throws Exception {
    assertThatAGatewayKeepsConnections(play(Event.STANDBY));
  }

  @Test
  void clientsAreServedAfterAPowerLoss() throws Exception {
    assertThatAGatewayKeepsConnections(play(Event.POWER_LOSS));
  }

  private void assertThatAGatewayKeepsConnections(Outcome outcome) {
    if (recipe.isGateway()) {
      assertEquals(Fate.KEPT, outcome.download(), recipe::toString);
      assertEquals(Fate.KEPT, outcome.idle(), recipe::toString);
    }
  }
}
