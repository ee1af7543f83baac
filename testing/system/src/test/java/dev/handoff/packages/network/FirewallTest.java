package dev.handoff.packages.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.liveness.OutsideCheckUpdate;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.OutsideReport;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.testbed.Mail;
import dev.handoff.testbed.VirtualMachine;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * A firewall keeps clients from an owner whose own monitors pass. The packaged beacons run the
 * group's outside-check against nginx.
 */
class FirewallTest extends WebPairCase {

  private static final String CHAIN =
      "add table inet firewall; add chain inet firewall in { type filter hook input priority 0; }";

  @AfterEach
  void removesTheRulesAndTheCheck() throws Exception {
    bed.vpc().of(holder.host()).sh("nft flush ruleset");
    bed.apply(spec());
    bed.await(
        "no alert",
        () ->
            ActiveWarning.findRaised(cluster.record(), WarningKind.OUTSIDE_CHECK_FAILED, GROUP)
                .isEmpty());
  }

  @Test
  void aRuleThatDropsClientsIsOnlyMailedIfTheSpecAsks() throws Exception {
    applyAndAwaitAPass("{http: \"http://shop.example/\", on-fail: alert}");
    int before = bed.api().mails().size();

    dropClientsAndAwaitTheMail(before, "front cannot be reached from outside");

    Awaitility.await("no second mail before the page")
        .during(Duration.ofSeconds(12))
        .atMost(Duration.ofMinutes(1))
        .until(() -> mails(before).size() == 1);
    assertNotMoved();
  }

  @Test
  void aRuleThatDropsClientsMovesTheGroup() throws Exception {
    applyAndAwaitAPass("{tcp: 80}");
    Awaitility.await("the end of the server's time to warm up")
        .atMost(Duration.ofMinutes(2))
        .until(
            () -> cluster.beat(holder).filter(beat -> beat.beacon().upFor().isEmpty()).isPresent());

    dropClientsAndAwaitTheMail(bed.api().mails().size(), "the outside-check failed on");

    awaitMove();
    bed.await("the confirmation", () -> hasPassedOn(other));
    assertMoved();
  }

  @Test
  void aPortThatIsBlockedBetweenTheNodesFromTheStartChangesNothing() throws Exception {
    drop("ip saddr { 10.0.1.10, 10.0.1.20 }");
    int before = bed.api().mails().size();

    apply("{http: \"http://blocked.example/\"}");

    // With a check that had passed, the second report of the failure would bring the alert.
    GroupSpec group = cluster.record().spec().groups().getFirst();
    Awaitility.await("the third report")
        .atMost(Duration.ofMinutes(2))
        .until(() ->
            cluster
                .beat(other)
                .flatMap(beat -> beat.findOutsideReport(group, holder.name()))
                .map(OutsideReport::failure)
                .filter(failure -> failure.reports() >= 3)
                .isPresent());
    assertEquals(List.of(), mails(before));
    assertNotMoved();
  }

  private void apply(String check) throws Exception {
    bed.apply(
        spec()
            .replace("window: 1h}", "window: 1h, failback-delay: 0s}")
            .replace("  front:\n", "  front:\n    outside-check: " + check + "\n"));
  }

  private void applyAndAwaitAPass(String check) throws Exception {
    apply(check);
    bed.await("the first pass", () -> hasPassedOn(holder));
  }

  private boolean hasPassedOn(VirtualMachine node) {
    ClusterRecord record = cluster.record();
    return OutsideCheckUpdate.hasPassedAsOwner(
        record, record.spec().groups().getFirst(), node.name());
  }

  private void dropClientsAndAwaitTheMail(int before, String text) throws Exception {
    drop("iifname eth0");
    Awaitility.await("the mail")
        .atMost(Duration.ofMinutes(2))
        .until(() -> !mails(before).isEmpty());
    assertTrue(mails(before).getFirst().contains(text), mails(before).toString());
  }

  /** Drops the packets to the owner's web server that match this expression of nftables. */
  private void drop(String match) {
    String rule = "add rule inet firewall in " + match + " tcp dport 80 drop";
    bed.vpc().of(holder.host()).sh("nft \"$0; $1\"", CHAIN, rule);
  }

  /** Returns the subjects of the mails after so many, except those that only inform. */
  private List<String> mails(int before) {
    return bed.api().mails().stream()
        .skip(before)
        .filter(mail -> !mail.severity().equals("info"))
        .map(Mail::subject)
        .toList();
  }
}
