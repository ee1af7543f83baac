package dev.handoff.aws.ec2;

import dev.handoff.aws.ec2.Ec2Calls.Filter;
import dev.handoff.aws.ec2.Ec2Calls.Listing;
import dev.handoff.aws.ec2.Ec2Calls.RetryPolicy;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.spec.Address.PrivateIp;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/**
 * Secondary private IPs. An IPv4 address is taken over in one call; an IPv6 address must be taken
 * from its holder first. An address that EC2 shows at several interfaces is taken from all but the
 * wanted one.
 *
 * <p>For an IPv4 address, IAM checks the tag of the new interface only. So this class checks the
 * tag of the present one: an address is taken from a node of the cluster, or from an interface with
 * the tag {@code handoff} of this installation, and from no other.
 */
final class PrivateIps implements AddressKind<PrivateIp> {

  private static final String DESCRIBE = "DescribeNetworkInterfaces";
  private static final String SET = "networkInterfaceSet";

  private final Ec2Calls calls;
  private final String installation;

  PrivateIps(Ec2Calls calls, String installation) {
    this.calls = calls;
    this.installation = installation;
  }

  /** The interfaces that hold an address, or why they are unknown. */
  private sealed interface Holders {

    /**
     * Known.
     *
     * @param foreign those from which the address must not be taken
     */
    record Known(List<String> interfaces, List<String> foreign) implements Holders {}

    record Hidden(String detail) implements Holders {}
  }

  @Override
  public Map<PrivateIp, Place> locate(
      ClusterSpec spec, List<PrivateIp> addresses, RetryPolicy retryPolicy) {
    Map<PrivateIp, Place> places = new HashMap<>();
    holders(spec, addresses, retryPolicy)
        .forEach((address, holders) -> places.put(address, place(spec, holders)));
    return places;
  }

  private static Place place(ClusterSpec spec, Holders holders) {
    return switch (holders) {
      case Holders.Hidden(String detail) -> new Place.Unreadable(detail);
      case Holders.Known(List<String> at, _) when at.isEmpty() -> new Place.Nowhere();
      case Holders.Known(List<String> at, _) -> {
        List<String> names = at.stream().map(eni -> AddressKind.nodeAt(spec, eni)).toList();
        yield names.size() == 1 && !names.getFirst().isEmpty()
            ? new Place.AtNode(names.getFirst())
            : new Place.Elsewhere("at " + String.join(" and ", at));
      }
    };
  }

  private Map<PrivateIp, Holders> holders(
      ClusterSpec spec, List<PrivateIp> addresses, RetryPolicy retryPolicy) {
    List<String> interfaces =
        spec.nodes().stream().map(NodeSpec::networkInterface).filter(Objects::nonNull).toList();
    Listing listing =
        calls.list(
            DESCRIBE, SET, List.of(new Filter("network-interface-id", interfaces)), retryPolicy);
    Map<PrivateIp, Holders> holders = new HashMap<>();
    switch (listing) {
      case Listing.Unreadable(String detail) ->
          addresses.forEach(address -> holders.put(address, new Holders.Hidden(detail)));
      case Listing.Complete(List<Xml> items) -> {
        for (PrivateIp address : addresses) {
          holders.put(address, holders(address, interfaces, items, retryPolicy));
        }
      }
    }
    return holders;
  }

  /** Searches the cluster's interfaces first, then the others in their subnets. */
  private Holders holders(
      PrivateIp address, List<String> interfaces, List<Xml> items, RetryPolicy retryPolicy) {
    if (items.isEmpty()) {
      return new Holders.Hidden("interfaces " + interfaces + HIDDEN);
    }
    List<String> ours = holding(address, items);
    if (!ours.isEmpty()) {
      return new Holders.Known(ours, List.of());
    }
    List<String> subnets = items.stream().map(item -> item.text("subnetId")).distinct().toList();
    String byAddress =
        isV6(address) ? "ipv6-addresses.ipv6-address" : "addresses.private-ip-address";
    List<Filter> filters =
        List.of(
            new Filter(byAddress, List.of(address.address())), new Filter("subnet-id", subnets));
    return switch (calls.list(DESCRIBE, SET, filters, retryPolicy)) {
      case Listing.Complete(List<Xml> others) ->
          new Holders.Known(
              holding(address, others),
              holding(address, others.stream().filter(eni -> !isTagged(eni)).toList()));
      case Listing.Unreadable(String detail) -> new Holders.Hidden(detail);
    };
  }

