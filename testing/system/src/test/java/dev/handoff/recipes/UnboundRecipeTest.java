package dev.handoff.recipes;

import dev.handoff.testbed.OfRecipe;

@OfRecipe("unbound")
final class UnboundRecipeTest extends ServerRecipeCase {

  UnboundRecipeTest() {
    super(Recipe.UNBOUND);
  }
}
