package dev.handoff.aws.ec2;

import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.dispatch.address.AddressKind;
import dev.handoff.dispatch.address.ChangeResult;
import dev.handoff.events.spec.Address.ElasticIp;
import dev.handoff.events.spec.ClusterSpec;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Address;
import software.amazon.awssdk.services.ec2.model.AssociateAddressRequest;
import software.amazon.awssdk.services.ec2.model.DisassociateAddressRequest;

/**
 * Associates Elastic IPs with interfaces, because an instance id works only for an instance with
 * one interface. One call reassociates the address: disassociating first would leave a gap.
 * Repeated remaps are billed, so an address that may be in place already is located first.
 */
final class ElasticIps implements AddressKind<ElasticIp> {

  private final Ec2Calls calls;

  ElasticIps(Ec2Calls calls) {
    this.calls = calls;
  }

  @Override
  public List<Located> locate(ClusterSpec spec, List<ElasticIp> addresses, Attempts attempts) {
    Listing<Address> listing =
        calls.elasticIps(addresses.stream().map(ElasticIp::allocation).toList(), attempts);
    return addresses.stream().map(address -> located(spec, address, listing)).toList();
  }

  private static Located located(ClusterSpec spec, ElasticIp address, Listing<Address> listing) {
    return switch (listing) {
      case Listing.Unreadable<Address>(_, String detail) ->
          Located.withoutPublicIp(address, new Place.Unreadable(detail));
      case Listing.Complete<Address>(var byId) -> {
        Address shown = byId.get(address.allocation());
        yield shown == null
            ? Located.withoutPublicIp(
                address, new Place.Unreadable(address.allocation() + Ec2Calls.HIDDEN))
            : new Located(address, place(spec, address, shown), shown.publicIp());
      }
    };
  }

  private static Place place(ClusterSpec spec, ElasticIp address, Address shown) {
    if (isUnset(shown.networkInterfaceId())) {
      return isUnset(shown.instanceId())
          ? new Place.Nowhere()
          : Place.Elsewhere.at(shown.instanceId());
    }
    Place place = AddressKind.at(spec, shown.networkInterfaceId());
    String bound = shown.privateIpAddress();
    return place instanceof Place.AtNode(String node)
            && address.privateIpOn(node) != null
            && !Objects.equals(address.privateIpOn(node), bound)
        ? Place.Elsewhere.unused("%s, but bound to %s".formatted(node, bound))
        : place;
  }

  /** An id that is not set may be absent or empty. */
  private static boolean isUnset(@Nullable String id) {
    return id == null || id.isEmpty();
  }

  @Override
  public ChangeResult move(
      ClusterSpec spec, ElasticIp address, Destination to, BooleanSupplier current) {
    if (!to.fromAnotherNode()
        && locateOnce(spec, address).equals(new Place.AtNode(to.node().name()))) {
      return new ChangeResult.Done();
    }
    AssociateAddressRequest request =
        association(address, to.networkInterface())
            .privateIpAddress(address.privateIpOn(to.node().name()))
            .build();
    return calls.change(request, Ec2Client::associateAddress, current);
  }

  @Override
  public ChangeResult dryRun(
      ClusterSpec spec, ElasticIp address, Place place, String networkInterface) {
    return calls.dryRun(
        association(address, networkInterface).dryRun(true).build(), Ec2Client::associateAddress);
  }

  static AssociateAddressRequest.Builder association(ElasticIp address, String networkInterface) {
    return AssociateAddressRequest.builder()
        .allocationId(address.allocation())
        .networkInterfaceId(networkInterface)
        .allowReassociation(true);
  }

  @Override
  public ChangeResult release(ClusterSpec spec, ElasticIp address, BooleanSupplier current) {
    return switch (calls.elasticIps(List.of(address.allocation()), Attempts.UNTIL_TIMEOUT)) {
      case Listing.Unreadable<Address>(_, String detail) -> new ChangeResult.GivenUp(detail, false);
      case Listing.Complete<Address>(var byId) -> {
        Address shown = byId.get(address.allocation());
        if (shown == null) {
          yield ChangeResult.refused(address.allocation() + Ec2Calls.HIDDEN);
        }
        yield AddressKind.nodeAt(spec, shown.networkInterfaceId()).isPresent()
            ? disassociate(shown.associationId(), current)
            : new ChangeResult.Done();
      }
    };
  }

  private ChangeResult disassociate(String association, BooleanSupplier current) {
    ChangeResult result =
        calls.change(
            DisassociateAddressRequest.builder().associationId(association).build(),
            Ec2Client::disassociateAddress,
            current);
    // Another call for the same release has removed it.
    if (result.isRefusedWith("InvalidAssociationID.NotFound")) {
      return new ChangeResult.Done();
    }
    return result.isRefusedWith("UnauthorizedOperation")
        ? ChangeResult.refused(
            result.detail()
                + "; the policy 'release' permits it, see docs/reference/permissions.md")
        : result;
  }
}
