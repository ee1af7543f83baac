package dev.handoff.ui.dashboard;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Score;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.ClusterView.AddressView;
import dev.handoff.ui.status.ClusterView.ConstraintView;
import dev.handoff.ui.status.ClusterView.GroupView;
import dev.handoff.ui.status.ClusterView.IneligibleNode;
import dev.handoff.ui.status.ClusterView.NodeView;
import dev.handoff.ui.status.ClusterView.ServiceView;
import dev.handoff.ui.status.GroupState;
import dev.handoff.ui.status.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sample views and events of a cluster with two nodes and one group, at noon. */
public final class SampleViews {

  public static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

  /** The stored spec. */
  public static final ClusterSpec SPEC =
      ((SpecResult.Valid)
              SpecReader.read(
                  "shop.yaml",
                  """
                  cluster: shop
                  nodes:
                    a: {instance: i-0aaaaaaaaaaaaaaaa, interface: eni-0aaaaaaaaaaaaaaaa}
                    b: {instance: i-0bbbbbbbbbbbbbbbb, interface: eni-0bbbbbbbbbbbbbbbb}
                  groups:
                    web:
                      resources:
                        ip: {type: elastic-ip, allocation: eipalloc-0cccccccccccccccc}
                        httpd: {type: systemd, unit: httpd}
                  """))
          .spec();

  /** Three nodes with one group each, whose long names differ only in the middle. */
  public static final ClusterSpec LONG_NAMES =
      ((SpecResult.Valid)
              SpecReader.read(
                  "prod.yaml",
                  """
                  cluster: prod
                  nodes:
                    prod-frankfurt-a-proxy-node: {interface: eni-1}
                    prod-frankfurt-b-proxy-node: {interface: eni-2}
                    prod-frankfurt-c-proxy-node: {interface: eni-3}
                  groups:
                    production-shop-frontend-group:
                      resources: {shop-ip: {type: private-ip, address: 10.0.0.51, prefix: none}}
                    production-mail-frontend-group:
                      resources: {mail-ip: {type: private-ip, address: 10.0.0.52, prefix: none}}
                    production-wiki-frontend-group:
                      resources: {wiki-ip: {type: private-ip, address: 10.0.0.53, prefix: none}}
                  """))
          .spec();

  private SampleViews() {}

  /** Returns a healthy cluster. */
  public static ClusterView healthy() {
    return view(
        group(GroupState.ACTIVE, "a", null, 0),
        List.of(node("a", NodeState.ONLINE), node("b", NodeState.ONLINE)));
  }

  static ClusterView view(
      GroupView group, List<NodeView> nodes, ConstraintView... runtimeConstraints) {
    String at = group.owner() == null ? "nowhere" : "at " + group.owner();
    return new ClusterView(
        "shop",
        NOON,
        List.of(),
        false,
        null,
        null,
        nodes,
        List.of(group),
        List.of(
            new AddressView(
                "ip",
                "elastic-ip",
                "203.0.113.10",
                null,
                "elastic-ip 203.0.113.10",
                group.owner(),
                at,
                true,
                null)),
        List.of(),
        List.of(runtimeConstraints),
        List.of(),
        List.of(),
        null);
  }

  static NodeView node(String name, NodeState presence) {
    return new NodeView(name, presence, false, Map.of(), Map.of(), null, null, null, null, null);
  }

  /** Returns the group, running on its owner, with the given fail-count on node a. */
  static GroupView group(
      GroupState state, @Nullable String owner, @Nullable String detail, int failures) {
    return new GroupView(
        "web",
        state,
        owner,
        3,
        detail,
        List.of(),
        List.of("ip", "httpd"),
        List.of(service("a", owner, failures), service("b", owner, 0)),
        true,
        failures >= 2 || owner == null ? List.of() : List.of(owner.equals("a") ? "b" : "a"),
        Map.of(),
        failures < 2
            ? List.of()
            : List.of(
                new IneligibleNode("a", "httpd failed 2 of 2", List.of("handoff cleanup httpd a"))),
        failures >= 2,
        null,
        Map.of(),
        owner == null
            ? ServiceStatus.notServed(null, "no node may run it")
            : ServiceStatus.served(owner),
        null);
  }

  private static ServiceView service(String node, @Nullable String owner, int failures) {
    State state = node.equals(owner) ? State.RUNNING : State.STOPPED;
    return new ServiceView(
        "httpd", "systemd httpd", node, state, failures, new Score(2), null, null, null, null);
  }

  /** Numbers entries as they come. */
  public static List<JournalEntry> journal(Object... momentsAndEvents) {
    List<JournalEntry> entries = new ArrayList<>();
    for (int i = 0; i < momentsAndEvents.length; i += 2) {
      Instant at = NOON.minusSeconds((int) momentsAndEvents[i]);
      ClusterEvent event = (ClusterEvent) momentsAndEvents[i + 1];
      entries.add(JournalEntry.withoutIncident("shop", entries.size() + 1, at, event));
    }
    return entries;
  }

  /** The service failed for the second time. */
  public static ClusterEvent failed(String node) {
    return new ClusterEvent.ResourceFailed("httpd", node, 2, 2, "exit code 1", null);
  }

  public static ClusterEvent begun(@Nullable String from, String to, long epoch) {
    Cause cause =
        from == null ? new Cause.FirstStart() : new Cause.ServiceFailed("httpd", from, 2, 2);
    return new ClusterEvent.HandoverBegun("web", from, to, epoch, cause);
  }

  public static ClusterEvent changed(@Nullable String from, String to, long epoch) {
    Cause cause =
        from == null ? new Cause.FirstStart() : new Cause.ServiceFailed("httpd", from, 2, 2);
    return new ClusterEvent.OwnerChanged(
        "web",
        from,
        to,
        epoch,
        cause,
        List.of("52.198.1.2"),
        Duration.ofMillis(40),
        Duration.ofMillis(600),
        Duration.ofMillis(900),
        null);
  }
}
