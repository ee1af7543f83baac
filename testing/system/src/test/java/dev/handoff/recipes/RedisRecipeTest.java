package dev.handoff.recipes;

import dev.handoff.testbed.OfRecipe;

@OfRecipe("redis")
final class RedisRecipeTest extends DatabaseRecipeCase {

  RedisRecipeTest() {
    super(Recipe.REDIS);
  }
}
