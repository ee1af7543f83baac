package dev.handoff.installation.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.SimulatedCluster;
import dev.handoff.controller.memory.MemoryNotifier;
import dev.handoff.events.Alert;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the manual's filter policies and its sample subscriber with the controller's alerts. */
final class SubscribersTest {

  private final List<Alert> alerts =
      Stream.of("node-unreachable-and-back", "no-eligible-node")
          .map(scene -> (MemoryNotifier) SimulatedCluster.after(scene).ports().notifier())
          .flatMap(topic -> topic.delivered().stream())
          .map(MemoryNotifier.Message::alert)
          .toList();

  @ParameterizedTest
  @ValueSource(strings = {"docs/handbook/notifications.md", "docs/guides/hooks.md"})
  void someAlertHasEachValueOfAFilterPolicy(String page) throws IOException {
    for (String policy :
        Shipped.names("filter policy.*\\s+```json([^`]+)```", Shipped.read(page))) {
      ControllerOutput.members(policy)
          .forEach((path, value) -> {
            String attribute = path.replaceAll("^\\$or\\[\\d+]\\.|\\[\\d+]$", "");
            assertTrue(
                alerts.stream().anyMatch(alert -> value.equals(alert.attributes().get(attribute))),
                "no alert has " + attribute + " = " + value);
          });
    }
  }

  @Test
  void theAcceptanceTestTriesTheManualsFilterForPages() throws IOException {
    assertEquals(
        Shipped.names(
            "filter policy.*\\s+```json\\s+(.+)", Shipped.read("docs/handbook/notifications.md")),
        Shipped.names(
            "filter_policy += <<-EOT\\s+(.+)",
            Shipped.read("infra/terraform/acceptance/aws/alerts.tf")));
  }

  @Test
  void someAlertHasEachMemberThatTheSampleFunctionReads() throws IOException {
    String sample = Shipped.read("docs/samples/forward_alert.py");
    for (String access :
        Shipped.names("\\balert((?:\\[\"\\w+\"]|\\.get\\(\"\\w+\".*?\\))+)", sample)) {
      String member =
          Shipped.find("[\\[(]\"(\\w+)", access).stream()
              .map(key -> key.group(1))
              .collect(Collectors.joining("."));
      assertTrue(
          alerts.stream()
              .flatMap(alert -> ControllerOutput.members(alert.json()).keySet().stream())
              .anyMatch(path -> path.equals(member) || path.startsWith(member + ".")),
          "no alert has " + member);
    }
  }
}
