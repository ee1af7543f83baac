package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.Slow;
import dev.handoff.ui.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests unattended failures with real processes. The service recovers, or an alert is sent. */
@Slow
final class UnattendedFailuresTest {

  @TempDir private Path directory = Path.of("");

  @Test
  void groupAtMoveLimitStillFailsOver() throws IOException {
    advance(
        "limits: {max-moves: 1, failback-delay: 0s}",
        "",
        """
        - stop-node: {node: a}
        - expect: {group: web, node: b, state: active, within: 60s}
        - start-node: {node: a}
        - expect: {alert: move limit, contains: fails over, within: 60s}
        - stop-node: {node: b}
        - expect: {group: web, node: a, state: active, within: 60s}
        """);
  }

  @Test
  void standbyFailsAndTheOwnerServesOnWhileTheCloudIsSilent() throws IOException {
    LabRun run = play("", "", "- cloud: silent\n- run: standby a\n");

    run.assertExitCode(ExitCode.FAILED);
    assertTrue(
        run.reported().replaceAll("\\s+", " ").contains("a still serves web"), run::reported);
  }

  @Test
  void groupReturnsAfterASharedDependencyDoes() throws IOException {
    advance(
        "defaults: {failure-timeout: 15s}",
        "",
        """
        - fail: {node: b, resource: app, with: 503}
        - fail: {node: a, resource: app, with: 503}
        - expect: {alert: web, contains: a shared dependency, within: 90s}
        - heal: {node: a, resource: app}
        - heal: {node: b, resource: app}
        - expect: {group: web, state: active, within: 90s}
        """);
  }

  @Test
  void shortFailureOfTheHealthPageIsTolerated() throws IOException {
    advance(
        "",
        ", fall: 10",
        """
        - fail: {node: a, resource: app, with: 503}
        - wait: 1500ms
        - heal: {node: a, resource: app}
        - wait: 2s
        - expect: {resource: app, node: a, fail-count: 0}
        """);
  }

  @Test
  void failureInMaintenanceIsReportedAndFixedAtItsEnd() throws IOException {
    advance(
        "",
        "",
        """
        - run: maintenance on --lifetime 10s
        - kill: {node: a, resource: app}
        - expect: {alert: app is down, contains: maintenance is on, within: 30s}
        - expect: {resource: app, node: a, state: running, within: 60s}
        """);
  }

  private void advance(String settings, String monitor, String steps) throws IOException {
    play(settings, monitor, steps).assertExitCode(ExitCode.DONE);
  }

  private LabRun play(String settings, String monitor, String steps) throws IOException {
    Files.writeString(
        directory.resolve("cluster.yaml"),
        """
        cluster: night
        heartbeat: {interval: 500ms, timeout: 4s}
        %s
        nodes:
          a: {instance: i-0aaaaaaaaaaaaaaaa, interface: eni-0aaaaaaaaaaaaaaaa}
          b: {instance: i-0bbbbbbbbbbbbbbbb, interface: eni-0bbbbbbbbbbbbbbbb}
        groups:
          web:
            resources:
              ip: {type: elastic-ip, allocation: eipalloc-0cccccccccccccccc}
              app:
                type: process
                command: [handoff-demo-server]
                port: 8080
                start-timeout: 8s
                monitor: {http: "http://127.0.0.1:8080/", interval: 1s, timeout: 5s%s}
        constraints:
          - {type: location, group: web, node: a, score: 50}
        """
            .formatted(settings, monitor));
    String start =
        """
        spec: cluster.yaml
        steps:
        - expect: {group: web, node: a, state: active, within: 90s}
        """;
    Path scenario = Files.writeString(directory.resolve("scenario.yaml"), start + steps);

    return new LabRun(directory, "lab", "--schedule", "2s", "--scenario", scenario.toString());
  }
}
