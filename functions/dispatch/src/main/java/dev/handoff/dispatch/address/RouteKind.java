package dev.handoff.dispatch.address;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import java.util.function.BooleanSupplier;

/**
 * Locates, moves and releases routes on one cloud. Unlike other addresses, a route can also point
 * to a NAT gateway.
 */
public interface RouteKind extends AddressKind<Address.Route> {
  /**
   * Points a route to a NAT gateway in all of its tables.
   *
   * @param isCurrent checked before each mutating call; returns false once a newer evaluation has
   *     taken over
   */
  ChangeResult moveToGateway(
      ClusterSpec spec, Address.Route route, String gateway, BooleanSupplier isCurrent);
}
