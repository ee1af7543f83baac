package dev.handoff.oci.network;

import com.oracle.bmc.core.VirtualNetwork;
import com.oracle.bmc.core.model.GetPublicIpByPrivateIpIdDetails;
import com.oracle.bmc.core.model.PublicIp;
import com.oracle.bmc.core.model.PublicIp.AssignedEntityType;
import com.oracle.bmc.core.model.UpdatePublicIpDetails;
import com.oracle.bmc.core.requests.GetPublicIpByPrivateIpIdRequest;
import com.oracle.bmc.core.requests.GetPublicIpRequest;
import com.oracle.bmc.core.requests.UpdatePublicIpRequest;
import com.oracle.bmc.core.responses.GetPublicIpResponse;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.oci.attempt.OciResult;
import dev.handoff.oci.attempt.RetryPolicy;
import dev.handoff.oci.attempt.RetryScope;
import dev.handoff.oci.client.RetryingCaller;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reserved public IPs. A call only begins their move, and an assignment may fail without a word: so
 * they are watched until they have arrived, and sent again when they have not. One that is bound to
 * a secondary private IP moves with it, which is faster: that is one call, and takes effect at
 * once.
 */
final class PublicIps implements AddressKind<Address.PublicIp> {

  /** What UpdatePublicIp takes for "no private IP". */
  private static final String NONE = "";

  private final VirtualNetwork network;
  private final Vnics vnics;
  private final RetryPolicy retries;
  private final IpObjects privateIps;
  private final IpMoves moves;

  PublicIps(VirtualNetwork network, Vnics vnics, RetryPolicy retries) {
    this.network = network;
    this.vnics = vnics;
    this.retries = retries;
    privateIps = new Ipv4Objects(network);
    moves = new IpMoves(privateIps);
  }

  /** What was read, and its ETag. */
  private record Read(PublicIp ip, String etag) {}

  @Override
  public Place locate(ClusterSpec spec, Address.PublicIp address, RetryScope scope) {
    return switch (get(address.id(), scope)) {
      case OciResult.Failed<Read> failed -> AddressKind.unreadable(failed);
      case OciResult.Done<Read>(Read read) -> place(spec, address, read.ip(), scope);
    };
  }

  private Place place(ClusterSpec spec, Address.PublicIp address, PublicIp ip, RetryScope scope) {
    return switch (ip.getLifecycleState()) {
      case Available, Unassigned -> new Place.Nowhere();
      case Assigned -> arrived(spec, address, ip, scope);
      case Assigning, Unassigning, Provisioning, UnknownEnumValue ->
          new Place.Elsewhere(PublicIpStep.words(ip));
      case Terminating, Terminated -> new Place.Unreadable(PublicIpStep.words(ip));
    };
  }

  private Place arrived(ClusterSpec spec, Address.PublicIp address, PublicIp ip, RetryScope scope) {
    String at = ip.getAssignedEntityId();
    if (at == null || ip.getAssignedEntityType() == AssignedEntityType.NatGateway) {
      return new Place.Elsewhere(PublicIpStep.words(ip));
    }
    return switch (holder(at, scope)) {
      case OciResult.Done<IpObject>(IpObject holder) -> bound(spec, address, holder);
      case OciResult.Refused<IpObject> refused when refused.isHidden() ->
          new Place.Elsewhere("at " + at + NotFoundOrForbidden.HINT);
      case OciResult.Failed<IpObject> failed -> AddressKind.unreadable(failed);
    };
  }

  private static Place bound(ClusterSpec spec, Address.PublicIp address, IpObject holder) {
    if (holder.vnic() == null) {
      return new Place.Elsewhere("at " + holder.address() + ", which is at no VNIC");
    }
    Place place = AddressKind.at(spec, holder.vnic());
    boolean asWished =
        address.privateIp() == null ? holder.primary() : address.privateIp().equals(holder.id());
    return asWished || !(place instanceof Place.AtNode(String node))
        ? place
        : new Place.Elsewhere("at %s, but bound to %s".formatted(node, holder.address()));
  }

  private OciResult<IpObject> holder(String privateIp, RetryScope scope) {
    return scope.read("GetPrivateIp", () -> privateIps.get(privateIp));
  }

  private OciResult<Read> get(String id, RetryScope scope) {
    return scope.read(
        "GetPublicIp",
        () -> {
          GetPublicIpResponse got =
              network.getPublicIp(GetPublicIpRequest.builder().publicIpId(id).build());
          return new Read(got.getPublicIp(), RetryingCaller.required(got.getEtag(), "ETag"));
        });
  }

  @Override
  public Moved move(
      ClusterSpec spec, Address.PublicIp address, Destination to, BooleanSupplier current) {
    RetryScope scope = retries.changing(current);
    OciResult<Read> moved =
        carrier(address, to, scope).then(privateIp -> drive(address.id(), privateIp, scope));
    return AddressKind.conclude(
        address,
        moved,
        scope,
        () -> locate(spec, address, retries.glancing()).equals(new Place.AtNode(to.node().name())));
  }

