package dev.handoff.simulation.chaos;

import static dev.handoff.simulation.chaos.EverydaySpec.FENCED;
import static dev.handoff.simulation.chaos.RecordedCluster.GROUP;
import static dev.handoff.simulation.chaos.RecordedCluster.play;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.explain.Explain;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.events.Alert;
import dev.handoff.events.ClusterEvent.NodePoweredOff;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Handoff says that it has powered a node off, why, and how to get the node back. */
class PowerOffRecordTest {

  @ParameterizedTest
  @CsvSource({
    "AWS, aws ec2 start-instances --instance-ids i-",
    "OCI, oci compute instance action --action START --instance-id ocid1."
  })
  void aCutOffOwnerGetsOneEntryAndOneMail(Provider provider, String startCommand) {
    play(
        FENCED,
        provider,
        pair -> {
          pair.suffer(FaultKind.PARTITION, "node-a", ofMinutes(1));

          assertEquals(
              List.of("it was unreachable, and might still have been running group1"),
              reasons(pair));
          List<Alert> mails =
              pair.mails.stream()
                  .filter(it -> it.subject().contains("Handoff powered node-a off"))
                  .toList();
          assertEquals(1, mails.size());
          assertTrue(mails.getFirst().text().contains(startCommand), mails.getFirst()::text);
        });
  }

  @Test
  void aFailedStopIsGivenAsTheReasonInsteadOfAnUnreachableNode() {
    play(
        FENCED,
        Provider.AWS,
        pair -> {
          pair.inject(FaultKind.STOP_FAILS, "node-a");

          pair.cluster.operate(TestRecords.move(GROUP, "node-b", null));
          pair.pass(ofMinutes(5));

          assertEquals(List.of("it could not stop group1"), reasons(pair));
          assertEquals(
              List.of(),
              pair.mails.stream()
                  .map(Alert::subject)
                  .filter(it -> it.contains("unreachable"))
                  .toList());
        });
  }

  @Test
  void explainNamesThePowerOffAndTheMoveUntilTheNodeIsStarted() {
    play(
        FENCED,
        Provider.AWS,
        pair -> {
          pair.suffer(FaultKind.PARTITION, "node-a", ofMinutes(10));
          String why = explain(pair);

          pair.cluster.machine("node-a").powerOn();
          pair.pass(ofMinutes(2));

          assertTrue(why.contains("Handoff powered node-a off, because"), why);
          assertTrue(
              why.matches(".*It moved from node-a to node-b at .* .cause: node-a is unreachable.*"),
              why);
          assertEquals(Optional.empty(), pair.cluster.record().findPowerOff("node-a"));
        });
  }

  @Test
  void aPowerOffThatKeepsFailingHasNoEntryUntilItWorks() {
    play(
        FENCED,
        Provider.AWS,
        pair -> {
          pair.cluster.disturbCloud(FaultKind.FENCE_FAILS, ofMinutes(4));
          pair.inject(FaultKind.PARTITION, "node-a");
          pair.pass(ofMinutes(3));
          assertEquals(List.of(), reasons(pair));

          pair.pass(ofMinutes(4));

          assertEquals(1, reasons(pair).size());
        });
  }

  private static List<String> reasons(RecordedCluster pair) {
    return pair.events(NodePoweredOff.class).stream().map(NodePoweredOff::reason).toList();
  }

  private static String explain(RecordedCluster pair) {
    StoryCluster cluster = pair.cluster;
    var evidence =
        new Evidence(cluster.record(), cluster.readings(), Map.of(), Duration.ZERO, cluster.now());
    return String.join(
        " ", Explain.explainGroup(evidence, cluster.addresses(), GROUP).orElseThrow().why());
  }
}
