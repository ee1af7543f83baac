package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Plan;
import dev.handoff.manual.Excerpt;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.OnDemand;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * A live pair of Pacemaker and Corosync runs an address and HAProxy's init script, as a clone or in
 * a group.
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

  private static final String GROUP_WITH_SOURCE_ADDRESS =
      """
      pcs cluster cib new.xml
      pcs -f new.xml property set stonith-enabled=false
      pcs -f new.xml resource defaults update resource-stickiness=100
      pcs -f new.xml resource create address ocf:heartbeat:IPaddr2 ip=10.0.1.50 --group web
      pcs -f new.xml resource create source ocf:heartbeat:IPsrcaddr ipaddress=10.0.1.50 cidr_netmask=24 --group web
      pcs -f new.xml resource create proxy lsb:haproxy op monitor interval=5s --group web
      pcs -f new.xml constraint location web prefers node-a=50
      pcs cluster cib-push new.xml --config
      crm_resource --wait
      """;

  @Test
  void theGuideAndItsWayBackLoseNoRequest() throws Exception {
    startPacemaker(RESOURCES);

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
    startPacemaker(RESOURCES);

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

  @Test
  void aGroupWithIpsrcaddrMovesWithItsSourceAddressIfTheReaderFollowsTheRemark() throws Exception {
    startPacemaker(GROUP_WITH_SOURCE_ADDRESS);
    VirtualMachine first = owner();
    VirtualMachine second = bed.peerOf(first);
    assertTrue(sendsFromTheAddress(first));

    assertNoRequestIsLost(() -> {
      assertTrue(follow(Excerpt.PACEMAKER_CONVERT).contains("'source: true'"));
      Path spec = bed.folder().resolve("cluster.yaml");
      Files.writeString(
          spec,
          Files.readString(spec).replaceFirst("( +)type: private-ip\n", "$0$1source: true\n"));
      prepareNodes(Excerpt.PACEMAKER_ALLOW_LIST.text());
      assertFalse(namesAMissingEntry(follow(Excerpt.PACEMAKER_CHECK)));
      assertEquals("", first.sh("ip route show proto 104").strip());
      follow(Excerpt.PACEMAKER_DELETE_SOURCE);
      assertFalse(sendsFromTheAddress(first));
      follow(Excerpt.PACEMAKER_SWITCH_OVER);
      awaitStatusOk();
    });
    assertTrue(sendsFromTheAddress(first));

    bed.shell("handoff move web " + second.name()).orFail();
    awaitAnswerOf(second);
    awaitStatusOk();
    assertTrue(sendsFromTheAddress(second));
    assertFalse(sendsFromTheAddress(first));

    String advice = bed.shell("handoff destroy --yes").orFail().output();
    second.await(
        "the end of the cluster",
        () -> second.run("cat /var/lib/handoff*/plan.json").output().contains(Plan.RELEASED));
    assertTrue(sendsFromTheAddress(second));
    assertTrue(advice.contains("sudo ip route flush proto 104"), advice);
    second.sh("ip route flush proto 104; sleep 2");
    assertFalse(sendsFromTheAddress(second));
  }

  /**
   * Returns whether a node uses the floating address to leave its subnet. Fails without a route.
   */
  private static boolean sendsFromTheAddress(VirtualMachine node) throws Exception {
    return node.sh("ip route get 192.0.2.1").contains("src " + ADDRESS + " ");
  }

  private void startPacemaker(String resources) throws Exception {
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
    owner().sh(resources);
  }
}
