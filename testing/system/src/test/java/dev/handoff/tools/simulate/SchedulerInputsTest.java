package dev.handoff.tools.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.OutsideInput;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Places the inputs of Pacemaker's own scheduler tests. They are under the GPL and not in this
 * repository: {@code -Dhandoff.scheduler-inputs=PACEMAKER-2.1.5/cts/scheduler/xml}.
 */
@Requires(Tool.CRM_SIMULATE)
@OutsideInput
class SchedulerInputsTest {
  @Test
  void everyInputThatIsPlacedAgreesWithPacemaker() throws IOException {
    String folder = System.getProperty("handoff.scheduler-inputs", "");
    assertTrue(!folder.isEmpty(), "handoff.scheduler-inputs is not set");
    CrmSimulate.checkVersion();
    List<Path> files;
    try (Stream<Path> all = Files.list(Path.of(folder))) {
      files = all.sorted().toList();
    }
    List<String> different = new ArrayList<>();
    int placed = 0;
    for (Path file : files) {
      if (CibReader.read(file, Instant.now()) instanceof Reading.Understood cib) {
        placed++;
        Map<String, String> ours = CrmSimulate.summary(cib.place());
        Map<String, String> theirs = CrmSimulate.placement(file);
        ours.values().removeIf("-"::equals);
        theirs.values().removeIf("-"::equals);
        Map.copyOf(ours)
            .forEach((name, nodes) -> {
              if (theirs.remove(name, nodes)) {
                ours.remove(name);
              }
            });
        if (!ours.equals(theirs)) {
          different.add(file.getFileName() + ": ours " + ours + ", theirs " + theirs + "\n");
        }
      }
    }
    System.out.printf(
        "%d inputs, %d placed, %d agree%n", files.size(), placed, placed - different.size());
    assertEquals(List.of(), different);
    assertTrue(placed >= 200, "only " + placed + " are placed");
  }
}
