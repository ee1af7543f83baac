package dev.handoff.beacon;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.beacon.config.Allowed;
import dev.handoff.beacon.config.BeaconConfig;
import dev.handoff.beacon.config.LinkConfig;
import dev.handoff.beacon.host.Transports;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.log.RecordedLog;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Plan;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.testing.HostNetwork;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

/** A whole beacon and an address on an interface of the kernel's. */
@Requires({Tool.ROOT, Tool.IPROUTE2})
@HostNetwork
class InterfaceAddressTest {

  private static final String NIC = "ho" + ProcessHandle.current().pid() + "x";
  private static final String PEER = "ho" + ProcessHandle.current().pid() + "y";
  private static final String OWN = "10.78.9.11/24";
  private static final String MOVES = "10.78.9.100";

  @TempDir Path folder;

  private final List<String> log = new CopyOnWriteArrayList<>();
  private FakeCloud cloud;

  @BeforeEach
  void makesAnInterface() throws Exception {
    assertEquals(0, ip("link", "add", NIC, "type", "veth", "peer", "name", PEER));
    assertEquals(0, ip("addr", "add", OWN, "dev", NIC));
    assertEquals(0, ip("link", "set", PEER, "up"));
    assertEquals(0, ip("link", "set", NIC, "up"));
    cloud = new FakeCloud();
    cloud.plan(plan());
  }

  @AfterEach
  void removesTheInterface() throws Exception {
    ip("link", "del", NIC);
  }

  /** The first failure moves the group. */
  private static Plan plan() {
    return Plans.of(
        "1",
        BeatSpec.withoutLink(Duration.ofMillis(500), Duration.ofSeconds(30)),
        new SelfFencing(Duration.ofSeconds(20), SelfFencing.Action.STOP),
        List.of(Plans.group("front", 1, Address.PrivateIp.inboundOnly("vip", MOVES, 24))));
  }

  @Test
  void anAddressThatAnotherProgramRemovesIsPutBackAndNothingFailed() throws Exception {
    try (StateDirectory state = StateDirectory.open(folder.resolve("state"))) {
      Logger out = RecordedLog.into(log);
      BeaconProcess beacon =
          new BeaconProcess(config(), "boot-1", state, Transports.open(config(), out), out);
      Thread running = Thread.ofPlatform().start(() -> run(beacon));
      cloud.order("boot-1", 1, Role.ACTIVE);
      cloud.await("active", InterfaceAddressTest::isActive);

      assertEquals(0, ip("addr", "del", MOVES + "/24", "dev", NIC));
      await("the address is back").until(() -> isThere() || !running.isAlive());

      long sequence = cloud.beats().getLast().sequence();
      Beat after = cloud.await("later", beat -> beat.sequence() > sequence + 1 && isActive(beat));
      assertEquals(0, after.resource("vip").orElseThrow().failures(), this::output);
      cloud.refuse(true); // No controller would answer the request for a handover.
      beacon.shutdown();
      running.join();
      assertFalse(isThere());
    } finally {
      cloud.close();
    }
  }

  private String output() {
    return String.join("\n", log);
  }

  private BeaconConfig config() {
    return new BeaconConfig(
        "web",
        "a",
        null,
        "boot-1",
        folder.resolve("state"),
        List.of(),
        null,
        Allowed.NOTHING,
        new BeaconConfig.TransportConfig.Http(URI.create(cloud.url()), FakeCloud.TOKEN, null),
        LinkConfig.DEFAULT);
  }

  private static void run(BeaconProcess beacon) {
    try {
      beacon.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean isActive(Beat beat) {
    return beat.group("front").filter(g -> g.progress() == Progress.ACTIVE).isPresent();
  }

  private static boolean isThere() throws IOException {
    return NetworkInterface.getByName(NIC)
        .inetAddresses()
        .anyMatch(InetAddress.ofLiteral(MOVES)::equals);
  }

  private static int ip(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("ip"));
    command.addAll(Arrays.asList(arguments));
    return new ProcessBuilder(command).inheritIO().start().waitFor();
  }
}
