package dev.handoff.beacon.host.address;

import dev.handoff.beacon.host.driver.ServiceDriver;
import dev.handoff.beacon.host.exec.CommandRun;
import dev.handoff.beacon.host.exec.CommandRun.Result;
import dev.handoff.beacon.host.exec.Programs;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.linux.TrackedFlows;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.transport.LocalAddresses;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Adds and removes interface addresses with {@code ip}. Changes only the address in the spec, and
 * never removes the last IPv4 address of an interface.
 */
public final class AddressDriver implements ServiceDriver {

  /**
   * The maximum time to wait for the network interface to get a DHCP lease before a floating IP is
   * added. It is shorter than the beacon's timeout for restoring a removed address.
   */
  private static final Duration DHCP_LEASE_TIMEOUT = Duration.ofSeconds(6);

  private static final String LOOPBACK = "lo";
  private static final Path IPV4_SYSCTL_DIR = Path.of("/proc/sys/net/ipv4/conf");

  private final NicChoice nicChoice;
  private final AddressRouting routing = new AddressRouting();
  private final AddressWatch watch;

  /**
   * Creates a driver for the floating IPs of this machine.
   *
   * @param configuredInterface the name of the interface for floating IPs, or null to choose the
   *     interface automatically
   * @param cloud lists the addresses that the cloud has assigned to an interface, or null if that
   *     information is not available
   * @param onAddressRemoved called when another program removes an address, with the number of the
   *     task that added or found the address
   */
  public AddressDriver(
      @Nullable String configuredInterface,
      @Nullable LocalAddresses cloud,
      LongConsumer onAddressRemoved) {
    this.nicChoice = new NicChoice(configuredInterface, cloud);
    this.watch = new AddressWatch(onAddressRemoved);
  }

  /**
   * Records which floating IPs the plan manages. An inspection changes nothing for any other
   * address. If an address on this node becomes managed, its rules and routes are installed.
   */
  public void configure(List<GroupSpec> groups) {
    for (GroupSpec group : groups) {
      for (Service service : group.services()) {
        if (service.kind() instanceof ServiceType.InterfaceAddress addressSpec
            && routing.setManaged(addressSpec, group.options(service.name()).managed())) {
          Task.runInBackground(() -> AddressRouting.addIpv6AddressLabel(addressSpec, new Task(0)));
          routing.updateInBackground();
        }
      }
    }
  }

  @Override
  public InspectionResult inspect(Service service, Task task) throws InterruptedException {
    // Load the IP address library now, so that loading it does not delay a failover. A backup node
    // runs this inspection as soon as its plan arrives.
    Nic.preloadAddressLibrary();
    try {
      Nic nic = findInterface(service).orElse(null);
      if (nic == null || Lingering.isLingering(parseAddress(addressSpecOf(service)))) {
        return InspectionResult.IsStopped.withoutFindings();
      }
      Holders.recordInterface(parseAddress(addressSpecOf(service)), nic);
      watch.startWatching(parseAddress(addressSpecOf(service)), task.number());
      if (!addressSpecOf(service).loopback()) {
        routing.trackAddress(addressSpecOf(service));
        routing.updateInBackground();
      }
      if (routing.isManaged(addressSpecOf(service))) {
        AddressRouting.addIpv6AddressLabel(addressSpecOf(service), task);
      }
      return new InspectionResult.Runs(null);
    } catch (IOException e) {
      return new InspectionResult.Unclear("the interfaces cannot be read: " + e.getMessage());
    }
  }

  @Override
  public Optional<String> findInstallationProblem(Service service, Task task) {
    ServiceType.InterfaceAddress addressSpec = addressSpecOf(service);
    try {
      return addressSpec.loopback()
              || nicChoice.hasSuitableInterface(parseAddress(addressSpec), Nic.all())
          ? Optional.empty()
          : Optional.of(describeMissingInterface(addressSpec));
    } catch (IOException _) {
      // Report nothing, because the inspection of the address reports unreadable interfaces.
      return Optional.empty();
    }
  }

  private static String describeMissingInterface(ServiceType.InterfaceAddress addressSpec) {
    return "no interface of this machine has an address of its own in the network of %s: name one as 'interface' in beacon.yaml"
        .formatted(addressSpec.address());
  }

