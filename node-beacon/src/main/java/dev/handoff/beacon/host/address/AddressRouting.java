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

  private static final Duration LIMIT = Duration.ofSeconds(4);

  /** An address on the internet, which belongs to nobody (RFC 5737). */
  private static final String OUTSIDE = "192.0.2.1";

  /** The addresses that this node has had. Those that it no longer has are cleaned up after. */
  private final Map<InetAddress, ServiceType.InterfaceAddress> known = new ConcurrentHashMap<>();

  private final Set<String> listeners = ConcurrentHashMap.newKeySet();
  private volatile @Nullable String failure;
  private volatile String wrongSource = "";

  private interface Subscription {
    KernelEvents open() throws IOException;
  }

  /** Begins to look after an address. {@link #update} makes that take effect. */
  void keep(ServiceType.InterfaceAddress kind) {
    known.put(InetAddress.ofLiteral(kind.address()), kind);
    listen("rule-watch", KernelEvents::ofRules);
    if (kind.source()) {
      listen("route-watch", KernelEvents::ofRoutes);
    }
  }

  /** Updates rules and routes, and returns why that has failed; null: it has not. */
  synchronized @Nullable String update() throws InterruptedException {
    failure = Task.<@Nullable String>within(LIMIT, this::tryUpdate);
    return failure;
  }

  /** Like {@link #update}, but does nothing if the last one has worked. */
  @Nullable String retry() throws InterruptedException {
    return failure == null ? null : update();
  }

  /** Returns a warning if new connections leave from another source all the same; else empty. */
  String wrongSource() {
    return wrongSource;
  }

  /**
   * Keeps an IPv6 address from becoming the source of the node's own connections, which would break
   * at the next move. Linux prefers the newest address, but avoids one whose label no destination
   * has (RFC 6724, rule 6). The label stays after a stop, and adding it again fails harmlessly.
   */
  static void label(ServiceType.InterfaceAddress kind, Task task) throws InterruptedException {
    if (InetAddress.ofLiteral(kind.address()) instanceof Inet6Address) {
      String words = "ip addrlabel add prefix %s/128 label %d".formatted(kind.address(), PROTOCOL);
      CommandRun.run(List.of(words.split(" ", -1)), task);
    }
  }

  void updateInBackground() {
    Task.inBackground(this::update);
  }

  private @Nullable String tryUpdate(Task task) throws InterruptedException {
    try {
      List<Nic> nics = Nic.all();
      for (String family :
          known.keySet().stream().map(AddressRouting::family).distinct().toList()) {
        updateRules(family, nics, task);
      }
      if (listeners.contains("route-watch")) {
        updateRoutes(source(nics), task);
      }
      return null;
    } catch (IOException e) {
      return "its rules and routes cannot be set: " + e.getMessage();
    }
  }

  private void updateRoutes(SourceRoutes.@Nullable Source source, Task task)
      throws IOException, InterruptedException {
    List<Route> all = Routes.all();
    List<Route> foreign = all.stream().filter(route -> route.protocol() != PROTOCOL).toList();
    List<Route> wanted =
        source == null ? List.of() : SourceRoutes.wanted(foreign, rules("-4", task), source);
    for (Route route : all) {
      if (route.protocol() == PROTOCOL && !wanted.contains(route)) {
        Routes.remove(route);
      }
    }
    for (Route route : wanted) {
      if (!all.contains(route)) {
        Routes.add(route);
      }
    }
    wrongSource = source == null ? "" : judge(source);
  }

  /** Another tool may have rules that never get to our routes, so the kernel is asked. */
  private static String judge(SourceRoutes.Source source) throws IOException {
    return Routes.chosenFor(OUTSIDE)
        .filter(way -> way.hop().nic() == source.nic() && !way.source().equals(source.address()))
        .map(way ->
            "'source: true' has no effect: connections leave from %s; see 'ip rule' and 'ip route get %s'"
                .formatted(way.source(), OUTSIDE))
        .orElse("");
  }

  private void updateRules(String family, List<Nic> nics, Task task)
      throws IOException, InterruptedException {
    Map<InetAddress, List<InetAddress>> owns = new HashMap<>();
    for (InetAddress address : known.keySet()) {
      if (family(address).equals(family)) {
        holder(address, nics).ifPresent(nic -> owns.put(address, nic.ownAddresses(address)));
      }
    }
    String listing = rules(family, task);
    for (String change :
        ReturnRules.changes(listing, owns, address -> holder(address, nics).isPresent())) {
      Ip.run(family + " " + change, task);
    }
  }

  private static String rules(String family, Task task) throws InterruptedException {
    try {
      return Ip.run(family + " rule show", task);
    } catch (IOException _) {
      return ""; // The kernel has no policy routing.
    }
  }

  private SourceRoutes.@Nullable Source source(List<Nic> nics) throws IOException {
    for (var each : known.entrySet()) {
      Nic nic = holder(each.getKey(), nics).orElse(null);
      if (each.getValue().source()
          && nic != null
          && nic.hasOwnAddress(each.getKey())
          && !Lingering.is(each.getKey())) {
        int index = nic.index();
        return new SourceRoutes.Source(
            each.getValue().address(),
            index,
            nic.primary().getHostAddress(),
            NameServers.read().stream()
                .filter(Inet4Address.class::isInstance)
                .map(InetAddress::getHostAddress)
                .toList(),
            Routes.chosenFor(OUTSIDE).filter(way -> way.hop().nic() == index).isPresent());
      }
    }
    return null;
  }

  private static Optional<Nic> holder(InetAddress address, List<Nic> nics) {
    return Holders.of(address, nics).stream().findFirst();
  }

  private static String family(InetAddress address) {
    return address instanceof Inet6Address ? "-6" : "-4";
  }

  /** Subscribes before it returns, so that no change after the next update is missed. */
  private void listen(String name, Subscription subscription) {
    if (listeners.add(name)) {
      try {
        KernelEvents events = subscription.open();
        Thread.ofPlatform().name(name).daemon().start(() -> updateAfterEach(events));
      } catch (IOException _) {
        // Rules and routes are still set whenever an address is added.
      }
    }
  }

  private void updateAfterEach(KernelEvents events) {
    try {
      while (true) {
        events.await();
        update();
      }
    } catch (IOException _) {
      // As if the kernel had refused the subscription.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
