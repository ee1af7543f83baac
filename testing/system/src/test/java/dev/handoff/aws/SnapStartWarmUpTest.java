package dev.handoff.aws;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.memory.FaultyAddresses;
import dev.handoff.controller.memory.FaultyClusterStore;
import dev.handoff.controller.memory.FaultyJournal;
import dev.handoff.controller.memory.FaultyNodeChannel;
import dev.handoff.controller.memory.MemoryFence;
import dev.handoff.controller.memory.MemoryNotifier;
import dev.handoff.controller.memory.VirtualTime;
import dev.handoff.controller.port.Samples;
import dev.handoff.dispatch.EventLog;
import dev.handoff.testing.Slow;
import java.util.ArrayList;
import java.util.List;
import org.crac.Core;
import org.junit.jupiter.api.Test;

@Slow
class SnapStartWarmUpTest {

  private final FaultyClusterStore store = new FaultyClusterStore();
  private final FaultyAddresses addresses = new FaultyAddresses();
  private final FaultyJournal journal = new FaultyJournal();
  private final MemoryNotifier notifier = new MemoryNotifier();
  private final List<String> lines = new ArrayList<>();
  private final SnapStartWarmUp priming =
      new SnapStartWarmUp(
          Ports.withoutPools(
              store,
              new FaultyNodeChannel(),
              addresses,
              journal,
              notifier,
              new MemoryFence(),
              new VirtualTime(Samples.NOON.plusSeconds(60))),
          new EventLog(lines::add, "checkpoint"));

  @Test
  void wholeFailoversArePlayed() {
    prime();

    assertTrue(lines.getLast().contains("\"failovers\":32"), lines::toString);
  }

  @Test
  void nothingIsChanged() {
    prime();

    assertEquals(List.of(), store.clusters());
    assertEquals(List.of(), addresses.calls());
    assertEquals(List.of(), journal.newest("priming", 9));
    assertEquals(List.of(), notifier.delivered());
  }

  @Test
  void aStoreThatDoesNotAnswerDoesNotSpoilTheSnapshot() {
    store.outage("scripted");

    prime();

    assertTrue(lines.stream().anyMatch(line -> line.contains("not-primed")), lines::toString);
    assertTrue(lines.getLast().contains("\"primed\""), lines::toString);
  }

  private void prime() {
    priming.beforeCheckpoint(Core.getGlobalContext());
  }
}
