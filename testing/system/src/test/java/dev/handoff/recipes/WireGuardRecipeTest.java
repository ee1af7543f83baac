package dev.handoff.recipes;

import dev.handoff.testbed.OfRecipe;

@OfRecipe("wireguard")
final class WireGuardRecipeTest extends TunnelRecipeCase {

  WireGuardRecipeTest() {
    super(Recipe.WIREGUARD);
  }
}
