package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.manual.Excerpt;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.Program;
import org.junit.jupiter.api.Test;

/** A beacon that stays on time must not keep an address on a machine that no longer serves. */
final class StarvedOwnerTest extends RecipeCase {

  /**
   * The worst overload, in which only the beacon gets any CPU time. The freezer imitates it on any
   * host, and slows no other test down. {@link OverloadBenchmark} does it with busy processes.
   */
  private static final String STARVE =
      """
      cd /sys/fs/cgroup/system.slice
      for unit in *.service; do
        [ $unit = handoff-beacon.service ] || echo 1 >$unit/cgroup.freeze
      done
      """;

  StarvedOwnerTest() {
    super(Recipe.HAPROXY, "");
  }

  @Test
  void anOwnerOnWhichOnlyTheBeaconRunsLosesItsAddress() throws Exception {
    VirtualMachine starved = trial.owner();
    starved.sh(Excerpt.CPU_WEIGHT_ON.text().replace("sudo ", ""));
    String beacon = starved.show("handoff-beacon", "MainPID");
    Program request = Program.of(trial.request(recipe.servers().getFirst()));

    starved.sh(STARVE);

    trial.bed.await(
        "an answer from the other node",
        () -> !trial.owner().equals(starved) && request.run().code() == 0);
    assertEquals(beacon, starved.show("handoff-beacon", "MainPID"));
  }
}
