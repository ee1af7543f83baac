package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.handoff.testbed.VirtualMachine;
import org.junit.jupiter.api.Test;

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
  void theProxyServesThroughARebootUntilItsAddressHasLeft() throws Exception {
    assertClientsDidNotWaitForTheCloud(play(Event.REBOOT));
  }
}
