package dev.handoff.recipes;

final class WireGuardRecipeTest extends TunnelCase {

  WireGuardRecipeTest() {
    super(Recipe.WIREGUARD);
  }
}
