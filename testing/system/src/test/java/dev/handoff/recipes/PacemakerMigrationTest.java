package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.manual.Excerpt;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.OnDemand;
import org.junit.jupiter.api.Test;

/**
 * A live pair of Pacemaker and Corosync runs an address beside a clone of HAProxy's init script.
 */
@OnDemand
final class PacemakerMigrationTest extends MigrationCase {

  private static final String RESOURCES =
      """
      pcs cluster cib new.xml
      pcs -f new.xml property set stonith-enabled=false
      pcs -f new.xml resource defaults update resource-stickiness=100
      pcs -f new.xml resource create address ocf:heartbeat:IPaddr2 ip=10.0.1.50 cidr_netmask=24
      pcs -f new.xml resource create proxy lsb:haproxy op monitor interval=5s clone
      pcs -f new.xml constraint colocation add address with proxy-clone
      pcs -f new.xml constraint location address prefers node-a=50
      pcs cluster cib-push new.xml --config
      crm_resource --wait
      """;

  @Test
  void theGuideAndItsWayBackLoseNoRequest() throws Exception {
    startPacemaker();

    assertNoRequestIsLost(() -> {
      follow(Excerpt.PACEMAKER_CONVERT);
      prepareNodes(Excerpt.PACEMAKER_ALLOW_LIST.text());
      assertFalse(namesAMissingEntry(follow(Excerpt.PACEMAKER_CHECK)));
      follow(Excerpt.PACEMAKER_SWITCH_OVER);
      awaitStatusOk();
    });
    assertFailsOver();
    awaitStatusOk();

    assertNoRequestIsLost(() -> {
      follow(Excerpt.PACEMAKER_ROLL_BACK);
      owner().sh("crm_resource --wait");
    });
    owner().sh("ip address delete 10.0.1.50/24 dev eth0");
    owner().await("Pacemaker's repair of the address", () -> owner().hasAddress(ADDRESS));
  }

  @Test
  void aReaderWhoIgnoresAMissingAllowListIsToldAgainAndLosesNoRequest() throws Exception {
    startPacemaker();

    assertNoRequestIsLost(() -> {
      follow(Excerpt.PACEMAKER_CONVERT);
      prepareNodes("");
      assertTrue(namesAMissingEntry(follow(Excerpt.PACEMAKER_CHECK)));
      var failed = assertThrows(AssertionError.class, () -> follow(Excerpt.PACEMAKER_SWITCH_OVER));
      assertTrue(
          String.valueOf(failed.getMessage())
              .matches("(?s)handoff apply.*node-a.*/etc/init.d/haproxy.*The spec is stored.*"),
          failed::toString);
      prepareNodes(Excerpt.PACEMAKER_ALLOW_LIST.text());
      awaitStatusOk();
    });
  }

  private void startPacemaker() throws Exception {
    boot(
        "haproxy pacemaker pacemaker-cli-utils corosync pcs resource-agents",
        HAPROXY_ANSWERS
            + "systemctl disable haproxy pacemaker corosync; systemctl mask pcsd pcsd-ruby");
    for (VirtualMachine node : bed.nodes()) {
      node.write("/etc/corosync/corosync.conf", Resources.read("migration/corosync.conf"));
      node.sh("systemctl enable --now corosync pacemaker || { journalctl --lines=40; exit 1; }");
    }
    owner()
        .await(
            "both nodes online",
            () ->
                owner().run("sleep 1; crm_mon -1").output().contains("Online: [ node-a node-b ]"));
    owner().sh(RESOURCES);
  }
}
