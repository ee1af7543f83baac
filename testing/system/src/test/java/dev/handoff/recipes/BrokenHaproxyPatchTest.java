package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.OnDemand;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A patch breaks the backup's HAProxy. That shows before the owner is touched. */
@OnDemand
final class BrokenHaproxyPatchTest extends PatchCase {

  BrokenHaproxyPatchTest() {
    super(Recipe.HAPROXY);
  }

  @Test
  void stopsAtAStartThatFails() throws Exception {
    assertStopsAt(changeUnit("haproxy", START_FAILS), "haproxy");
  }

  @Test
  void stopsAtAServerThatExitsAfterASecond() throws Exception {
    assertStopsAt(changeUnit("haproxy", EXITS_AFTER_A_SECOND), "haproxy");
  }

  @Test
  void stopsAtAClosedPort() throws Exception {
    assertStopsAt(
        "echo '%s' >/etc/nftables.conf; systemctl enable nftables".formatted(ClosedPort.RULE),
        "fails the outside-check");
  }

  private void assertStopsAt(String patch, String reason) throws Exception {
    VirtualMachine owner = trial.owner();

    Run run = patchWith(patch, "-e ready_timeout=45s");

    assertSpared(owner, run, "is not ready after 45s");
    assertTrue(run.output().contains(reason), run::output);
    assertTrue(run.gap().compareTo(MOVE) < 0, run::toString);
  }

  @AfterEach
  void repairsTheBackup() throws Exception {
    VirtualMachine backup = trial.bed.peerOf(trial.owner());
    backup.sh(
        """
        rm -f /etc/systemd/system/haproxy.service.d/patch.conf
        systemctl disable --now nftables
        systemctl daemon-reload
        """);
    trial.bed.handoff("cleanup web").orFail();
    trial.bed.handoff("online --wait " + backup.name()).orFail();
  }
}
