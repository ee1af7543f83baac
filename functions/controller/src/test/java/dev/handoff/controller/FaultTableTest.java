package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * The golden file matches what the production code does for each fault in each phase. {@code
 * -Dhandoff.golden=write} regenerates it.
 */
class FaultTableTest {

  private static final Path GOLDEN =
      Path.of("src/test/resources/dev/handoff/controller/faults-by-phase.md");

  private static final String HEAD =
      """
      # Each fault in each phase

      `FaultTableTest` generates this file. `internals/faults.md` describes the cluster.
      """;

  @Test
  void goldenFileShowsTheResultOfEachFaultInEachPhase() throws IOException {
    StringBuilder page = new StringBuilder(HEAD);
    for (Moment moment : Moment.values()) {
      page.append("\n## When ").append(moment.text()).append("\n\n");
      page.append("| what goes wrong | mails | four minutes later |\n| --- | --- | --- |\n");
      for (Mishap mishap : Mishap.values()) {
        List<String> cells = cells(moment, mishap);
        cells.forEach(cell -> assertFalse(cell.isBlank(), moment + " " + mishap));
        page.append("| ").append(String.join(" | ", cells)).append(" |\n");
      }
    }
    if ("write".equals(System.getProperty("handoff.golden"))) {
      Files.writeString(GOLDEN, page);
    }
    assertEquals(Files.readString(GOLDEN), page.toString());
  }

  private static List<String> cells(Moment moment, Mishap mishap) {
    TestCluster cluster = moment.set();
    int before = cluster.notifier.delivered().size();
    Promises promises = new Promises(cluster);
    mishap.happen(cluster);
    Instant over = cluster.clock.now();
    promises.checkSafety();
    for (int minute = 0; minute < 4; minute++) {
      cluster.schedule();
      cluster.addresses.land();
      promises.checkSafety();
    }
    cluster.advance(3);
    checkDuration(cluster, mishap, over);
    List<String> mails =
        cluster.notifier.delivered().stream()
            .skip(before)
            .map(message -> message.alert())
            .collect(
                Collectors.toMap(
                    alert -> alert.id(),
                    alert -> alert.subject(),
                    (first, repeat) -> first,
                    LinkedHashMap::new))
            .values()
            .stream()
            .toList();
    return List.of(
        mishap.text(), mails.isEmpty() ? "none" : String.join("<br>", mails), end(cluster));
  }

  /** No move waits for the schedule. After an outage it is done within seconds. */
  private static void checkDuration(TestCluster cluster, Mishap mishap, Instant over) {
    boolean outage = mishap == Mishap.CLOUD_IS_DOWN || mishap == Mishap.STORE_IS_DOWN;
    for (var entry : cluster.journal.all(cluster.spec.cluster())) {
      if (entry.details() instanceof ClusterEvent.OwnerChanged moved
          && !(moved.cause() instanceof Cause.Drift)) {
        assertTrue(
            outage
                ? !entry.at().isAfter(over.plusSeconds(5))
                : moved.detect().plus(moved.serve()).compareTo(Duration.ofSeconds(20)) <= 0,
            mishap + ": " + entry);
      }
    }
  }

  private static String end(TestCluster cluster) {
    List<String> words = new ArrayList<>();
    words.add(
        switch (cluster.phase()) {
          case Phase.Settled _ -> "active on " + cluster.owner();
          case Phase.PartiallyActive _ -> "partly active on " + cluster.owner();
          case Phase.Stopped _ -> "stopped";
          case Phase.Releasing releasing -> "waits for " + releasing.handover().from() + " to stop";
          case Phase.Moving _ -> "its address moves to " + cluster.owner();
          case Phase.Waiting waiting -> "waits for " + waiting.first();
          case Phase.Starting _ -> "starts on " + cluster.owner();
        });
    Place place = cluster.addresses.locate(cluster.spec, List.of(Specs.EIP)).getFirst().place();
    words.add(
        switch (place) {
          case Place.AtFallback at -> at.gateway();
          case Place.AtNode at when at.node().equals(cluster.owner()) -> "address there";
          case Place.AtNode at -> "address at " + at.node();
          case Place.Nowhere _ -> "address nowhere";
          case Place.Elsewhere _ -> "address elsewhere";
          case Place.Unreadable _ -> "address not known";
        });
    List<String> running =
        cluster.actors.keySet().stream()
            .filter(node -> cluster.node(node).isActive("web"))
            .toList();
    if (!running.equals(cluster.owner() == null ? List.of() : List.of(cluster.owner()))) {
      words.add(running.isEmpty() ? "runs nowhere" : "runs on " + String.join(" and ", running));
    }
    if (cluster.record().maintenance()) {
      words.add("maintenance");
    }
    if (cluster.record().hold() != null) {
      words.add("on hold: " + cluster.record().hold().describe());
    }
    if (cluster.group().hold() != null) {
      words.add("on hold: " + cluster.group().hold().describe());
    }
    return String.join(", ", words);
  }
}
