package dev.handoff.beacon.host.address;

import dev.handoff.beacon.host.exec.CommandRun;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.linux.KernelEvents;
import dev.handoff.beacon.linux.Routes;
import dev.handoff.beacon.linux.Routes.Route;
import dev.handoff.beacon.transport.NameServers;
import dev.handoff.events.spec.ServiceType;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the kernel's routing rules ({@link ReturnRules}) and source routes ({@link
 * SourceRoutes}) for this node's floating IPs. Other tools can add and remove rules and routes at
 * any time, so this class reconciles them after each change that the kernel reports.
 */
final class AddressRouting {
  static final int PROTOCOL = ServiceType.InterfaceAddress.ROUTING_PROTOCOL;

  private static final Duration UPDATE_TIMEOUT = Duration.ofSeconds(4);

  /**
   * The destination used to ask the kernel how it routes internet traffic. The address is reserved
   * for documentation (RFC 5737).
   */
  private static final String SAMPLE_INTERNET_ADDRESS = "192.0.2.1";

  /**
   * Every floating IP that this beacon has added or found. A removed address stays in the map, so
   * that updates delete its leftover rules.
   */
  private final Map<InetAddress, ServiceType.InterfaceAddress> trackedAddresses =
      new ConcurrentHashMap<>();

  /**
   * The floating IPs whose rules and routes this beacon may change. An address that has left the
   * plan keeps its state, so that the cleanup after its stop still happens.
   */
  private final Set<InetAddress> managedAddresses = ConcurrentHashMap.newKeySet();

  private final Set<String> listenerNames = ConcurrentHashMap.newKeySet();
  private volatile @Nullable String lastUpdateError;
  private volatile String wrongSourceWarning = "";

  private interface Subscription {
    KernelEvents open() throws IOException;
  }

  /**
   * Registers a floating IP that this node has. If the address is {@linkplain #setManaged managed},
   * the next {@link #update} installs its rules and routes.
   */
  void trackAddress(ServiceType.InterfaceAddress addressSpec) {
    trackedAddresses.put(InetAddress.ofLiteral(addressSpec.address()), addressSpec);
    startListenerOnce("rule-watch", KernelEvents::subscribeToRuleChanges);
    if (addressSpec.source()) {
      startListenerOnce("route-watch", KernelEvents::subscribeToRouteChanges);
    }
  }

  /**
   * Sets whether the beacon may add and remove the rules and routes of a floating IP. Those of an
   * unmanaged address stay as they are, because another tool may be in charge of it.
   *
   * @return whether a {@linkplain #trackAddress tracked} address has just become managed
   */
  boolean setManaged(ServiceType.InterfaceAddress addressSpec, boolean managed) {
    InetAddress address = InetAddress.ofLiteral(addressSpec.address());
    if (!managed) {
      managedAddresses.remove(address);
      return false;
    }
    return managedAddresses.add(address) && trackedAddresses.containsKey(address);
  }

  boolean isManaged(ServiceType.InterfaceAddress addressSpec) {
    return managedAddresses.contains(InetAddress.ofLiteral(addressSpec.address()));
  }

  /** Updates the kernel's rules and routes. Returns the error message, or null on success. */
  synchronized @Nullable String update() throws InterruptedException {
    lastUpdateError =
        Task.<@Nullable String>runWithTimeout(UPDATE_TIMEOUT, this::tryUpdateRulesAndRoutes);
    return lastUpdateError;
  }

  /**
   * Runs {@link #update} again if the last update failed. Returns the new error message, or null if
   * the retry succeeded or was not needed.
   */
  @Nullable String retryFailedUpdate() throws InterruptedException {
    return lastUpdateError == null ? null : update();
  }

  /**
   * Returns a warning if outgoing connections do not use the floating IP as their source despite
   * {@code source: true}, or an empty string otherwise.
   */
  String wrongSourceWarning() {
    return wrongSourceWarning;
  }

  /**
   * Gives a floating IPv6 address its own address label, so that Linux does not choose it as the
   * source of the node's own connections, which would break at the next move.
   *
   * <p>Linux prefers the newest address, but avoids an address whose label differs from the
   * destination's (RFC 6724, rule 6). The label remains after the address is stopped, and adding
   * the label again fails harmlessly.
   */
  static void addIpv6AddressLabel(ServiceType.InterfaceAddress addressSpec, Task task)
      throws InterruptedException {
    if (InetAddress.ofLiteral(addressSpec.address()) instanceof Inet6Address) {
      String commandLine =
          "ip addrlabel add prefix %s/128 label %d".formatted(addressSpec.address(), PROTOCOL);
      CommandRun.run(List.of(commandLine.split(" ", -1)), task);
    }
  }

  void updateInBackground() {
    Task.runInBackground(this::update);
  }

  private @Nullable String tryUpdateRulesAndRoutes(Task task) throws InterruptedException {
    try {
      List<Nic> nics = Nic.all();
      Map<InetAddress, ServiceType.InterfaceAddress> managed = new HashMap<>(trackedAddresses);
      managed.keySet().retainAll(managedAddresses);
      for (String family :
          managed.keySet().stream().map(AddressRouting::ipFamilyOption).distinct().toList()) {
        updateRules(family, managed.keySet(), nics, task);
      }
      if (hasSource(trackedAddresses) && !hasSource(managed)) {
        // The existing routes belong to an unmanaged address.
        wrongSourceWarning = "";
      } else if (listenerNames.contains("route-watch")) {
        updateRoutes(findFloatingSourceAddress(managed, nics), task);
      }
      return null;
    } catch (IOException e) {
      return "its rules and routes cannot be set: " + e.getMessage();
    }
  }

