package dev.handoff.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.simulation.chaos.SettingsKind;
import dev.handoff.ui.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class ChaosCommandTest {

  private final StringWriter err = new StringWriter();
  private int exitCode;

  @Test
  void printsFaultsAndHandoversByKindOfSettings() {
    long seed = seedWith(SettingsKind.DEFAULTS);

    String output = run("--seed", Long.toString(seed), "--seeds", "1");

    assertEquals(ExitCode.DONE, exitCode, output);
    assertTrue(output.matches("(?s).*\n  defaults +\\d+ +\\d+  two nodes.*"), output);
    assertTrue(output.contains("violations  0"), output);
  }

  @Test
  void aBudgetOfTimeTakesFreshSeedsAndNamesTheFirst() {
    // A fresh seed may find a violation, so only the beginning of each run is looked at.
    assertNotEquals(firstLine("--minutes", "1"), firstLine("--minutes", "1"));
    assertTrue(firstLine("--minutes", "1").matches("first seed  \\d+"));
  }

  @Test
  void endsWhenItsTimeIsUpAndRunsOnlyTheChosenSettings() {
    List<String> lines =
        run("--minutes=0.00001", "--seed=1", "--settings=defaults", "--jobs=1", "--json")
            .lines()
            .toList();

    JsonObject result = JsonParser.parseString(lines.getLast()).getAsJsonObject();
    assertEquals(
        1, JsonParser.parseString(lines.getFirst()).getAsJsonObject().get("seed").getAsInt());
    assertEquals(1, result.get("worlds").getAsInt());
    assertEquals(Set.of("defaults"), result.getAsJsonObject("settings").keySet());
  }

  @Test
  void rejectsSeedsOfWhichNoneHasTheChosenSettings() {
    run("--seeds", "1", "--seed", Long.toString(seedWith(SettingsKind.INIT)), "--settings", "slow");

    assertEquals(ExitCode.BAD_INPUT, exitCode);
    assertTrue(err.toString().contains("none of these seeds matches"), err.toString());
  }

  @Test
  void theTableOfPastsPrintsTheSecondsThatClientsLost() {
    String output = run("table", "past/proxy/none/power");

    assertTrue(output.matches("(?s).*past/proxy/none +power +(\\d+)\\Rsum: \\1 s.*"), output);
  }

  @Test
  void oneStoryOfTheTableIsPrintedWithItsTimeline() {
    String output = run("table", "haproxy/owner-loses-power/then/cleanup");

    assertEquals(ExitCode.DONE, exitCode, output);
    assertTrue(output.contains("node-b: loses power"), output);
    assertTrue(output.matches("(?s).*\nhaproxy +1 +0 .*"), output);
  }

  @ParameterizedTest
  @CsvSource({
    "--json, either --minutes or --seeds",
    "--minutes 1 --seeds 1, either --minutes or --seeds",
    "--minutes 0, more than 0",
    "--seeds 0, at least 1",
    "table haproxy/flood, no story is named",
    "table --jobs 0, at least 1",
    "--minutes 1 --pools --cloud oci, --pools needs",
    "--minutes 1 --pools --settings init, --pools needs"
  })
  void rejectsWrongOptions(String options, String message) {
    run(options.split(" ", -1));

    assertEquals(ExitCode.BAD_INPUT, exitCode);
    assertTrue(err.toString().contains(message), err.toString());
  }

  private static long seedWith(SettingsKind settings) {
    return LongStream.range(1, 100).filter(s -> SettingsKind.of(s) == settings).min().orElseThrow();
  }

  /** Ends the command by an exception as soon as it prints, which is before it simulates. */
  private String firstLine(String... args) {
    StringWriter first =
        new StringWriter() {
          @Override
          public void flush() {
            if (toString().endsWith("\n")) {
              throw new IllegalStateException("enough");
            }
          }
        };
    run(first, args);
    return first.toString().strip();
  }

  private String run(String... args) {
    return run(new StringWriter(), args);
  }

  private String run(StringWriter out, String... args) {
    CommandLine line = Tools.commandLine(System.getenv());
    line.setOut(new PrintWriter(out, true));
    line.setErr(new PrintWriter(err, true));
    String[] all = Arrays.copyOf(new String[] {"chaos"}, args.length + 1);
    System.arraycopy(args, 0, all, 1, args.length);
    exitCode = line.execute(all);
    return out.toString();
  }
}
