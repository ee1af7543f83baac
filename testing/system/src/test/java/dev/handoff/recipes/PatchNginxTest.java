package dev.handoff.recipes;

import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.OnDemand;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * nginx is stopped on the backup, and its {@code backup-check} finds neither of these faults. So
 * they show only when the backup takes over, and the group has to return.
 */
@OnDemand
final class PatchNginxTest extends PatchCase {

  private static final String REPAIR = "rm -f /etc/systemd/system/nginx.service.d/patch.conf";

  PatchNginxTest() {
    super(Recipe.NGINX);
  }

  @Test
  void stopsAtAStartThatFailsAndFinishesWithABetterPatch() throws Exception {
    VirtualMachine owner = trial.owner();

    Run broken = patchWith(changeUnit("nginx", START_FAILS), "");
    assertSpared(owner, broken, owner.name() + " was not patched");

    assertPatchedBoth(patchWith(REPAIR, ""), owner);
  }

  @Test
  void stopsAtAServerThatExitsAfterASecond() throws Exception {
    VirtualMachine owner = trial.owner();

    Run run = patchWith(changeUnit("nginx", EXITS_AFTER_A_SECOND), "");

    assertSpared(owner, run, owner.name() + " was not patched");
  }

  @AfterEach
  void repairsTheBackup() throws Exception {
    VirtualMachine backup = trial.bed.peerOf(trial.owner());
    backup.sh(REPAIR + "; systemctl daemon-reload");
    trial.bed.handoff("cleanup web").orFail();
    trial.bed.handoff("online --wait " + backup.name()).orFail();
  }
}
