package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.recipes.LongConnection.Fate;
import dev.handoff.testbed.OfRecipe;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.Program;
import org.junit.jupiter.api.Test;

@OfRecipe("nginx")
final class NginxRecipeTest extends RecipeCase {

  NginxRecipeTest() {
    super(Recipe.NGINX);
  }

  @Test
  void aSwitchoverTellsTheClientsThatTheirConnectionsHaveEnded() throws Exception {
    Outcome outcome = play(Event.MOVE);

    assertEquals(Fate.CLOSED, outcome.download());
    assertEquals(Fate.CLOSED, outcome.idle());
  }

  @Test
  void aMoveIntoAClosedPortIsRolledBack() throws Exception {
    trial.awaitOutsideCheck();
    VirtualMachine former = trial.owner();
    ClosedPort port = new ClosedPort(trial.bed, trial.bed.peerOf(former));
    port.add();
    try {
      Program.Result move = trial.bed.handoff("move web " + port.node().name());

      assertEquals(1, move.code(), move::output);
      Program request = Program.of(trial.request(recipe.servers().getFirst()));
      trial.bed.await("an answer", () -> request.run().code() == 0);
      assertEquals(former, trial.owner());
    } finally {
      port.remove();
      trial.bed.handoff("cleanup web").orFail();
      trial.awaitRest();
    }
  }

  @Test
  void aSwitchoverStopsNothingWhileEc2IsDown() throws Exception {
    assertEquals(Fate.KEPT, play(Event.MOVE_WHILE_EC2_IS_DOWN).download());
  }
}
