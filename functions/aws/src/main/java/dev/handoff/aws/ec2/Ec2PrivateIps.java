package dev.handoff.aws.ec2;

import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.dispatch.address.AddressKind;
import dev.handoff.dispatch.address.ChangeResult;
import dev.handoff.events.spec.Address.PrivateIp;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.AssignIpv6AddressesRequest;
import software.amazon.awssdk.services.ec2.model.AssignPrivateIpAddressesRequest;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.NetworkInterface;
import software.amazon.awssdk.services.ec2.model.UnassignIpv6AddressesRequest;
import software.amazon.awssdk.services.ec2.model.UnassignPrivateIpAddressesRequest;

/**
 * Secondary private IPs. An IPv4 address is taken over in one call; an IPv6 address must be taken
 * from its holder first. An address that EC2 shows at several interfaces is taken from all but the
 * wanted one.
 *
 * <p>For an IPv4 address, IAM checks the tag of the new interface only. So this class checks the
 * tag of the present one: an address is taken from a node of the cluster, or from an interface with
 * the tag {@code handoff} of this installation, and from no other.
 */
final class Ec2PrivateIps implements AddressKind<PrivateIp> {

  private final Ec2Calls calls;
  private final String installation;

  Ec2PrivateIps(Ec2Calls calls, String installation) {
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
  public List<Located> locate(ClusterSpec spec, List<PrivateIp> addresses, Attempts attempts) {
    return holders(spec, addresses, attempts).entrySet().stream()
        .map(each -> Located.withoutPublicIp(each.getKey(), place(spec, each.getValue())))
        .toList();
  }

  private static Place place(ClusterSpec spec, Holders holders) {
    return switch (holders) {
      case Holders.Hidden(String detail) -> new Place.Unreadable(detail);
      case Holders.Known(List<String> at, _) when at.isEmpty() -> new Place.Nowhere();
      case Holders.Known(List<String> at, _) when at.size() == 1 ->
          AddressKind.at(spec, at.getFirst());
      case Holders.Known(List<String> at, _)
          when AddressKind.nodeAt(spec, at.getFirst()).isEmpty() ->
          Place.Elsewhere.at(String.join(" and ", at));
      case Holders.Known(List<String> at, _) -> Place.Elsewhere.unused(String.join(" and ", at));
    };
  }

  private Map<PrivateIp, Holders> holders(
      ClusterSpec spec, List<PrivateIp> addresses, Attempts attempts) {
    List<String> interfaces =
        spec.nodes().stream().map(NodeSpec::networkInterface).filter(Objects::nonNull).toList();
    Listing<NetworkInterface> listing = calls.interfaces(interfaces, attempts);
    Map<PrivateIp, Holders> holders = new HashMap<>();
    for (PrivateIp address : addresses) {
      holders.put(
          address,
          switch (listing) {
            case Listing.Unreadable<NetworkInterface>(_, String detail) ->
                new Holders.Hidden(detail);
            case Listing.Complete<NetworkInterface>(var byId) when byId.isEmpty() ->
                new Holders.Hidden("interfaces " + interfaces + Ec2Calls.HIDDEN);
            case Listing.Complete<NetworkInterface>(var byId) ->
                search(address, byId.values(), attempts);
          });
    }
    return holders;
  }

  private Holders holders(ClusterSpec spec, PrivateIp address, Attempts attempts) {
    return Objects.requireNonNull(holders(spec, List.of(address), attempts).get(address));
  }

  /** Searches the cluster's interfaces first, then the others in their subnets. */
  private Holders search(
      PrivateIp address, Collection<NetworkInterface> ofCluster, Attempts attempts) {
    List<String> ours = holding(address, ofCluster);
    if (!ours.isEmpty()) {
      return new Holders.Known(ours, List.of());
    }
    Filter subnets =
        Ec2Calls.filter(
            "subnet-id", ofCluster.stream().map(NetworkInterface::subnetId).distinct().toList());
    String byAddress =
        isV6(address) ? "ipv6-addresses.ipv6-address" : "addresses.private-ip-address";
    return switch (calls.interfacesWhere(
        byAddress, List.of(address.address()), attempts, subnets)) {
      case Listing.Complete<NetworkInterface>(var others) ->
          new Holders.Known(
              holding(address, others.values()),
              holding(
                  address,
                  others.values().stream()
                      .filter(eni -> !Ec2Calls.isTagged(eni.tagSet(), installation))
                      .toList()));
      case Listing.Unreadable<NetworkInterface>(_, String detail) -> new Holders.Hidden(detail);
    };
  }

  private static List<String> holding(PrivateIp address, Collection<NetworkInterface> interfaces) {
    String wanted = address.address();
    return interfaces.stream()
        .filter(eni ->
            eni.privateIpAddresses().stream().anyMatch(ip -> wanted.equals(ip.privateIpAddress()))
                || eni.ipv6Addresses().stream()
                    .anyMatch(ip -> wanted.equalsIgnoreCase(ip.ipv6Address())))
        .map(NetworkInterface::networkInterfaceId)
        .toList();
  }

  @Override
  public ChangeResult move(
      ClusterSpec spec, PrivateIp address, Destination to, BooleanSupplier current) {
    String target = to.networkInterface();
    return switch (holders(spec, address, Attempts.ONE)) {
      case Holders.Hidden(String detail) when isV6(address) ->
          new ChangeResult.GivenUp("cannot read its current holder: " + detail, false);
      // A failover does not wait for a read: an IPv4 address moves even if its holders are unknown.
      case Holders.Hidden _ -> assign(address, target, current);
      case Holders.Known(_, List<String> foreign) when !foreign.isEmpty() ->
          ChangeResult.refused(notOurs(address, foreign));
      case Holders.Known(List<String> at, _) when at.contains(target) ->
          unassignAll(address, at.stream().filter(eni -> !eni.equals(target)).toList(), current);
      case Holders.Known(List<String> at, _) when isV6(address) -> {
        ChangeResult taken = unassignAll(address, at, current);
        yield taken instanceof ChangeResult.Done ? assign(address, target, current) : taken;
      }
      case Holders.Known _ -> assign(address, target, current);
    };
  }

  private String notOurs(PrivateIp address, List<String> foreign) {
    String ids = String.join(" ", foreign);
    return ("%s is at %s, which is not a node of this cluster and has no tag handoff = "
            + "%s. If the address is correct, allow the move: aws ec2 create-tags "
            + "--resources %s --tags Key=handoff,Value=%s")
        .formatted(address.address(), ids, installation, ids, installation);
  }

  @Override
  public ChangeResult release(ClusterSpec spec, PrivateIp address, BooleanSupplier current) {
    return switch (holders(spec, address, Attempts.UNTIL_TIMEOUT)) {
      case Holders.Hidden(String detail) -> new ChangeResult.GivenUp(detail, false);
      case Holders.Known(List<String> at, _) ->
          unassignAll(
              address,
              at.stream().filter(eni -> AddressKind.nodeAt(spec, eni).isPresent()).toList(),
              current);
    };
  }

  /** Stops at the first call that fails. */
  private ChangeResult unassignAll(PrivateIp address, List<String> from, BooleanSupplier current) {
    for (String holder : from) {
      ChangeResult taken = unassign(address, holder, current);
      if (!(taken instanceof ChangeResult.Done)) {
        return taken;
      }
    }
    return new ChangeResult.Done();
  }

  ChangeResult unassign(PrivateIp address, String from, BooleanSupplier current) {
    return isV6(address)
        ? calls.change(
            UnassignIpv6AddressesRequest.builder()
                .networkInterfaceId(from)
                .ipv6Addresses(address.address())
                .build(),
            Ec2Client::unassignIpv6Addresses,
            current)
        : calls.change(
            UnassignPrivateIpAddressesRequest.builder()
                .networkInterfaceId(from)
                .privateIpAddresses(address.address())
                .build(),
            Ec2Client::unassignPrivateIpAddresses,
            current);
  }

  ChangeResult assign(PrivateIp address, String to, BooleanSupplier current) {
    return isV6(address)
        ? calls.change(
            AssignIpv6AddressesRequest.builder()
                .networkInterfaceId(to)
                .ipv6Addresses(address.address())
                .build(),
            Ec2Client::assignIpv6Addresses,
            current)
        : calls.change(
            AssignPrivateIpAddressesRequest.builder()
                .networkInterfaceId(to)
                .privateIpAddresses(address.address())
                .allowReassignment(true)
                .build(),
            Ec2Client::assignPrivateIpAddresses,
            current);
  }

  static boolean isV6(PrivateIp address) {
    return address.address().contains(":");
  }
}
