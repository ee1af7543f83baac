package dev.handoff.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.cli.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

final class CostCommandTest {

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @Test
  void printsLineItemsAndTotal() {
    assertEquals(ExitCode.DONE, run("cost", "--nodes", "2", "--beat", "2s"), err::toString);

    String reported = out.toString();
    assertTrue(reported.contains("nodes 2, a beat every 2s"), reported);
    assertTrue(reported.contains("found in 2026-11"), reported);
    assertTrue(
        reported.contains(
            "    1.64  beats: an item below 1 KB each: 2,628,000 write units, 0.625 a"),
        reported);
    assertTrue(
        reported.contains("of peers' beats: 2,628,000 read units, 0.125 a million"), reported);
    assertTrue(reported.contains("USD a month"), reported);
  }

  @Test
  void usesOraclePrices() {
    assertEquals(ExitCode.DONE, run("cost", "--cloud", "oci"), err::toString);

    String reported = out.toString();
    assertTrue(reported.contains("list prices of Oracle Cloud found in 2026-11"), reported);
    assertTrue(reported.contains("    0.89  node reads of orders: 2,628,000 requests,"), reported);
    assertTrue(reported.contains("Oracle gives every tenancy"), reported);
  }

  @Test
  void clusterMetricsCostExtra() {
    assertEquals(ExitCode.DONE, run("cost", "--metrics"), err::toString);

    String reported = out.toString();
    assertTrue(
        reported.contains("    1.80  metrics of the cluster, at most: 6 custom metrics"), reported);
  }

  @Test
  void omitsClusterMetricsByDefault() {
    assertEquals(ExitCode.DONE, run("cost"), err::toString);

    assertFalse(out.toString().contains("metrics of the cluster"), out::toString);
  }

  @Test
  void lastJsonLineIsTheTotal() {
    assertEquals(ExitCode.DONE, run("cost", "--json"), err::toString);

    List<JsonObject> lines =
        out.toString().lines().map(line -> JsonParser.parseString(line).getAsJsonObject()).toList();
    double sum =
        lines.stream()
            .filter(line -> line.get("event").getAsString().equals("cost"))
            .mapToDouble(line -> line.get("usd").getAsDouble())
            .sum();
    assertEquals("result", lines.getLast().get("event").getAsString());
    assertEquals(sum, lines.getLast().get("usd").getAsDouble(), 1e-9);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--nodes 0",
        "--nodes 1001",
        "--beat 2",
        "--beat 1ms",
        "--nodes two",
        "--cloud moon",
        "--link --nodes 1",
        "--link --nodes 17",
        "--cloud oci --dashboard",
        "--cloud oci --metrics"
      })
  void rejectsInvalidOptions(String options) {
    assertEquals(ExitCode.BAD_INPUT, run(("cost " + options).split(" ", -1)));
  }

  private int run(String... args) {
    CommandLine line = Handoff.commandLine(Map.of());
    line.setOut(new PrintWriter(out, true));
    line.setErr(new PrintWriter(err, true));
    return line.execute(args);
  }
}
