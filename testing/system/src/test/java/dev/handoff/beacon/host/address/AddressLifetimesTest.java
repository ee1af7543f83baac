package dev.handoff.beacon.host.address;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.Service;
import dev.handoff.testing.HostNetwork;
import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

/** The kernel's own lifetimes of addresses, on loopback. */
@Requires({Tool.ROOT, Tool.IPROUTE2})
@HostNetwork
class AddressLifetimesTest {

  private static final Service VIP =
      Address.PrivateIp.inboundOnly("vip", "127.77.0.3", 32).interfaceService().orElseThrow();

  private static final Service VIP6 =
      Address.PrivateIp.inboundOnly("vip6", "fd77::3", 128).interfaceService().orElseThrow();

  private static final long NOW = Duration.ofHours(1).toNanos();
  private static final long FOR_GOOD = Long.MAX_VALUE;

  private final AddressDriver driver = new AddressDriver("lo", null, _ -> {});
  private final AddressLifetimes lifetimes = new AddressLifetimes(() -> NOW, NOPLogger.NOP_LOGGER);

  @BeforeEach
  void addsTheAddress() throws Exception {
    assertEquals(TaskResult.OK, driver.start(VIP, new Task(1)));
  }

  @AfterEach
  void takesTheAddressAway() throws Exception {
    driver.stop(VIP, new Task(9));
    driver.stop(VIP6, new Task(9));
  }

  @Test
  void kernelRemovesAddressWhenLeaseExpires() throws Exception {
    lifetimes.setLifetime(lease(Duration.ofMillis(1900)));
    assertTrue(ipOutput().contains("valid_lft 1sec"), this::ipOutput);

    await().until(() -> !(driver.inspect(VIP, new Task(2)) instanceof InspectionResult.Runs));

    assertEquals("", ipOutput());
  }

  @Test
  void kernelRemovesIpv6AddressWhenLeaseExpires() throws Exception {
    assertEquals(TaskResult.OK, driver.start(VIP6, new Task(2)));

    lifetimes.setLifetime(new Action.RenewLease(VIP6, NOW + Duration.ofMillis(1900).toNanos()));

    await().until(() -> ipOutput("fd77::3").isEmpty());
  }

  @Test
  void anIpv6AddressGetsALabelThatNoDestinationHas() throws Exception {
    driver.start(VIP6, new Task(2));

    Program.of("ip", "addrlabel", "del", "prefix", "fd77::3/128", "label", "104").run().orFail();
  }

  @Test
  void leaseCanBeRenewed() throws Exception {
    lifetimes.setLifetime(lease(Duration.ofSeconds(2)));

    lifetimes.setLifetime(lease(Duration.ofMinutes(10)));

    assertTrue(ipOutput().contains("valid_lft 600sec preferred_lft 600sec"), this::ipOutput);
  }

  @Test
  void addressCanBecomePermanentAgain() throws Exception {
    lifetimes.setLifetime(lease(Duration.ofMinutes(10)));

    lifetimes.setLifetime(new Action.RenewLease(VIP, FOR_GOOD));

    assertTrue(ipOutput().contains("valid_lft forever"), this::ipOutput);
  }

  @Test
  void doesNotAddMissingAddress() throws Exception {
    driver.stop(VIP, new Task(2));

    lifetimes.setLifetime(lease(Duration.ofMinutes(10)));
    lifetimes.setLifetime(new Action.RenewLease(VIP, FOR_GOOD));

    assertEquals("", ipOutput());
  }

  @Test
  void skipsAlmostExpiredLease() throws Exception {
    lifetimes.setLifetime(lease(Duration.ofMinutes(10)));

    lifetimes.setLifetime(lease(Duration.ofMillis(900)));
    lifetimes.setLifetime(lease(Duration.ofHours(-1)));

    assertTrue(ipOutput().contains("valid_lft 600sec"), this::ipOutput);
  }

  @Test
  void anAddressThatLingersIsStoppedForTheNextBeaconToo() throws Exception {
    assertEquals(TaskResult.OK, driver.stopWithDelayedRemoval(VIP, new Task(2)));

    assertEquals(
        InspectionResult.IsStopped.withoutFindings(),
        new AddressDriver("lo", null, _ -> {}).inspect(VIP, new Task(3)));
    assertTrue(ipOutput().contains("deprecated"), this::ipOutput);
  }

  @Test
  void kernelRemovesAnAddressThatLingers() throws Exception {
    driver.stopWithDelayedRemoval(VIP, new Task(2));

    await().until(() -> ipOutput().isEmpty());
  }

  @Test
  void aMoveBackKeepsAnAddressThatLingers() throws Exception {
    driver.stopWithDelayedRemoval(VIP, new Task(2));

    assertEquals(TaskResult.OK, driver.start(VIP, new Task(3)));
    driver.removeIfLingering(Address.PrivateIp.inboundOnly("vip", "127.77.0.3", 32), new Task(4));

    assertTrue(ipOutput().contains("valid_lft forever preferred_lft forever"), this::ipOutput);
  }

  @Test
  void aLateRenewalDoesNotKeepAnAddressThatLingers() throws Exception {
    driver.stopWithDelayedRemoval(VIP, new Task(2));

    lifetimes.setLifetime(new Action.RenewLease(VIP, FOR_GOOD));

    assertTrue(ipOutput().contains("deprecated"), this::ipOutput);
  }

  private static Action.RenewLease lease(Duration left) {
    return new Action.RenewLease(VIP, NOW + left.toNanos());
  }

  /** Returns the ip(8) output for the address; empty if it is missing. */
  private String ipOutput() {
    return ipOutput("127.77.0.3/32");
  }

  private static String ipOutput(String address) {
    try {
      Process ip =
          new ProcessBuilder(List.of("ip", "addr", "show", "to", address))
              .redirectErrorStream(true)
              .start();
      return new String(ip.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
