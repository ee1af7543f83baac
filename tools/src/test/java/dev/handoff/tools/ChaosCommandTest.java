package dev.handoff.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.cli.ExitCode;
import dev.handoff.simulation.chaos.ScenarioGenerator;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class ChaosCommandTest {

  private final StringWriter err = new StringWriter();
  private int exitCode;

  @Test
  void printsHoursFailoversFaultsAndViolations() {
    String output = run("--seed", "1", "--seeds", "3");

    assertEquals(ExitCode.DONE, exitCode, output);
    for (String figure : new String[] {"simulated", "failovers", "faults", "violations  0"}) {
      assertTrue(output.contains(figure), output);
    }
  }

  @Test
  void sameSeedsGiveSameOutput() {
    assertEquals(run("--seed", "7", "--seeds", "3"), run("--seed", "7", "--seeds", "3"));
  }

  @Test
  void printsJson() {
    String last = run("--seeds", "2", "--json").lines().toList().getLast();

    JsonObject result = JsonParser.parseString(last).getAsJsonObject();
    assertEquals("result", result.get("event").getAsString());
    assertTrue(result.get("ok").getAsBoolean(), last);
    assertEquals(2, result.get("worlds").getAsInt());
  }

  @Test
  void runsOnlyCalmSeeds() {
    String output = run("--seeds", "4", "--seed", "1009", "--calm");

    assertEquals(ExitCode.DONE, exitCode, output);
    assertTrue(output.startsWith("runs        1, seeds 1009 to 1009"), output);
  }

  @Test
  void rejectsRangeWithoutCalmSeeds() {
    run("--seeds", "4", "--seed", "1010", "--calm");

    assertEquals(ExitCode.BAD_INPUT, exitCode);
    assertTrue(err.toString().contains("none of these seeds is calm"), err.toString());
  }

  @Test
  void runsOnlyDenseSeeds() {
    String output = run("--seeds", "2", "--seed", "1009", "--dense");

    assertEquals(ExitCode.DONE, exitCode, output);
    assertTrue(output.startsWith("runs        1, seeds 1010 to 1010"), output);
  }

  @Test
  void calmAndDenseAreMutuallyExclusive() {
    run("--seeds", "4", "--calm", "--dense");

    assertEquals(ExitCode.BAD_INPUT, exitCode);
    assertTrue(err.toString().contains("exclude each other"), err.toString());
  }

  @Test
  void rejectsZeroSeeds() {
    run("--seeds", "0");

    assertEquals(ExitCode.BAD_INPUT, exitCode);
    assertTrue(err.toString().contains("at least 1"), err.toString());
  }

  @Test
  void runsOnlySeedsWithLinkFaults() {
    long seed =
        LongStream.range(2, 100)
            .filter(s -> ScenarioGenerator.isDense(s) && !ScenarioGenerator.isLinked(s - 1))
            .filter(s -> ScenarioGenerator.draw(s).hasLinkFaults())
            .findFirst()
            .orElseThrow();

    String output = run("--seeds", "2", "--seed", Long.toString(seed - 1), "--link-faults");

    assertTrue(output.startsWith("runs        1, seeds %d to %d".formatted(seed, seed)), output);
  }

  @Test
  void skipsSeedsWithALink() {
    long linked = LongStream.range(1, 100).filter(ScenarioGenerator::isLinked).min().orElseThrow();

    run("--seeds", "1", "--seed", Long.toString(linked), "--no-link");

    assertEquals(ExitCode.BAD_INPUT, exitCode);
    assertTrue(err.toString().contains("none of these seeds matches"), err.toString());
  }

  @Test
  void runsOnlySeedsWithTheGivenNumberOfNodes() {
    int nodes = ScenarioGenerator.draw(1010).specs().getFirst().nodes().size();

    run("--seeds", "1", "--seed", "1010", "--nodes", Integer.toString(nodes % 5 + 1));

    assertEquals(ExitCode.BAD_INPUT, exitCode);
    assertTrue(err.toString().contains("none of these seeds matches"), err.toString());
  }

  private String run(String... args) {
    StringWriter out = new StringWriter();
    CommandLine line = Tools.commandLine(System.getenv());
    line.setOut(new PrintWriter(out, true));
    line.setErr(new PrintWriter(err, true));
    String[] all = Arrays.copyOf(new String[] {"chaos"}, args.length + 1);
    System.arraycopy(args, 0, all, 1, args.length);
    exitCode = line.execute(all);
    return out.toString();
  }
}
