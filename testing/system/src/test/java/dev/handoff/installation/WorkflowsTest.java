package dev.handoff.installation;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.Turn;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** Checks that the workflows leave out no tests, and that a release waits for its checks. */
final class WorkflowsTest {

  @Test
  void theMatrixRunsEveryTurn() throws Exception {
    Object job = job("tests", "full");
    List<?> matrix = (List<?>) at(job, "strategy", "matrix", "turn");

    assertEquals(turns(), matrix.stream().map(turn -> "turn-" + turn).toList());
    assertRuns(job, ".ci/run ${{ matrix.turn }}");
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
    assertRuns(job("weekly", "on-demand"), ".ci/run on-demand");
  }

  @Test
  void aReleaseIsSignedOnlyAfterItsTestsAndARequiredScan() throws IOException {
    List<?> needs = (List<?>) at(job("release", "publish"), "needs");

    assertTrue(needs.containsAll(List.of("tests", "scan")), needs::toString);
    assertRuns(job("release", "scan"), ".ci/scan --required");
  }

  /** Returns the tags of all turns, in order. */
  static List<String> turns() throws IllegalAccessException {
    List<String> tags = new ArrayList<>();
    for (Field turn : Turn.class.getFields()) {
      tags.add((String) turn.get(null));
    }
    return tags.stream().sorted().toList();
  }

  private static void assertRuns(Object job, String command) {
    List<?> steps = (List<?>) at(job, "steps");
    assertTrue(
        steps.stream()
            .anyMatch(step ->
                ((Map<?, ?>) step).get("run") instanceof String run && run.endsWith(command)),
        () -> "no step runs " + command + ": " + steps);
  }

  private static Object job(String workflow, String name) throws IOException {
    return at(workflow(workflow), "jobs", name);
  }

  private static Object workflow(String name) throws IOException {
    return new Yaml()
        .load(Files.readString(Policies.root().resolve(".github/workflows/" + name + ".yaml")));
  }

  private static Object at(Object mapping, Object... keys) {
    Object value = mapping;
    for (Object key : keys) {
      value = requireNonNull(((Map<?, ?>) value).get(key), () -> "the key is missing: " + key);
    }
    return value;
  }
}
