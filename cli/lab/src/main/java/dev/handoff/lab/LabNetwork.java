package dev.handoff.lab;

import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.lab.net.Forwarder;
import dev.handoff.lab.net.OutageLog;
import dev.handoff.lab.net.SteadyCaller;
import dev.handoff.lab.node.DemoDatabases;
import dev.handoff.lab.node.NodePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Simulates each floating IP with a TCP forwarder on loopback. The forwarder points to the service
 * on the node that has the address in the cloud, and is updated after every move.
 */
final class LabNetwork implements Addresses, AutoCloseable {

  /**
   * The preferred port of the first address, chosen to be easy to remember. If it is taken, any
   * free port is used.
   */
  private static final int FIRST_PORT = 18_080;

  private final Addresses cloud;
  private final NodePorts ports;
  private final DemoDatabases databases;
  private final Object refreshLock = new Object();
  private final Map<String, Endpoint> endpoints = new LinkedHashMap<>();

  /** Nodes that clients cannot reach. */
  private final Set<String> disconnectedNodes = ConcurrentHashMap.newKeySet();

  /** An address with its forwarder, and the client that measures its outages. */
  private record Endpoint(Address address, Forwarder forwarder, SteadyCaller client) {}

  LabNetwork(Addresses cloud, NodePorts ports, DemoDatabases databases) {
    this.databases = databases;
    this.cloud = cloud;
    this.ports = ports;
  }

  /** Opens a forwarder for each new address and refreshes all targets. */
  void openForwarders(ClusterSpec spec) throws IOException {
    synchronized (endpoints) {
      for (Address address : spec.addresses().toList()) {
        if (!endpoints.containsKey(address.name())) {
          Forwarder forwarder = openForwarder(FIRST_PORT + endpoints.size());
          SteadyCaller client = SteadyCaller.start(forwarder.port());
          endpoints.put(address.name(), new Endpoint(address, forwarder, client));
        }
      }
    }
    refreshTargets(spec, spec.addresses().toList());
  }

  private static Forwarder openForwarder(int preferredPort) throws IOException {
    try {
      return Forwarder.open(preferredPort);
    } catch (IOException e) {
      return Forwarder.open(0);
    }
  }

  /** Cuts or restores the link between a node and its clients. */
  void setConnected(ClusterSpec spec, String node, boolean connected) {
    boolean changed = connected ? disconnectedNodes.remove(node) : disconnectedNodes.add(node);
    if (changed) {
      refreshTargets(spec, spec.addresses().toList());
    }
  }

  /** Returns the address's local port. */
  Optional<Integer> port(String address) {
    return findEndpoint(address).map(endpoint -> endpoint.forwarder.port());
  }

  /**
   * Returns the outages that the lab's test client has seen on an address, or empty if the address
   * is unknown.
   */
  Optional<OutageLog> outageLog(String address) {
    return findEndpoint(address).map(endpoint -> endpoint.client.outageLog());
  }

  private Optional<Endpoint> findEndpoint(String address) {
    synchronized (endpoints) {
      return Optional.ofNullable(endpoints.get(address));
    }
  }

  @Override
  public List<Located> locate(ClusterSpec spec, List<Address> addresses) {
    return cloud.locate(spec, addresses);
  }

  @Override
  public List<Moved> dryRun(ClusterSpec spec, List<Address> addresses, NodeSpec target) {
    return cloud.dryRun(spec, addresses, target);
  }

  @Override
  public List<Moved> move(ClusterSpec spec, List<Move> moves, BooleanSupplier current) {
    List<Moved> results = cloud.move(spec, moves, current);
    refreshTargets(spec, moves.stream().map(Move::address).toList());
    return results;
  }

  @Override
  public List<Moved> release(ClusterSpec spec, List<Address> addresses, BooleanSupplier current) {
    List<Moved> results = cloud.release(spec, addresses, current);
    refreshTargets(spec, addresses);
    return results;
  }

  @Override
  public List<Moved> fallBack(
      ClusterSpec spec, List<Address.Route> routes, BooleanSupplier current) {
    List<Moved> results = cloud.fallBack(spec, routes, current);
    refreshTargets(spec, List.copyOf(routes));
    return results;
  }

  @Override
  public Duration lateBound() {
    return cloud.lateBound();
  }

  /**
   * Points each address's forwarder to the node that has the address in the cloud. Calls are
   * serialized so that a stale read cannot undo a move.
   */
  void refreshTargets(ClusterSpec spec, List<Address> addresses) {
    synchronized (refreshLock) {
      for (Located located : cloud.locate(spec, addresses)) {
        if (!(located.place() instanceof Place.Unreadable)) {
          findEndpoint(located.address().name())
              .ifPresent(endpoint -> endpoint.forwarder.pointTo(forwardingTarget(spec, located)));
        }
      }
    }
  }

  /**
   * Returns the port of the service or simulated database that serves an address on a node, or
   * empty if there is none.
   */
  private Optional<Integer> findBackendPort(ClusterSpec spec, Address address, String node) {
    return spec.groupOf(address.name())
        .flatMap(group -> spec.followedBy(group.name()))
        .map(check -> databases.port(check.group(), node))
        .or(() ->
            NodePorts.findServiceBehind(spec, address)
                .map(service -> ports.portOf(node, service.name())));
  }

  private @Nullable InetSocketAddress forwardingTarget(ClusterSpec spec, Located located) {
    return located.place() instanceof Place.AtNode at && !disconnectedNodes.contains(at.node())
        ? findBackendPort(spec, located.address(), at.node())
            .map(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
            .orElse(null)
        : null;
  }

  @Override
  public void close() {
    synchronized (endpoints) {
      endpoints.values().forEach(endpoint -> endpoint.client.close());
      endpoints.values().forEach(endpoint -> endpoint.forwarder.close());
      endpoints.clear();
    }
  }
}
