package dev.handoff.recipes;

import dev.handoff.testbed.OfRecipe;

@OfRecipe("strongswan")
final class StrongswanRecipeTest extends ServerRecipeCase {

  StrongswanRecipeTest() {
    super(Recipe.STRONGSWAN);
  }
}
