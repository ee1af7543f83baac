package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.handoff.recipes.LongConnection.Fate;
import dev.handoff.testbed.OfRecipe;
import dev.handoff.testbed.VirtualMachine;
import org.junit.jupiter.api.Test;

@OfRecipe("haproxy")
final class HaproxyRecipeTest extends RecipeCase {

  HaproxyRecipeTest() {
    super(Recipe.HAPROXY);
  }

  @Test
  void aFrozenProxyLosesTheAddress() throws Exception {
    VirtualMachine frozen = trial.owner();

    play(Event.HANG);

    assertNotEquals(frozen, trial.owner());
  }

  @Test
  void theProxyServesThroughARebootUntilItsAddressHasLeftAndItsClientsAreTold() throws Exception {
    Outcome outcome = play(Event.REBOOT);

    assertClientsDidNotWaitForTheCloud(outcome);
    assertEquals(Fate.CLOSED, outcome.download());
    assertEquals(Fate.CLOSED, outcome.idle());
  }
}