  private static boolean hasSource(Map<InetAddress, ServiceType.InterfaceAddress> addresses) {
    return addresses.values().stream().anyMatch(ServiceType.InterfaceAddress::source);
  }

  private void updateRoutes(SourceRoutes.@Nullable Source source, Task task)
      throws IOException, InterruptedException {
    List<Route> currentRoutes = Routes.listMainTable();
    List<Route> foreignRoutes =
        currentRoutes.stream().filter(route -> route.protocol() != PROTOCOL).toList();
    List<Route> desiredRoutes =
        source == null
            ? List.of()
            : SourceRoutes.desiredRoutes(foreignRoutes, listRoutingRules("-4", task), source);
    for (Route route : currentRoutes) {
      if (route.protocol() == PROTOCOL && !desiredRoutes.contains(route)) {
        Routes.remove(route);
      }
    }
    for (Route route : desiredRoutes) {
      if (!currentRoutes.contains(route)) {
        Routes.add(route);
      }
    }
    wrongSourceWarning = source == null ? "" : checkSourceAddressInUse(source);
  }

  /**
   * Returns a warning if internet traffic leaves the floating IP's interface with another source
   * address, or an empty string otherwise. Asks the kernel for its actual choice, because another
   * tool's rules may bypass the beacon's routes.
   */
  private static String checkSourceAddressInUse(SourceRoutes.Source source) throws IOException {
    return Routes.findRouteTo(SAMPLE_INTERNET_ADDRESS)
        .filter(route ->
            route.hop().nicIndex() == source.nicIndex() && !route.source().equals(source.address()))
        .map(route ->
            "'source: true' has no effect: connections leave from %s; see 'ip rule' and 'ip route get %s'"
                .formatted(route.source(), SAMPLE_INTERNET_ADDRESS))
        .orElse("");
  }

  private static void updateRules(
      String family, Set<InetAddress> addresses, List<Nic> nics, Task task)
      throws IOException, InterruptedException {
    Map<InetAddress, List<InetAddress>> ownAddressesByFloatingIp = new HashMap<>();
    for (InetAddress address : addresses) {
      if (ipFamilyOption(address).equals(family)) {
        findInterfaceWithAddress(address, nics)
            .ifPresent(nic -> ownAddressesByFloatingIp.put(address, nic.ownAddresses(address)));
      }
    }
    String listing = listRoutingRules(family, task);
    for (String change :
        ReturnRules.computeRuleChanges(
            listing,
            ownAddressesByFloatingIp,
            address -> findInterfaceWithAddress(address, nics).isPresent())) {
      Ip.run(family + " " + change, task);
    }
  }

  private static String listRoutingRules(String family, Task task) throws InterruptedException {
    try {
      return Ip.run(family + " rule show", task);
    } catch (IOException _) {
      return ""; // Report no rules, because the command fails on a kernel without policy routing.
    }
  }

  private static SourceRoutes.@Nullable Source findFloatingSourceAddress(
      Map<InetAddress, ServiceType.InterfaceAddress> addresses, List<Nic> nics) throws IOException {
    for (var entry : addresses.entrySet()) {
      Nic nic = findInterfaceWithAddress(entry.getKey(), nics).orElse(null);
      if (entry.getValue().source()
          && nic != null
          && nic.hasOwnAddress(entry.getKey())
          && !Lingering.isLingering(entry.getKey())) {
        int index = nic.index();
        return new SourceRoutes.Source(
            entry.getValue().address(),
            index,
            nic.primaryAddress().getHostAddress(),
            NameServers.read().stream()
                .filter(Inet4Address.class::isInstance)
                .map(InetAddress::getHostAddress)
                .toList(),
            Routes.findRouteTo(SAMPLE_INTERNET_ADDRESS)
                .filter(route -> route.hop().nicIndex() == index)
                .isPresent());
      }
    }
    return null;
  }

  private static Optional<Nic> findInterfaceWithAddress(InetAddress address, List<Nic> nics) {
    return Holders.interfacesWithAddress(address, nics).stream().findFirst();
  }

  private static String ipFamilyOption(InetAddress address) {
    return address instanceof Inet6Address ? "-6" : "-4";
  }

  /**
   * Starts a thread that updates the rules and routes after each kernel event, unless a listener
   * with this name was started before. Subscribes on the calling thread, so that no change after
   * the caller's next update is missed.
   */
  private void startListenerOnce(String threadName, Subscription subscription) {
    if (listenerNames.add(threadName)) {
      try {
        KernelEvents events = subscription.open();
        Thread.ofPlatform().name(threadName).daemon().start(() -> updateOnEachKernelEvent(events));
      } catch (IOException _) {
        // Continue without kernel notifications, because rules and routes are still updated
        // whenever an address is added.
      }
    }
  }

  private void updateOnEachKernelEvent(KernelEvents events) {
    try {
      while (true) {
        events.awaitChange();
        update();
      }
    } catch (IOException _) {
      // Stop listening if the kernel's events cannot be read at all. Rules and routes are still
      // updated whenever an address is added.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
