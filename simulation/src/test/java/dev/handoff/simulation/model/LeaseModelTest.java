package dev.handoff.simulation.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks every state of the model of guarantee 4 with spin. The model explains itself. */
@Requires({Tool.SPIN, Tool.GCC})
class LeaseModelTest {

  private static final Path MODEL = Path.of("src/test/spin/lease.pml");

  /** The link makes the search longer, so only the mistakes that need it have it. */
  private static final List<String> MISTAKES =
      List.of(
          "WRONG_RESTART",
          "WRONG_EXTENDED_STOP",
          "WRONG_NEWEST_TIMING",
          "WRONG_PLAN_NOT_SAVED",
          "WRONG_COUNT_FROM_REPLY",
          "WRONG_ORDER_STAYS",
          "WRONG_NO_RELEASE LINK",
          "WRONG_NO_HOLD LINK",
          "WRONG_LONGER_AT_ONCE LINK",
          "WRONG_TRUST_ANNOUNCEMENT LINK");

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"LONG=3 BEATS=4", "LINK"})
  void serviceNeverRunsTwice(String switches) throws Exception {
    String report = search(switches, "-O1");

    assertTrue(report.contains("errors: 0"), report);
    assertFalse(report.contains("Search not completed") || report.contains("too small"), report);
    // A model in which the peer never takes over would pass, too. Only the ends of the endless
    // loops may be out of reach.
    assertEquals(
        List.of(),
        report
            .lines()
            .filter(line -> line.contains(", state ") && !line.contains("-end-"))
            .toList());
  }

  @ParameterizedTest
  @FieldSource("MISTAKES")
  void mistakeRunsTheServiceTwice(String switches) throws Exception {
    String report = search(switches, "-O0");

    assertTrue(report.contains("assertion violated  !(runs)"), report);
  }

  @Test
  void everyMistakeOfTheModelIsTried() throws IOException {
    Pattern mistake = Pattern.compile("WRONG_\\w+");

    assertEquals(
        mistake
            .matcher(Files.readString(MODEL))
            .results()
            .map(MatchResult::group)
            .collect(Collectors.toSet()),
        MISTAKES.stream().map(switches -> switches.split(" ", -1)[0]).collect(Collectors.toSet()));
  }

  /** Spin writes the search as a C program, pan.c. Returns what that program reports. */
  private String search(String switches, String optimization) throws Exception {
    Files.copy(MODEL, folder.resolve("lease.pml"));
    Stream<String> defines = Stream.of(switches.split(" ")).map(name -> "-D" + name);
    run(Tool.SPIN.path(), Stream.concat(defines, Stream.of("-a", "lease.pml")));
    run(Tool.GCC.path(), Stream.of(optimization, "-w", "-DSAFETY", "-DNOREDUCE", "-opan", "pan.c"));
    return run(folder.resolve("pan"), Stream.of("-w22"));
  }

  private String run(Path program, Stream<String> arguments) throws Exception {
    List<String> command = Stream.concat(Stream.of(program.toString()), arguments).toList();
    Process process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    try {
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertEquals(0, process.waitFor(), () -> command + " failed:\n" + output);
      return output;
    } finally {
      process.destroyForcibly();
    }
  }
}
