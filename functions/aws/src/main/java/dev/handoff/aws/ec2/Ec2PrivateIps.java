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
 * Moves secondary private IPs between network interfaces. An IPv4 address is reassigned in one
 * call, while an IPv6 address must first be unassigned from its current interface. If EC2 lists an
 * address on several interfaces, it is unassigned from all but the target.
 *
 * <p>For an IPv4 address, IAM checks only the tag of the target interface. This class therefore
 * checks the current interface itself, if it can be read. It takes an address only from a node of
 * the cluster, or from an interface that has this installation's {@code handoff} tag.
 */
final class Ec2PrivateIps implements AddressKind<PrivateIp> {

  private final Ec2Calls calls;
  private final String installation;

  Ec2PrivateIps(Ec2Calls calls, String installation) {
    this.calls = calls;
    this.installation = installation;
  }

  /** The result of looking up the network interfaces to which an address is assigned. */
  private sealed interface Holders {

    /**
     * A successful lookup of the interfaces to which an address is assigned.
     *
     * @param foreignInterfaces the ids of those interfaces that neither belong to the cluster nor
     *     have the installation's tag. The address must not be taken from them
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
          Place.Elsewhere.withoutOutsideTarget(String.join(" and ", holderIds));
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

  /**
   * Returns the interfaces to which an address is assigned. Searches the cluster's interfaces
   * first, and then the other interfaces in the same subnets.
   */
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
      // Assign an IPv4 address even if its current interface could not be read, because a failed
      // read must not delay a failover.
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

  /**
   * Unassigns an address from each of the given interfaces. Stops at the first failed call, and
   * returns that failure.
   */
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
