package dev.handoff.dispatch.address;

import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Refuses every operation on a type of address that exists only on another cloud.
 *
 * @param explanation the text that follows the address's name in each error message
 */
public record ForeignKind<A extends Address>(String explanation) implements AddressKind<A> {

  @Override
  public List<Located> locate(ClusterSpec spec, List<A> addresses, RetryMode attempts) {
    return addresses.stream()
        .map(a -> Located.withoutPublicIp(a, new Place.Unreadable(describeRefusal(a))))
        .toList();
  }

  @Override
  public ChangeResult move(ClusterSpec spec, A address, Destination to, BooleanSupplier current) {
    return ChangeResult.refused(describeRefusal(address));
  }

  @Override
  public ChangeResult release(ClusterSpec spec, A address, BooleanSupplier current) {
    return ChangeResult.refused(describeRefusal(address));
  }

  private String describeRefusal(A address) {
    return "'" + address.name() + "' " + explanation;
  }
}