  private boolean isTagged(Xml networkInterface) {
    return networkInterface.items("tagSet").stream()
        .anyMatch(
            tag -> tag.text("key").equals("handoff") && tag.text("value").equals(installation));
  }

  private static List<String> holding(PrivateIp address, List<Xml> interfaces) {
    boolean v6 = isV6(address);
    return interfaces.stream()
        .filter(eni ->
            eni.items(v6 ? "ipv6AddressesSet" : "privateIpAddressesSet").stream()
                .map(item -> item.text(v6 ? "ipv6Address" : "privateIpAddress"))
                .anyMatch(shown -> shown.equalsIgnoreCase(address.address())))
        .map(eni -> eni.text("networkInterfaceId"))
        .toList();
  }

  @Override
  public Moved move(ClusterSpec spec, PrivateIp address, Destination to, BooleanSupplier current) {
    Holders holders =
        Objects.requireNonNull(holders(spec, List.of(address), RetryPolicy.ONE_TRY).get(address));
    if (holders instanceof Holders.Known(_, List<String> foreign) && !foreign.isEmpty()) {
      return new Moved.Refused(address, notOurs(address, foreign));
    }
    // A failover does not wait for a read: an IPv4 address moves even if its holders are
    // unknown.
    List<String> at =
        switch (holders) {
          case Holders.Known(List<String> interfaces, _) -> interfaces;
          case Holders.Hidden _ -> List.of();
        };
    if (holders instanceof Holders.Hidden(String detail) && isV6(address)) {
      return new Moved.Unknown(address, "cannot read its current holder: " + detail);
    }
    boolean there = at.contains(to.networkInterface());
    if (there || isV6(address)) {
      List<String> others = at.stream().filter(e -> !e.equals(to.networkInterface())).toList();
      for (String other : others) {
        Ec2Result taken = unassign(address, other, current);
        if (!(taken instanceof Ec2Result.Done)) {
          return toMoved(spec, address, to, taken);
        }
      }
    }
    return there
        ? new Moved.Accepted(address)
        : toMoved(spec, address, to, assign(address, to.networkInterface(), current));
  }

  private String notOurs(PrivateIp address, List<String> foreign) {
    String ids = String.join(" ", foreign);
    return ("%s is at %s, which is not a node of this cluster and has no tag handoff = "
            + "%s. If the address is correct, allow the move: aws ec2 create-tags "
            + "--resources %s --tags Key=handoff,Value=%s")
        .formatted(address.address(), ids, installation, ids, installation);
  }

  @Override
  public Moved release(ClusterSpec spec, PrivateIp address, BooleanSupplier current) {
    Holders holders =
        Objects.requireNonNull(holders(spec, List.of(address), RetryPolicy.REPEATED).get(address));
    return switch (holders) {
      case Holders.Hidden(String detail) -> new Moved.Unknown(address, detail);
      case Holders.Known(List<String> interfaces, _) -> {
        for (String holder : interfaces) {
          if (!AddressKind.nodeAt(spec, holder).isEmpty()) {
            Ec2Result taken = unassign(address, holder, current);
            if (!(taken instanceof Ec2Result.Done)) {
              yield toMoved(address, taken, () -> isUnassigned(spec, address));
            }
          }
        }
        yield new Moved.Accepted(address);
      }
    };
  }

  private Ec2Result unassign(PrivateIp address, String from, BooleanSupplier current) {
    return isV6(address)
        ? calls.change(
            "UnassignIpv6Addresses",
            Map.of("NetworkInterfaceId", from, "Ipv6Addresses.1", address.address()),
            current)
        : calls.change(
            "UnassignPrivateIpAddresses",
            Map.of("NetworkInterfaceId", from, "PrivateIpAddress.1", address.address()),
            current);
  }

  private Ec2Result assign(PrivateIp address, String to, BooleanSupplier current) {
    return isV6(address)
        ? calls.change(
            "AssignIpv6Addresses",
            Map.of("NetworkInterfaceId", to, "Ipv6Addresses.1", address.address()),
            current)
        : calls.change(
            "AssignPrivateIpAddresses",
            Map.of(
                "NetworkInterfaceId",
                to,
                "PrivateIpAddress.1",
                address.address(),
                "AllowReassignment",
                "true"),
            current);
  }

  static boolean isV6(PrivateIp address) {
    return address.address().contains(":");
  }
}
