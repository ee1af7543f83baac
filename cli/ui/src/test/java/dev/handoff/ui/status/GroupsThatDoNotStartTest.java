package dev.handoff.ui.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.SimulatedCluster;
import dev.handoff.controller.operation.ApplyPreview;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.dashboard.SimulatedClient;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What the preview, the status and explain say of a group that the spec stops or allows nowhere.
 */
final class GroupsThatDoNotStartTest {
  private static final String PROXY = "px: {type: systemd, unit: px, runs: everywhere}";
  private static final String SPEC =
      """
      cluster: c
      self-fencing: {do: ignore}
      nodes: {a: {interface: eni-1}, b: {interface: eni-2}}
      groups:
        left: {resources: {ip1: {type: private-ip, address: 10.0.0.51, prefix: none}, %1$s}}
        right: {resources: {ip2: {type: private-ip, address: 10.0.0.52, prefix: none}, %1$s}}
      """
          .formatted(PROXY);
  private static final String LEFT_STOPPED =
      SPEC.replace("left: {", "left: {target-role: stopped, ");
  private static final String NEW_GROUP =
      "  new: {resources: {ip3: {type: private-ip, address: 10.0.0.53, prefix: none}}}\n";

  private SimulatedCluster cluster = SimulatedCluster.beforeTheFirstApply(read(SPEC));
  private SimulatedClient client = new SimulatedClient(cluster);

  @Test
  void aStoppedGroupThatSharesItsServiceIsNoProblemAndStillAnswers() throws ClusterClientException {
    apply(SPEC);

    assertContains("left still answers while px runs", preview(LEFT_STOPPED));
    apply(LEFT_STOPPED);

    assertContains("Cluster c: OK, stopped by the spec: left (it still answers on a)", status());
    assertContains("left stopped by the spec, but it still answers on a", status());
    assertContains("The spec stops left, but it still answers on a.", explain("left"));
    assertContains("left is stopped by the spec (it still answers on a)", client.headline());
  }

  @Test
  void anUnmanagedServiceDoesNotMakeAStoppedGroupLookStarted() throws ClusterClientException {
    apply(SPEC);
    apply(LEFT_STOPPED);
    String unmanaged = LEFT_STOPPED.replace("everywhere", "everywhere, managed: false");

    assertFalse(preview(unmanaged).contains("left starts"), preview(unmanaged));
    apply(unmanaged);

    assertContains("stopped by the spec: left (it still answers on a)", status());
    assertFalse(status().contains("left active"), status());
  }

  @Test
  void aStoppedGroupWithoutServicesIsNotSaidToAnswer() throws ClusterClientException {
    apply(SPEC);
    apply("stop-all-resources: true\n" + SPEC.replace(", " + PROXY, ""));

    assertContains("OK, stopped by the spec: left (its addresses still point to a)", status());
  }

  @Test
  void anExclusiveProgramThatOutlastsTheStopIsStillAProblem() throws ClusterClientException {
    String exclusive = SPEC.replaceFirst("px: \\{.*?}", "db: {type: systemd, unit: db}");
    useNodesOf(exclusive);
    apply(exclusive);
    apply(exclusive.replace("left: {", "left: {target-role: stopped, "));
    cluster.report("a", ResourceReport.basic("db", ResourceReport.State.RUNNING, 0, null));

    assertContains("left is served by a, which does not own it", status());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{type: location, group: new, node: a, score: -INFINITY},"
            + " {type: location, group: ip3, node: b, score: -INFINITY}",
        "{type: location, group: new, rule: 'defined #uname', score: -INFINITY}"
      })
  void aNewGroupThatIsAllowedNowhereIsNotSaidToStart(String bans) throws ClusterClientException {
    String banned = SPEC + NEW_GROUP + "constraints: [" + bans + "]";
    useNodesOf(banned);
    apply(SPEC);

    String line = "new does not start: the spec allows it on no node";
    assertContains(line, preview(banned));
    assertContains(line, previewFirstApply(banned));
    apply(banned);

    assertEquals(ClusterHealth.Level.DOWN, ClusterHealth.of(client.status()).level());
    assertContains("new is not served: the spec allows it on no node", status());
  }

  @Test
  void aNewGroupThatIsStoppedIsNotSaidToStart() throws ClusterClientException {
    String stopped = SPEC + NEW_GROUP.replace("new: {", "new: {target-role: stopped, ");
    apply(SPEC);

    assertContains("new does not start: the spec stops it", preview(stopped));
    assertContains("new does not start: the spec stops it", previewFirstApply(stopped));
  }

  @Test
  void explainNamesStopAllResources() throws ClusterClientException {
    apply(SPEC);
    apply(
        "stop-all-resources: true\n"
            + SPEC.replaceFirst("px: \\{.*?}", "db: {type: systemd, unit: db}"));

    assertContains("left is stopped: stop-all-resources is on.", explain("left"));
    assertContains("not on a: stop-all-resources is on", explain("left"));
  }

  /** Replaces the nodes, because a simulated node knows only the services of its first spec. */
  private void useNodesOf(String yaml) {
    cluster = SimulatedCluster.beforeTheFirstApply(read(yaml));
    client = new SimulatedClient(cluster);
  }

  private void apply(String yaml) {
    client.operate(OperatorCommand.Apply.ofFile(read(yaml), yaml).withAllAgreed());
    cluster.passAMinute();
  }

  private String preview(String yaml) throws ClusterClientException {
    return client.preview(OperatorCommand.Apply.ofFile(read(yaml), yaml)).describe();
  }

  private static String previewFirstApply(String yaml) {
    return ApplyPreview.ofNewCluster(read(yaml), List.of(), Instant.EPOCH).describe();
  }

  private String status() throws ClusterClientException {
    return String.join("\n", StatusText.lines(client.status())).replaceAll(" +", " ");
  }

  private String explain(String group) throws ClusterClientException {
    return String.join("\n", ExplanationText.renderLines(client.explain(group)));
  }

  private static void assertContains(String expected, String screen) {
    assertTrue(screen.contains(expected), screen);
  }

  private static ClusterSpec read(String yaml) {
    SpecResult result = SpecReader.read("f", yaml);
    return assertInstanceOf(SpecResult.Valid.class, result, result::toString).spec();
  }
}
