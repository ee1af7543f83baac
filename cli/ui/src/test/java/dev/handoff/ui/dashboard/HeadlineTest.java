package dev.handoff.ui.dashboard;

import static dev.handoff.ui.dashboard.SampleViews.group;
import static dev.handoff.ui.dashboard.SampleViews.node;
import static dev.handoff.ui.dashboard.SampleViews.view;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.SimulatedCluster;
import dev.handoff.events.OperatorCommand;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.status.ClusterHealth.Level;
import dev.handoff.ui.status.ClusterView.NodeView;
import dev.handoff.ui.status.GroupState;
import dev.handoff.ui.status.NodeState;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class HeadlineTest {

  @Test
  void healthyClusterShowsOwnerAndRedundancy() {
    Headline headline = Headline.of(SampleViews.healthy());

    assertEquals(Level.OK, headline.level());
    assertEquals("web is served by a.", headline.title());
    assertEquals(List.of("2 of 2 nodes are online; one more may fail."), headline.notes());
  }

  @Test
  void failureNoteNamesTheCleanupCommand() {
    Headline headline =
        Headline.of(
            view(
                group(GroupState.ACTIVE, "a", null, 1),
                List.of(node("a", NodeState.ONLINE), node("b", NodeState.ONLINE))));

    assertEquals(Level.OK, headline.level());
    assertEquals(
        "httpd failed 1 of 2 on a; after the fix, 'handoff cleanup httpd a' resets it.",
        headline.notes().getFirst());
  }

  @Test
  void groupWithoutBackupNamesTheFix() {
    Headline headline =
        Headline.of(
            view(
                group(GroupState.ACTIVE, "b", null, 2),
                List.of(node("a", NodeState.ONLINE), node("b", NodeState.ONLINE))));

    assertEquals(Level.DEGRADED, headline.level());
    assertEquals("web is served by b.", headline.title());
    assertEquals(
        List.of(
            "web cannot fail over: no other node can take over.",
            "web cannot run on a (httpd failed 2 of 2) until 'handoff cleanup httpd a'.",
            "2 of 2 nodes are online."),
        headline.notes());
  }

  @Test
  void unreachableNodeIsTheFirstNoteWhileServed() {
    Headline headline =
        Headline.of(
            view(
                group(GroupState.ACTIVE, "a", null, 0),
                List.of(node("a", NodeState.ONLINE), node("b", NodeState.UNREACHABLE))));

    assertEquals(Level.DEGRADED, headline.level());
    assertEquals("b is UNREACHABLE.", headline.notes().getFirst());
    assertTrue(headline.notes().getLast().startsWith("1 of 2 nodes are online;"));
  }

  @Test
  void aNodeOnStandbyCountsAsOnline() {
    var standby =
        new NodeView("b", NodeState.ONLINE, true, Map.of(), Map.of(), null, null, null, null, null);

    Headline headline =
        Headline.of(
            view(
                group(GroupState.ACTIVE, "a", null, 0),
                List.of(node("a", NodeState.ONLINE), standby)));

    assertTrue(
        headline.notes().getLast().startsWith("2 of 2 nodes are online"), headline::toString);
  }

  @Test
  void movingGroupIsTheTitle() {
    Headline headline =
        Headline.of(
            view(
                group(GroupState.MOVING, "b", "moving addresses: a is unreachable", 0),
                List.of(node("a", NodeState.UNREACHABLE), node("b", NodeState.ONLINE))));

    assertEquals(Level.MOVING, headline.level());
    assertEquals("web moves: moving addresses: a is unreachable.", headline.title());
    assertEquals(List.of("a is UNREACHABLE.", "1 of 2 nodes are online."), headline.notes());
  }

  @Test
  void silenceOfAllNodesHasAdviceBeforeAnyAlert() throws ClusterClientException {
    SimulatedCluster cluster = SimulatedCluster.after("serving");
    cluster.crash("node-a");
    cluster.crash("node-b");
    cluster.passAMinute();

    Headline headline = Headline.of(new SimulatedClient(cluster).status());

    assertEquals(List.of(), headline.alerts());
    assertEquals("web is probably DOWN: node-a has stopped sending heartbeats.", headline.title());
    assertTrue(headline.notes().getFirst().contains("handoff manual all-unreachable"));
  }

  @Test
  void groupsWithTheSameProblemShareOneNote() throws ClusterClientException {
    SimulatedCluster cluster = SimulatedCluster.beforeTheFirstApply(SampleViews.LONG_NAMES);
    SimulatedClient client = new SimulatedClient(cluster);
    client.operate(OperatorCommand.Apply.ofSpec(cluster.spec()));
    client.passScheduledMinutes(1);
    client.operate(new OperatorCommand.Standby("prod-frankfurt-b-proxy-node", true));
    client.operate(new OperatorCommand.Standby("prod-frankfurt-c-proxy-node", true));
    client.passScheduledMinutes(2);

    assertLinesMatch(
        List.of(
            ".*shop.*, .*mail.*, .*wiki.* cannot fail over: no other node can take over.",
            ".*-b-.* is on standby until 'handoff online .*'.",
            ".*-c-.* is on standby until 'handoff online .*'.",
            "3 of 3 nodes are online."),
        Headline.of(client.status()).notes());
  }

  @Test
  void outageComesFirst() {
    Headline headline =
        Headline.of(
            view(
                group(GroupState.STOPPED, null, "no node may run it", 2),
                List.of(node("a", NodeState.ONLINE), node("b", NodeState.UNREACHABLE))));

    assertEquals(Level.DOWN, headline.level());
    assertEquals("web is not served: no node may run it.", headline.title());
  }
}
