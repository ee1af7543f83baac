package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.memory.FaultyAddresses;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The invariants of a test cluster: those for every moment, and those after all faults end. */
final class Promises {

  private final TestCluster cluster;
  private final Map<Long, String> ownerOf = new HashMap<>();
  private long epoch;
  private int callsSeen;

  Promises(TestCluster cluster) {
    this.cluster = cluster;
  }

  /** One owner an epoch, epochs only grow, and no address is moved without an announced cause. */
  void checkSafety() {
    Assignment group = cluster.group();
    assertTrue(group.epoch() >= epoch, "the epoch went back");
    epoch = group.epoch();
    String owner = String.valueOf(group.owner());
    assertEquals(owner, ownerOf.computeIfAbsent(epoch, e -> owner), "two owners of epoch " + epoch);
    List<FaultyAddresses.Call> calls = cluster.addresses.calls();
    List<String> announced = announced();
    for (FaultyAddresses.Call call : calls.subList(callsSeen, calls.size())) {
      assertTrue(announced.contains(call.node()), call + " has no cause in " + announced);
    }
    callsSeen = calls.size();
  }

  /** Returns the handover targets in the journal and the outbox. */
  private List<String> announced() {
    List<JournalEntry> history =
        new ArrayList<>(cluster.journal.newest(cluster.spec.cluster(), 1000));
    history.addAll(cluster.record().outbox());
    return history.stream()
        .map(JournalEntry::details)
        .filter(ClusterEvent.HandoverBegun.class::isInstance)
        .map(event -> String.valueOf(((ClusterEvent.HandoverBegun) event).to()))
        .toList();
  }

  /** Ends every fault, as an operator would, and lets enough time pass. */
  void heal() {
    cluster.actors.values().forEach(TestNode::heal);
    cluster.addresses.heal();
    cluster.store.heal();
    cluster.notifier.heal();
    cluster.addresses.land();
    cluster.advance(3);
    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(false));
    cluster.operate(new OperatorCommand.Clear("web", null));
    cluster.operate(new OperatorCommand.Cleanup("web", null));
    cluster.actors.keySet().forEach(node -> cluster.operate(new OperatorCommand.Online(node)));
    cluster.advance(3);
    for (int quarter = 0; quarter < 4; quarter++) {
      cluster.advance(12);
      cluster.evaluate(Trigger.SCHEDULE);
    }
  }

  /** Checks that exactly one node serves, that it has the address, and that all alerts are sent. */
  void checkServed() {
    checkSafety();
    String owner = cluster.owner();
    assertNotNull(owner, () -> "nobody serves: " + cluster.group());
    assertInstanceOf(Phase.Settled.class, cluster.phase());
    assertTrue(cluster.node(owner).isActive("web"), () -> owner + " does not run it");
    Place place = cluster.addresses.locate(cluster.spec, List.of(Specs.EIP)).getFirst().place();
    assertEquals(new Place.AtNode(owner), place);
    cluster.actors.forEach((name, actor) ->
        assertTrue(name.equals(owner) || !actor.isActive("web"), () -> name + " runs it too"));
    assertInstanceOf(Reading.Found.class, cluster.store.read(cluster.spec.cluster()));
    assertEquals(List.of(), cluster.record().outbox());
    List<Long> numbers =
        cluster.journal.all(cluster.spec.cluster()).stream().map(JournalEntry::number).toList();
    assertEquals(
        IntStream.rangeClosed(1, numbers.size()).mapToObj(i -> (long) i).toList(), numbers);
  }
}
