package dev.handoff.controller.operation;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the addresses that a spec puts under the cluster's control for the first time. */
public final class AddedAddresses {
  private AddedAddresses() {}

  /**
   * The key that identifies an address in the cloud, independent of its resource name and group in
   * a spec.
   */
  private record Identity(String address, List<String> tables) {
    static Identity of(Address address) {
      return new Identity(
          address.displayName(),
          address instanceof Address.Route route ? route.tables() : List.of());
    }
  }

  /**
   * Returns the addresses that only the next spec manages, split into the parts that can have
   * different targets. For example, a route appears once for each added table.
   *
   * @param live the spec that is currently applied, or null if the cluster is new
   */
  public static List<Address> between(@Nullable ClusterSpec live, ClusterSpec next) {
    List<Identity> alreadyManaged =
        live == null ? List.of() : listManagedParts(live).map(Identity::of).toList();
    return listManagedParts(next)
        .filter(part -> !alreadyManaged.contains(Identity.of(part)))
        .toList();
  }

  private static Stream<Address> listManagedParts(ClusterSpec spec) {
    return spec.groups().stream()
        .flatMap(group ->
            group.addresses().stream().filter(address -> group.options(address.name()).managed()))
        .flatMap(AddedAddresses::splitAddress);
  }

  private static Stream<Address> splitAddress(Address address) {
    return switch (address) {
      case Address.Route route ->
          route.tables().stream()
              .map(table ->
                  new Address.Route(
                      route.name(),
                      route.destination(),
                      List.of(table),
                      route.loopback(),
                      route.fallback()));
      case Address.PublicIp ip -> Stream.concat(Stream.of(ip), ip.secondaryPrivateIp().stream());
      case Address.ElasticIp _, Address.PrivateIp _ -> Stream.of(address);
    };
  }
}
