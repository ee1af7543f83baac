package dev.handoff.lab.node;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Service;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Assigns each service a port per node, like a container's published port, because all lab nodes
 * share one machine.
 */
public final class NodePorts {

  private record Key(String node, String service) {}

  private final Map<Key, Integer> ports = new ConcurrentHashMap<>();

  /** Returns a service's port on a node, which is fixed for the run. */
  public int portOf(String node, String service) {
    return ports.computeIfAbsent(new Key(node, service), key -> findFreePort());
  }

  /** Returns the service's declared port, or else the loopback port that its monitors check. */
  public static Optional<Integer> findSpecPort(Service service) {
    Integer port = service.port();
    return port != null
        ? Optional.of(port)
        : service.monitors().stream().flatMap(m -> loopbackPort(m.check()).stream()).findFirst();
  }

  /**
   * Returns the service that receives an address's traffic: the first service that has a port, or
   * else the first simulated service. The search covers the address's group and the groups that
   * must run on the same node.
   */
  public static Optional<Service> findServiceBehind(ClusterSpec spec, Address address) {
    Set<GroupSpec> groups = new LinkedHashSet<>(spec.groupOf(address.name()).stream().toList());
    for (Constraint constraint : spec.constraints()) {
      if (constraint instanceof Constraint.Colocation colocation
          && colocation.score().isInfinity()) {
        List<GroupSpec> pair =
            Stream.of(colocation.group(), colocation.with())
                .flatMap(name -> spec.groupOf(name).stream())
                .toList();
        if (!Collections.disjoint(groups, pair)) {
          groups.addAll(pair);
        }
      }
    }
    List<Service> services = groups.stream().flatMap(group -> group.services().stream()).toList();
    return Stream.concat(
            services.stream().filter(s -> findSpecPort(s).isPresent()),
            services.stream().filter(LabPlans::isSimulated))
        .findFirst();
  }

  static Optional<Integer> loopbackPort(Check check) {
    return switch (check) {
      case Check.Http http -> {
        URI uri = URI.create(http.url());
        yield isLoopback(String.valueOf(uri.getHost()))
            ? Optional.of(
                uri.getPort() >= 0 ? uri.getPort() : http.url().startsWith("https") ? 443 : 80)
            : Optional.empty();
      }
      case Check.Tcp tcp -> isLoopback(tcp.host()) ? Optional.of(tcp.port()) : Optional.empty();
      case Check.Udp udp -> isLoopback(udp.host()) ? Optional.of(udp.port()) : Optional.empty();
      case Check.Dns dns -> isLoopback(dns.host()) ? Optional.of(dns.port()) : Optional.empty();
      case Check.Command _, Check.Own _, Check.AnyOf _ -> Optional.empty();
      case Check.PidFile _, Check.Processes _, Check.Haproxy _ -> Optional.empty();
    };
  }

  static boolean isLoopback(String host) {
    return host.startsWith("127.") || host.equals("localhost") || host.equals("[::1]");
  }

  private static int findFreePort() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException e) {
      throw new java.io.UncheckedIOException("no free port on loopback", e);
    }
  }
}
