package dev.handoff.dispatch.address;

import dev.handoff.events.spec.Address;
import java.util.function.BooleanSupplier;

/** Routes on one cloud. Unlike other addresses, they can also point to a NAT gateway. */
public interface RouteKind extends AddressKind<Address.Route> {
  /**
   * Points a route to a NAT gateway in all of its tables.
   *
   * @param isCurrent checked before each mutating call
   */
  ChangeResult moveToGateway(Address.Route route, String gateway, BooleanSupplier isCurrent);
}
