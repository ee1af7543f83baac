package dev.handoff.tools.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.importer.Importer;
import dev.handoff.importer.draft.ImportResult.Imported;
import dev.handoff.placement.Candidate;
import dev.handoff.placement.PlacementProblem;
import dev.handoff.placement.Policy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the probes of imported checks, and places the group by their exit codes. */
final class KeepalivedWeightsTest {
  private static final String CONF =
      """
      global_defs { router_id %s }
      vrrp_script first {
        script "test ! -e first"
        weight -30
        timeout 600
      }
      vrrp_script second {
        script "[ ! -e second ]"
        weight 30
        timeout 600
      }
      vrrp_instance web {
        priority %d
        virtual_ipaddress { 10.0.0.5 }
        track_script {
          first
          second
        }
      }
      """;

  @TempDir Path folder = Path.of("");

  @ParameterizedTest
  @CsvSource({
    "none, none, a",
    "first, none, a",
    "second, none, a",
    "first second, none, b",
    "first second, first, a",
    "first second, first second, a"
  })
  void theWeightsOfFailedChecksAddUp(String failedOnA, String failedOnB, String owner)
      throws Exception {
    Path a = Files.writeString(folder.resolve("a.conf"), CONF.formatted("a", 55));
    Path b = Files.writeString(folder.resolve("b.conf"), CONF.formatted("b", 5));
    Imported imported =
        assertInstanceOf(Imported.class, new Importer(a.toString(), "spec", null).read(a, b));
    assertTrue(imported.complete(), imported.spec());
    ClusterSpec spec =
        assertInstanceOf(
                SpecResult.Valid.class,
                SpecReader.read("spec", imported.spec()),
                imported.problems().toString())
            .spec();
    List<Candidate> nodes = List.of(measured(spec, "a", failedOnA), measured(spec, "b", failedOnB));
    Policy policy = new Policy(true, false);
    PlacementProblem situation =
        new PlacementProblem(RandomCib.NOW, policy, nodes, List.of(), List.of());

    assertEquals(
        Map.of("web-private-ip", owner), SpecPlacement.place(SpecPlacement.of(spec, situation)));
  }

  private Candidate measured(ClusterSpec spec, String node, String failed)
      throws IOException, InterruptedException {
    Path home = Files.createDirectory(folder.resolve(node));
    for (String check : failed.split(" ", -1)) {
      Files.createFile(home.resolve(check));
    }
    Map<String, String> attributes = new TreeMap<>();
    for (Probe probe : spec.probes()) {
      Process process =
          new ProcessBuilder(((Probe.Command) probe).command())
              .directory(home.toFile())
              .redirectErrorStream(true)
              .start();
      assertTrue(Probe.Command.publishesExitCode(probe));
      attributes.put(probe.name(), process.waitFor() == 0 ? "1" : "0");
    }
    return new Candidate(node, Candidate.Availability.ONLINE, attributes);
  }
}
