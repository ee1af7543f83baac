package dev.handoff.recipes;

import org.junit.jupiter.api.Test;

final class UnboundRecipeTest extends RecipeCase {

  UnboundRecipeTest() {
    super(Recipe.UNBOUND);
  }

  @Test
  void theOtherNodeAnswersFromTheFloatingAddressAfterAStandby() throws Exception {
    play(Event.STANDBY);
  }
}