  /** OCID of the private IP at the target's VNIC that the public IP is to be at. */
  private OciResult<String> carrier(Address.PublicIp address, Destination to, RetryScope scope) {
    String privateIp = address.privateIp();
    return privateIp == null
        ? vnics.primaryIp(to.vnic(), scope)
        : moves.bring(privateIp, to.vnic(), scope).then(ip -> new OciResult.Done<>(ip.id()));
  }

  @Override
  public Moved release(ClusterSpec spec, Address.PublicIp address, BooleanSupplier current) {
    RetryScope scope = retries.changing(current);
    OciResult<Read> released =
        get(address.id(), scope)
            .then(read -> leadsToUs(spec, read.ip(), scope))
            .then(ours -> ours ? drive(address.id(), null, scope) : get(address.id(), scope));
    return AddressKind.conclude(
        address,
        released,
        scope,
        () -> locate(spec, address, retries.glancing()) instanceof Place.Nowhere);
  }

  /** Whether it is at a node of the cluster, or on its way to one. */
  private OciResult<Boolean> leadsToUs(ClusterSpec spec, PublicIp ip, RetryScope scope) {
    String at = ip.getAssignedEntityId();
    return at == null || ip.getAssignedEntityType() == AssignedEntityType.NatGateway
        ? new OciResult.Done<>(false)
        : holder(at, scope)
            .then(holder ->
                new OciResult.Done<>(
                    holder.vnic() != null && AddressKind.nodeAt(spec, holder.vnic()).isPresent()));
  }

  /**
   * Sends a public IP where it is wanted, and follows it until it is there or time is over.
   *
   * @param target OCID of a private IP; null: it is to be unassigned
   */
  private OciResult<Read> drive(String id, @Nullable String target, RetryScope scope) {
    for (int sent = 0; ; ) {
      OciResult<Read> got = get(id, scope);
      if (!(got instanceof OciResult.Done<Read>(Read read))) {
        return got;
      }
      String detail;
      boolean taken = false;
      switch (PublicIpStep.toward(target, read.ip())) {
        case PublicIpStep.There _ -> {
          return got;
        }
        case PublicIpStep.Never(String why) -> {
          return new OciResult.Refused<>(0, "Never", why);
        }
        case PublicIpStep.Wait(boolean here, String why) -> {
          // Sent twice means that it has failed silently once, and may do so again.
          taken = here && sent <= 1;
          detail = "%s, sent %d times".formatted(why, sent);
        }
        case PublicIpStep.Assign _ -> {
          OciResult<Read> asked = send(read, target, scope);
          if (asked instanceof OciResult.Refused<Read> refused && target != null) {
            return explained(id, target, refused, scope);
          }
          if (!(asked instanceof OciResult.Done || asked instanceof OciResult.Stale)) {
            return asked;
          }
          sent++;
          detail = "%s has not arrived, sent %d times".formatted(id, sent);
        }
      }
      if (!scope.pause(retries.look())) {
        // On its way to where it is wanted: the cloud has taken the call.
        return taken ? got : new OciResult.GivenUp<>(detail);
      }
    }
  }

  private OciResult<Read> send(Read read, @Nullable String target, RetryScope scope) {
    return scope.update(
        "UpdatePublicIp",
        () -> {
          var updated =
              network.updatePublicIp(
                  UpdatePublicIpRequest.builder()
                      .publicIpId(read.ip().getId())
                      .updatePublicIpDetails(
                          UpdatePublicIpDetails.builder()
                              .privateIpId(target == null ? NONE : target)
                              .build())
                      .ifMatch(read.etag())
                      .build());
          return new Read(updated.getPublicIp(), updated.getEtag());
        });
  }

  /** A private IP holds one public IP, and what somebody else has put there is not ours to take. */
  private OciResult<Read> explained(
      String id, String target, OciResult.Refused<Read> refused, RetryScope scope) {
    OciResult<PublicIp> there =
        scope.read(
            "GetPublicIpByPrivateIpId",
            () ->
                network
                    .getPublicIpByPrivateIpId(
                        GetPublicIpByPrivateIpIdRequest.builder()
                            .getPublicIpByPrivateIpIdDetails(
                                GetPublicIpByPrivateIpIdDetails.builder()
                                    .privateIpId(target)
                                    .build())
                            .build())
                    .getPublicIp());
    return there instanceof OciResult.Done<PublicIp>(PublicIp other) && !other.getId().equals(id)
        ? new OciResult.Refused<>(
            refused.status(),
            refused.code(),
            "%s cannot go to %s, which has the public IP %s (%s) already: take that away first; %s"
                .formatted(id, target, other.getIpAddress(), other.getId(), refused.detail()))
        : refused;
  }
}
