package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.LargestSpec;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.port.Cloud;
import dev.handoff.simulation.port.Mailbox;
import dev.handoff.testing.Slow;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The largest accepted specs fail over with the real beacons' loops, and the record, heartbeats,
 * orders and plans stay below DynamoDB's limit for an item.
 */
@Slow
class LargestSpecFailoverTest {

  @ParameterizedTest
  @EnumSource
  void allAddressesLeaveADeadOwner(LargestSpec largest) {
    ClusterSpec spec = largest.spec();
    String owner = spec.nodes().getFirst().name();
    var cluster = new StoryCluster("largest", spec, Provider.AWS, false, List.of());
    var sizes = new IntSummaryStatistics();
    cluster.watch(fact -> {
      if (fact instanceof Fact.Committed) {
        listStoredItems(cluster)
            .forEach(
                item -> sizes.accept(Json.write(item).getBytes(StandardCharsets.UTF_8).length));
      }
    });

    cluster.play(() -> {
      cluster.install(owner);
      cluster.pass(Duration.ofSeconds(45));
      assertEquals(List.of(new Place.AtNode(owner)), listPlaces(cluster));
      cluster.inject(FaultKind.NODE_CRASH, cluster.machine(owner));
      cluster.pass(Duration.ofSeconds(75));
    });

    System.out.printf("%s: the largest item had %d KB%n", largest, sizes.getMax() / 1024);
    assertEquals(List.of(), cluster.cloud().history().violations());
    assertTrue(sizes.getMax() <= LargestSpec.MAX_RECORD_BYTES, sizes::toString);
    for (Place place : listPlaces(cluster)) {
      assertTrue(
          place instanceof Place.AtNode(String node) && !node.equals(owner), place::toString);
    }
  }

  private static List<Place> listPlaces(StoryCluster cluster) {
    return cluster.addresses().stream().map(located -> located.place()).distinct().toList();
  }

  /** Returns the record, and the items of the first two nodes, which stand for all others. */
  private static Stream<Object> listStoredItems(StoryCluster cluster) {
    Stream.Builder<Object> items = Stream.builder().add(cluster.record());
    for (NodeSpec node : cluster.spec().nodes().subList(0, 2)) {
      Mailbox mailbox = cluster.cloud().mailbox(Cloud.key(cluster.spec(), node));
      Stream.of(mailbox.beat(), mailbox.orders(), mailbox.plan())
          .filter(Objects::nonNull)
          .forEach(items::add);
    }
    return items.build();
  }
}
