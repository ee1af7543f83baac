package dev.handoff.packages.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.warning.Reachability;
import dev.handoff.events.Alert;
import dev.handoff.events.OutsideReport;
import dev.handoff.events.Warning;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.testing.HostNetwork;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * A firewall keeps clients from an owner whose own monitors pass. The packaged beacons run the
 * group's outside-check against nginx.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before the first test
@Requires({Tool.ROOT, Tool.IPROUTE2, Tool.NGINX, Tool.NFTABLES, Tool.UTIL_LINUX})
@HostNetwork
class FirewallTest {

  private Stage stage;
  private Scene scene;

  @BeforeAll
  void opens() throws Exception {
    stage = Stage.open();
  }

  @AfterAll
  void leavesNothingBehind() throws Exception {
    if (stage != null) {
      stage.close();
    }
  }

  @AfterEach
  void removesTheRulesAndTheCheck() throws Exception {
    scene.holder().openFirewall();
    scene.other().openFirewall();
    stage.control().apply("none");
    stage.await(
        "no alert",
        () ->
            ActiveWarning.raised(stage.control().record(), Warning.Kind.NOT_REACHED, Control.GROUP)
                .isEmpty());
  }

  @Test
  void aRuleThatDropsClientsGivesOneMailAndMovesNothing() throws Exception {
    scene = stage.scene("firewall on the owner");
    applyAndAwaitAPass("{http: \"http://shop.example/\"}");
    int before = stage.control().alerts().size();

    dropClientsAndAwaitTheMail(before);

    Awaitility.await("no second mail")
        .during(Duration.ofSeconds(12))
        .atMost(Duration.ofMinutes(1))
        .until(() -> mails(before).size() == 1);
    scene.assertNotMoved();
  }

  @Test
  void aRuleThatDropsClientsMovesTheGroupIfTheSpecAsks() throws Exception {
    scene = stage.scene("firewall on the owner; `on-fail: move`");
    applyAndAwaitAPass("{tcp: 80, on-fail: move}");

    dropClientsAndAwaitTheMail(stage.control().alerts().size());

    stage.await("the move", scene::hasMoved);
    stage.await("an answer", () -> scene.answered().contains(scene.other().name()));
    stage.await("the confirmation", () -> hasPassedOn(scene.other()));
    scene.assertMoved();
  }

  @Test
  void aPortThatIsBlockedBetweenTheNodesFromTheStartChangesNothing() throws Exception {
    scene = stage.scene("firewall between the nodes");
    scene.holder().drop("ip saddr { 10.77.1.11, 10.77.1.12 }");
    int before = stage.control().alerts().size();

    apply("{http: \"http://blocked.example/\", on-fail: move}");

    // With a check that had passed, the second report of the failure would bring the alert.
    GroupSpec group = stage.control().record().spec().groups().getFirst();
    Awaitility.await("the third report")
        .atMost(Duration.ofMinutes(2))
        .until(() ->
            stage
                .control()
                .beat(scene.other().name())
                .flatMap(beat -> beat.outside(group, scene.holder().name()))
                .map(OutsideReport::failure)
                .filter(failure -> failure.reports() >= 3)
                .isPresent());
    assertEquals(List.of(), mails(before));
    scene.assertNotMoved();
  }

  private void apply(String check) throws Exception {
    stage
        .control()
        .apply(yaml ->
            yaml.replace("window: 1h}", "window: 1h, failback-delay: 0s}")
                .replace("  front:\n", "  front:\n    outside-check: " + check + "\n"));
  }

  private void applyAndAwaitAPass(String check) throws Exception {
    apply(check);
    stage.await("the first pass", () -> hasPassedOn(scene.holder()));
  }

  private boolean hasPassedOn(Node node) {
    ClusterRecord record = stage.control().record();
    return Reachability.hasPassed(record, record.spec().groups().getFirst(), node.name());
  }

  private void dropClientsAndAwaitTheMail(int before) throws Exception {
    scene.recordAction("nftables drops port 80 from the network");
    scene.holder().drop("iifname data");
    Awaitility.await("the mail")
        .atMost(Duration.ofMinutes(2))
        .until(() -> !mails(before).isEmpty());
    scene.recordAction("the mail has arrived");
    assertTrue(
        mails(before).getFirst().contains("front cannot be reached from outside"),
        mails(before).toString());
  }

  /** Returns the subjects of the mails after so many, except those that only inform. */
  private List<String> mails(int before) {
    return stage.control().alerts().stream()
        .skip(before)
        .filter(alert -> !"info".equals(alert.attributes().get("severity")))
        .map(Alert::subject)
        .toList();
  }
}
