package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.ClusterEvent.OutageEnded;
import dev.handoff.events.ClusterEvent.UnknownTimeEnded;
import dev.handoff.events.ClusterEvent.UnknownTimeEnded.Why;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A group does not count as served while the cloud does not show where its address points. */
class UnreadableAddressTest {

  private final TestCluster cluster = TestCluster.serving(Specs.twoNodes().spec());

  @BeforeEach
  void lookTheAddressUp() {
    cluster.schedule();
  }

  @Test
  void theTimeSinceTheAddressWasLastShownIsUnknown() {
    Instant lastShown = cluster.clock.now();
    cluster.addresses.throttleReads(true);
    cluster.schedule();
    cluster.schedule();

    cluster.addresses.throttleReads(false);
    cluster.schedule();

    assertEquals(List.of(unknownUntilNow(lastShown)), cluster.events(UnknownTimeEnded.class));
    assertEquals(List.of(), cluster.events(OutageEnded.class));
  }

  @Test
  void anOutageMeanwhileKeepsItsEntry() {
    cluster.addresses.throttleReads(true);
    cluster.schedule();
    cluster.node("node-a").reports(ResourceReport.basic("httpd", State.FAILED, 0, "killed"));
    cluster.advance(5);
    cluster.node("node-a").heal();
    cluster.advance(1);
    Instant restart = cluster.clock.now();

    cluster.addresses.throttleReads(false);
    cluster.schedule();

    assertEquals(
        List.of(restart),
        cluster.events(OutageEnded.class).stream().map(OutageEnded::until).toList());
    assertEquals(unknownUntilNow(restart), cluster.events(UnknownTimeEnded.class).getLast());
  }

  private UnknownTimeEnded unknownUntilNow(Instant since) {
    return new UnknownTimeEnded("web", since, cluster.clock.now(), Why.ADDRESS_UNREADABLE);
  }
}
