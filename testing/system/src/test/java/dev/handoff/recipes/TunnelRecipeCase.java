package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.OnDemand;
import dev.handoff.testing.Program;
import org.junit.jupiter.api.Test;

/** The tests that the recipes of VPN gateways share. */
abstract class TunnelRecipeCase extends ServerRecipeCase {

  TunnelRecipeCase(Recipe recipe) {
    super(recipe);
  }

  /** The monitor also passes if it cannot send its packet, but then prints a warning. */
  @Test
  void theSetupProvidesAllThatTheForwardingMonitorNeeds() throws Exception {
    assertEquals(
        "", trial.owner().sh("/usr/lib/handoff-beacon/forwards 10.0.9.10 192.168.50.1:443"));
  }

  @Test
  @OnDemand
  void aMoveToABackupThatDoesNotForwardIsRolledBack() throws Exception {
    VirtualMachine owner = trial.owner();
    VirtualMachine backup = trial.bed.peerOf(owner);
    backup.sh("sysctl net.ipv4.ip_forward=0");
    try {
      trial.bed.handoff("move gateway " + backup.name());

      trial.bed.await(
          "a mail with the reason",
          () -> trial.bed.api().mails().toString().contains("forwarding is off"));
      trial.bed.await(
          "an answer from the site",
          () -> Program.of(trial.request(recipe.servers().getFirst())).run().code() == 0);
      assertEquals(owner, trial.owner());
    } finally {
      backup.sh("sysctl net.ipv4.ip_forward=1");
      trial.bed.handoff("clear gateway");
      trial.bed.handoff("cleanup gateway");
      trial.awaitRest();
    }
  }
}
