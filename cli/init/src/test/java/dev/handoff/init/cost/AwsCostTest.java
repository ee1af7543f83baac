package dev.handoff.init.cost;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.json.Json;
import dev.handoff.init.cost.Cost.Line;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class AwsCostTest {

  private static final double CENT = 0.005;

  private static Line line(Cost cost, String start) {
    return cost.lines().stream().filter(l -> l.what().startsWith(start)).findFirst().orElseThrow();
  }

  @Test
  void twoNodesAtTwoSecondsWriteTwoAndAHalfMillionTimesAMonth() {
    Line beats = line(AwsCost.of(new Traffic(2, Duration.ofSeconds(2), false), Set.of()), "beats");

    assertEquals(2_628_000, beats.quantity(), 0.5);
    assertEquals(1.64, beats.usd(), CENT);
  }

  @ParameterizedTest
  @CsvSource({"1, false, 0", "2, false, 1", "5, false, 2", "5, true, 0"})
  void eachNodeReadsItsOrdersAndTwoPeersAtMost(int nodes, boolean link, int peers) {
    Cost cost = AwsCost.of(new Traffic(nodes, Duration.ofSeconds(2), link), Set.of());

    assertEquals(nodes * 1_314_000.0, line(cost, "node reads of orders").quantity(), 0.5);
    assertEquals(nodes * 1_314_000.0 * peers, line(cost, "node reads of peers").quantity(), 0.5);
  }

  @Test
  void defaultInstallationWithTheLinkCostsLessThanTwoDollars() {
    Cost cost = AwsCost.of(new Traffic(2, Duration.ofSeconds(2), true), Set.of());

    assertEquals(0.33, line(cost, "beats").usd(), CENT);
    assertTrue(cost.usd() < 2, cost::toString);
  }

  @Test
  void halfTheBeatsCostHalf() {
    Cost fast = AwsCost.of(new Traffic(2, Duration.ofSeconds(1), false), Set.of());
    Cost slow = AwsCost.of(new Traffic(2, Duration.ofSeconds(2), false), Set.of());

    assertEquals(line(fast, "beats").usd(), 2 * line(slow, "beats").usd(), 1e-9);
    assertEquals(line(fast, "alarms").usd(), line(slow, "alarms").usd(), 1e-9);
  }

  @Test
  void totalIsSumOfLines() {
    Cost cost = AwsCost.of(new Traffic(2, Duration.ofSeconds(2), false), Set.of());

    assertEquals(cost.lines().stream().mapToDouble(Line::usd).sum(), cost.usd(), 1e-9);
    double forFree = 4 * 0.10 + 0.30 + 43_800 * 1_000 / 1e9 * 0.50;
    assertEquals(cost.usd() - forFree, cost.usdAfterFreeTier(), 1e-9);
  }

  @Test
  void rejectsEmptyCluster() {
    assertThrows(
        IllegalArgumentException.class,
        () -> AwsCost.of(new Traffic(0, Duration.ofSeconds(2), false), Set.of()));
    assertThrows(
        IllegalArgumentException.class,
        () -> AwsCost.of(new Traffic(2, Duration.ZERO, false), Set.of()));
  }

  /** The alarm and metric counts must match the template. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void countsWhatTheTemplateInstalls(boolean extras) throws Exception {
    Path template = Path.of("..", "..", "infra", "sam", "template.yaml");
    String text = Files.readString(template);
    Cost cost =
        AwsCost.of(
            new Traffic(2, Duration.ofSeconds(2), false),
            extras ? EnumSet.allOf(AwsCost.Extra.class) : Set.of());
    String installed = extras ? "" : "(?! +Condition:)";

    assertEquals(
        text.split("Type: AWS::CloudWatch::Alarm\n" + installed, -1).length - 1,
        line(cost, "alarms").quantity(),
        0.1);
    assertEquals(
        text.split("Type: AWS::Logs::MetricFilter\n" + installed, -1).length - 1,
        line(cost, "metrics").quantity(),
        0.1);
    assertEquals(
        text.split("Type: AWS::CloudWatch::Dashboard\n" + installed, -1).length - 1,
        line(cost, "dashboard").quantity(),
        0.1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"quickstart", "eip-apache", "vip-haproxy", "route-vip"})
  void recordsFitTheAssumedSize(String example) {
    Path file = Path.of("..", "..", "infra", "examples", example, "cluster.yaml");
    var spec = assertInstanceOf(SpecResult.Valid.class, SpecReader.read(file)).spec();
    ClusterRecord busy = Samples.record(spec.cluster(), 7).withSpec(spec);

    int bytes = Json.write(busy).getBytes(StandardCharsets.UTF_8).length;

    int assumed = AwsCost.recordKilobytes(spec.nodes().size()) * 1024;
    assertTrue(bytes <= assumed, () -> example + ": " + bytes + " bytes, assumed " + assumed);
  }
}
