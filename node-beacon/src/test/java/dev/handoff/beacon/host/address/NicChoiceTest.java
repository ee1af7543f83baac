package dev.handoff.beacon.host.address;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.transport.LocalAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A machine has two interfaces in the subnet of the floating address. */
class NicChoiceTest {
  private static final InetAddress FLOATING = InetAddress.ofLiteral("10.0.1.200");
  private static final Nic FIRST = nic("ens5", "10.0.1.7");
  private static final Nic SECOND = nic("ens6", "10.0.1.8");

  private final Task task = new Task(1);
  private final AtomicInteger asked = new AtomicInteger();

  private static Nic nic(String name, String address) {
    return new Nic(
        name,
        false,
        true,
        "mac-" + name,
        List.of(new Nic.Network(InetAddress.ofLiteral(address), 24)));
  }

  private Optional<Nic> choose(LocalAddresses cloud, InetAddress address, Nic... nics)
      throws Exception {
    return new NicChoice(null, cloud)
        .awaitInterface(address, () -> List.of(nics), Duration.ZERO, task);
  }

  @Test
  void takesTheInterfaceThatTheMetadataNames() throws Exception {
    for (Nic holder : List.of(FIRST, SECOND)) {
      LocalAddresses cloud =
          (mac, _) -> List.of(mac.equals(holder.mac()) ? "10.0.1.200" : "10.0.1.1");
      assertEquals(Optional.of(holder), choose(cloud, FLOATING, FIRST, SECOND));
    }
  }

  @Test
  void waitsUntilTheMetadataShowsTheAddress() throws Exception {
    LocalAddresses late =
        (_, _) -> List.of(asked.incrementAndGet() < 5 ? "10.0.1.7" : "10.0.1.200");

    assertEquals(Optional.of(FIRST), choose(late, FLOATING, FIRST));
    assertEquals(5, asked.get());
  }

  @Test
  void findsAnIpv6AddressInAnySpelling() throws Exception {
    LocalAddresses cloud = (_, ipv6) -> ipv6 ? List.of("2001:db8:0:0:0:0:0:9") : List.of();

    assertEquals(Optional.of(FIRST), choose(cloud, InetAddress.ofLiteral("2001:db8::9"), FIRST));
  }

  @Test
  void waitsForAnIpv6AddressAlthoughTheNodeHasNoOther() throws Exception {
    LocalAddresses late =
        (mac, ipv6) -> {
          if (!ipv6) {
            return List.of("10.0.1.7");
          }
          boolean isListed = mac.equals(SECOND.mac()) && asked.incrementAndGet() > 4;
          return isListed ? List.of("2001:db8::9") : List.of();
        };

    assertEquals(
        Optional.of(SECOND), choose(late, InetAddress.ofLiteral("2001:db8::9"), FIRST, SECOND));
  }

  @Test
  void guessesIfTheMetadataDoesNotAnswer() throws Exception {
    LocalAddresses silent =
        (_, _) -> {
          throw new IOException("no answer");
        };

    assertEquals(Optional.of(FIRST), choose(silent, FLOATING, nic("ens4", "10.0.2.7"), FIRST));
  }

  @Test
  void choosesNothingOnceTheStartIsCancelled() throws Exception {
    LocalAddresses cloud =
        (_, _) -> {
          task.kill();
          return List.of("10.0.1.200");
        };

    assertEquals(Optional.empty(), choose(cloud, FLOATING, FIRST));
  }

  @Test
  void anAddressWaitsForItsInterfaceInsteadOfTakingThatOfTheDefaultRoute() throws Exception {
    InetAddress address = InetAddress.ofLiteral("10.0.7.200");
    Nic outward =
        nic(Objects.requireNonNullElse(Nic.defaultRouteInterfaceName(), "ens5"), "10.0.1.7");
    Nic leased = nic("lan", "10.0.7.7");
    Holders.recordInterface(address, leased);
    Iterator<Nic> lan = List.of(nic("lan", "fe80::1"), leased).iterator();

    Optional<Nic> chosen =
        new NicChoice(null, null)
            .awaitInterface(
                address, () -> List.of(outward, lan.next()), Duration.ofMinutes(1), task);

    assertEquals(Optional.of(leased), chosen);
  }

  @Test
  void passesOverAnInterfaceThatHasLostItsOwnAddress() throws Exception {
    Nic bare = nic("ens5", "fe80::1");

    assertEquals(
        Optional.empty(),
        new NicChoice("ens5", null)
            .awaitInterface(FLOATING, () -> List.of(bare), Duration.ZERO, task));
  }
}
