package dev.handoff.controller;

import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.memory.FaultyAddresses.Fault;
import dev.handoff.controller.memory.FaultyClusterStore;
import dev.handoff.controller.memory.MemoryNotifier;
import dev.handoff.events.OperatorCommand;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/** Single faults, and their lasting effects. */
@SuppressWarnings("ImmutableEnumChecker") // the consumers capture nothing
enum Mishap {
  OLD_OWNER_IS_LOST("node-a is lost without notice", cluster -> lost(cluster, "node-a")),
  NEW_OWNER_IS_LOST("node-b is lost without notice", cluster -> lost(cluster, "node-b")),
  BOTH_ARE_LOST(
      "both nodes are lost without notice",
      cluster -> {
        cluster.node("node-a").die();
        cluster.node("node-b").die();
        cluster.clock.advance(Duration.ofSeconds(5));
      }),
  OLD_OWNER_REBOOTS("node-a reboots", cluster -> cluster.node("node-a").reboot()),
  NEW_OWNER_REBOOTS("node-b reboots", cluster -> cluster.node("node-b").reboot()),
  OLD_OWNER_LEAVES("node-a is shut down", cluster -> leaves(cluster, "node-a")),
  NEW_OWNER_LEAVES("node-b is shut down", cluster -> leaves(cluster, "node-b")),
  FREEZE(
      "node-a is paused for 20 s",
      cluster -> {
        lost(cluster, "node-a");
        cluster.advance(15);
        cluster.node("node-a").resume();
      }),
  SERVICE_FAILS_ONCE(
      "the service fails once on node-a, and a restart helps",
      cluster -> cluster.node("node-a").fail("web", "httpd", false)),
  SERVICE_FAILS_FOR_GOOD(
      "the service keeps failing on node-a",
      cluster -> {
        cluster.node("node-a").fail("web", "httpd", false);
        cluster.node("node-a").fail("web", "httpd", true);
        cluster.node("node-a").startsFail(true);
      }),
  SERVICE_DOES_NOT_START(
      "the service does not start on node-b", cluster -> cluster.node("node-b").startsFail(true)),
  SERVICE_DOES_NOT_STOP(
      "the service cannot be stopped on node-a, and an operator runs 'handoff move web node-b'",
      cluster -> {
        cluster.node("node-a").cannotStop("web");
        cluster.operate(TestRecords.move("web", "node-b", null));
      }),
  CLOUD_REFUSES(
      "the cloud refuses the next three calls",
      cluster -> cluster.addresses.failNext("eip", Fault.REFUSE, Fault.REFUSE, Fault.REFUSE)),
  CLOUD_LOSES_REPLIES(
      "the reply of the next call to the cloud is lost",
      cluster -> cluster.addresses.failNext("eip", Fault.LOSE_REPLY)),
  CLOUD_IS_LATE(
      "the next call to the cloud takes effect late, without a reply",
      cluster -> cluster.addresses.failNext("eip", Fault.APPLY_LATE)),
  CLOUD_IS_DOWN(
      "the cloud's API does not answer for 30 s",
      cluster -> {
        cluster.addresses.outage("no answer");
        passes(cluster, Duration.ofSeconds(30));
        cluster.addresses.outage(null);
      }),
  STRANGER(
      "another tool moves the address",
      cluster -> cluster.addresses.assign(Specs.EIP, "i-stranger")),
  STORE_IS_DOWN(
      "the database does not answer for 30 s",
      cluster -> {
        cluster.store.outage("no answer");
        cluster.channel.outage("no answer");
        passes(cluster, Duration.ofSeconds(30));
        cluster.store.outage(null);
        cluster.channel.outage(null);
      }),
  STORE_LOSES_A_REPLY(
      "the reply of the next write to the database is lost",
      cluster -> cluster.store.failNext(FaultyClusterStore.Fault.REPLY_LOST)),
  FUNCTION_IS_KILLED(
      "the next function is killed after it commits its decision",
      cluster -> {
        cluster.clock.advance(cluster.spec.beat().interval());
        cluster.actors.values().forEach(TestNode::beat);
        Killing killing =
            Killing.atFirst(cluster.ports, "ClusterStore.commit", Killing.Moment.AFTER);
        try {
          new Evaluation(killing.ports()).run(cluster.spec.cluster(), Trigger.SCHEDULE);
        } catch (Killing.Killed expected) {
          // The next evaluation does the remaining work.
        }
      }),
  MAIL_FAILS(
      "the topic does not answer the next two messages",
      cluster -> cluster.notifier.failNext(MemoryNotifier.Fault.FAIL, MemoryNotifier.Fault.FAIL)),
  OPERATOR_CHANGES_THEIR_MIND(
      "an operator runs 'handoff move web node-a'",
      cluster -> cluster.operate(TestRecords.move("web", "node-a", null))),
  MAINTENANCE(
      "an operator runs 'handoff maintenance on'",
      cluster -> cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true)));

  private final String text;
  private final Consumer<TestCluster> event;

  Mishap(String text, Consumer<TestCluster> event) {
    this.text = text;
    this.event = event;
  }

  String text() {
    return text;
  }

  void happen(TestCluster cluster) {
    event.accept(cluster);
  }

  private static void lost(TestCluster cluster, String name) {
    cluster.node(name).die();
    cluster.advance(5);
    for (String peer : List.of("node-a", "node-b")) {
      if (!peer.equals(name)) {
        cluster.node(peer).reportMissed(cluster.node(name), Duration.ofSeconds(5));
      }
    }
  }

  private static void passes(TestCluster cluster, Duration time) {
    Instant end = cluster.clock.now().plus(time);
    while (cluster.clock.now().isBefore(end)) {
      cluster.advance(1);
    }
  }

  private static void leaves(TestCluster cluster, String name) {
    cluster.node(name).leave();
    cluster.evaluate();
  }
}
