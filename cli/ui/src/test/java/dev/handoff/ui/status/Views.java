package dev.handoff.ui.status;

import dev.handoff.controller.explain.PlacementExplanation;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.controller.serving.ServiceStatus.Outage;
import dev.handoff.events.Hold;
import dev.handoff.events.IncidentSubject;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.spec.Score;
import dev.handoff.ui.status.ClusterView.AddressView;
import dev.handoff.ui.status.ClusterView.ConstraintView;
import dev.handoff.ui.status.ClusterView.GroupView;
import dev.handoff.ui.status.ClusterView.HoldView;
import dev.handoff.ui.status.ClusterView.IncidentView;
import dev.handoff.ui.status.ClusterView.IneligibleNode;
import dev.handoff.ui.status.ClusterView.NodeView;
import dev.handoff.ui.status.ClusterView.ServiceView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sample cluster states. */
public enum Views {
  WELL {
    @Override
    public ClusterView view() {
      return cluster(
          null,
          List.of(
              node("srv-lb01", NodeState.ONLINE, false), node("srv-lb02", NodeState.ONLINE, false)),
          List.of(
              forgiven(
                  front(
                      GroupState.ACTIVE,
                      "srv-lb01",
                      null,
                      List.of("srv-lb02"),
                      List.of(),
                      State.RUNNING))),
          "srv-lb01",
          List.of(),
          List.of());
    }
  },
  NO_RESERVE {
    @Override
    public ClusterView view() {
      return cluster(
          null,
          List.of(
              node("srv-lb01", NodeState.ONLINE, false), node("srv-lb02", NodeState.ONLINE, false)),
          List.of(
              front(
                  GroupState.ACTIVE,
                  "srv-lb02",
                  null,
                  List.of(),
                  List.of(
                      new IneligibleNode(
                          "srv-lb01",
                          "httpd failed 2 of 2; ban cli-ban-front-on-srv-lb01 until"
                              + " 2026-01-01T04:00:00Z",
                          List.of(
                              "handoff cleanup front srv-lb01", "handoff clear front srv-lb01"))),
                  State.RUNNING)),
          "srv-lb02",
          List.of(
              new ConstraintView(
                  "front",
                  "srv-lb01",
                  Kind.BAN,
                  NOW.plusSeconds(3_540),
                  "handoff clear front srv-lb01")),
          List.of());
    }
  },
  MOVING {
    @Override
    public ClusterView view() {
      return cluster(
          null,
          List.of(
              node("srv-lb01", NodeState.UNREACHABLE, false),
              node("srv-lb02", NodeState.ONLINE, false)),
          List.of(
              front(
                  GroupState.MOVING,
                  "srv-lb02",
                  "starting services: srv-lb01 is unreachable",
                  List.of(),
                  List.of(new IneligibleNode("srv-lb01", "unreachable", List.of())),
                  State.STARTING)),
          "srv-lb02",
          List.of(),
          List.of(
              new IncidentView(
                  new IncidentSubject.Node("srv-lb01"), "web-41-mjve7xtk", NOW.minusSeconds(7), 2),
              new IncidentView(
                  new IncidentSubject.Group("front"), "web-42-mjve7xtl", NOW.minusSeconds(6), 1)));
    }
  },
  DOWN {
    @Override
    public ClusterView view() {
      return cluster(
          null,
          List.of(
              node("srv-lb01", NodeState.ONLINE, false),
              node("srv-lb02", NodeState.SHUT_DOWN, false)),
          List.of(
              new GroupView(
                  "front",
                  GroupState.STOPPED,
                  null,
                  9,
                  "no node may run it",
                  List.of(
                      "srv-lb01: httpd failed 2 of 2 (fix: handoff cleanup front srv-lb01)",
                      "srv-lb02: shut down"),
                  List.of("eip", "httpd"),
                  services(State.STOPPED),
                  true,
                  List.of(),
                  Map.of(),
                  List.of(
                      new IneligibleNode(
                          "srv-lb01",
                          "httpd failed 2 of 2",
                          List.of("handoff cleanup front srv-lb01")),
                      new IneligibleNode("srv-lb02", "shut down", List.of())),
                  true,
                  null,
                  Map.of(),
                  ServiceStatus.notServed(null, "eip points to no node"),
                  null)),
          null,
          List.of(),
          List.of(
              new IncidentView(
                  new IncidentSubject.Group("front"),
                  "web-42-mjve7xtl",
                  NOW.minusSeconds(260),
                  1)));
    }
  },
  ON_HOLD {
    @Override
    public ClusterView view() {
      return cluster(
          HoldView.of(new Hold.AllUnreachable()),
          List.of(
              node("srv-lb01", NodeState.ONLINE, true), node("srv-lb02", NodeState.ONLINE, false)),
          List.of(
              front(
                  GroupState.ACTIVE,
                  "srv-lb01",
                  null,
                  List.of("srv-lb02"),
                  List.of(),
                  State.UNKNOWN)),
          "srv-lb01",
          List.of(
              new ConstraintView(
                  "front", "srv-lb01", Kind.PREFER, null, "handoff clear front srv-lb01")),
          List.of(
              new IncidentView(
                  new IncidentSubject.Cluster(), "web-40-mjve7xtk", NOW.minusSeconds(7_300), 1)));
    }
  };

