package dev.handoff.tools.chaos.switchover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.simulation.chaos.TableRow;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The switchovers of {@code handoff chaos table} that the tests play. */
final class SwitchoverTableTest {

  /** A prime, so that the sample meets different triggers and faults. */
  private static final int STRIDE = 43;

  @ParameterizedTest
  @CsvSource({"HAPROXY, haproxy", "NGINX, nginx"})
  void aSpecHasTheGroupAndTheTimingsOfItsRecipe(RecipeSpec spec, String folder) throws IOException {
    String yaml = Files.readString(Path.of("../../infra/examples", folder, "cluster.yaml"));
    SpecResult read = SpecReader.read(folder, yaml.replace("eipalloc-0ccc", "eipalloc-1"));
    ClusterSpec recipe = assertInstanceOf(SpecResult.Valid.class, read).spec();

    ClusterSpec played = spec.read(Provider.AWS, RecipeSpec.Preference.NONE);

    assertEquals(recipe.groups(), played.groups());
    assertEquals(recipe.beat(), played.beat());
    assertEquals(recipe.limits(), played.limits());
  }

  @Test
  void aMoveIntoAClosedPortIsRolledBack() {
    assertEndsWell("switchover/nginx/move/closed-port/was-backup", Provider.AWS);
  }

  @Test
  void aFirstFailbackAvoidsAClosedPort() {
    assertEndsWell("switchover/haproxy/failback/closed-port/never-backup", Provider.OCI);
  }

  @ParameterizedTest
  @CsvSource({"haproxy/move-away/none/both-ways, AWS", "nginx/move/exits/between-nodes, OCI"})
  void aMoveAwayFromASickOwnerEndsWell(String row, Provider provider) {
    assertEndWell(TableRow.matching(SickOwner.all(), "switchover/sick-owner/" + row), provider);
  }

  /** Each cloud gets other rows. */
  @Slow
  @ParameterizedTest
  @EnumSource
  void aSampleOfTheRowsEndsWell(Provider provider) {
    List<Switchover> all = Switchover.all(provider);
    assertEndWell(
        IntStream.iterate(provider == Provider.AWS ? 3 : 20, i -> i < all.size(), i -> i + STRIDE)
            .mapToObj(all::get)
            .toList(),
        provider);
  }

  private static void assertEndsWell(String name, Provider provider) {
    assertEndWell(TableRow.matching(Switchover.all(provider), name), provider);
  }

  private static void assertEndWell(List<? extends TableRow> rows, Provider provider) {
    assertFalse(rows.isEmpty());
    assertEquals(
        List.of(),
        TableRow.playAll(rows, provider, Runtime.getRuntime().availableProcessors(), false)
            .filter(played -> !played.violations().isEmpty())
            .map(played -> played.story().name() + ": " + played.violations())
            .toList());
  }
}
