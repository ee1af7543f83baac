package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.handoff.commands.Handoff;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.testbed.Build;
import dev.handoff.testing.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.ParameterException;

/** The parts of the recipes' benchmark that need no test bed. */
final class RecipeTableTest {

  @Test
  void eachRecipeGetsItsOwnEvents() {
    var parsed =
        RecipeTable.createCommandLine().parseArgs("haproxy", "haproxy-private-ip:move,hang");

    assertEquals(
        List.of(
            new Selection(Recipe.HAPROXY, Event.USUAL),
            new Selection(Recipe.HAPROXY_PRIVATE_IP, List.of(Event.MOVE, Event.HANG))),
        parsed.matchedPositionalValue(0, List.<Selection>of()));
  }

  @Test
  void refusesAnEventThatTheRecipeDoesNotHave() {
    assertThrows(
        ParameterException.class,
        () -> RecipeTable.createCommandLine().parseArgs("haproxy:lost-etcd"));
  }

  @Test
  void theImportedPairFitsTheTestBed(@TempDir Path folder) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ClusterSpec recipe =
        new RecipeFiles(Recipe.HAPROXY_PRIVATE_IP, Build.OWN, RecipeFiles.DEBIAN_13).spec();

    ImportedPair pair =
        ImportedPair.runImport(
            List.of(java, "-cp", Program.classPath(), Handoff.class.getName()), folder);

    SpecResult read = SpecReader.read("spec", pair.spec() + HandoffTool.MANY_MOVES);
    ClusterSpec spec = assertInstanceOf(SpecResult.Valid.class, read).spec();
    assertEquals(recipe.nodes(), spec.nodes());
    assertEquals(List.of("10.0.1.50"), spec.addresses().map(ip -> ip.displayName()).toList());
    assertEquals("allow: {commands: [[\"/etc/keepalived/check\"]]}\n", pair.beaconSettings());
  }
}
