package dev.handoff.controller;

import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.memory.FaultyAddresses.Fault;
import dev.handoff.controller.memory.MemoryNotifier.Message;
import dev.handoff.events.Alert;
import dev.handoff.events.DeletionPolicy;
import dev.handoff.events.Notice;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Orders;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.events.spec.Limits;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** A scenario for each kind of alert. */
@SuppressWarnings("ImmutableEnumChecker") // the consumers capture nothing
enum AlertScenario {
  FIRST_START("a cluster that starts for the first time", Specs.twoNodes(), cluster -> {}),
  FAILOVER(
      "a service that fails for good, and moves",
      Specs.twoNodes(),
      cluster -> {
        failTwice(cluster, "node-a");
      }),
  FAILOVER_OF_ONE_CALL(
      "a failover that is over before anybody could be told that it has begun",
      Specs.twoNodes().resources(Specs.EIP, Specs.service("httpd", Service.Runs.EVERYWHERE)),
      cluster -> {
        cluster.node("node-a").fail("web", "httpd", false);
        cluster.node("node-a").fail("web", "httpd", false);
        cluster.advance(3);
      }),
  FAILOVER_OVER_A_FAILED_START(
      "a failover to a node that does not manage, and on to the next",
      Specs.twoNodes().threeNodes(),
      cluster -> {
        cluster.node("node-b").startsFail(true);
        failTwice(cluster, "node-a");
        cluster.advance(4);
      }),
  FAILOVER_OVER_A_START_IN_VAIN(
      "a failover to a node that says nothing of its start, and on to the next",
      Specs.twoNodes().threeNodes(),
      cluster -> {
        cluster.node("node-b").ignoresOrders(true);
        cluster.node("node-a").leave();
        cluster.evaluate();
        cluster.schedule();
        cluster.node("node-b").ignoresOrders(false);
        cluster.advance(4);
      }),
  KILLED(
      "a service that is killed during a move, and later on the other node outside any move",
      Specs.twoNodes(),
      cluster -> {
        cluster.operate(TestRecords.move("web", "node-b", null));
        cluster.node("node-a").reportsKillOf("httpd");
        cluster.advance(20);
        cluster.node("node-b").reportsKillOf("httpd");
        cluster.advance(2);
      }),
  NODE_UNREACHABLE_AND_BACK(
      "a node that is lost and comes back",
      Specs.twoNodes(),
      cluster -> {
        lost(cluster, "node-a");
        cluster.schedule();
        cluster.schedule();
        cluster.node("node-a").reboot();
        cluster.advance(2);
      }),
  NODE_UNREACHABLE_AGAIN_AND_AGAIN(
      "a node that is lost and comes back five times: from the third time on it is one warning",
      Specs.twoNodes(),
      cluster -> {
        for (int i = 0; i < 5; i++) {
          lost(cluster, "node-b");
          cluster.schedule();
          cluster.node("node-b").reboot();
          cluster.advance(2);
        }
      }),
  FALLBACK(
      "a route that goes to its NAT gateway while all nodes are lost, and comes back",
      Specs.twoNodes()
          .resources(
              new Address.Route("default", "0.0.0.0/0", List.of("rtb-1"), false, "nat-1"),
              Specs.service("httpd", Service.Runs.EVERYWHERE))
          .limits(Limits.DEFAULT),
      cluster -> {
        cluster.actors.values().forEach(TestNode::die);
        cluster.schedule();
        cluster.schedule();
        cluster.actors.values().forEach(TestNode::reboot);
        cluster.schedule();
        cluster.schedule();
        awaitTheAllClear(cluster);
      }),
  MEMBER_REPLACED(
      "a pool that launches a new node, and then terminates the owner",
      Specs.twoMembers(),
      cluster -> {
        cluster.launch("i-3");
        cluster.schedule();
        cluster.schedule();
        cluster.node("i-1").notice(Notice.LIFECYCLE);
        cluster.advance(5);
        cluster.terminate("i-1");
        cluster.schedule();
      }),
  MEMBER_UNFIT(
      "a pool that launches a node whose beacon never reports",
      Specs.twoMembers(),
      cluster -> {
        cluster.launch("i-3").die();
        cluster.schedule();
        cluster.after(Duration.ofMinutes(5));
      }),
  NODE_SHUT_DOWN(
      "the owner shuts down on purpose",
      Specs.twoNodes(),
      cluster -> {
        cluster.node("node-a").leave();
        cluster.evaluate();
        cluster.advance(4);
      }),
  RESTARTED(
      "a service that fails and is restarted, three times: the third time raises a warning",
      Specs.twoNodes().meta(Specs.failing(5, Duration.ZERO)),
      cluster -> {
        for (int i = 0; i < 3; i++) {
          cluster.node("node-a").fail("web", "httpd", false);
          cluster.advance(3);
        }
      }),
  FAILURE_WAITS_FOR_A_PERSON(
      "a failure that waits for a person, who cleans up",
      Specs.twoNodes().meta(Specs.failing(5, Duration.ZERO)),
      cluster -> {
        cluster.node("node-a").fail("web", "httpd", OnFail.BLOCK);
        cluster.advance(3);
        cluster.operate(new OperatorCommand.Cleanup("httpd", "node-a"));
        cluster.advance(3);
      }),
  NO_ELIGIBLE_NODE(
      "no node may run the group, until somebody cleans up",
      Specs.twoNodes().resources(Specs.service("httpd", Service.Runs.ACTIVE)),
      cluster -> {
        failTwice(cluster, "node-a");
        failTwice(cluster, "node-b");
        cluster.schedule();
        cluster.operate(new OperatorCommand.Cleanup("web", "node-b"));
        cluster.advance(4);
        awaitTheAllClear(cluster);
      }),
  SERVED_IN_PART(
      "the address stays, and the service behind it may run nowhere",
      Specs.twoNodes(),
      cluster -> failTwice(cluster, "node-a"),
      cluster -> failTwice(cluster, "node-b")),
  PARTIAL_START(
      "the address fails over to a node that may not run the service",
      Specs.twoNodes(),
      cluster -> failTwice(cluster, "node-a"),
      cluster -> lost(cluster, "node-b")),
  PROBE_AS_CAUSE(
      "the owner loses its gateway, and later has it again",
      Specs.twoNodes()
          .ruled(
              new Rule.Compare("gateway", Rule.Operator.LT, "1", Rule.Type.NUMBER),
              Score.MINUS_INFINITY),
      cluster -> {
        for (String value : List.of("0", "1000", "2000")) {
          cluster.node("node-a").measures("gateway", value);
          cluster.schedule();
          cluster.advance(4);
        }
      }),
  MOVE_CANCELLED(
      "an operator moves the group, and the cloud refuses",
      Specs.twoNodes(),
      cluster -> {
        cluster.addresses.refuse("node-b");
        cluster.operate(TestRecords.move("web", "node-b", null));
        cluster.advance(3);
      }),
  STORE_OUTAGE(
      "after a failover no node reaches the store, with self-fencing: stop",
      Specs.twoNodes().selfFencing(new SelfFencing(Duration.ofSeconds(2), SelfFencing.Action.STOP)),
      cluster -> failTwice(cluster, "node-a"),
      cluster -> {
        cluster.actors.values().forEach(TestNode::die);
        cluster.schedule();
        cluster.schedule();
      }),
  STAYS_AT_MOVE_LIMIT(
      "a group at the move limit is served, and stays where it is",
      Specs.twoNodes()
          .preferring("node-a", 5000)
          .limits(new Limits(1, Duration.ofHours(1), Duration.ZERO)),
      cluster -> failTwice(cluster, "node-a"),
      cluster -> {
        cluster.node("node-a").reboot();
        cluster.advance(2);
      }),
  STOPPED_AS_ASKED(
      "an operator stops the group",
      Specs.twoNodes(),
      cluster -> {
        cluster.apply(Specs.twoNodes().stopped().spec());
        cluster.advance(4);
      }),
  ADDRESS_STUCK(
      "the cloud refuses to move the address, and then does not",
      Specs.twoNodes(),
      cluster -> {
        cluster.addresses.failNext("eip", Fault.REFUSE, Fault.REFUSE);
        cluster.node("node-a").leave();
        cluster.advance(4);
        cluster.schedule();
        cluster.schedule();
        cluster.advance(3);
      }),
  DRIFT(
      "somebody leads the address elsewhere, and it is brought back",
      Specs.twoNodes(),
      cluster -> {
        cluster.addresses.assign(Specs.EIP, "i-stranger");
        cluster.schedule();
        cluster.advance(2);
      }),
  DRIFT_THAT_LASTS(
      "the same, while the cloud refuses to bring it back",
      Specs.twoNodes(),
      cluster -> {
        cluster.addresses.assign(Specs.EIP, "i-stranger");
        cluster.addresses.failNext("eip", Fault.REFUSE);
        cluster.schedule();
        cluster.schedule();
        cluster.advance(2);
      }),
  MOVED_AS_ASKED(
      "an operator moves the group",
      Specs.twoNodes(),
      cluster -> {
        cluster.operate(TestRecords.move("web", "node-b", null));
        cluster.advance(4);
      }),
  BAN_EXPIRES(
      "a ban is about to end, and the group will go back",
      Specs.twoNodes()
          .meta(new Meta(0, Score.ZERO, new Score(2), Duration.ZERO))
          .preferring("node-a", 50),
      cluster -> {
        Lifetime eightMinutes = Lifetime.of(Duration.ofMinutes(8));
        cluster.operate(TestRecords.ban("web", "node-a", eightMinutes));
        cluster.advance(4);
      },
      cluster -> {
        for (int minute = 0; minute < 5; minute++) {
          cluster.schedule();
        }
      }),
  ALL_UNREACHABLE(
      "no node is heard, until one is",
      Specs.twoNodes(),
      cluster -> {
        cluster.node("node-a").die();
        cluster.node("node-b").die();
        cluster.schedule();
        cluster.schedule();
        cluster.node("node-a").resume();
        cluster.node("node-b").resume();
        cluster.advance(3);
        awaitTheAllClear(cluster);
      }),
  MOVE_LIMIT(
      "a group that flaps reaches the move limit, and is let go by an operator",
      Specs.twoNodes()
          .preferring("node-a", 5000)
          .limits(new Limits(1, Duration.ofHours(1), Duration.ZERO)),
      cluster -> failTwice(cluster, "node-a"),
      cluster -> {
        cluster.node("node-a").reboot();
        cluster.advance(2);
        cluster.operate(new OperatorCommand.Cleanup("web", null));
        cluster.advance(3);
      }),
  STOP_FAILED(
      "the owner cannot stop the group, and nobody may run it twice",
      Specs.twoNodes().selfFencing(new SelfFencing(Duration.ofSeconds(2), SelfFencing.Action.STOP)),
      cluster -> {
        cluster.node("node-a").cannotStop("web");
        cluster.operate(TestRecords.standby("node-a"));
        cluster.advance(4);
      }),
  FENCE_REFUSED(
      "the cloud refuses to power a lost owner off",
      Specs.twoNodes().fence(Fencing.STOP),
      cluster -> {
        cluster.fence.refuse("node-a", "not allowed to call StopInstances");
        lost(cluster, "node-a");
      }),
  FENCE_UNCONFIRMED(
      "the zone of a lost owner is down, and the cloud confirms the power-off only later",
      Specs.twoNodes().fence(Fencing.STOP),
      cluster -> {
        cluster.fence.slow("node-a", Integer.MAX_VALUE);
        lost(cluster, "node-a");
        cluster.advance(70);
        cluster.fence.slow("node-a", 0);
        cluster.advance(10);
        awaitTheAllClear(cluster);
      }),
  RECORD_TOO_LARGE(
      "the record has outgrown its store",
      Specs.twoNodes(),
      cluster -> {
        cluster.store.limit(Json.write(cluster.record()).length() + RecordTooLargeTest.ROOM);
        cluster.node("node-a").fail("web", "httpd", true);
        cluster.node("node-a").fail("web", "httpd", true);
        cluster.advance(1);
      }),
  RECORD_BEHIND(
      "the record is restored from a backup, and the spec is applied again",
      Specs.twoNodes(),
      cluster -> {
        Orders later = cluster.orders("node-a").withRevision(1_000);
        cluster.channel.send(cluster.spec, cluster.spec.nodes().getFirst(), later, null);
        cluster.schedule();
        cluster.apply(cluster.spec);
        cluster.advance(6);
      }),
  MAINTENANCE_FORGOTTEN(
      "a service dies in maintenance, which then ends by itself",
      Specs.twoNodes(),
      cluster -> {
        cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));
        cluster
            .node("node-a")
            .reports(ResourceReport.basic("httpd", State.FAILED, 1, "killed by SIGKILL"));
        cluster.advance(1);
        cluster.after(Duration.ofMinutes(56));
        cluster.node("node-a").heal();
        cluster.after(Duration.ofMinutes(4));
      }),

  DESTROYED(
      "an operator destroys the cluster",
      Specs.twoNodes(),
      cluster -> {
        cluster.operate(new OperatorCommand.Destroy(new DeletionPolicy.Keep()));
        cluster.evaluate();
      });

  private final String text;
  private final Specs specs;
  private final Consumer<TestCluster> setting;
  private final Consumer<TestCluster> scene;

  AlertScenario(String text, Specs specs, Consumer<TestCluster> scene) {
    this(text, specs, cluster -> {}, scene);
  }

  /** A scenario with a setup, whose alerts are ignored. */
  AlertScenario(
      String text, Specs specs, Consumer<TestCluster> setting, Consumer<TestCluster> scene) {
    this.text = text;
    this.specs = specs;
    this.setting = setting;
    this.scene = scene;
  }

  String text() {
    return text;
  }

  String file() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-') + ".txt";
  }

  /** Plays the scene, and returns the cluster as it is afterwards. */
  TestCluster cluster() {
    TestCluster cluster = TestCluster.serving(specs.spec());
    setting.accept(cluster);
    scene.accept(cluster);
    return cluster;
  }

  /** Plays the scene. */
  List<Alert> advance() {
    TestCluster cluster = TestCluster.serving(specs.spec());
    setting.accept(cluster);
    cluster.evaluate(Trigger.SCHEDULE);
    int before = this == FIRST_START ? 0 : cluster.notifier.delivered().size();
    scene.accept(cluster);
    return cluster.notifier.delivered().stream().skip(before).map(Message::alert).toList();
  }

  private static void failTwice(TestCluster cluster, String node) {
    cluster.node(node).fail("web", "httpd", false);
    cluster.advance(2);
    cluster.node(node).fail("web", "httpd", true);
    cluster.advance(4);
  }

  private static void lost(TestCluster cluster, String name) {
    cluster.node(name).die();
    cluster.advance(5);
    for (String peer : List.of("node-a", "node-b")) {
      if (!peer.equals(name)) {
        cluster.node(peer).reportMissed(cluster.node(name), Duration.ofSeconds(5));
      }
    }
    cluster.advance(3);
  }

  private static void awaitTheAllClear(TestCluster cluster) {
    cluster.schedule();
    cluster.schedule();
  }
}
