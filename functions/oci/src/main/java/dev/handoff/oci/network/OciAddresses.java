package dev.handoff.oci.network;

import com.oracle.bmc.core.VirtualNetwork;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.Parallel;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.oci.attempt.OciTimeouts;
import dev.handoff.oci.attempt.RetryPolicy;
import dev.handoff.oci.attempt.RetryScope;
import dev.handoff.oci.network.AddressKind.Destination;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Moves a VCN's private IPs, reserved public IPs and routes in parallel. Each change first checks
 * that this evaluation is still the newest. It is conditional on an ETag, has a timeout, and is
 * read back by the caller.
 */
public final class OciAddresses implements Addresses {

  private final OciTimeouts limits;
  private final RetryPolicy retries;
  private final OciPrivateIps privateIps;
  private final PublicIps publicIps;
  private final OciRoutes routes;

  public OciAddresses(VirtualNetwork network, OciTimeouts limits, Time time) {
    this.limits = limits;
    retries = new RetryPolicy(limits, time);
    Vnics vnics = new Vnics(network);
    privateIps = new OciPrivateIps(network, vnics, retries);
    publicIps = new PublicIps(network, vnics, retries);
    routes = new OciRoutes(network, vnics, retries);
  }

  @Override
  public List<Located> locate(ClusterSpec spec, List<Address> addresses) {
    return Parallel.map(
        addresses,
        address -> {
          try {
            return new Located(address, place(spec, address, retries.reading()));
          } catch (RuntimeException e) {
            // A malformed response must not affect the other addresses.
            return new Located(address, new Place.Unreadable(address.displayName() + ": " + e));
          }
        });
  }

  private Place place(ClusterSpec spec, Address address, RetryScope scope) {
    return switch (address) {
      case Address.PrivateIp ip -> privateIps.locate(spec, ip, scope);
      case Address.PublicIp ip -> publicIps.locate(spec, ip, scope);
      case Address.Route route -> routes.locate(spec, route, scope);
      case Address.ElasticIp other -> new Place.Unreadable(foreign(other));
    };
  }

  @Override
  public List<Moved> move(
      ClusterSpec spec, List<Address> addresses, NodeSpec target, BooleanSupplier current) {
    return Parallel.changeEach(addresses, address -> move(spec, address, target, current));
  }

  private Moved move(ClusterSpec spec, Address address, NodeSpec target, BooleanSupplier current) {
    String vnic = target.networkInterface();
    if (vnic == null) {
      return new Moved.Refused(
          address, "node " + target.name() + " has no 'interface' (ocid1.vnic.…) in the spec");
    }
    if (!current.getAsBoolean()) {
      return new Moved.NotCurrent(address);
    }
    Destination to = new Destination(target, vnic);
    return switch (address) {
      case Address.PrivateIp ip -> privateIps.move(spec, ip, to, current);
      case Address.PublicIp ip -> publicIps.move(spec, ip, to, current);
      case Address.Route route -> routes.move(spec, route, to, current);
      case Address.ElasticIp other -> new Moved.Refused(other, foreign(other));
    };
  }

  @Override
  public List<Moved> release(ClusterSpec spec, List<Address> addresses, BooleanSupplier current) {
    return Parallel.changeEach(addresses, address -> release(spec, address, current));
  }

  private Moved release(ClusterSpec spec, Address address, BooleanSupplier current) {
    if (!current.getAsBoolean()) {
      return new Moved.NotCurrent(address);
    }
    return switch (address) {
      case Address.PrivateIp ip -> privateIps.release(spec, ip, current);
      case Address.PublicIp ip -> publicIps.release(spec, ip, current);
      case Address.Route route -> routes.release(spec, route, current);
      case Address.ElasticIp other -> new Moved.Refused(other, foreign(other));
    };
  }

  private static String foreign(Address address) {
    return "'" + address.name() + "' is an elastic-ip, which is AWS's; on OCI it is a public-ip";
  }

  @Override
  public Duration lateBound() {
    return limits.late();
  }
}