  @Override
  public TaskResult start(Service service, Task task) throws InterruptedException {
    ServiceType.InterfaceAddress addressSpec = addressSpecOf(service);
    try {
      Duration dhcpTimeout =
          Collections.min(List.of(DHCP_LEASE_TIMEOUT, service.startTimeout().dividedBy(2)));
      Nic nic =
          addressSpec.loopback()
              ? null
              : nicChoice
                  .awaitInterface(parseAddress(addressSpec), Nic::all, dhcpTimeout, task)
                  .orElse(null);
      if (nic == null && !addressSpec.loopback()) {
        return TaskResult.Failed.of(describeMissingInterface(addressSpec));
      }
      String name = nic == null ? LOOPBACK : nic.name();
      if (nic != null) {
        Holders.recordInterface(parseAddress(addressSpec), nic);
      }
      AddressRouting.addIpv6AddressLabel(addressSpec, task);
      TaskResult outcome = addAddress(addressSpec, name, task);
      if (outcome instanceof TaskResult.Ok) {
        watch.startWatching(parseAddress(addressSpec), task.number());
        if (nic != null) {
          sendGratuitousArp(addressSpec, name);
          Task.runInBackground(() -> deleteStaleConntrackEntries(parseAddress(addressSpec)));
          routing.trackAddress(addressSpec);
          return okOrFailed(routing.update());
        }
      }
      return outcome;
    } catch (IOException e) {
      return TaskResult.Failed.of("the interfaces cannot be read: " + e.getMessage());
    }
  }

  @Override
  public TaskResult stop(Service service, Task task) throws InterruptedException {
    InetAddress address = parseAddress(addressSpecOf(service));
    watch.stopWatching(address);
    Nic.ADDRESS_CHANGE_LOCK.lockInterruptibly();
    try {
      TaskResult outcome = TaskResult.OK;
      Optional<Nic> nic = findInterface(service);
      // Remove the address up to twice, because another network tool may have added it a second
      // time with a different prefix length.
      for (int i = 0; i < 2 && nic.isPresent(); i++) {
        outcome = removeAddress(address, nic.get(), task);
        nic = findInterface(service);
      }
      // Clean up the routing rules in the background, so that the next owner does not have to wait.
      // A leftover rule for a removed address is harmless.
      routing.updateInBackground();
      return nic.isEmpty() ? TaskResult.OK : outcome;
    } catch (IOException e) {
      return TaskResult.Failed.of("the interfaces cannot be read: " + e.getMessage());
    } finally {
      Nic.ADDRESS_CHANGE_LOCK.unlock();
    }
  }

  /**
   * Stops an address that has moved to another node, but leaves it on the interface for a few
   * seconds, because the cloud may still deliver packets here.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for {@code ip}
   */
  public TaskResult stopWithDelayedRemoval(Service service, Task task) throws InterruptedException {
    InetAddress address = parseAddress(addressSpecOf(service));
    watch.stopWatching(address);
    Nic.ADDRESS_CHANGE_LOCK.lockInterruptibly();
    try {
      if (findInterface(service).filter(nic -> removalBlocker(nic, address) == null).isEmpty()) {
        return stop(service, task);
      }
      Lingering.startLingering(address);
      routing.updateInBackground();
      return TaskResult.OK;
    } catch (IOException _) {
      return stop(service, task);
    } finally {
      Nic.ADDRESS_CHANGE_LOCK.unlock();
    }
  }

  /**
   * Removes a moved address that {@link #stopWithDelayedRemoval} left on the interface for late
   * packets. If the removal fails, the kernel removes the address when its short lifetime expires.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for {@code ip}
   */
  public void removeIfLingering(Address movedAddress, Task task) throws InterruptedException {
    Service service = movedAddress.interfaceService().orElse(null);
    Nic.ADDRESS_CHANGE_LOCK.lockInterruptibly();
    try {
      if (service != null && Lingering.isLingering(parseAddress(addressSpecOf(service)))) {
        stop(service, task);
      }
    } catch (IOException _) {
      // Ignore the failure to list the addresses, because the kernel removes a lingering address
      // itself when its lifetime expires.
    } finally {
      Nic.ADDRESS_CHANGE_LOCK.unlock();
    }
  }

  /**
   * Deletes the connection tracking entries for packets that the cloud delivered before the address
   * was added to the interface.
   *
   * <p>Docker forwards a port only for local addresses, so the kernel tracks those early flows
   * without NAT. Each further packet of a UDP flow would keep the wrong entry alive.
   */
  private static void deleteStaleConntrackEntries(InetAddress address) {
    try {
      TrackedFlows.deleteFlowsWithoutNatTo(address);
    } catch (IOException _) {
      // Ignore the error, because the address also works on a kernel that has no netlink interface
      // for connection tracking.
    }
  }

  private static TaskResult removeAddress(InetAddress address, Nic nic, Task task)
      throws InterruptedException {
    String refusalReason = removalBlocker(nic, address);
    if (refusalReason != null) {
      return TaskResult.Failed.of(refusalReason);
    }
    String network = address.getHostAddress() + "/" + nic.prefixLengthOf(address);
    return toFailedTaskResult(
        CommandRun.run(List.of("ip", "addr", "del", network, "dev", nic.name()), task));
  }

  @Override
  public TaskResult check(Service service, Task task) throws InterruptedException {
    try {
      Nic nic = findInterface(service).orElse(null);
      if (nic == null) {
        return new TaskResult.Failed(
            addressSpecOf(service).address() + " is on no interface", TaskResult.Recovery.RESTORE);
      }
      String problem = nic.up() ? routing.retryFailedUpdate() : nic.name() + " is down";
      return problem == null && addressSpecOf(service).source()
          ? new TaskResult.Ok(routing.wrongSourceWarning())
          : okOrFailed(problem);
    } catch (IOException e) {
      return new TaskResult.Unknown("the interfaces cannot be read: " + e.getMessage());
    }
  }

