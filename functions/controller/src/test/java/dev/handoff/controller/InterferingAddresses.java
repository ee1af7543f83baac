package dev.handoff.controller;

import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A cloud that runs another action at the first few locate calls. */
final class InterferingAddresses implements Addresses {

  private final TestCluster cluster;
  private final Runnable otherwise;
  private int left;

  InterferingAddresses(TestCluster cluster, int left, Runnable otherwise) {
    this.cluster = cluster;
    this.left = left;
    this.otherwise = otherwise;
  }

  /** Another writer commits to the record before each of the first three locate calls. */
  static InterferingAddresses committing(TestCluster cluster) {
    return new InterferingAddresses(cluster, 3, () -> commit(cluster));
  }

  private static void commit(TestCluster cluster) {
    if (cluster.store.read(cluster.spec.cluster()) instanceof Reading.Found found) {
      cluster.store.commit(cluster.spec.cluster(), found.version(), found.record());
    }
  }

  /** Moves an address to a node after the first locate call. */
  static InterferingAddresses leading(TestCluster cluster, Address address, String node) {
    int[] looks = {0};
    return new InterferingAddresses(
        cluster,
        2,
        () -> {
          if (++looks[0] == 2) {
            cluster.addresses.assign(address, node);
          }
        });
  }

  /** Shows an address alternately at two nodes. */
  static InterferingAddresses wavering(
      TestCluster cluster, Address address, String one, String other) {
    int[] looks = {0};
    return new InterferingAddresses(
        cluster, 8, () -> cluster.addresses.assign(address, ++looks[0] % 2 == 1 ? one : other));
  }

  @Override
  public List<Located> locate(ClusterSpec spec, List<Address> addresses) {
    if (left-- > 0) {
      otherwise.run();
    }
    return cluster.addresses.locate(spec, addresses);
  }

  @Override
  public List<Moved> move(ClusterSpec spec, List<Move> moves, BooleanSupplier current) {
    return cluster.addresses.move(spec, moves, current);
  }

  @Override
  public List<Moved> release(ClusterSpec spec, List<Address> addresses, BooleanSupplier current) {
    return cluster.addresses.release(spec, addresses, current);
  }

  @Override
  public List<Moved> fallBack(
      ClusterSpec spec, List<Address.Route> routes, BooleanSupplier current) {
    return cluster.addresses.fallBack(spec, routes, current);
  }

  @Override
  public Duration lateBound() {
    return cluster.addresses.lateBound();
  }
}
