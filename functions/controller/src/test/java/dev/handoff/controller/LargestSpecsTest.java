package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.memory.MemoryNotifier;
import dev.handoff.controller.operation.Admission;
import dev.handoff.controller.operation.SizeLimits;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.testing.Slow;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The largest accepted specs fail over under DynamoDB's limit although the record is full: every
 * resource has failed on every node with the longest message, and the topic does not answer.
 */
@Slow
class LargestSpecsTest {

  private static final String LONGEST_DETAIL = "x".repeat(ResourceReport.MAX_DETAIL_LENGTH);

  @ParameterizedTest
  @EnumSource
  void failsOverWithAFullRecord(LargestSpec largest) {
    ClusterSpec spec = largest.spec();
    assertEquals(Optional.empty(), Admission.refusalReason(spec, TestCluster.NOON));
    String owner = spec.nodes().getFirst().name();
    TestCluster cluster = serveFrom(owner, spec);
    cluster.notifier.failNext(
        Collections.nCopies(10_000, MemoryNotifier.Fault.FAIL)
            .toArray(MemoryNotifier.Fault[]::new));
    failEverythingOnce(cluster);

    cluster.node(owner).die();
    cluster.schedule();
    cluster.schedule();

    assertEquals(List.of(), cluster.events(ClusterEvent.Held.class));
    assertFalse(hasAnyAddress(cluster, owner));
  }

  private static TestCluster serveFrom(String owner, ClusterSpec spec) {
    TestCluster cluster = new TestCluster(spec);
    // Leave room for the second spec, which the record holds while an apply replaces a service.
    cluster.store.limit(LargestSpec.MAX_RECORD_BYTES - SizeLimits.MAX_JSON_BYTES);
    spec.addresses().forEach(address -> cluster.addresses.assign(address, owner));
    cluster.actors.values().forEach(TestNode::beat);
    cluster.apply(spec);
    cluster.advance(6);
    cluster.evaluate(Trigger.SCHEDULE);
    spec.groups()
        .forEach(group -> assertEquals(owner, cluster.record().group(group.name()).owner()));
    return cluster;
  }

  private static void failEverythingOnce(TestCluster cluster) {
    for (GroupSpec group : cluster.spec.groups()) {
      for (Service service : group.services()) {
        for (TestNode node : cluster.actors.values()) {
          node.fail(group.name(), service.name(), false);
          node.reports(reportOneFailure(service, State.FAILED));
        }
      }
    }
    cluster.advance(1);
    // An evaluation records only so many failures, and leaves the rest to the next ones.
    for (int i = 0; i < 3; i++) {
      cluster.evaluate();
    }
    for (TestNode node : cluster.actors.values()) {
      node.heal();
      cluster.spec.groups().stream()
          .flatMap(group -> group.services().stream())
          .filter(service -> service.runs() == Service.Runs.EVERYWHERE)
          .forEach(service -> node.reports(reportOneFailure(service, State.RUNNING)));
    }
    cluster.advance(3);
  }

  private static ResourceReport reportOneFailure(Service service, State state) {
    return ResourceReport.basic(service.name(), state, 1, LONGEST_DETAIL);
  }

  private static boolean hasAnyAddress(TestCluster cluster, String node) {
    return cluster.addresses.locate(cluster.spec, cluster.spec.addresses().toList()).stream()
        .anyMatch(located -> located.place().equals(new Place.AtNode(node)));
  }
}
