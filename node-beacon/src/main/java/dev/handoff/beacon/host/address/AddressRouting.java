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
 * Keeps the {@link ReturnRules} and the {@link SourceRoutes} of this node's floating addresses in
 * the kernel. Other tools add and remove rules and routes at any time, so it compares again after
 * each change that the kernel reports.
 */
final class AddressRouting {
  /** Marks our rules and routes. iproute2's list of protocols does not assign this number. */
  static final int PROTOCOL = 104;

  private static final Duration UPDATE_TIMEOUT = Duration.ofSeconds(4);

  /** An address on the internet, which belongs to nobody (RFC 5737). */
  private static final String SAMPLE_INTERNET_ADDRESS = "192.0.2.1";

  /** The addresses that this node has had. Those that it no longer has are cleaned up after. */
  private final Map<InetAddress, ServiceType.InterfaceAddress> trackedAddresses =
      new ConcurrentHashMap<>();

  private final Set<String> listenerNames = ConcurrentHashMap.newKeySet();
  private volatile @Nullable String lastUpdateError;
  private volatile String wrongSourceWarning = "";

  private interface Subscription {
    KernelEvents open() throws IOException;
  }

  /** Begins to look after an address. {@link #update} makes that take effect. */
  void trackAddress(ServiceType.InterfaceAddress addressSpec) {
    trackedAddresses.put(InetAddress.ofLiteral(addressSpec.address()), addressSpec);
    startListenerOnce("rule-watch", KernelEvents::subscribeToRuleChanges);
    if (addressSpec.source()) {
      startListenerOnce("route-watch", KernelEvents::subscribeToRouteChanges);
    }
  }

  /** Updates rules and routes, and returns why that has failed; null: it has not. */
  synchronized @Nullable String update() throws InterruptedException {
    lastUpdateError =
        Task.<@Nullable String>runWithTimeout(UPDATE_TIMEOUT, this::tryUpdateRulesAndRoutes);
    return lastUpdateError;
  }

  /** Like {@link #update}, but does nothing if the last one has worked. */
  @Nullable String retryFailedUpdate() throws InterruptedException {
    return lastUpdateError == null ? null : update();
  }

  /** Returns a warning if new connections leave from another source all the same; else empty. */
  String wrongSourceWarning() {
    return wrongSourceWarning;
  }

  /**
   * Keeps an IPv6 address from becoming the source of the node's own connections, which would break
   * at the next move. Linux prefers the newest address, but avoids one whose label no destination
   * has (RFC 6724, rule 6). The label stays after a stop, and adding it again fails harmlessly.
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
      for (String family :
          trackedAddresses.keySet().stream()
              .map(AddressRouting::ipFamilyOption)
              .distinct()
              .toList()) {
        updateRules(family, nics, task);
      }
      if (listenerNames.contains("route-watch")) {
        updateRoutes(findFloatingSourceAddress(nics), task);
      }
      return null;
    } catch (IOException e) {
      return "its rules and routes cannot be set: " + e.getMessage();
    }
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

  /** Another tool may have rules that never get to our routes, so the kernel is asked. */
  private static String checkSourceAddressInUse(SourceRoutes.Source source) throws IOException {
    return Routes.findRouteTo(SAMPLE_INTERNET_ADDRESS)
        .filter(route ->
            route.hop().nicIndex() == source.nicIndex() && !route.source().equals(source.address()))
        .map(route ->
            "'source: true' has no effect: connections leave from %s; see 'ip rule' and 'ip route get %s'"
                .formatted(route.source(), SAMPLE_INTERNET_ADDRESS))
        .orElse("");
  }

  private void updateRules(String family, List<Nic> nics, Task task)
      throws IOException, InterruptedException {
    Map<InetAddress, List<InetAddress>> ownAddressesByFloatingIp = new HashMap<>();
    for (InetAddress address : trackedAddresses.keySet()) {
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
      return ""; // The kernel has no policy routing.
    }
  }

  private SourceRoutes.@Nullable Source findFloatingSourceAddress(List<Nic> nics)
      throws IOException {
    for (var entry : trackedAddresses.entrySet()) {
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

  /** Subscribes before it returns, so that no change after the next update is missed. */
  private void startListenerOnce(String threadName, Subscription subscription) {
    if (listenerNames.add(threadName)) {
      try {
        KernelEvents events = subscription.open();
        Thread.ofPlatform().name(threadName).daemon().start(() -> updateOnEachKernelEvent(events));
      } catch (IOException _) {
        // Rules and routes are still set whenever an address is added.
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
      // As if the kernel had refused the subscription.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
