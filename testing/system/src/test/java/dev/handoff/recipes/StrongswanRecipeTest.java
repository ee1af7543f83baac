package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testbed.OfRecipe;
import dev.handoff.testbed.VirtualMachine;
import org.junit.jupiter.api.Test;

@OfRecipe("strongswan")
final class StrongswanRecipeTest extends TunnelRecipeCase {

  StrongswanRecipeTest() {
    super(Recipe.STRONGSWAN);
  }

  /**
   * With the kernel's ESP, the hosts behind the tunnel answer although charon is frozen. The bed's
   * ESP freezes with charon, so here the owner itself answers for the monitor's second host.
   */
  @Test
  void aFrozenDaemonIsRestartedAlthoughTheTunnelCheckPasses() throws Exception {
    VirtualMachine owner = trial.owner();
    owner.sh(
        """
        ip address add 192.168.50.2/32 dev lo scope host
        systemd-run --unit second-host systemd-socket-activate --accept --listen 192.168.50.2:443 /bin/true
        """);
    try {
      play(Event.HANG);

      String log = owner.sh("journalctl -u handoff-beacon -o cat");
      // A failure of the tunnel check would name its hosts.
      assertTrue(
          log.lines().anyMatch("ipsec failed: no answer within its timeout of 2s"::equals), log);
    } finally {
      owner.sh("systemctl stop second-host; ip address delete 192.168.50.2/32 dev lo");
    }
  }
}
