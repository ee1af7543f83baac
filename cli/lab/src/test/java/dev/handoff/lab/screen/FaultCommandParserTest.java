package dev.handoff.lab.screen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.cloud.CloudApi;
import dev.handoff.lab.net.LabLink;
import dev.handoff.lab.scenario.ScenarioStep;
import dev.handoff.lab.screen.FaultCommandParser.InvalidCommandException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

final class FaultCommandParserTest {

  private static final String SPEC =
      """
      cluster: web
      nodes: {node-a: {}, node-b: {}}
      groups:
        front:
          resources:
            httpd: {type: process, command: [handoff-demo-server]}
        back:
          resources:
            db: {type: systemd, unit: db}
      """;

  private final FaultCommandParser lines =
      new FaultCommandParser(
          spec(), group -> group.equals("front") ? Optional.of("node-b") : Optional.empty());

  static Stream<Arguments> actions() {
    return Stream.of(
        Arguments.of("kill httpd", new ScenarioStep.Kill("node-b", "httpd")),
        Arguments.of("kill httpd node-a", new ScenarioStep.Kill("node-a", "httpd")),
        Arguments.of("kill node-a", new ScenarioStep.StopNode("node-a")),
        Arguments.of("start node-a", new ScenarioStep.StartNode("node-a")),
        Arguments.of("hang httpd", new ScenarioStep.Hang("node-b", "httpd")),
        Arguments.of("resume httpd", new ScenarioStep.Resume("node-b", "httpd")),
        Arguments.of("fail httpd", new ScenarioStep.Fail("node-b", "httpd", 503)),
        Arguments.of("heal httpd", new ScenarioStep.Heal("node-b", "httpd")),
        Arguments.of("freeze node-a", new ScenarioStep.FreezeNode("node-a")),
        Arguments.of("thaw node-a", new ScenarioStep.ThawNode("node-a")),
        Arguments.of("cut node-a", new ScenarioStep.Cut("node-a", LabLink.STORE)),
        Arguments.of("cloud slow", new ScenarioStep.Cloud(CloudApi.Condition.SLOW)),
        Arguments.of("jam node-a", new ScenarioStep.Jam("node-a")),
        Arguments.of(
            "delay node-a 300ms", new ScenarioStep.Delay("node-a", Duration.ofMillis(300))),
        Arguments.of("cut node-a peers", new ScenarioStep.Cut("node-a", LabLink.PEERS)),
        Arguments.of("cut node-a clients", new ScenarioStep.Cut("node-a", LabLink.CLIENTS)),
        Arguments.of("join node-a", new ScenarioStep.Join("node-a", LabLink.STORE)));
  }

  @ParameterizedTest
  @MethodSource("actions")
  void parsesFaultCommands(String line, ScenarioStep.Action expected)
      throws InvalidCommandException {
    assertEquals(expected, lines.parseAction(List.of(line.split(" ", -1))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "kill | kill what? a service (httpd, db) or a node (node-a, node-b)",
        "kill htpd | did you mean 'httpd'?",
        "freeze httpd | unknown node httpd; a node: node-a, node-b",
        "kill db | db runs nowhere; name the node: node-a, node-b",
        "cut node-a moon | a node can be cut from store, peers",
      })
  void saysWhatCouldBeMeant(String line, String hint) {
    InvalidCommandException no =
        assertThrows(
            InvalidCommandException.class, () -> lines.parseAction(List.of(line.split(" ", -1))));
    assertTrue(String.valueOf(no.getMessage()).contains(hint), no.getMessage());
  }

  @Test
  void parsesPrintedSteps() throws FaultCommandParser.InvalidCommandException {
    for (ScenarioStep.Action action :
        List.of(
            new ScenarioStep.StopNode("node-b"),
            new ScenarioStep.ShutDownNode("node-a"),
            new ScenarioStep.Kill("node-a", "httpd"),
            new ScenarioStep.Fail("node-a", "httpd", 500),
            new ScenarioStep.Cut("node-a", LabLink.GATEWAY),
            new ScenarioStep.Join("node-a", LabLink.STORE))) {
      assertEquals(List.of(action), lines.parseActions(List.of(action.describe().split(" ", -1))));
    }
  }

  @Test
  void joinUndoesEveryCut() throws FaultCommandParser.InvalidCommandException {
    assertEquals(
        Stream.of(LabLink.values()).map(from -> new ScenarioStep.Join("node-a", from)).toList(),
        lines.parseActions(List.of("join", "node-a")));
  }

  private static ClusterSpec spec() {
    return switch (SpecReader.read("test", SPEC)) {
      case SpecResult.Valid valid -> valid.spec();
      case SpecResult.Invalid invalid -> throw new AssertionError(invalid.toString());
    };
  }
}
