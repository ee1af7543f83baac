package dev.handoff.beacon.host.address;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.host.exec.CommandRun;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.Service;
import dev.handoff.testing.HostNetwork;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Uses real addresses on loopback. Other interfaces are tested in network namespaces. */
@Requires({Tool.ROOT, Tool.IPROUTE2})
@HostNetwork
class AddressDriverTest {

  private static final Service VIP =
      onMachine(new Address.Route("vip", "127.77.0.2/32", tables(), true, null));

  private final AddressDriver driver = new AddressDriver(null, null, _ -> {});

  @AfterEach
  void takesTheAddressAway() throws Exception {
    driver.stop(VIP, new Task(9));
  }

  @Test
  void addsAndRemovesLoopbackAddress() throws Exception {
    assertEquals(InspectionResult.IsStopped.withoutFindings(), driver.inspect(VIP, new Task(1)));

    assertEquals(TaskResult.OK, driver.start(VIP, new Task(2)));
    assertEquals(new InspectionResult.Runs(null), driver.inspect(VIP, new Task(3)));
    assertEquals(TaskResult.OK, driver.check(VIP, new Task(4)));

    assertEquals(TaskResult.OK, driver.stop(VIP, new Task(5)));
    assertEquals(InspectionResult.IsStopped.withoutFindings(), driver.inspect(VIP, new Task(6)));
  }

  @Test
  void keepsExistingAddress() throws Exception {
    assertEquals(TaskResult.OK, driver.start(VIP, new Task(1)));

    assertEquals(TaskResult.OK, driver.start(VIP, new Task(2)));
  }

  @Test
  void stopSucceedsIfAddressIsMissing() throws Exception {
    assertEquals(TaskResult.OK, driver.stop(VIP, new Task(1)));
  }

  @Test
  void externalRemovalFailsTheCheck() throws Exception {
    driver.start(VIP, new Task(1));

    CommandRun.run(List.of("ip", "addr", "del", "127.77.0.2/32", "dev", "lo"), new Task(2));

    assertEquals(
        new TaskResult.Failed("127.77.0.2 is on no interface", TaskResult.Recovery.RESTORE),
        driver.check(VIP, new Task(3)));
  }

  @Test
  void detectsExternalRemovalImmediately() throws Exception {
    BlockingQueue<Long> removed = new LinkedBlockingQueue<>();
    AddressDriver watching = new AddressDriver(null, null, removed::add);
    watching.start(VIP, new Task(7));

    CommandRun.run(List.of("ip", "addr", "del", "127.77.0.2/32", "dev", "lo"), new Task(2));

    assertEquals(7, removed.poll(1, TimeUnit.MINUTES));
  }

  @Test
  void ignoresItsOwnRemoval() throws Exception {
    BlockingQueue<Long> removed = new LinkedBlockingQueue<>();
    AddressDriver watching = new AddressDriver(null, null, removed::add);
    watching.start(VIP, new Task(7));
    Service other = onMachine(new Address.Route("other", "127.77.0.4/32", tables(), true, null));
    watching.start(other, new Task(8));

    watching.stop(VIP, new Task(9));
    CommandRun.run(List.of("ip", "addr", "del", "127.77.0.4/32", "dev", "lo"), new Task(2));

    assertEquals(8, removed.poll(1, TimeUnit.MINUTES));
  }

  @Test
  void removesDuplicateAddressCompletely() throws Exception {
    driver.start(VIP, new Task(1));
    CommandRun.run(List.of("ip", "addr", "add", "127.77.0.2/24", "dev", "lo"), new Task(2));

    assertEquals(TaskResult.OK, driver.stop(VIP, new Task(3)));
    assertEquals(InspectionResult.IsStopped.withoutFindings(), driver.inspect(VIP, new Task(4)));
  }

  /** Container interfaces do this. The name and address are unique to this test. */
  @Test
  void skipsInterfaceThatDisappearsDuringListing() throws Exception {
    String name = "handoff-gone0";
    ip("link", "add", name, "type", "veth", "peer", "name", "handoff-gone1");
    NetworkInterface gone;
    try {
      ip("addr", "add", "198.51.100.77/32", "dev", name);
      gone = NetworkInterface.getByName(name);
    } finally {
      ip("link", "del", name);
    }
    assertNotNull(gone);

    assertEquals(List.of(), Nic.snapshotsOf(List.of(gone)));
  }

  private static void ip(String... args) throws InterruptedException {
    List<String> command = new ArrayList<>(List.of("ip"));
    command.addAll(List.of(args));
    CommandRun.run(command, new Task(0));
  }

  @Test
  void usesConfiguredInterface() throws Exception {
    Service other = onMachine(Address.PrivateIp.inboundOnly("vip", "127.77.0.2", 32));

    assertEquals(TaskResult.OK, new AddressDriver("lo", null, _ -> {}).start(other, new Task(1)));
    assertEquals(new InspectionResult.Runs(null), driver.inspect(other, new Task(2)));
  }

  @Test
  void reportsMissingInterface() throws Exception {
    Service other = onMachine(Address.PrivateIp.inboundOnly("vip", "127.77.0.2", 32));

    assertEquals(
        TaskResult.Failed.of(
            "no interface of this machine has an address of its own in the network of 127.77.0.2: name one as"
                + " 'interface' in beacon.yaml"),
        new AddressDriver("nothing0", null, _ -> {}).start(other, new Task(1)));
  }

  @Test
  void aBackupFindsOutThatNoInterfaceCanTakeTheAddress() {
    Service vip = onMachine(Address.PrivateIp.inboundOnly("vip", "127.77.0.2", 32));
    AddressDriver renamed = new AddressDriver("nothing0", (_, _) -> List.of(), _ -> {});

    String problem = renamed.findInstallationProblem(vip, new Task(1)).orElseThrow();

    assertTrue(problem.startsWith("no interface of this machine"), problem);
  }

  @Test
  void aBackupIsReadyAlthoughTheCloudDoesNotListTheAddressYet() {
    Service vip = onMachine(Address.PrivateIp.inboundOnly("vip", "127.77.0.2", 32));
    AddressDriver backup = new AddressDriver("lo", (_, _) -> List.of(), _ -> {});

    assertEquals(Optional.empty(), backup.findInstallationProblem(vip, new Task(1)));
  }

  private static Service onMachine(Address address) {
    return address.interfaceService().orElseThrow();
  }

  private static List<String> tables() {
    return List.of("rtb-1");
  }
}
