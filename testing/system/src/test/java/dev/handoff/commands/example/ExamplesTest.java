package dev.handoff.commands.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import dev.handoff.testing.Golden;
import dev.handoff.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the five example systems with {@code handoff lab --scenario}, two at a time, each in its own
 * process. Compares the output with the {@code status.txt} next to each scenario. {@code
 * -Dhandoff.golden=write} regenerates these files.
 */
@Slow
final class ExamplesTest {

  private static final Path EXAMPLES = Path.of("..", "..", "infra", "examples");
  private static final Golden GOLDEN = Golden.ofProperty("handoff.golden", ExamplesTest.class);

  private static final int AT_ONCE = 2;

  @TempDir private static Path homes = Path.of("");
  private static final ExecutorService STAGES = Executors.newFixedThreadPool(AT_ONCE);
  private static final Map<String, Future<Play>> PLAYS = new LinkedHashMap<>();

  /** Lists the examples, slowest first. */
  static List<String> names() {
    return List.of("vip-apache-ping", "vip-haproxy", "oci-private-ip", "eip-apache", "route-vip");
  }

  @BeforeAll
  static void playAll() throws IOException {
    for (String name : names()) {
      Path home = Files.createDirectory(homes.resolve(name));
      PLAYS.put(name, STAGES.submit(() -> Play.of(scenario(name), home)));
    }
  }

  @AfterAll
  static void end() {
    STAGES.close();
  }

  @ParameterizedTest
  @MethodSource("names")
  void passesAndMatchesGoldenFile(String name)
      throws InterruptedException, ExecutionException, IOException {
    Play advance = Objects.requireNonNull(PLAYS.get(name)).get();

    if (!advance.cameTrue()) {
      fail(advance.failure());
    }
    assertEquals(List.of(), advance.processesLeft());
    GOLDEN.check(scenario(name).resolveSibling("status.txt"), advance.transcript());
  }

  private static Path scenario(String name) {
    return EXAMPLES.resolve(name).resolve("scenario.yaml");
  }
}
