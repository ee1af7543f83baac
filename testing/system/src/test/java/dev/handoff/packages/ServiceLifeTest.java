package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.testing.OnDemand;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs one real web server as each type of service, and interrupts each stage of its life. The
 * server's own log is the judge of how often it started, and of when it was alive.
 */
class ServiceLifeTest extends SingleNodeCase {

  private static final int SLOW_START_SECONDS = 25;
  private static final String SERVER_PATH = "/usr/local/bin/server";
  private static final String AGENT_PATH = "/usr/lib/ocf/resource.d/heartbeat/agent";

  /**
   * Logs a sign of life ten times a second. Files give the seconds that it needs before it listens,
   * and between closing its port and exiting.
   */
  private static final String SERVER =
      """
      #!/usr/bin/python3
      import os, signal, socket, threading, time

      def log(word):
          with open('/srv/life', 'a') as life:
              life.write(f'{word} {os.getpid()} {time.time_ns() // 1_000_000}\\n')

      def live():
          while True:
              log('alive')
              time.sleep(0.1)

      def take(step):
          log(step)
          with open('/srv/' + step) as seconds:
              time.sleep(float(seconds.read()))

      def leave(*_):
          signal.signal(signal.SIGTERM, signal.SIG_IGN)
          listener.close()
          take('stopping')
          os._exit(0)

      threading.Thread(target=live, daemon=True).start()
      take('starting')
      listener = socket.create_server(('127.0.0.1', 8000))
      signal.signal(signal.SIGTERM, leave)
      while True:
          with listener.accept()[0] as client:
              client.recv(4096)
              client.sendall(b'HTTP/1.0 200 OK\\r\\nContent-Length: 0\\r\\n\\r\\n')
      """;

  /**
   * The resource agent, which also provides the commands. Its start returns before the server
   * answers. Like pg_isready, {@code ask} cannot tell a stopped server from one that is busy.
   */
  private static final String AGENT =
      """
      #!/bin/sh
      runs() { pgrep -x -r D,R,S server >/dev/null; }
      case $1 in
        start) setsid -f /usr/local/bin/server; until runs; do sleep 0.1; done ;;
        stop) [ ! -e /srv/refuse ] || exit 1; pkill -x server; while runs; do sleep 0.1; done ;;
        monitor) runs || exit 7 ;;
        ask) curl -sf -m 2 http://127.0.0.1:8000/ || exit 1 ;;
      esac
      """;

  private static final String UNIT =
      """
      [Service]
      ExecStart=/usr/local/bin/server
      ExecStop=test ! -e /srv/refuse

      [Install]
      WantedBy=multi-user.target
      """;

  enum Type {
    SYSTEMD,
    PROCESS,
    COMMAND,
    OCF;

    ServiceType definition() {
      return switch (this) {
        case SYSTEMD -> new ServiceType.Systemd("server");
        case PROCESS -> new ServiceType.Supervised(List.of(SERVER_PATH), Map.of(), null);
        case COMMAND ->
            new ServiceType.Command(
                List.of(AGENT_PATH, "start"),
                List.of(AGENT_PATH, "stop"),
                List.of(AGENT_PATH, "ask"));
        case OCF -> new ServiceType.Ocf("heartbeat:agent", Map.of());
      };
    }

    /** Returns whether the beacon can end the server without the help of its stop action. */
    boolean canBeKilled() {
      return this == SYSTEMD || this == PROCESS;
    }
  }

  @BeforeAll
  void boots() throws Exception {
    install("python3-minimal");
    node.write(SERVER_PATH, SERVER);
    node.write(AGENT_PATH, AGENT);
    node.write("/etc/systemd/system/server.service", UNIT);
    node.sh("chmod +x " + SERVER_PATH + " " + AGENT_PATH + "; systemctl daemon-reload");
  }

  @BeforeEach
  void makesTheServerQuick() throws Exception {
    node.sh("cd /srv; : >life; echo 0 >starting; echo 0 >stopping");
    cloud.setPatience(Duration.ofSeconds(90));
  }

  @AfterEach
  void endsTheServer() throws Exception {
    node.sh(
        "cd /srv; rm -f refuse; echo 0 >stopping; systemctl -q disable server; pkill -9 -x server || :");
  }

  @OnDemand
  @ParameterizedTest
  @EnumSource
  void aRestartOfTheBeaconLetsASlowStartFinish(Type type) throws Exception {
    takes("starting", SLOW_START_SECONDS);
    begin(Role.ACTIVE, server(type, Service.Runs.ACTIVE));
    awaitStep("starting");

    restartBeacon();

    assertServesAfterStarts(1);
  }

  @OnDemand
  @ParameterizedTest
  @EnumSource
  void aRestartOfTheBeaconLeavesARunningServerAlone(Type type) throws Exception {
    takes("starting", SLOW_START_SECONDS);
    serve(server(type, Service.Runs.ACTIVE));

    restartBeacon();

    assertServesAfterStarts(1);
  }

  /** This is the command that needrestart runs after an update of a library. */
  @OnDemand
  @Test
  void aUnitThatIsRestartedTogetherWithTheBeaconStartsOnceMore() throws Exception {
    serve(server(Type.SYSTEMD, Service.Runs.ACTIVE));
    takes("starting", SLOW_START_SECONDS);

    node.sh("systemctl restart server handoff-beacon");

    await(Progress.STARTING);
    assertServesAfterStarts(2);
  }

