package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.recipes.LongConnection.Fate;
import dev.handoff.testbed.OfRecipe;
import org.junit.jupiter.api.Test;

@OfRecipe("nginx")
final class NginxRecipeTest extends RecipeCase {

  NginxRecipeTest() {
    super(Recipe.NGINX);
  }

  @Test
  void aSwitchoverTellsTheClientsThatTheirConnectionsHaveEnded() throws Exception {
    Outcome outcome = play(Event.MOVE);

    assertEquals(Fate.CLOSED, outcome.download());
    assertEquals(Fate.CLOSED, outcome.idle());
  }

  @Test
  void aSwitchoverStopsNothingWhileEc2IsDown() throws Exception {
    assertEquals(Fate.KEPT, play(Event.MOVE_WHILE_EC2_IS_DOWN).download());
  }
}
