package dev.handoff.beacon;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.footprint.QuietPeer;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Order;
import dev.handoff.events.Role;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import dev.handoff.testing.FreeUdpPort;
import dev.handoff.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real beacon must give up a real service that ignores SIGTERM. Each fault goes on until the
 * service has ended, so no test depends on the speed of the machine. {@code LeaseTest} checks the
 * exact times.
 */
@Slow
class LeaseEndTest {

  private static final BeatSpec TIMING =
      BeatSpec.withoutLink(Duration.ofSeconds(2), Duration.ofSeconds(15));
  private static final Duration AFTER = Duration.ofSeconds(8);
  private static final Duration PATIENCE = Duration.ofSeconds(45);

  /** The monitor's timeout of 800 ms makes 400 ms count as a pause. */
  private static final Service STUBBORN =
      Plans.process(
          "httpd",
          List.of("sh", "-c", "trap '' TERM; exec sleep 1000"),
          Plans.monitor(new Monitor.Check.Own()));

  @TempDir Path folder;

  private final List<Process> started = new ArrayList<>();
  private FakeCloud cloud;

  @BeforeEach
  void openTheStore() throws IOException {
    cloud = new FakeCloud();
  }

  @AfterEach
  void leaveNothingBehind() throws Exception {
    for (Process process : started) {
      List<ProcessHandle> children = process.descendants().toList();
      process.destroyForcibly().waitFor();
      children.forEach(ProcessHandle::destroyForcibly);
    }
    if (Files.exists(pidFile())) {
      ProcessHandle.of(servicePid()).ifPresent(ProcessHandle::destroyForcibly);
    }
    cloud.close();
  }

  @Test
  void hungServiceIsKilledAlthoughReadsOfTheOrdersTimeOut() throws Exception {
    var link = new LinkSpec(FreeUdpPort.find(), Duration.ofMillis(250), Duration.ofSeconds(10));
    plan(
        new BeatSpec(Duration.ofMillis(500), Duration.ofMinutes(2), link),
        new SelfFencing(Duration.ofMinutes(1), SelfFencing.Action.STOP));
    try (QuietPeer peer = new QuietPeer()) {
      peer.start();
      serve();
      peer.onBeat(
          Json.write(
              cloud.await(
                  "a link", beat -> beat.link() != null && beat.link().endpoint() != null)));
      until(() -> !peer.forOrders().isEmpty());
      cloud.order(
          Plans.orders(
              "boot-1",
              2,
              "1",
              List.of(Order.forWholeGroup("front", 1, Role.ACTIVE, Map.of())),
              peer.forOrders()));
      until(() -> peer.quietDatagrams() > 0);
      long service = servicePid();

      cloud.ignore("/orders"::equals);
      cloud.order(
          Plans.orders(
              "boot-1",
              3,
              "1",
              List.of(Order.forWholeGroup("front", 2, Role.BACKUP, Map.of())),
              peer.forOrders()));

      until(() -> !runs(service));
    }
  }

  @Test
  void cutOffOwnerGivesUpAlthoughItsBeaconKeepsRestarting() throws Exception {
    plan(TIMING, new SelfFencing(AFTER, SelfFencing.Action.STOP));
    serve();
    long service = servicePid();

    cloud.ignore(_ -> true);

    until(() -> {
      started.getLast().destroyForcibly().waitFor();
      int calls = cloud.ignoredCalls();
      startBeacon("boot-1");
      until(() -> cloud.ignoredCalls() > calls);
      return !runs(service);
    });
  }

  @Test
  void cutOffOwnerGivesUpAlthoughItsBeaconKeepsStalling() throws Exception {
    plan(TIMING, new SelfFencing(AFTER, SelfFencing.Action.STOP));
    Process beacon = serve();
    long service = servicePid();

    cloud.ignore(_ -> true);
    String stalls = "while kill -STOP $0; do sleep 0.9; kill -CONT $0; sleep 0.9; done";
    started.add(new ProcessBuilder("sh", "-c", stalls, Long.toString(beacon.pid())).start());

    until(() -> !runs(service));
  }

  @Test
  void serviceEndsWithoutAnyBeacon() throws Exception {
    plan(TIMING, new SelfFencing(AFTER, SelfFencing.Action.STOP));
    Process beacon = serve();
    long service = servicePid();

    beacon.destroyForcibly().waitFor();

    until(() -> !runs(service));
  }

  @Test
  void serviceOutlivesTheLeaseOfABeaconThatWasReplaced() throws Exception {
    plan(TIMING, new SelfFencing(AFTER, SelfFencing.Action.STOP));
    Process first = serve();
    long service = servicePid();

    first.destroyForcibly().waitFor();
    Duration leaseOver = cloud.beats().getLast().uptime().plus(TIMING.timeout());
    startBeacon("boot-1");
    until(() -> cloud.beats().getLast().uptime().compareTo(leaseOver) > 0);

    assertTrue(runs(service));
    assertEquals(service, servicePid());
  }

  @Test
  void nodeRebootsOnceDuringAnOutageOfTheStore() throws Exception {
    plan(TIMING, new SelfFencing(AFTER, SelfFencing.Action.REBOOT));
    Process beacon = serve();
    long service = servicePid();
    cloud.ignore(_ -> true);
    until(() -> Files.deleteIfExists(folder.resolve("rebooted")));
    beacon.destroyForcibly().waitFor();
    ProcessHandle.of(service).ifPresent(ProcessHandle::destroyForcibly);
    Files.delete(folder.resolve("beacon.log"));

    startBeacon("boot-2");
    until(() -> Files.readString(folder.resolve("beacon.log")).contains("this node is cut off"));
    int calls = cloud.ignoredCalls();
    until(() -> cloud.ignoredCalls() > calls + 1);

    assertFalse(Files.exists(folder.resolve("rebooted")));
  }

  private void plan(BeatSpec timing, SelfFencing selfFencing) {
    cloud.plan(Plans.of("1", timing, selfFencing, List.of(Plans.group("front", 3, STUBBORN))));
  }

  /** Starts a beacon, and returns it once its service runs. */
  private Process serve() throws IOException, InterruptedException {
    cloud.order("boot-1", 1, Role.ACTIVE);
    Process beacon = startBeacon("boot-1");
    cloud.await("active", LeaseEndTest::isActive);
    return beacon;
  }

  private static boolean isActive(Beat beat) {
    return beat.group("front").filter(group -> group.progress() == Progress.ACTIVE).isPresent();
  }

  private Process startBeacon(String boot) throws IOException {
    Path config = folder.resolve("beacon.yaml");
    Files.writeString(
        config,
        """
        cluster: web
        node: a
        boot: %s
        state-directory: %s
        reboot: [touch, %s]
        allow: {commands: any}
        link: {listen: 127.0.0.1}
        transport: {type: http, url: "%s", token: %s}
        """
            .formatted(
                boot,
                folder.resolve("state"),
                folder.resolve("rebooted"),
                cloud.url(),
                FakeCloud.TOKEN));
    Process beacon = BeaconMainTest.launch(config, folder.resolve("beacon.log"));
    started.add(beacon);
    return beacon;
  }

  private static void until(Callable<Boolean> condition) {
    await().pollInSameThread().atMost(PATIENCE).until(condition);
  }

  private Path pidFile() {
    return folder.resolve("state/services/httpd.pid");
  }

  private long servicePid() throws IOException {
    return Long.parseLong(Files.readString(pidFile()).split(" ", -1)[0]);
  }

  /** A zombie has no executable. */
  private static boolean runs(long pid) {
    return Files.exists(Path.of("/proc/" + pid + "/exe"));
  }
}
