package dev.handoff.packages.network;

import dev.handoff.controller.port.Addresses;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Applies the cloud's address table to the real network after each call. */
final class Fabric implements Addresses {

  private final Addresses cloud;
  private final Namespaces wires;
  private final Map<String, Integer> machines;

  /**
   * @param machines number of each node's machine
   */
  Fabric(Addresses cloud, Namespaces wires, Map<String, Integer> machines) {
    this.cloud = cloud;
    this.wires = wires;
    this.machines = Map.copyOf(machines);
  }

  @Override
  public List<Located> locate(ClusterSpec spec, List<Address> addresses) {
    return cloud.locate(spec, addresses);
  }

  @Override
  public List<Moved> move(
      ClusterSpec spec, List<Address> addresses, NodeSpec target, BooleanSupplier current) {
    List<Moved> moved = cloud.move(spec, addresses, target, current);
    follow(spec, addresses);
    return moved;
  }

  @Override
  public List<Moved> release(ClusterSpec spec, List<Address> addresses, BooleanSupplier current) {
    List<Moved> released = cloud.release(spec, addresses, current);
    follow(spec, addresses);
    return released;
  }

  @Override
  public List<Moved> fallBack(
      ClusterSpec spec, List<Address.Route> routes, BooleanSupplier current) {
    throw new UnsupportedOperationException("the spec has no fallback");
  }

  @Override
  public Duration lateBound() {
    return cloud.lateBound();
  }

  /** Synchronized, so that a stale read cannot reroute packets after a move. */
  private synchronized void follow(ClusterSpec spec, List<Address> addresses) {
    try {
      for (Located located : cloud.locate(spec, addresses)) {
        wires.routeTo(located.place() instanceof Place.AtNode at ? machines.get(at.node()) : null);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
