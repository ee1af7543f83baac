package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.operation.ApplyPreview;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The preview of a spec is compared with what the controller and the beacons then really do. */
class ApplyPreviewTest extends ScriptedCluster {
  private static final String SPEC =
      """
      cluster: c
      heartbeat: {interval: 2s, timeout: 15s}
      nodes: {a: {}, b: {}}
      groups:
        db: {resources: {sql: {type: systemd, unit: sql}}}
        web:
          resources:
            httpd: {type: process, command: [/bin/httpd]}
            cron: {type: systemd, unit: cron}
      constraints:
        - {type: location, group: web, node: a, score: 100}
        - {type: location, group: db, node: a, score: 100}
        - {type: order, first: db, then: web}
      """;

  private final Set<String> stopped = new TreeSet<>();

  static Stream<Arguments> changes() {
    return Stream.of(
        Arguments.of("interval: 2s", "interval: 3s", "heartbeat changed", "", ""),
        Arguments.of(
            "unit: cron",
            "unit: cron, start-timeout: 9s",
            "group web changed (cron changed (start-timeout))",
            "",
            ""),
        Arguments.of(
            "/bin/httpd",
            "/bin/apache",
            "group web changed (httpd changed (what it runs))",
            "httpd RESTARTS on a; cron RESTARTS on a",
            "cron httpd"),
        Arguments.of(
            "cron: {type: systemd, unit: cron}",
            "",
            "group web changed (cron removed)",
            "cron STOPS on a",
            "cron"),
        Arguments.of(
            "unit: cron}",
            "unit: cron}\n      mail: {type: systemd, unit: mail}",
            "group web changed (mail added)",
            "mail starts on a",
            ""),
        Arguments.of(
            "      cron:",
            "      mail: {type: systemd, unit: mail}\n      cron:",
            "group web changed (mail added)",
            "mail starts on a; cron RESTARTS on a",
            "cron"),
        Arguments.of(
            "sql}}}\n  web:\n    resources:\n      httpd: {type: process, command: [/bin/httpd]}",
            "sql}, httpd: {type: process, command: [/bin/httpd]}}}\n  web:\n    resources:",
            "group db changed (httpd added), group web changed (httpd removed)",
            "httpd starts on a; httpd STOPS on a; this takes two steps, and costs one restart: httpd is added once a has stopped what is dropped",
            "httpd"),
        Arguments.of(
            "unit: cron",
            "unit: cron, target-role: stopped",
            "group web changed (options of a resource)",
            "cron STOPS on a",
            "cron"),
        Arguments.of(
            "group: web, node: a, score: 100",
            "group: web, node: a, score: -INFINITY",
            "constraints changed",
            "web MOVES from a to b",
            "cron httpd"),
        Arguments.of(
            "group: db, node: a, score: 100",
            "group: db, node: a, score: -INFINITY",
            "constraints changed",
            "db MOVES from a to b; web RESTARTS on a, because it is ordered after db",
            "cron httpd sql"));
  }

  @ParameterizedTest
  @MethodSource("changes")
  void namesWhatIsThenStopped(
      String before, String after, String change, String effects, String stops) {
    start(SPEC);
    String next = SPEC.replace(before, after);

    ApplyPreview preview = preview(next);
    apply(next);
    pass(Duration.ofMinutes(2));

    assertEquals(change, String.join(", ", preview.changes()));
    assertEquals(effects, String.join("; ", preview.effects()));
    assertEquals(stops, String.join(" ", stopped));
    assertEquals(!stopped.isEmpty(), preview.interrupts());
  }

  @Test
  void saysThatAServiceRemovedInMaintenanceKeepsRunning() {
    start(SPEC);
    maintenance(true);
    String next = SPEC.replace("cron: {type: systemd, unit: cron}", "");

    ApplyPreview preview = preview(next);
    apply(next);
    pass(Duration.ofMinutes(1));
    maintenance(false);

    assertEquals(List.of("a"), running("cron"));
    assertEquals(
        List.of("cron is not stopped, because it is removed during maintenance"),
        preview.effects());
  }

  @Test
  void asksBeforeAnAddressJoinsAGroupOnAnotherNode() {
    String spec =
        """
        cluster: c
        nodes: {a: {interface: eni-a}, b: {interface: eni-b}}
        groups:
          db: {resources: {%s sql: {type: systemd, unit: sql}}}
          web: {resources: {%s httpd: {type: systemd, unit: httpd}}}
        constraints:
          - {type: location, group: db, node: b, score: 100}
          - {type: location, group: web, node: a, score: 100}
        """;
    String address = "ip: {type: elastic-ip, allocation: eipalloc-1},";
    start(spec.formatted(address, ""));

    ApplyPreview preview = preview(spec.formatted("", address));

    assertEquals(List.of("eipalloc-1 MOVES from b to a"), preview.effects());
    assertTrue(preview.interrupts());
  }

  @Test
  void namesTheRefusalOfTheController() {
    start(SPEC);

    String refusal = preview(SPEC.replace("a: {}, ", "").replace("node: a", "node: b")).refusal();

    assertTrue(String.valueOf(refusal).contains("handoff standby a"), refusal);
  }

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.ServiceChanged changed && !changed.running()) {
      stopped.add(changed.service());
    }
  }
}
