package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.Samples;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.ClusterSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The scheduled check has found that the cloud no longer lists some of a route's tables. */
class MissingRouteTableTest {

  private final TestCluster cluster = TestCluster.serving(routedIn("rtb-1", "rtb-2"));

  @Test
  void aWarningNamesOnlyTheMissingTable() {
    findMissing("rtb-2");

    assertEquals(List.of("rtb-2"), raised().stream().map(Warning::detail).toList());
  }

  @Test
  void aRouteWithoutAnyTableIsNotSaidToFailOver() {
    findMissing("rtb-1", "rtb-2");

    assertEquals(List.of(), raised());
  }

  @Test
  void theWarningEndsWhenTheSpecNoLongerNamesTheTable() {
    findMissing("rtb-2");

    cluster.apply(routedIn("rtb-1"));
    cluster.schedule();

    assertEquals(
        raised(),
        cluster.events(ClusterEvent.WarningCleared.class).stream()
            .map(ClusterEvent.WarningCleared::warning)
            .toList());
  }

  private static ClusterSpec routedIn(String... tables) {
    return Specs.twoNodes().resources(Samples.route("route", "0.0.0.0/0", List.of(tables))).spec();
  }

  /** Saves the finding as the scheduled check does, and lets two scheduled runs pass. */
  private void findMissing(String... tables) {
    String name = cluster.spec.cluster();
    var found = (ClusterStore.Reading.Found) cluster.store.read(name);
    var observations = found.record().observations().withMissingRouteTables(List.of(tables));
    cluster.store.commit(name, found.version(), found.record().withObservations(observations));
    cluster.schedule();
    cluster.schedule();
  }

  private List<Warning> raised() {
    return cluster.events(ClusterEvent.WarningRaised.class).stream()
        .map(ClusterEvent.WarningRaised::warning)
        .filter(warning -> warning.kind() == WarningKind.ROUTE_TABLE_MISSING)
        .toList();
  }
}