  /** Three in the morning. */
  public static final Instant NOW = Instant.parse("2026-01-01T03:00:00Z");

  /** Returns the view. */
  public abstract ClusterView view();

  private static ClusterView cluster(
      @Nullable HoldView hold,
      List<NodeView> nodes,
      List<GroupView> groups,
      @Nullable String address,
      List<ConstraintView> runtimeConstraints,
      List<IncidentView> incidents) {
    return new ClusterView(
        "web",
        NOW,
        List.of(),
        false,
        hold,
        null,
        nodes,
        groups,
        List.of(
            new AddressView(
                "eip",
                "elastic-ip",
                "203.0.113.10",
                null,
                "elastic-ip 203.0.113.10",
                address,
                address == null ? "nowhere" : "at " + address,
                true,
                null)),
        List.of(
            "front on srv-lb01: +50",
            "front where not defined default_ping_set or default_ping_set < 1000: -INFINITY"),
        runtimeConstraints,
        incidents,
        List.of(),
        null);
  }

  private static NodeView node(String name, NodeState presence, boolean standby) {
    return new NodeView(
        name,
        presence,
        standby,
        Map.of("default_ping_set", "1000"),
        Map.of(),
        null,
        null,
        null,
        null,
        null);
  }

  private static GroupView front(
      GroupState state,
      String owner,
      @Nullable String detail,
      List<String> reserve,
      List<IneligibleNode> ineligible,
      State service) {
    return new GroupView(
        "front",
        state,
        owner,
        7,
        detail,
        List.of(),
        List.of("eip", "httpd"),
        services(service).stream().map(s -> s.node().equals(owner) ? s : stopped(s)).toList(),
        true,
        reserve,
        Map.of(),
        ineligible,
        reserve.isEmpty() && !ineligible.isEmpty(),
        null,
        Map.of(),
        switch (service) {
          case RUNNING -> ServiceStatus.served(owner);
          case STARTING ->
              ServiceStatus.unknown(owner, "httpd is starting on " + owner)
                  .withOutage(Outage.TRANSIENT);
          default ->
              ServiceStatus.unknown(
                  owner, "no heartbeat from " + owner + " for 2 h; it may still serve");
        },
        null);
  }

  private static GroupView forgiven(GroupView group) {
    return new GroupView(
        group.name(),
        group.state(),
        group.owner(),
        group.epoch(),
        group.detail(),
        group.reasons(),
        group.resources(),
        group.services().stream().map(Views::forgiven).toList(),
        group.managed(),
        group.backups(),
        Map.of(),
        group.ineligible(),
        group.lacksBackup(),
        group.despiteStop(),
        Map.of(),
        group.availability(),
        null);
  }

  private static ServiceView forgiven(ServiceView service) {
    return new ServiceView(
        service.name(),
        service.description(),
        service.node(),
        service.state(),
        0,
        new Score(2),
        null,
        null,
        null,
        null);
  }

  private static ServiceView stopped(ServiceView service) {
    return new ServiceView(
        service.name(),
        service.description(),
        service.node(),
        State.STOPPED,
        service.failCount(),
        service.threshold(),
        service.lastFailure(),
        service.lastDetail(),
        service.expires(),
        null);
  }

  private static List<ServiceView> services(State state) {
    return List.of(
        new ServiceView(
            "httpd",
            "systemd httpd",
            "srv-lb01",
            state,
            2,
            new Score(2),
            NOW.minusSeconds(500),
            "http://127.0.0.1/server-status answered 503 Service Unavailable within 3 s",
            NOW.plusSeconds(100),
            null),
        new ServiceView(
            "httpd", "systemd httpd", "srv-lb02", state, 0, new Score(2), null, null, null, null));
  }

  /** Returns the controller's placement explanation. */
  public static PlacementExplanation answer() {
    return new PlacementExplanation(
        "front",
        List.of(),
        "srv-lb02",
        "srv-lb02",
        List.of(
            "front stays on srv-lb02. No other node can run it.",
            "An operator banned it from srv-lb01, until 2026-01-01T04:00:00Z ('handoff clear front"
                + " srv-lb01' lifts it)."),
        List.of(
            "not on srv-lb01: httpd failed 2 of 2; ban cli-ban-front-on-srv-lb01 until"
                + " 2026-01-01T04:00:00Z; fix: handoff cleanup front srv-lb01 and handoff"
                + " clear front srv-lb01"),
        List.of(
            "it cannot move at present: no other node may run it",
            "2 more failures of httpd on srv-lb02 (0 of 2 so far)"),
        List.of(
            new PlacementExplanation.NodeLine(
                "srv-lb01",
                Score.MINUS_INFINITY,
                List.of("httpd failed 2 of 2", "ban cli-ban-front-on-srv-lb01: -INFINITY"),
                "httpd failed 2 of 2"),
            new PlacementExplanation.NodeLine(
                "srv-lb02",
                Score.of(200),
                List.of("stickiness 200"),
                "chosen: no other node is eligible")));
  }
}
