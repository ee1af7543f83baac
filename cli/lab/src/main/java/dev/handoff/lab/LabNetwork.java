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
 * Implements each address as a loopback forwarder to the service on the node that the cloud has
 * assigned it to. Refreshes after every move.
 */
final class LabNetwork implements Addresses, AutoCloseable {

  /** Easy-to-remember port of the first address, used if it is free. */
  private static final int FIRST_PORT = 18_080;

  private final Addresses cloud;
  private final NodePorts ports;
  private final DemoDatabases databases;
  private final Object refreshing = new Object();
  private final Map<String, Line> lines = new LinkedHashMap<>();

  /** Nodes that clients cannot reach. */
  private final Set<String> cutOff = ConcurrentHashMap.newKeySet();

  /** When the cloud accepted the last move of each address. */
  private record Line(Address address, Forwarder forwarder, SteadyCaller client) {}

  LabNetwork(Addresses cloud, NodePorts ports, DemoDatabases databases) {
    this.databases = databases;
    this.cloud = cloud;
    this.ports = ports;
  }

  /** Opens a forwarder for each new address and refreshes all targets. */
  void open(ClusterSpec spec) throws IOException {
    synchronized (lines) {
      for (Address address : spec.addresses().toList()) {
        if (!lines.containsKey(address.name())) {
          Forwarder forwarder = forwarder(FIRST_PORT + lines.size());
          SteadyCaller client = SteadyCaller.start(forwarder.port());
          lines.put(address.name(), new Line(address, forwarder, client));
        }
      }
    }
    refresh(spec, spec.addresses().toList());
  }

  private static Forwarder forwarder(int wanted) throws IOException {
    try {
      return Forwarder.open(wanted);
    } catch (IOException e) {
      return Forwarder.open(0);
    }
  }

  /** Cuts or restores the link between a node and its clients. */
  void connected(ClusterSpec spec, String node, boolean connected) {
    boolean changed = connected ? cutOff.remove(node) : cutOff.add(node);
    if (changed) {
      refresh(spec, spec.addresses().toList());
    }
  }

  /** Returns the address's local port. */
  Optional<Integer> port(String address) {
    return line(address).map(line -> line.forwarder.port());
  }

  /** Returns the outages seen by the address's client. */
  Optional<OutageLog> gaps(String address) {
    return line(address).map(line -> line.client.gaps());
  }

  private Optional<Line> line(String address) {
    synchronized (lines) {
      return Optional.ofNullable(lines.get(address));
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
    refresh(spec, moves.stream().map(Move::address).toList());
    return results;
  }

  @Override
  public List<Moved> release(ClusterSpec spec, List<Address> addresses, BooleanSupplier current) {
    List<Moved> results = cloud.release(spec, addresses, current);
    refresh(spec, addresses);
    return results;
  }

  @Override
  public List<Moved> fallBack(
      ClusterSpec spec, List<Address.Route> routes, BooleanSupplier current) {
    List<Moved> results = cloud.fallBack(spec, routes, current);
    refresh(spec, List.copyOf(routes));
    return results;
  }

  @Override
  public Duration lateBound() {
    return cloud.lateBound();
  }

  /**
   * Points the forwarders to where the cloud has the addresses. Calls are serialized so that a
   * stale read cannot undo a move.
   */
  void refresh(ClusterSpec spec, List<Address> addresses) {
    synchronized (refreshing) {
      for (Located located : cloud.locate(spec, addresses)) {
        if (!(located.place() instanceof Place.Unreadable)) {
          line(located.address().name())
              .ifPresent(line -> line.forwarder.pointTo(target(spec, located)));
        }
      }
    }
  }

  /** Returns the port of what answers behind an address on a node. */
  private Optional<Integer> port(ClusterSpec spec, Address address, String node) {
    return spec.groupOf(address.name())
        .flatMap(group -> spec.followedBy(group.name()))
        .map(check -> databases.port(check.group(), node))
        .or(() -> NodePorts.behind(spec, address).map(service -> ports.of(node, service.name())));
  }

  private @Nullable InetSocketAddress target(ClusterSpec spec, Located located) {
    return located.place() instanceof Place.AtNode at && !cutOff.contains(at.node())
        ? port(spec, located.address(), at.node())
            .map(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
            .orElse(null)
        : null;
  }

  @Override
  public void close() {
    synchronized (lines) {
      lines.values().forEach(line -> line.client.close());
      lines.values().forEach(line -> line.forwarder.close());
      lines.clear();
    }
  }
}
