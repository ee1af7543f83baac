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
   * How long a start waits for a DHCP lease. Shorter than the loop's timeout for restoring an
   * address.
   */
  private static final Duration LEASE_LIMIT = Duration.ofSeconds(6);

  private static final String LOOPBACK = "lo";
  private static final Path CONF = Path.of("/proc/sys/net/ipv4/conf");

  private final NicChoice choice;
  private final AddressRouting routing = new AddressRouting();
  private final AddressWatch watch;

  /**
   * Creates a driver for the addresses of this machine.
   *
   * @param configured the interface for addresses; null: the one that the cloud names
   * @param cloud lists the addresses assigned to an interface; null: not available
   * @param removed called when another program removes an address, with the task that added or
   *     found it
   */
  public AddressDriver(
      @Nullable String configured, @Nullable LocalAddresses cloud, LongConsumer removed) {
    this.choice = new NicChoice(configured, cloud);
    this.watch = new AddressWatch(removed);
  }

  @Override
  public InspectionResult inspect(Service service, Task task) throws InterruptedException {
    // A backup inspects the address when its plan arrives, long before a failover has to add it.
    Nic.prime();
    try {
      Nic nic = findInterface(service).orElse(null);
      if (nic == null || Lingering.is(address(kind(service)))) {
        return InspectionResult.IsStopped.withoutFindings();
      }
      Holders.choose(address(kind(service)), nic);
      AddressRouting.label(kind(service), task);
      watch.begin(address(kind(service)), task.number());
      if (!kind(service).loopback()) {
        routing.keep(kind(service));
        routing.updateInBackground();
      }
      return new InspectionResult.Runs();
    } catch (IOException e) {
      return new InspectionResult.Unclear("the interfaces cannot be read: " + e.getMessage());
    }
  }

  @Override
  public TaskResult start(Service service, Task task) throws InterruptedException {
    ServiceType.InterfaceAddress kind = kind(service);
    try {
      Duration leaseLimit =
          Collections.min(List.of(LEASE_LIMIT, service.startTimeout().dividedBy(2)));
      Nic nic =
          kind.loopback()
              ? null
              : choice.await(address(kind), Nic::all, leaseLimit, task).orElse(null);
      if (nic == null && !kind.loopback()) {
        return TaskResult.Failed.needingRestart(
            "no interface of this machine has an address of its own in the network of %s: name one as 'interface' in beacon.yaml"
                .formatted(kind.address()));
      }
      String name = nic == null ? LOOPBACK : nic.name();
      if (nic != null) {
        Holders.choose(address(kind), nic);
      }
      AddressRouting.label(kind, task);
      TaskResult outcome = put(kind, name, task);
      if (outcome instanceof TaskResult.Ok) {
        watch.begin(address(kind), task.number());
        if (nic != null) {
          announce(kind, name);
          Task.inBackground(() -> forgetEarlyFlows(address(kind)));
          routing.keep(kind);
          return failureOf(routing.update());
        }
      }
      return outcome;
    } catch (IOException e) {
      return TaskResult.Failed.needingRestart("the interfaces cannot be read: " + e.getMessage());
    }
  }

  @Override
  public TaskResult stop(Service service, Task task) throws InterruptedException {
    InetAddress address = address(kind(service));
    watch.end(address);
    Nic.CHANGES.lockInterruptibly();
    try {
      TaskResult outcome = TaskResult.OK;
      Optional<Nic> nic = findInterface(service);
      // A tool of the machine may have added it a second time, with another prefix.
      for (int i = 0; i < 2 && nic.isPresent(); i++) {
        outcome = remove(address, nic.get(), task);
        nic = findInterface(service);
      }
      // A rule without its address does no harm, so the next owner does not wait for this.
      routing.updateInBackground();
      return nic.isEmpty() ? TaskResult.OK : outcome;
    } catch (IOException e) {
      return TaskResult.Failed.needingRestart("the interfaces cannot be read: " + e.getMessage());
    } finally {
      Nic.CHANGES.unlock();
    }
  }

  /**
   * Stops an address that has moved, but leaves it on the interface for packets that lag.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for {@code ip}
   */
  public TaskResult letLinger(Service service, Task task) throws InterruptedException {
    InetAddress address = address(kind(service));
    watch.end(address);
    Nic.CHANGES.lockInterruptibly();
    try {
      if (findInterface(service).filter(nic -> removalBlocker(nic, address) == null).isEmpty()) {
        return stop(service, task);
      }
      Lingering.begin(address);
      routing.updateInBackground();
      return TaskResult.OK;
    } catch (IOException _) {
      return stop(service, task);
    } finally {
      Nic.CHANGES.unlock();
    }
  }

  /**
   * Removes an address if it still lingers. If that fails, the kernel removes it soon.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for {@code ip}
   */
  public void endLingering(Address moved, Task task) throws InterruptedException {
    Service service = moved.onMachine().orElse(null);
    Nic.CHANGES.lockInterruptibly();
    try {
      if (service != null && Lingering.is(address(kind(service)))) {
        stop(service, task);
      }
    } catch (IOException _) {
      // The kernel does not list its addresses.
    } finally {
      Nic.CHANGES.unlock();
    }
  }

  /**
   * The cloud delivers packets before the address is added. Docker forwards a port only for local
   * addresses, so the kernel tracks those flows without a translation, and each further packet of a
   * UDP flow renews that mistake.
   */
  private static void forgetEarlyFlows(InetAddress address) {
    try {
      TrackedFlows.forgetEarlyFlowsTo(address);
    } catch (IOException _) {
      // This kernel has no netlink interface to its connection tracking. The address works anyway.
    }
  }

  private static TaskResult remove(InetAddress address, Nic nic, Task task)
      throws InterruptedException {
    String refused = removalBlocker(nic, address);
    if (refused != null) {
      return TaskResult.Failed.needingRestart(refused);
    }
    String network = address.getHostAddress() + "/" + nic.prefix(address);
    return failure(CommandRun.run(List.of("ip", "addr", "del", network, "dev", nic.name()), task));
  }

  @Override
  public TaskResult check(Service service, Task task) throws InterruptedException {
    try {
      Nic nic = findInterface(service).orElse(null);
      if (nic == null) {
        return new TaskResult.Failed(
            kind(service).address() + " is on no interface", TaskResult.Recovery.RESTORE);
      }
      String problem = nic.up() ? routing.retry() : nic.name() + " is down";
      return problem == null && kind(service).source()
          ? new TaskResult.Ok(routing.wrongSource())
          : failureOf(problem);
    } catch (IOException e) {
      return new TaskResult.Unknown("the interfaces cannot be read: " + e.getMessage());
    }
  }

  private static TaskResult failureOf(@Nullable String problem) {
    return problem == null ? TaskResult.OK : TaskResult.Failed.needingRestart(problem);
  }

  /** Returns the interface that has the address. */
  private static Optional<Nic> findInterface(Service service) throws IOException {
    return Holders.first(address(kind(service)));
  }

  private static TaskResult put(ServiceType.InterfaceAddress kind, String nic, Task task)
      throws IOException, InterruptedException {
    InetAddress address = address(kind);
    if (Holders.first(address).isPresent()) {
      Lingering.callOff(address);
      return TaskResult.OK;
    }
    List<String> command =
        new ArrayList<>(
            List.of("ip", "addr", "add", kind.address() + "/" + kind.prefix(), "dev", nic));
    if (address instanceof Inet6Address) {
      command.add("nodad"); // The previous owner has released it, and any delay is downtime.
    }
    Result result = CommandRun.run(command, task);
    return Holders.first(address).isPresent() ? TaskResult.OK : failure(result);
  }

  /** Updates the neighbours' ARP caches, for networks outside a cloud. Best effort. */
  private static void announce(ServiceType.InterfaceAddress kind, String nic) {
    if (address(kind) instanceof Inet6Address || Programs.find("arping", null).isEmpty()) {
      return;
    }
    List<String> command = List.of("arping", "-U", "-c", "2", "-I", nic, kind.address());
    Task.inBackground(() -> CommandRun.run(command, new Task(0)));
  }

  /** Returns why the address must not be removed, or null. */
  static @Nullable String removalBlocker(Nic nic, InetAddress address) {
    // A node often has no IPv6 address but the one that moves, and Linux removes each by itself.
    if (nic.loopback() || address instanceof Inet6Address) {
      return null;
    }
    return nic.otherAddresses(address).isEmpty()
        ? ("refusing to remove %s, the only address of %s: check that it is the "
                + "address that moves")
            .formatted(address.getHostAddress(), nic.name())
        : protectSecondaries(nic, address);
  }

  /**
   * Linux removes all addresses of a network with the primary one, unless {@code
   * promote_secondaries} is set (see the kernel's ip-sysctl).
   */
  private static @Nullable String protectSecondaries(Nic nic, InetAddress address) {
    boolean shared =
        nic.addresses().stream()
            .filter(network -> network.address().equals(address))
            .anyMatch(own ->
                nic.otherAddresses(address).stream().anyMatch(o -> own.contains(o.address())));
    if (!shared || promotes("all") || promotes(nic.name())) {
      return null;
    }
    try {
      Files.writeString(CONF.resolve(nic.name()).resolve("promote_secondaries"), "1");
      return null;
    } catch (IOException e) {
      return "other addresses of %1$s could go with it: set sysctl net.ipv4.conf.%1$s.promote_secondaries=1"
          .formatted(nic.name());
    }
  }

  private static boolean promotes(String nic) {
    try {
      Path setting = CONF.resolve(nic).resolve("promote_secondaries");
      return Files.readString(setting).strip().equals("1");
    } catch (IOException e) {
      return false;
    }
  }

  private static TaskResult failure(Result result) {
    return switch (result) {
      case Result.Exited r -> TaskResult.Failed.needingRestart("ip " + r.describe());
      case Result.NotRun r -> TaskResult.Failed.needingRestart("ip cannot be run: " + r.why());
    };
  }

  private static InetAddress address(ServiceType.InterfaceAddress kind) {
    return InetAddress.ofLiteral(kind.address());
  }

  private static ServiceType.InterfaceAddress kind(Service service) {
    return (ServiceType.InterfaceAddress) service.kind();
  }
}
