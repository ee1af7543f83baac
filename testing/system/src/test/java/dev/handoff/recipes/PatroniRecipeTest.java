package dev.handoff.recipes;

import dev.handoff.testbed.OfRecipe;

@OfRecipe("patroni")
final class PatroniRecipeTest extends DatabaseRecipeCase {

  PatroniRecipeTest() {
    super(Recipe.PATRONI);
  }
}
