package dev.handoff.controller;

import dev.handoff.controller.evaluation.Evaluation;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.OperatorCommand;
import java.util.function.Consumer;

/** When something goes wrong: the phases that the group {@code web} can be in. */
@SuppressWarnings("ImmutableEnumChecker") // the consumers capture nothing
enum Moment {
  SETTLED("the group runs on node-a", Phase.Settled.class, cluster -> {}),
  RELEASING(
      "the group moves from node-a to node-b, and node-a is still stopping it",
      Phase.Releasing.class,
      cluster -> {
        cluster.node("node-a").ignoresOrders(true);
        moveToB(cluster);
        cluster.node("node-a").ignoresOrders(false);
      }),
  MOVING(
      "node-a has stopped the group, and the address is on its way to node-b",
      Phase.Moving.class,
      cluster -> {
        moveToB(cluster);
        cluster.clock.advance(cluster.spec.beat().interval());
        cluster.actors.values().forEach(TestNode::beat);
        Killing killing = Killing.atFirst(cluster.ports, "Addresses.move", Killing.Moment.BEFORE);
        try {
          new Evaluation(killing.ports()).run(cluster.spec.cluster(), Trigger.BEAT);
        } catch (Killing.Killed expected) {
          // The record is in Moving, and its evaluation is dead.
        }
      }),
  STARTING(
      "the address points to node-b, which is starting it",
      Phase.Starting.class,
      cluster -> {
        cluster.node("node-b").ignoresOrders(true);
        moveToB(cluster);
        cluster.advance(2);
        cluster.node("node-b").ignoresOrders(false);
      }),
  STOPPED(
      "no node may run the group: both nodes are on standby",
      Phase.Stopped.class,
      cluster -> {
        cluster.operate(TestRecords.standby("node-b"));
        cluster.operate(new OperatorCommand.Standby("node-a", true));
        cluster.advance(3);
      });

  private final String text;
  private final Class<? extends Phase> phase;
  private final Consumer<TestCluster> setting;

  Moment(String text, Class<? extends Phase> phase, Consumer<TestCluster> setting) {
    this.text = text;
    this.phase = phase;
    this.setting = setting;
  }

  String text() {
    return text;
  }

  /** Returns a cluster in this phase, with all earlier alerts delivered. */
  TestCluster set() {
    TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());
    cluster.evaluate(Trigger.SCHEDULE);
    setting.accept(cluster);
    if (!phase.isInstance(cluster.phase())) {
      throw new IllegalStateException(this + " is not set: " + cluster.group());
    }
    return cluster;
  }

  private static void moveToB(TestCluster cluster) {
    cluster.operate(TestRecords.move("web", "node-b", null));
  }
}
