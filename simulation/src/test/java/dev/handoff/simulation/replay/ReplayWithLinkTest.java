package dev.handoff.simulation.replay;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.LinkSpec;
import org.junit.jupiter.api.Test;

class ReplayWithLinkTest {

  @Test
  void cutOfFiveSecondsMovesTheGroupOnlyWithTheLink() {
    ClusterSpec linked = JournalBuilder.spec().withLink(LinkSpec.DEFAULT);
    RecordedHistory past =
        new JournalBuilder()
            .created()
            .emit(ofSeconds(302), new ClusterEvent.NodeSilent("node-a", ofSeconds(2)))
            .changed(ofSeconds(302), "node-a", "node-b", new Cause.NodeSilent("node-a"))
            .emit(ofSeconds(305), new ClusterEvent.NodeReturned("node-a"))
            .past();

    Comparison comparison = Comparison.of(past, linked, JournalBuilder.spec());

    comparison.rows().forEach(row -> assertTrue(row.isReproduced(), row::toString));
    assertEquals(0, comparison.changed().moves());
  }
}