  @OnDemand
  @Test
  void aUnitThatStartsAtBootIsNotInterrupted() throws Exception {
    serve(server(Type.SYSTEMD, Service.Runs.EVERYWHERE));
    takes("starting", SLOW_START_SECONDS);
    node.sh("systemctl -q enable server");

    reboot();
    order(Role.ACTIVE);

    assertServesAfterStarts(2);
  }

  @ParameterizedTest
  @EnumSource
  void aRestartOfTheBeaconWaitsForASlowStop(Type type) throws Exception {
    serve(server(type, Service.Runs.ACTIVE));
    takes("stopping", 5);
    order(Role.BACKUP);
    awaitStep("stopping");

    restartBeacon();

    await(Progress.BACKUP);
    assertNeverReportedAsStoppedWhileAlive();
  }

  /** A process has no stop action that could fail. */
  @ParameterizedTest
  @EnumSource(names = "PROCESS", mode = EnumSource.Mode.EXCLUDE)
  void aFailedStopIsNotTakenForAStop(Type type) throws Exception {
    serve(server(type, Service.Runs.ACTIVE));
    node.sh("touch /srv/refuse");

    order(Role.BACKUP);

    await(type.canBeKilled() ? Progress.BACKUP : Progress.STOP_FAILED);
    assertNeverReportedAsStoppedWhileAlive();
  }

  @ParameterizedTest
  @EnumSource
  void aHungStopIsNotTakenForAStopEvenByARestartedBeacon(Type type) throws Exception {
    serve(server(type, Service.Runs.ACTIVE));
    takes("stopping", 9999);
    Progress outcome = type.canBeKilled() ? Progress.BACKUP : Progress.STOP_FAILED;

    order(Role.BACKUP);
    await(outcome);
    restartBeacon();
    await(outcome);

    assertNeverReportedAsStoppedWhileAlive();
  }

  /** Neither the failing stop nor the monitor can prove that the server has ended meanwhile. */
  @Test
  void aCommandServiceIsStartedAgainAfterAStopWithoutProof() throws Exception {
    serve(server(Type.COMMAND, Service.Runs.ACTIVE));
    takes("stopping", 9999);
    order(Role.BACKUP);
    await(Progress.STOP_FAILED);
    node.sh("touch /srv/refuse; pkill -9 -x server");

    order(Role.ACTIVE);

    assertServesAfterStarts(2);
  }

  private static Service server(Type type, Service.Runs runs) {
    Monitor.Check check =
        type == Type.COMMAND
            ? new Monitor.Check.Own()
            : Monitor.Check.Http.ofUrl("http://127.0.0.1:8000/");
    Monitor monitor =
        Monitor.immediate(
            check, Duration.ofSeconds(1), Duration.ofSeconds(10), Monitor.OnFail.RESTART);
    return new Service(
        "server",
        type.definition(),
        List.of(monitor),
        Duration.ofMinutes(1),
        Duration.ofSeconds(8),
        runs,
        null,
        List.of());
  }

  private void takes(String step, int seconds) throws IOException {
    node.write("/srv/" + step, Integer.toString(seconds));
  }

  /** Restarts the beacon, and waits until any further heartbeat must be one of the new beacon. */
  private void restartBeacon() throws Exception {
    node.sh("systemctl restart handoff-beacon");
    Instant restarted = Instant.now();
    cloud.await("the new beacon", beat -> beat.sent().isAfter(restarted));
  }

  private void awaitStep(String step) throws Exception {
    node.await(step, () -> count(step) > 0);
  }

  private long count(String step) throws IOException {
    return readLog().stream().filter(line -> line.startsWith(step + " ")).count();
  }

  private List<String> readLog() throws IOException {
    return Files.readAllLines(node.root().resolve("srv/life"));
  }

  private void assertServesAfterStarts(int starts) throws Exception {
    await(Progress.ACTIVE);
    node.sh(AGENT_PATH + " ask");
    assertEquals(starts, count("starting"));
    assertEquals(0, failures());
    assertNeverReportedAsStoppedWhileAlive();
  }

  private void assertNeverReportedAsStoppedWhileAlive() throws Exception {
    // Wait for one more heartbeat, so that a server that is alive gives a sign after the last one.
    int seen = cloud.beats().size();
    cloud.await("another heartbeat", _ -> cloud.beats().size() > seen);
    Map<String, Instant> firstSigns = new HashMap<>();
    Map<String, Instant> lastSigns = new HashMap<>();
    for (String line : readLog()) {
      String[] fields = line.split(" ", -1);
      Instant time = Instant.ofEpochMilli(Long.parseLong(fields[2]));
      firstSigns.putIfAbsent(fields[1], time);
      lastSigns.put(fields[1], time);
    }
    assertFalse(firstSigns.isEmpty(), "the server never ran");
    for (Beat beat : cloud.beats()) {
      if (beat.resource("server").filter(report -> report.state() == State.STOPPED).isPresent()) {
        firstSigns.forEach((pid, first) ->
            assertTrue(
                beat.sent().isBefore(first) || !beat.sent().isBefore(lastSigns.get(pid)),
                () -> "process " + pid + " was alive during " + beat));
      }
    }
  }
}
