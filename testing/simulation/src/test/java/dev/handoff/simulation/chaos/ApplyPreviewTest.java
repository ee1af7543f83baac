package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.operation.ApplyPreview;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.node.Machine;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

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
        Arguments.of("interval: 2s", "interval: 3s", "heartbeat.interval: 2s -> 3s", "", ""),
        Arguments.of(
            "unit: cron",
            "unit: cron, start-timeout: 9s",
            "groups.web.resources.cron.start-timeout: 1m -> 9s",
            "",
            ""),
        Arguments.of(
            "/bin/httpd",
            "/bin/apache",
            "groups.web.resources.httpd.command: [/bin/httpd] -> [/bin/apache]",
            "httpd RESTARTS on a; cron RESTARTS on a",
            "cron httpd"),
        Arguments.of(
            "cron: {type: systemd, unit: cron}",
            "",
            "groups.web.resources.cron removed",
            "cron STOPS on a",
            "cron"),
        Arguments.of(
            "unit: cron}",
            "unit: cron}\n      mail: {type: systemd, unit: mail}",
            "groups.web.resources.mail added",
            "mail starts on a",
            ""),
        Arguments.of(
            "      cron:",
            "      mail: {type: systemd, unit: mail}\n      cron:",
            "groups.web.resources.mail added",
            "mail starts on a; cron RESTARTS on a",
            "cron"),
        Arguments.of(
            "sql}}}\n  web:\n    resources:\n      httpd: {type: process, command: [/bin/httpd]}",
            "sql}, httpd: {type: process, command: [/bin/httpd]}}}\n  web:\n    resources:",
            "groups.db.resources.httpd added, groups.web.resources.httpd removed",
            "httpd starts on a; httpd STOPS on a; this takes two steps, and costs one restart: httpd is added once a has stopped what is dropped",
            "httpd"),
        Arguments.of(
            "unit: cron",
            "unit: cron, target-role: stopped",
            "groups.web.resources.cron.target-role: started -> stopped",
            "cron STOPS on a",
            "cron"),
        Arguments.of(
            "group: web, node: a, score: 100",
            "group: web, node: a, score: -INFINITY",
            "constraints[web on a].score: 100 -> -INFINITY",
            "web MOVES from a to b",
            "cron httpd"),
        Arguments.of(
            "group: db, node: a, score: 100",
            "group: db, node: a, score: -INFINITY",
            "constraints[db on a].score: 100 -> -INFINITY",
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

  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void asksBeforeALiveAddressJoinsANewGroup(String preferred) {
    String address = "ip: {type: elastic-ip, allocation: eipalloc-1}";
    String spec =
        """
        cluster: c
        nodes: {a: {interface: eni-a}, b: {interface: eni-b}}
        groups:
          web: {resources: {%s httpd: {type: systemd, unit: httpd}}}
        """;
    start(spec.formatted(address + ","));

    ApplyPreview preview =
        preview(
            spec.formatted("")
                + """
                  extra: {resources: {%s}}
                constraints: [{type: location, group: extra, node: %s, score: 500}]
                """
                    .formatted(address, preferred));

    assertEquals("eipalloc-1 may MOVE from a, because it joins extra", preview.effects().getLast());
    assertTrue(preview.interrupts());
  }

  static Stream<Arguments> unmanagedSpecs() {
    return Stream.of(
        Arguments.of("type: process,", "type: process, managed: false,"),
        Arguments.of("unit: cron", "unit: cron, managed: false"),
        Arguments.of("  web:\n", "  web:\n    managed: false\n"));
  }

  @ParameterizedTest
  @MethodSource("unmanagedSpecs")
  void asksBeforeARestartThatAnEarlierEditHasDeferred(String managed, String unmanaged) {
    start(SPEC);
    String edited = SPEC.replace("/bin/httpd", "/bin/apache");
    applyAndSettle(edited.replace(managed, unmanaged));
    assertEquals(Set.of(), stopped);

    ApplyPreview preview = preview(edited);
    applyAndSettle(edited);

    assertEquals(Set.of("cron", "httpd"), stopped);
    assertEquals(
        List.of(
            "httpd may RESTART on a, if an earlier edit of httpd has not taken effect yet",
            "cron may RESTART on a, if an earlier edit of httpd has not taken effect yet"),
        preview.effects());
    assertTrue(preview.interrupts());
  }

  @ParameterizedTest
  @MethodSource("unmanagedSpecs")
  void asksNothingIfNoRestartWasDeferred(String managed, String unmanaged) {
    start(SPEC);
    applyAndSettle(SPEC.replace(managed, unmanaged));

    ApplyPreview preview = preview(SPEC);
    applyAndSettle(SPEC);

    assertEquals(Set.of(), stopped);
    assertEquals(List.of(), preview.effects());
  }

  @ParameterizedTest
  @MethodSource("unmanagedSpecs")
  void asksNothingWhileARestartStaysDeferred(String managed, String unmanaged) {
    start(SPEC);
    String edited = SPEC.replace("/bin/httpd", "/bin/apache").replace(managed, unmanaged);
    applyAndSettle(edited);

    assertEquals(List.of(), preview(edited.replace("interval: 2s", "interval: 3s")).effects());
  }

  @Test
  void asksAboutAServiceThatCannotBeCheckedOnlyIfItMayHaveBeenEdited() {
    String unmanaged = SPEC.replace("  web:\n", "  web:\n    managed: false\n");
    ClusterSpec first = boot(unmanaged);
    Machine owner = Objects.requireNonNull(machines.get("a"));
    first.group("web").orElseThrow().services().forEach(owner::runsAlready);
    apply(first);
    begin("a", FaultKind.CHECK_UNKNOWN, 1);
    pass(Duration.ofMinutes(2));

    assertFalse(preview(SPEC).interrupts());

    applyAndSettle(unmanaged.replace("interval: 2s", "interval: 3s"));

    assertTrue(preview(SPEC).interrupts());
  }

  @Test
  void asksBeforeADeferredRestartInAGroupThatWasNeverManaged() {
    String unmanaged = SPEC.replace("  web:\n", "  web:\n    managed: false\n");
    ClusterSpec first = boot(unmanaged);
    Machine owner = Objects.requireNonNull(machines.get("a"));
    first.group("web").orElseThrow().services().forEach(owner::runsAlready);
    apply(first);
    pass(Duration.ofMinutes(2));
    assertFalse(preview(SPEC).interrupts());
    applyAndSettle(unmanaged.replace("unit: cron", "unit: anacron"));

    ApplyPreview preview = preview(SPEC.replace("unit: cron", "unit: anacron"));

    assertEquals(
        "cron may RESTART on a, if an earlier edit of cron has not taken effect yet",
        preview.effects().getLast());
  }

  @ParameterizedTest
  @CsvSource({
    "stop, ignore, none, ignore, fencing",
    "none, stop, none, ignore, self-fencing",
    "stop, reboot, none, ignore, fencing self-fencing",
    "stop, ignore, none, stop, fencing",
    "stop, stop, stop, reboot, ''",
    "none, ignore, stop, stop, ''"
  })
  void asksBeforeAProtectionEndsEvenInMaintenance(
      String fence, String action, String nextFence, String nextAction, String ended) {
    String spec =
        """
        cluster: c
        heartbeat: {interval: 2s, timeout: 40s}
        fence: %s
        self-fencing: {after: 6s, do: %s}
        nodes: {a: {instance: i-1}, b: {instance: i-2}}
        groups: {web: {resources: {httpd: {type: systemd, unit: httpd}}}}
        """;
    start(spec.formatted(fence, action));
    maintenance(true);

    ApplyPreview preview = preview(spec.formatted(nextFence, nextAction));

    assertEquals(
        ended,
        String.join(
            " ", preview.effects().stream().map(line -> line.replaceAll(" ENDS.*", "")).toList()));
    assertEquals(!ended.isEmpty(), preview.needsConsent());
  }

  private void applyAndSettle(String yaml) {
    apply(yaml);
    pass(Duration.ofMinutes(2));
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