  private static TaskResult okOrFailed(@Nullable String errorMessage) {
    return errorMessage == null ? TaskResult.OK : TaskResult.Failed.of(errorMessage);
  }

  /**
   * Returns the network interface that has the service's floating IP, or empty if no interface has
   * it.
   */
  private static Optional<Nic> findInterface(Service service) throws IOException {
    return Holders.findInterface(parseAddress(addressSpecOf(service)));
  }

  private static TaskResult addAddress(
      ServiceType.InterfaceAddress addressSpec, String interfaceName, Task task)
      throws IOException, InterruptedException {
    InetAddress address = parseAddress(addressSpec);
    if (Holders.findInterface(address).isPresent()) {
      Lingering.cancelLingering(address);
      return TaskResult.OK;
    }
    List<String> command =
        new ArrayList<>(
            List.of(
                "ip",
                "addr",
                "add",
                addressSpec.address() + "/" + addressSpec.prefix(),
                "dev",
                interfaceName));
    if (address instanceof Inet6Address) {
      // Skip duplicate address detection, because the previous owner has released the address and
      // any delay is downtime.
      command.add("nodad");
    }
    Result result = CommandRun.run(command, task);
    return Holders.findInterface(address).isPresent() ? TaskResult.OK : toFailedTaskResult(result);
  }

  /** Updates the neighbours' ARP caches, for networks outside a cloud. Best effort. */
  private static void sendGratuitousArp(
      ServiceType.InterfaceAddress addressSpec, String interfaceName) {
    if (parseAddress(addressSpec) instanceof Inet6Address
        || Programs.find("arping", null).isEmpty()) {
      return;
    }
    List<String> command =
        List.of("arping", "-U", "-c", "2", "-I", interfaceName, addressSpec.address());
    Task.runInBackground(() -> CommandRun.run(command, new Task(0)));
  }

  /**
   * Returns why the address must not be removed from the interface, or null if removing it is safe.
   * May enable {@code promote_secondaries} to make the removal safe.
   */
  static @Nullable String removalBlocker(Nic nic, InetAddress address) {
    // Always allow removing an IPv6 address, or an address on the loopback interface. It is normal
    // for the floating IP to be a node's only IPv6 address, and Linux removes no other IPv6 address
    // with it.
    if (nic.loopback() || address instanceof Inet6Address) {
      return null;
    }
    return nic.otherAddresses(address).isEmpty()
        ? ("refusing to remove %s, the only address of %s: check that it is the "
                + "address that moves")
            .formatted(address.getHostAddress(), nic.name())
        : enablePromoteSecondaries(nic, address);
  }

  /**
   * Enables {@code promote_secondaries} if the interface has other addresses in the same subnet.
   * Without that setting, Linux removes all addresses of a subnet together with the primary address
   * (see the kernel's ip-sysctl).
   *
   * @return an error message if the setting is needed but cannot be enabled, or null otherwise
   */
  private static @Nullable String enablePromoteSecondaries(Nic nic, InetAddress address) {
    boolean sharesSubnet =
        nic.addresses().stream()
            .filter(network -> network.address().equals(address))
            .anyMatch(own ->
                nic.otherAddresses(address).stream().anyMatch(o -> own.contains(o.address())));
    if (!sharesSubnet
        || isPromoteSecondariesEnabled("all")
        || isPromoteSecondariesEnabled(nic.name())) {
      return null;
    }
    try {
      Files.writeString(IPV4_SYSCTL_DIR.resolve(nic.name()).resolve("promote_secondaries"), "1");
      return null;
    } catch (IOException e) {
      return "other addresses of %1$s could go with it: set sysctl net.ipv4.conf.%1$s.promote_secondaries=1"
          .formatted(nic.name());
    }
  }

  private static boolean isPromoteSecondariesEnabled(String interfaceName) {
    try {
      Path setting = IPV4_SYSCTL_DIR.resolve(interfaceName).resolve("promote_secondaries");
      return Files.readString(setting).strip().equals("1");
    } catch (IOException e) {
      return false;
    }
  }

  private static TaskResult toFailedTaskResult(Result commandResult) {
    return switch (commandResult) {
      case Result.Exited r -> TaskResult.Failed.of("ip " + r.describe());
      case Result.NotRun r -> TaskResult.Failed.of("ip cannot be run: " + r.reason());
    };
  }

  private static InetAddress parseAddress(ServiceType.InterfaceAddress addressSpec) {
    return InetAddress.ofLiteral(addressSpec.address());
  }

  private static ServiceType.InterfaceAddress addressSpecOf(Service service) {
    return (ServiceType.InterfaceAddress) service.kind();
  }
}
