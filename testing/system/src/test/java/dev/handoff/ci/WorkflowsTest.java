package dev.handoff.ci;

import static dev.handoff.ci.Workflows.at;
import static dev.handoff.ci.Workflows.commands;
import static dev.handoff.ci.Workflows.job;
import static dev.handoff.ci.Workflows.steps;
import static dev.handoff.ci.Workflows.workflow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.Shards;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the workflows leave out no tests, and that a release waits for its checks and signs
 * only what it has built.
 */
final class WorkflowsTest {

  @Test
  void everyShardHasAJob() throws IOException {
    List<String> parts = new ArrayList<>(parts("tests", "shards"));
    parts.addAll(parts("tests", "grants"));

    assertEquals(Shards.ofThisModule().names(), parts);
  }

  @Test
  void unusedGrantsAreCheckedAfterAllOtherShards() throws IOException {
    assertEquals("shards", at(job("tests", "grants"), "needs"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"release", "weekly"})
  void allRecipesRunOnBothReleasesOfDebian(String workflow) throws IOException {
    assertEquals(List.of("recipes-bookworm", "recipes-trixie"), parts(workflow, "recipes"));
  }

  @Test
  void aPushToMainRunsTheTests() throws IOException {
    // YAML 1.1 reads the key "on" as true.
    assertEquals(List.of("main"), at(workflow("tests"), true, "push", "branches"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"release", "weekly"})
  void otherWorkflowsRunTheSameTests(String workflow) throws IOException {
    assertEquals("./.github/workflows/tests.yaml", at(job(workflow, "tests"), "uses"));
  }

  @Test
  void theWeeklyRunAddsTheTestsOnDemand() throws IOException {
    assertEquals(List.of("on-demand"), parts("weekly", "on-demand"));
  }

  @Test
  void theTestsOnDemandGetTheWholeHistory() throws IOException {
    Map<?, ?> checkout = stepsUsing(job("full-level", "run"), "checkout").getFirst();

    assertEquals(
        "${{ inputs.part == 'on-demand' && '0' || '1' }}", at(checkout, "with", "fetch-depth"));
  }

  @Test
  void theWeeklyRunFollowsTheReadmeOnABareMachine() throws IOException {
    assertEquals(List.of("bare-machine"), parts("weekly", "bare-machine"));
  }

  @Test
  void theWeeklyRunTriesAllMutants() throws IOException {
    assertRuns(job("weekly", "mutants"), "-pl testing/simulation -am -DskipTests -Pmutants test");
  }

  @Test
  void aReleaseIsSignedOnlyAfterItsTestsAndARequiredScan() throws IOException {
    List<?> needs = (List<?>) at(job("release", "publish"), "needs");

    assertTrue(needs.containsAll(List.of("tests", "recipes", "scan")), needs::toString);
    assertRuns(job("release", "scan"), ".ci/scan --required");
  }

  /**
   * The download action takes an empty input for all artifacts, but refuses a lone comma. It only
   * warns if one of several IDs is missing. Without {@code merge-multiple} it adds a subfolder.
   */
  @Test
  void eachDownloadOfAReleaseNamesOneIdFromABuildingJob() throws IOException {
    List<Map<?, ?>> downloads =
        ((Map<?, ?>) at(workflow("release"), "jobs"))
            .values().stream()
                .flatMap(job -> stepsUsing(job, "download-artifact").stream())
                .toList();

    assertFalse(downloads.isEmpty());
    for (Map<?, ?> download : downloads) {
      String ids = (String) at(download, "with", "artifact-ids");
      assertTrue(ids.matches("\\$\\{\\{ needs\\.(beacon|folder)\\.outputs\\S+ }},"), ids);
      assertEquals(true, at(download, "with", "merge-multiple"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"beacon", "folder"})
  void aBuildingJobReportsTheIdOfEachArchitectureInItsOwnOutput(String name) throws IOException {
    Object job = job("release", name);
    Object upload = at(stepsUsing(job, "upload-artifact").getFirst(), "id");
    String output = "${{ runner.arch == '%s' && steps.%s.outputs.artifact-id || '' }}";

    assertEquals(
        Map.of("x64", output.formatted("X64", upload), "arm64", output.formatted("ARM64", upload)),
        at(job, "outputs"));
  }

  private static List<Map<?, ?>> stepsUsing(Object job, String action) {
    return steps(job).stream()
        .filter(step -> String.valueOf(step.get("uses")).startsWith("actions/" + action + "@"))
        .toList();
  }

  /** Returns the argument of each {@code .ci/run} that a job starts, in the order of its matrix. */
  private static List<String> parts(String workflow, String name) throws IOException {
    Map<?, ?> job = (Map<?, ?>) job(workflow, name);
    assertEquals("./.github/workflows/full-level.yaml", job.get("uses"));
    assertRuns(job("full-level", "run"), ".ci/run ${{ inputs.part }}");
    String part = (String) at(job, "with", "part");
    if (!job.containsKey("strategy")) {
      return List.of(part);
    }
    var axis = ((Map<?, ?>) at(job, "strategy", "matrix")).entrySet().iterator().next();
    return ((List<?>) axis.getValue())
        .stream()
            .map(value -> part.replace("${{ matrix." + axis.getKey() + " }}", value.toString()))
            .toList();
  }

  private static void assertRuns(Object job, String command) {
    List<String> commands = commands(job);
    assertTrue(
        commands.stream().anyMatch(run -> run.endsWith(command)),
        () -> "no step runs " + command + ": " + commands);
  }
}
