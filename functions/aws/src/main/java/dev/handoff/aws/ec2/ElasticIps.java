package dev.handoff.aws.ec2;

import dev.handoff.aws.ec2.Ec2Calls.Filter;
import dev.handoff.aws.ec2.Ec2Calls.Listing;
import dev.handoff.aws.ec2.Ec2Calls.RetryPolicy;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.spec.Address.ElasticIp;
import dev.handoff.events.spec.ClusterSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Associates Elastic IPs with interfaces, because an instance id works only for an instance with
 * one interface. One call reassociates the address: disassociating first would leave a gap.
 * Repeated remaps are billed, so an address that is already in place is skipped.
 */
final class ElasticIps implements AddressKind<ElasticIp> {

  private final Ec2Calls calls;

  ElasticIps(Ec2Calls calls) {
    this.calls = calls;
  }

  @Override
  public Map<ElasticIp, Place> locate(
      ClusterSpec spec, List<ElasticIp> addresses, RetryPolicy retryPolicy) {
    List<String> ids = addresses.stream().map(ElasticIp::allocation).distinct().toList();
    Listing listing =
        calls.list(
            "DescribeAddresses",
            "addressesSet",
            List.of(new Filter("allocation-id", ids)),
            retryPolicy);
    Map<ElasticIp, Place> places = new HashMap<>();
    switch (listing) {
      case Listing.Unreadable(String detail) ->
          addresses.forEach(address -> places.put(address, new Place.Unreadable(detail)));
      case Listing.Complete(List<Xml> items) -> {
        Map<String, Xml> byId = new HashMap<>();
        items.forEach(item -> byId.put(item.text("allocationId"), item));
        for (ElasticIp address : addresses) {
          Xml item = byId.get(address.allocation());
          places.put(
              address,
              item == null
                  ? new Place.Unreadable(address.allocation() + HIDDEN)
                  : place(spec, address, item));
        }
      }
    }
    return places;
  }

  private static Place place(ClusterSpec spec, ElasticIp address, Xml item) {
    String at = item.text("networkInterfaceId");
    if (at.isEmpty()) {
      String instance = item.text("instanceId");
      return instance.isEmpty() ? new Place.Nowhere() : new Place.Elsewhere("at " + instance);
    }
    String node = AddressKind.nodeAt(spec, at);
    if (node.isEmpty()) {
      return new Place.Elsewhere("at " + at);
    }
    String bound = item.text("privateIpAddress");
    return address.privateIp() == null || address.privateIp().equals(bound)
        ? new Place.AtNode(node)
        : new Place.Elsewhere("at %s, but bound to %s".formatted(node, bound));
  }

  @Override
  public Moved move(ClusterSpec spec, ElasticIp address, Destination to, BooleanSupplier current) {
    if (locateOnce(spec, address).equals(new Place.AtNode(to.node().name()))) {
      return new Moved.Accepted(address);
    }
    Map<String, String> parameters = new HashMap<>();
    parameters.put("AllocationId", address.allocation());
    parameters.put("NetworkInterfaceId", to.networkInterface());
    parameters.put("AllowReassociation", "true");
    if (address.privateIp() != null) {
      parameters.put("PrivateIpAddress", address.privateIp());
    }
    return toMoved(spec, address, to, calls.change("AssociateAddress", parameters, current));
  }

  @Override
  public Moved release(ClusterSpec spec, ElasticIp address, BooleanSupplier current) {
    Listing listing =
        calls.list(
            "DescribeAddresses",
            "addressesSet",
            List.of(new Filter("allocation-id", List.of(address.allocation()))),
            RetryPolicy.REPEATED);
    return switch (listing) {
      case Listing.Unreadable(String detail) -> new Moved.Unknown(address, detail);
      case Listing.Complete(List<Xml> items) when items.isEmpty() ->
          new Moved.Refused(address, address.allocation() + HIDDEN);
      case Listing.Complete(List<Xml> items) ->
          AddressKind.nodeAt(spec, items.getFirst().text("networkInterfaceId")).isEmpty()
              ? new Moved.Accepted(address)
              : disassociate(spec, address, items.getFirst().text("associationId"), current);
    };
  }

  /** Treats a missing association as removed by another call for the same release. */
  private Moved disassociate(
      ClusterSpec spec, ElasticIp address, String association, BooleanSupplier current) {
    Ec2Result outcome =
        calls.change("DisassociateAddress", Map.of("AssociationId", association), current);
    if (outcome instanceof Ec2Result.Refused(String code, String detail, _)) {
      if (code.equals("InvalidAssociationID.NotFound")) {
        return new Moved.Accepted(address);
      }
      if (code.equals("UnauthorizedOperation")) {
        return new Moved.Refused(
            address,
            detail + "; the policy 'release' permits it, see docs/reference/permissions.md");
      }
    }
    return toMoved(address, outcome, () -> isUnassigned(spec, address));
  }
}
