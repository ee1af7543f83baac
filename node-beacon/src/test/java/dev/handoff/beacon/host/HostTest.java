package dev.handoff.beacon.host;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.config.Allowed;
import dev.handoff.beacon.config.BeaconConfig;
import dev.handoff.beacon.config.LinkConfig;
import dev.handoff.beacon.host.exec.SupervisedPid;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.MonitorTarget;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.testing.LinuxOnly;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the task results that the loop receives. */
final class HostTest {

  /** Spec validation rejects this, so no check expects it. */
  private static final Monitor IMPOSSIBLE =
      Plans.monitor(Monitor.Check.Tcp.connectOnly("127.0.0.1", 70_000));

  @TempDir private Path folder = Path.of("");

  @Test
  void reportsResultAfterInternalError() throws Exception {
    BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    BlockingQueue<Throwable> faults = new LinkedBlockingQueue<>();
    Service service = Plans.service("port", new ServiceType.External(), IMPOSSIBLE);
    try (StateDirectory state = StateDirectory.open(folder)) {
      Host host = new Host(state, config(), events::add, faults::add);

      host.monitor(new Action.RunMonitor(7, new MonitorTarget.LocalService(service), IMPOSSIBLE));

      var monitored = assertInstanceOf(Event.Monitored.class, events.poll(1, TimeUnit.MINUTES));
      assertEquals(7, monitored.task());
      var unknown = assertInstanceOf(TaskResult.Unknown.class, monitored.outcome());
      assertTrue(unknown.detail().startsWith("internal beacon error: "), unknown::detail);
      assertInstanceOf(IllegalArgumentException.class, faults.poll(1, TimeUnit.MINUTES));
    }
  }

  /** For example, a lazily loaded class is missing. */
  @Test
  void reportsAgainIfResultDeliveryFails() throws Exception {
    BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    BlockingQueue<Throwable> faults = new LinkedBlockingQueue<>();
    AtomicBoolean failed = new AtomicBoolean();
    Monitor monitor = Plans.http(Monitor.OnFail.RESTART);
    Service service = Plans.service("port", new ServiceType.External(), monitor);
    try (StateDirectory state = StateDirectory.open(folder)) {
      Host host =
          new Host(
              state,
              config(),
              event -> {
                if (!failed.getAndSet(true)) {
                  throw new NoClassDefFoundError("javax/Missing");
                }
                events.add(event);
              },
              faults::add);

      host.monitor(new Action.RunMonitor(7, new MonitorTarget.LocalService(service), monitor));

      var monitored = assertInstanceOf(Event.Monitored.class, events.poll(1, TimeUnit.MINUTES));
      assertEquals(
          new TaskResult.Unknown(
              "internal beacon error: java.lang.NoClassDefFoundError: javax/Missing"),
          monitored.outcome());
      assertInstanceOf(NoClassDefFoundError.class, faults.poll(1, TimeUnit.MINUTES));
    }
  }

  /** The JDK throws only in a rare race with the kill, so here the delivery of the result does. */
  @Test
  void anExceptionInAKilledCheckIsNoInternalError() throws Exception {
    BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    BlockingQueue<Throwable> faults = new LinkedBlockingQueue<>();
    Event cancelled = new Event.Monitored(7, new TaskResult.Unknown("was cancelled"));
    Consumer<Event> delivery =
        event -> {
          if (!event.equals(cancelled)) {
            throw new IllegalStateException("disconnected");
          }
          events.add(event);
        };
    try (StateDirectory state = StateDirectory.open(folder);
        ServerSocket mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var check = Monitor.Check.Http.ofUrl("http://127.0.0.1:" + mute.getLocalPort() + "/");
      Duration patience = Duration.ofSeconds(30);
      Monitor monitor = Monitor.immediate(check, patience, patience, Monitor.OnFail.RESTART);
      Host host = new Host(state, config(), delivery, faults::add);
      host.monitor(
          new Action.RunMonitor(
              7,
              new MonitorTarget.LocalService(
                  Plans.service("web", new ServiceType.External(), monitor)),
              monitor));
      try (Socket request = mute.accept()) {
        var _ = request.getInputStream().read();

        host.kill(7);

        assertEquals(cancelled, events.poll(1, TimeUnit.MINUTES));
        assertEquals(List.of(), List.copyOf(faults));
      }
    }
  }

  @Test
  @LinuxOnly
  void newBeaconWaitsForTheStartActionOfTheFormerOne() throws Exception {
    BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    try (StateDirectory state = StateDirectory.open(folder)) {
      Service service = startedSlowlyByAFormerBeacon(state);
      Host host = new Host(state, config(Plans.ALLOW_ALL), events::add, _ -> {});

      host.inspect(new Action.Inspect(1, service, false));
      await().during(Duration.ofMillis(500)).until(events::isEmpty);
      Files.delete(folder.resolve("starting"));

      var inspected = assertInstanceOf(Event.Inspected.class, events.poll(1, TimeUnit.MINUTES));
      assertInstanceOf(InspectionResult.Runs.class, inspected.finding());
    }
  }

