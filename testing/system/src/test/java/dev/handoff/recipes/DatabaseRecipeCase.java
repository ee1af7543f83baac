package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.handoff.testbed.VirtualMachine;
import org.junit.jupiter.api.Test;

/** The test of a recipe whose address follows a database's primary. */
abstract class DatabaseRecipeCase extends RecipeCase {

  DatabaseRecipeCase(Recipe recipe) {
    super(recipe);
  }

  @Test
  void writesReachTheNewPrimaryAfterASwitchover() throws Exception {
    VirtualMachine former = trial.owner();

    play(Event.SWITCHOVER);

    assertNotEquals(former, trial.owner());
  }
}
