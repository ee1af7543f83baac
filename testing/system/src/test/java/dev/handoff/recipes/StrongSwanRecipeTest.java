package dev.handoff.recipes;

final class StrongSwanRecipeTest extends TunnelCase {

  StrongSwanRecipeTest() {
    super(Recipe.STRONGSWAN);
  }
}