  @ParameterizedTest
  @CsvSource({"1, false, true", "7, false, false", "1, true, false"})
  @LinuxOnly
  void aStartedCommandServiceCountsAsRunningUntilItIsProvedStopped(
      int monitorCode, boolean stop, boolean runs) throws Exception {
    BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    List<String> monitor = List.of("sh", "-c", "exit " + monitorCode);
    Service service =
        Plans.service("db", new ServiceType.Command(List.of("true"), List.of("true"), monitor));
    try (StateDirectory state = StateDirectory.open(folder)) {
      Host former = new Host(state, config(Plans.ALLOW_ALL), events::add, _ -> {});
      former.start(new Action.Start(1, service));
      events.take();
      if (stop) {
        former.stop(new Action.Stop(2, service, false));
        events.take();
      }

      new Host(state, config(Plans.ALLOW_ALL), events::add, _ -> {})
          .inspect(new Action.Inspect(1, service, false));

      var inspected = assertInstanceOf(Event.Inspected.class, events.take());
      assertEquals(runs, inspected.finding() instanceof InspectionResult.Runs, inspected::toString);
    }
  }

  @Test
  @LinuxOnly
  void stopKillsTheStartActionOfTheFormerBeacon() throws Exception {
    BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    try (StateDirectory state = StateDirectory.open(folder)) {
      Service service = startedSlowlyByAFormerBeacon(state);
      SupervisedPid action = state.findStartCommandPid(service.name()).orElseThrow();
      Host host = new Host(state, config(Plans.ALLOW_ALL), events::add, _ -> {});

      host.stop(new Action.Stop(1, service, false));

      assertEquals(new Event.StopEnded(1, TaskResult.OK), events.poll(1, TimeUnit.MINUTES));
      assertFalse(action.isAlive());
    }
  }

  /** The start action lasts as long as the file {@code starting} exists. */
  private Service startedSlowlyByAFormerBeacon(StateDirectory state) throws IOException {
    Files.createFile(folder.resolve("starting"));
    String up = folder.resolve("up").toString();
    String start = "while test -e \"$0/starting\"; do sleep 0.05; done; touch \"$0/up\"";
    Service service =
        Plans.service(
            "db",
            new ServiceType.Command(
                List.of("sh", "-c", start, folder.toString()),
                List.of("rm", up),
                List.of("test", "-e", up)));
    new Host(state, config(Plans.ALLOW_ALL), _ -> {}, _ -> {}).start(new Action.Start(1, service));
    await().until(() -> state.findStartCommandPid("db").isPresent());
    return service;
  }

  @Test
  void theBackupCheckOfARunningServiceFailsIfItsStartWouldBeRefused() throws Exception {
    TaskResult result = checkRunningProcess(Allowed.NOTHING);

    String detail = assertInstanceOf(TaskResult.Failed.class, result).detail();
    assertTrue(detail.contains("does not allow [\"/bin/true\"]"), detail);
  }

  @Test
  void theBackupCheckOfARunningServicePassesWithoutACommand() throws Exception {
    assertEquals(TaskResult.OK, checkRunningProcess(Plans.ALLOW_ALL));
  }

  private TaskResult checkRunningProcess(Allowed allowed) throws Exception {
    BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    var target = new MonitorTarget.BackupCheck(Plans.process("proxy", List.of("/bin/true")));
    try (StateDirectory state = StateDirectory.open(folder)) {
      new Host(state, config(allowed), events::add, _ -> {})
          .monitor(new Action.RunMonitor(7, target, Plans.monitor(new Monitor.Check.Own())));
      return assertInstanceOf(Event.Monitored.class, events.poll(1, TimeUnit.MINUTES)).outcome();
    }
  }

  private BeaconConfig config() {
    return config(Allowed.NOTHING);
  }

  private BeaconConfig config(Allowed allowed) {
    return new BeaconConfig(
        "web",
        "a",
        null,
        null,
        folder,
        List.of(),
        null,
        allowed,
        new BeaconConfig.TransportConfig.Http(URI.create("http://127.0.0.1:1"), "token", null),
        LinkConfig.DEFAULT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tcp", "http"})
  void aCheckFromOutsideOfTheNodesOwnAddressHasNoResult(String kind) throws Exception {
    BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    try (StateDirectory state = StateDirectory.open(folder);
        ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      int port = server.getLocalPort();
      Monitor monitor =
          Plans.monitor(
              kind.equals("tcp")
                  ? Monitor.Check.Tcp.connectOnly("127.0.0.1", port)
                  : Monitor.Check.Http.ofUrl("http://127.0.0.1:" + port + "/"));
      var target = new MonitorTarget.Outside("web", "127.0.0.1", false);

      new Host(state, config(), events::add, _ -> {})
          .monitor(new Action.RunMonitor(7, target, monitor));

      var monitored = assertInstanceOf(Event.Monitored.class, events.poll(1, TimeUnit.MINUTES));
      assertEquals(
          new TaskResult.Unknown("127.0.0.1 is an address of this node"), monitored.outcome());
    }
  }
}
