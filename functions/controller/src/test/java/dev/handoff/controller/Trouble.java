package dev.handoff.controller;

import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.memory.FaultyAddresses.Fault;
import dev.handoff.controller.memory.FaultyClusterStore;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Lifetime;
import java.time.Duration;
import java.util.function.Consumer;

/** What can happen next to a cluster of {@code node-a} and {@code node-b}. */
@SuppressWarnings("ImmutableEnumChecker") // the consumers capture nothing
enum Trouble {
  TIME_PASSES(cluster -> cluster.advance(1)),
  SCHEDULE(cluster -> cluster.evaluate(Trigger.SCHEDULE)),
  A_DIES(cluster -> cluster.node("node-a").die()),
  B_DIES(cluster -> cluster.node("node-b").die()),
  A_GOES_ON(cluster -> cluster.node("node-a").resume()),
  B_GOES_ON(cluster -> cluster.node("node-b").resume()),
  A_REBOOTS(cluster -> cluster.node("node-a").reboot()),
  B_REBOOTS(cluster -> cluster.node("node-b").reboot()),
  A_LEAVES(cluster -> cluster.node("node-a").leave()),
  B_LEAVES(cluster -> cluster.node("node-b").leave()),
  SILENCE_IS_NOTICED(Trouble::noticed),
  A_FAILS(cluster -> cluster.node("node-a").fail("web", "httpd", true)),
  B_FAILS(cluster -> cluster.node("node-b").fail("web", "httpd", true)),
  A_CANNOT_STOP(cluster -> cluster.node("node-a").cannotStop("web")),
  B_CANNOT_START(cluster -> cluster.node("node-b").startsFail(true)),
  A_DOES_NOT_LISTEN(cluster -> cluster.node("node-a").ignoresOrders(true)),
  CLOUD_REFUSES(cluster -> cluster.addresses.failNext("eip", Fault.REFUSE)),
  CLOUD_LOSES_A_REPLY(cluster -> cluster.addresses.failNext("eip", Fault.LOSE_REPLY)),
  CLOUD_IS_LATE(cluster -> cluster.addresses.failNext("eip", Fault.APPLY_LATE)),
  LATE_CALL_LANDS(cluster -> cluster.addresses.land()),
  STRANGER_TAKES_THE_ADDRESS(cluster -> cluster.addresses.assign(Specs.EIP, "i-stranger")),
  STORE_LOSES_A_REPLY(cluster -> cluster.store.failNext(FaultyClusterStore.Fault.REPLY_LOST)),
  STORE_LOSES_A_REQUEST(cluster -> cluster.store.failNext(FaultyClusterStore.Fault.REQUEST_LOST)),
  KILLED_BEFORE_IT_ACTS(cluster -> kill(cluster, "ClusterStore.commit", Killing.Moment.AFTER)),
  KILLED_WHILE_IT_MOVES(cluster -> kill(cluster, "Addresses.move", Killing.Moment.LATE)),
  KILLED_WHEN_IT_HAS_MOVED(cluster -> kill(cluster, "Addresses.move", Killing.Moment.AFTER)),
  OPERATOR_MOVES_TO_B(cluster ->
      cluster.operate(TestRecords.move("web", "node-b", Lifetime.of(Duration.ofMinutes(5))))),
  OPERATOR_SETS_A_ON_STANDBY(
      cluster -> cluster.operate(new OperatorCommand.Standby("node-a", true))),
  OPERATOR_BEGINS_MAINTENANCE(
      cluster -> cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true))),
  OPERATOR_ENDS_MAINTENANCE(
      cluster -> cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(false))),
  OPERATOR_CLEANS_UP(cluster -> cluster.operate(new OperatorCommand.Cleanup("web", null)));

  private final Consumer<TestCluster> event;

  Trouble(Consumer<TestCluster> event) {
    this.event = event;
  }

  void happen(TestCluster cluster) {
    event.accept(cluster);
  }

  /** Waits until the peers of each unreachable node report it. */
  private static void noticed(TestCluster cluster) {
    cluster.advance(5);
    for (String name : cluster.actors.keySet()) {
      String peer = name.equals("node-a") ? "node-b" : "node-a";
      if (!cluster.node(peer).isAlive()) {
        cluster.node(name).reportMissed(cluster.node(peer), Duration.ofSeconds(5));
      }
    }
    cluster.advance(1);
  }

  /** The next evaluation dies at the first call of that name, if it makes one. */
  private static void kill(TestCluster cluster, String call, Killing.Moment moment) {
    Killing killing = Killing.atFirst(cluster.ports, call, moment);
    try {
      new Evaluation(killing.ports()).run(cluster.spec.cluster(), Trigger.BEAT);
    } catch (Killing.Killed expected) {
      cluster.evaluate();
      killing.land();
    }
  }
}
