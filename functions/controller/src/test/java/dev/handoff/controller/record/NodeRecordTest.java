package dev.handoff.controller.record;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeRecordTest {

  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

  private NodeRecord node = NodeRecord.NEVER_SEEN.withLastBeat(LastBeat.of("boot-1", 7, NOON));

  @Test
  void aBootEndsWithTheFirstBeatOfAnotherOne() {
    node = node.withLastBeat(LastBeat.of("boot-1", 8, NOON));
    assertEquals(List.of(), node.endedBoots());

    node = node.withLastBeat(LastBeat.of("boot-2", 3, NOON));
    assertEquals(List.of("boot-1"), node.endedBoots());
  }

  @Test
  void noBootIdMakesAValidBeatLookMalformed() {
    node = node.withLastBeat(LastBeat.of("malformed 1", 1, NOON));

    assertEquals(List.of("boot-1"), node.endedBoots());
  }

  @Test
  void lastTwoEndedBootsAreKept() {
    for (String boot : List.of("boot-2", "boot-3", "boot-4")) {
      node = node.withLastBeat(LastBeat.of(boot, 1, NOON));
    }

    assertEquals(List.of("boot-3", "boot-2"), node.endedBoots());
  }

  @Test
  void bootThatIsSeenAgainHasNotEnded() {
    node = node.withLastBeat(LastBeat.of("boot-2", 1, NOON));
    node = node.withLastBeat(LastBeat.of("boot-1", 8, NOON));
    assertEquals(List.of("boot-2"), node.endedBoots());

    node = node.withLastBeat(LastBeat.ofMalformed("{", NOON));
    node = node.withLastBeat(LastBeat.of("boot-2", 2, NOON));
    assertEquals(List.of(), node.endedBoots());
  }

  @Test
  void malformedBeatNeitherEndsNorBeginsABoot() {
    node = node.withLastBeat(LastBeat.ofMalformed("{", NOON));
    node = node.withLastBeat(LastBeat.of("boot-1", 9, NOON));

    assertEquals(List.of(), node.endedBoots());
  }
}
