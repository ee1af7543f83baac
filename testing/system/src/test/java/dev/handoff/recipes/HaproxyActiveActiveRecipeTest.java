package dev.handoff.recipes;

import dev.handoff.testbed.OfRecipe;

@OfRecipe("haproxy-active-active")
final class HaproxyActiveActiveRecipeTest extends ServerRecipeCase {

  HaproxyActiveActiveRecipeTest() {
    super(Recipe.HAPROXY_ACTIVE_ACTIVE);
  }
}
