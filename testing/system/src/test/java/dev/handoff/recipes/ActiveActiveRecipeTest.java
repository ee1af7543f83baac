package dev.handoff.recipes;

import org.junit.jupiter.api.Test;

final class ActiveActiveRecipeTest extends RecipeCase {

  ActiveActiveRecipeTest() {
    super(Recipe.HAPROXY_ACTIVE_ACTIVE);
  }

  @Test
  void oneNodeServesBothAddressesAfterAPowerLoss() throws Exception {
    play(Event.POWER_LOSS);
  }
}
