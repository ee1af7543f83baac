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
 * Moves Elastic IPs between nodes.
 *
 * <p>An address is associated with a network interface, because an instance id works only for an
 * instance with a single interface. One call reassociates the address, because disassociating it
 * first would add downtime. If the address may already point to the target, it is read first,
 * because AWS bills repeated remaps.
 */
final class ElasticIps implements AddressKind<ElasticIp> {

  private final Ec2Calls calls;

  ElasticIps(Ec2Calls calls) {
    this.calls = calls;
  }

  @Override
  public List<Located> locate(ClusterSpec spec, List<ElasticIp> addresses, RetryMode attempts) {
    Listing<Address> listing =
        calls.listElasticIps(addresses.stream().map(ElasticIp::allocation).toList(), attempts);
    return addresses.stream().map(address -> locateInListing(spec, address, listing)).toList();
  }

  private static Located locateInListing(
      ClusterSpec spec, ElasticIp address, Listing<Address> listing) {
    return switch (listing) {
      case Listing.Unreadable<Address>(_, String detail) ->
          Located.withoutPublicIp(address, new Place.Unreadable(detail));
      case Listing.Complete<Address>(var byId) -> {
        Address described = byId.get(address.allocation());
        yield described == null
            ? Located.withoutPublicIp(
                address, new Place.Unreadable(address.allocation() + Ec2Calls.NOT_FOUND_SUFFIX))
            : new Located(
                address, locateByAssociation(spec, address, described), described.publicIp());
      }
    };
  }

  private static Place locateByAssociation(ClusterSpec spec, ElasticIp address, Address described) {
    if (isNullOrEmpty(described.networkInterfaceId())) {
      return isNullOrEmpty(described.instanceId())
          ? new Place.Nowhere()
          : Place.Elsewhere.at(described.instanceId());
    }
    Place place = AddressKind.placeOfInterface(spec, described.networkInterfaceId());
    String boundPrivateIp = described.privateIpAddress();
    return place instanceof Place.AtNode(String node)
            && address.privateIpOn(node) != null
            && !Objects.equals(address.privateIpOn(node), boundPrivateIp)
        ? Place.Elsewhere.withoutOutsideTarget(
            "%s, but bound to %s".formatted(node, boundPrivateIp))
        : place;
  }

  /**
   * Returns whether an id in an EC2 response is not set, which can appear as null or as an empty
   * string.
   */
  private static boolean isNullOrEmpty(@Nullable String id) {
    return id == null || id.isEmpty();
  }

  @Override
  public ChangeResult move(
      ClusterSpec spec, ElasticIp address, Destination to, BooleanSupplier isEvaluationCurrent) {
    if (!to.fromAnotherNode()
        && locateOnce(spec, address).equals(new Place.AtNode(to.node().name()))) {
      return new ChangeResult.Done();
    }
    AssociateAddressRequest request =
        associateRequest(address, to.networkInterface())
            .privateIpAddress(address.privateIpOn(to.node().name()))
            .build();
    return calls.callMutating(request, Ec2Client::associateAddress, isEvaluationCurrent);
  }

  @Override
  public ChangeResult dryRun(
      ClusterSpec spec, ElasticIp address, Place place, String networkInterface) {
    return calls.dryRun(
        associateRequest(address, networkInterface).dryRun(true).build(),
        Ec2Client::associateAddress);
  }

  static AssociateAddressRequest.Builder associateRequest(
      ElasticIp address, String networkInterface) {
    return AssociateAddressRequest.builder()
        .allocationId(address.allocation())
        .networkInterfaceId(networkInterface)
        .allowReassociation(true);
  }

  @Override
  public ChangeResult release(
      ClusterSpec spec, ElasticIp address, BooleanSupplier isEvaluationCurrent) {
    return switch (calls.listElasticIps(List.of(address.allocation()), RetryMode.UNTIL_TIMEOUT)) {
      case Listing.Unreadable<Address>(_, String detail) -> new ChangeResult.GivenUp(detail, false);
      case Listing.Complete<Address>(var byId) -> {
        Address described = byId.get(address.allocation());
        if (described == null) {
          yield ChangeResult.refused(address.allocation() + Ec2Calls.NOT_FOUND_SUFFIX);
        }
        yield AddressKind.findNodeByInterface(spec, described.networkInterfaceId()).isPresent()
            ? disassociateAddress(described.associationId(), isEvaluationCurrent)
            : new ChangeResult.Done();
      }
    };
  }

  private ChangeResult disassociateAddress(
      String associationId, BooleanSupplier isEvaluationCurrent) {
    ChangeResult result =
        calls.callMutating(
            DisassociateAddressRequest.builder().associationId(associationId).build(),
            Ec2Client::disassociateAddress,
            isEvaluationCurrent);
    // Treat a missing association as success, because another call to release the same address may
    // already have removed the association.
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
