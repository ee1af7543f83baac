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
     * @param foreignInterfaces those from which the address must not be taken
     */
    record Known(List<String> interfaces, List<String> foreignInterfaces) implements Holders {}

    record Unreadable(String detail) implements Holders {}
  }

  @Override
  public List<Located> locate(ClusterSpec spec, List<PrivateIp> addresses, RetryMode attempts) {
    return findHoldingInterfaces(spec, addresses, attempts).entrySet().stream()
        .map(each -> Located.withoutPublicIp(each.getKey(), toPlace(spec, each.getValue())))
        .toList();
  }

  private static Place toPlace(ClusterSpec spec, Holders holders) {
    return switch (holders) {
      case Holders.Unreadable(String detail) -> new Place.Unreadable(detail);
      case Holders.Known(List<String> holderIds, _) when holderIds.isEmpty() -> new Place.Nowhere();
      case Holders.Known(List<String> holderIds, _) when holderIds.size() == 1 ->
          AddressKind.placeOfInterface(spec, holderIds.getFirst());
      case Holders.Known(List<String> holderIds, _)
          when AddressKind.findNodeByInterface(spec, holderIds.getFirst()).isEmpty() ->
          Place.Elsewhere.at(String.join(" and ", holderIds));
      case Holders.Known(List<String> holderIds, _) ->
          Place.Elsewhere.unused(String.join(" and ", holderIds));
    };
  }

  private Map<PrivateIp, Holders> findHoldingInterfaces(
      ClusterSpec spec, List<PrivateIp> addresses, RetryMode attempts) {
    List<String> interfaces =
        spec.nodes().stream().map(NodeSpec::networkInterface).filter(Objects::nonNull).toList();
    Listing<NetworkInterface> listing = calls.listInterfaces(interfaces, attempts);
    Map<PrivateIp, Holders> holders = new HashMap<>();
    for (PrivateIp address : addresses) {
      holders.put(
          address,
          switch (listing) {
            case Listing.Unreadable<NetworkInterface>(_, String detail) ->
                new Holders.Unreadable(detail);
            case Listing.Complete<NetworkInterface>(var byId) when byId.isEmpty() ->
                new Holders.Unreadable("interfaces " + interfaces + Ec2Calls.NOT_FOUND_SUFFIX);
            case Listing.Complete<NetworkInterface>(var byId) ->
                searchClusterThenSubnets(address, byId.values(), attempts);
          });
    }
    return holders;
  }

  private Holders findHoldingInterfaces(ClusterSpec spec, PrivateIp address, RetryMode attempts) {
    return Objects.requireNonNull(
        findHoldingInterfaces(spec, List.of(address), attempts).get(address));
  }

  /** Searches the cluster's interfaces first, then the others in their subnets. */
  private Holders searchClusterThenSubnets(
      PrivateIp address, Collection<NetworkInterface> clusterInterfaces, RetryMode attempts) {
    List<String> clusterHolders = interfaceIdsWithAddress(address, clusterInterfaces);
    if (!clusterHolders.isEmpty()) {
      return new Holders.Known(clusterHolders, List.of());
    }
    Filter subnets =
        Ec2Calls.buildFilter(
            "subnet-id",
            clusterInterfaces.stream().map(NetworkInterface::subnetId).distinct().toList());
    String filterName =
        isIpv6(address) ? "ipv6-addresses.ipv6-address" : "addresses.private-ip-address";
    return switch (calls.listInterfacesByFilter(
        filterName, List.of(address.address()), attempts, subnets)) {
      case Listing.Complete<NetworkInterface>(var others) ->
          new Holders.Known(
              interfaceIdsWithAddress(address, others.values()),
              interfaceIdsWithAddress(
                  address,
                  others.values().stream()
                      .filter(eni -> !Ec2Calls.hasInstallationTag(eni.tagSet(), installation))
                      .toList()));
      case Listing.Unreadable<NetworkInterface>(_, String detail) -> new Holders.Unreadable(detail);
    };
  }

  private static List<String> interfaceIdsWithAddress(
      PrivateIp address, Collection<NetworkInterface> interfaces) {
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
      ClusterSpec spec, PrivateIp address, Destination to, BooleanSupplier isEvaluationCurrent) {
    String target = to.networkInterface();
    return switch (findHoldingInterfaces(spec, address, RetryMode.ONE)) {
      case Holders.Unreadable(String detail) when isIpv6(address) ->
          new ChangeResult.GivenUp("cannot read its current holder: " + detail, false);
      // A failover does not wait for a read: an IPv4 address moves even if its holders are unknown.
      case Holders.Unreadable _ -> assign(address, target, isEvaluationCurrent);
      case Holders.Known(_, List<String> foreignInterfaces) when !foreignInterfaces.isEmpty() ->
          ChangeResult.refused(describeForeignInterfaceError(address, foreignInterfaces));
      case Holders.Known(List<String> holderIds, _) when holderIds.contains(target) ->
          unassignFromAll(
              address,
              holderIds.stream().filter(eni -> !eni.equals(target)).toList(),
              isEvaluationCurrent);
      case Holders.Known(List<String> holderIds, _) when isIpv6(address) -> {
        ChangeResult unassignResult = unassignFromAll(address, holderIds, isEvaluationCurrent);
        yield unassignResult instanceof ChangeResult.Done
            ? assign(address, target, isEvaluationCurrent)
            : unassignResult;
      }
      case Holders.Known _ -> assign(address, target, isEvaluationCurrent);
    };
  }

  private String describeForeignInterfaceError(PrivateIp address, List<String> foreignInterfaces) {
    String ids = String.join(" ", foreignInterfaces);
    return ("%s is at %s, which is not a node of this cluster and has no tag handoff = "
            + "%s. If the address is correct, allow the move: aws ec2 create-tags "
            + "--resources %s --tags Key=handoff,Value=%s")
        .formatted(address.address(), ids, installation, ids, installation);
  }

  @Override
  public ChangeResult release(
      ClusterSpec spec, PrivateIp address, BooleanSupplier isEvaluationCurrent) {
    return switch (findHoldingInterfaces(spec, address, RetryMode.UNTIL_TIMEOUT)) {
      case Holders.Unreadable(String detail) -> new ChangeResult.GivenUp(detail, false);
      case Holders.Known(List<String> holderIds, _) ->
          unassignFromAll(
              address,
              holderIds.stream()
                  .filter(eni -> AddressKind.findNodeByInterface(spec, eni).isPresent())
                  .toList(),
              isEvaluationCurrent);
    };
  }

  /** Stops at the first call that fails. */
  private ChangeResult unassignFromAll(
      PrivateIp address, List<String> interfaceIds, BooleanSupplier isEvaluationCurrent) {
    for (String holder : interfaceIds) {
      ChangeResult unassignResult = unassign(address, holder, isEvaluationCurrent);
      if (!(unassignResult instanceof ChangeResult.Done)) {
        return unassignResult;
      }
    }
    return new ChangeResult.Done();
  }

  ChangeResult unassign(
      PrivateIp address, String interfaceId, BooleanSupplier isEvaluationCurrent) {
    return isIpv6(address)
        ? calls.callMutating(
            UnassignIpv6AddressesRequest.builder()
                .networkInterfaceId(interfaceId)
                .ipv6Addresses(address.address())
                .build(),
            Ec2Client::unassignIpv6Addresses,
            isEvaluationCurrent)
        : calls.callMutating(
            UnassignPrivateIpAddressesRequest.builder()
                .networkInterfaceId(interfaceId)
                .privateIpAddresses(address.address())
                .build(),
            Ec2Client::unassignPrivateIpAddresses,
            isEvaluationCurrent);
  }

  ChangeResult assign(PrivateIp address, String interfaceId, BooleanSupplier isEvaluationCurrent) {
    return isIpv6(address)
        ? calls.callMutating(
            AssignIpv6AddressesRequest.builder()
                .networkInterfaceId(interfaceId)
                .ipv6Addresses(address.address())
                .build(),
            Ec2Client::assignIpv6Addresses,
            isEvaluationCurrent)
        : calls.callMutating(
            AssignPrivateIpAddressesRequest.builder()
                .networkInterfaceId(interfaceId)
                .privateIpAddresses(address.address())
                .allowReassignment(true)
                .build(),
            Ec2Client::assignPrivateIpAddresses,
            isEvaluationCurrent);
  }

  static boolean isIpv6(PrivateIp address) {
    return address.address().contains(":");
  }
}
