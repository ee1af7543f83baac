package dev.handoff.beacon.host.address;

import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.linux.KernelEvents;
import dev.handoff.events.spec.Kind;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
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
  static final String PROTOCOL = "104";

  private static final Duration LIMIT = Duration.ofSeconds(4);

  /** With systemd-resolved, the first names only a local stub. */
  private static final List<Path> RESOLVERS =
      List.of(Path.of("/etc/resolv.conf"), Path.of("/run/systemd/resolve/resolv.conf"));

  /** The addresses that this node has had. Those that it no longer has are cleaned up after. */
  private final Map<InetAddress, Kind.InterfaceAddress> known = new ConcurrentHashMap<>();

  private final Set<String> listeners = ConcurrentHashMap.newKeySet();
  private volatile @Nullable String failure;

  private interface Subscription {
    KernelEvents open() throws IOException;
  }

  /** Begins to look after an address. {@link #update} makes that take effect. */
  void keep(Kind.InterfaceAddress kind) {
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
        String routes = Ip.run("-4 route show", task);
        for (String change : SourceRoutes.changes(routes, rules("-4", task), source(nics))) {
          Ip.run(change, task);
        }
      }
      return null;
    } catch (IOException e) {
      return "its rules and routes cannot be set: " + e.getMessage();
    }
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
        return new SourceRoutes.Source(
            each.getValue().address(), nic.name(), nic.primary().getHostAddress(), resolvers());
      }
    }
    return null;
  }

  private static List<String> resolvers() throws IOException {
    List<String> found = new ArrayList<>();
    for (Path file : RESOLVERS) {
      if (Files.isReadable(file)) {
        Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
            .map(String::strip)
            .filter(line -> line.matches("nameserver\\s+(?!127\\.)[0-9]{1,3}(\\.[0-9]{1,3}){3}"))
            .forEach(line -> found.add(line.substring("nameserver".length()).strip()));
      }
    }
    return found;
  }

  private static Optional<Nic> holder(InetAddress address, List<Nic> nics) {
    return nics.stream().filter(nic -> nic.has(address)).findFirst();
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
