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
import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.dispatch.Parallel;
import dev.handoff.dispatch.Parallel.Both;
import dev.handoff.dispatch.address.AddressKind;
import dev.handoff.dispatch.address.ChangeResult;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.oci.attempt.OciResult;
import dev.handoff.oci.attempt.RetryPolicy;
import dev.handoff.oci.attempt.RetryScope;
import dev.handoff.oci.attempt.RetryingCaller;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Moves reserved public IPs. Assignment is asynchronous and can fail silently, so this class polls
 * and retries. A public IP that is bound to a secondary private IP moves with it. That is faster:
 * one call with immediate effect.
 */
final class PublicIps extends OciAddressKind<Address.PublicIp> {

  /** The UpdatePublicIp value for "no private IP". */
  private static final String NONE = "";

  private final Supplier<VirtualNetwork> network;
  private final Vnics vnics;
  private final IpObjects privateIps;
  private final OciPrivateIps carriers;

  PublicIps(
      Supplier<VirtualNetwork> network, Vnics vnics, OciPrivateIps carriers, RetryPolicy retries) {
    super(retries);
    this.network = network;
    this.vnics = vnics;
    privateIps = new Ipv4Objects(network);
    this.carriers = carriers;
  }

  /** A public IP and its ETag. */
  private record Read(PublicIp ip, String etag) {}

  @Override
  Located locate(ClusterSpec spec, Address.PublicIp address, RetryScope scope) {
    // The private IP is what a failover moves. To locate it now saves three look-ups then.
    Both<Optional<Located>, Located> both =
        Parallel.both(
            () -> address.carrier().map(ip -> carriers.locate(spec, ip, retries.readingOnce())),
            () -> locateItself(spec, address, scope));
    return both.second();
  }

  private Located locateItself(ClusterSpec spec, Address.PublicIp address, RetryScope scope) {
    return switch (get(address.id(), scope)) {
      case OciResult.Failed<Read> failed ->
          Located.withoutPublicIp(address, new Place.Unreadable(failed.detail()));
      case OciResult.Done<Read>(Read read) ->
          new Located(
              address, placeByState(spec, address, read.ip(), scope), read.ip().getIpAddress());
    };
  }

  private Place placeByState(
      ClusterSpec spec, Address.PublicIp address, PublicIp ip, RetryScope scope) {
    return switch (ip.getLifecycleState()) {
      case Available, Unassigned -> new Place.Nowhere();
      case Assigned -> arrived(spec, address, ip, scope);
      case Assigning, Unassigning, Provisioning, UnknownEnumValue ->
          Place.Elsewhere.unused("no fixed target, because " + PublicIpStep.describe(ip));
      case Terminating, Terminated -> new Place.Unreadable(PublicIpStep.describe(ip));
    };
  }

  private Place arrived(ClusterSpec spec, Address.PublicIp address, PublicIp ip, RetryScope scope) {
    String at = ip.getAssignedEntityId();
    if (at == null || ip.getAssignedEntityType() == AssignedEntityType.NatGateway) {
      return new Place.Elsewhere(Objects.requireNonNullElse(at, "an unknown target"), at);
    }
    return switch (holder(at, scope)) {
      case OciResult.Done<IpObject>(IpObject holder) -> bound(spec, address, holder);
      case OciResult.Refused<IpObject> refused when refused.isHidden() ->
          new Place.Elsewhere(at + NotFoundOrForbidden.HINT, at);
      case OciResult.Failed<IpObject> failed -> new Place.Unreadable(failed.detail());
    };
  }

  private static Place bound(ClusterSpec spec, Address.PublicIp address, IpObject holder) {
    if (holder.vnic() == null) {
      return Place.Elsewhere.unused(holder.address() + ", which is at no VNIC");
    }
    Place place = AddressKind.at(spec, holder.vnic());
    boolean matchesSpec =
        address.privateIp() == null
            ? holder.primary()
            : address.privateIp().equals(holder.address());
    return matchesSpec || !(place instanceof Place.AtNode(String node))
        ? place
        : Place.Elsewhere.unused("%s, but bound to %s".formatted(node, holder.address()));
  }

  private OciResult<IpObject> holder(String privateIp, RetryScope scope) {
    return scope.read("GetPrivateIp", () -> privateIps.get(privateIp));
  }

  private OciResult<Read> get(String id, RetryScope scope) {
    return scope.read(
        "GetPublicIp",
        () -> {
          GetPublicIpResponse got =
              network.get().getPublicIp(GetPublicIpRequest.builder().publicIpId(id).build());
          return new Read(got.getPublicIp(), RetryingCaller.required(got.getEtag(), "ETag"));
        });
  }

  @Override
  public ChangeResult move(
      ClusterSpec spec, Address.PublicIp address, Destination to, BooleanSupplier current) {
    RetryScope scope = retries.changing(current);
    OciResult<Read> moved =
        carrier(address, to, scope)
            .then(privateIp -> assignAndWait(address.id(), privateIp, scope));
    return scope.conclude(moved);
  }

  /** Returns the OCID of the private IP on the target VNIC that gets the public IP. */
  private OciResult<String> carrier(Address.PublicIp address, Destination to, RetryScope scope) {
    String vnic = to.networkInterface();
    return address
        .carrier()
        .map(ip -> carriers.moveTo(ip, vnic, scope).then(moved -> new OciResult.Done<>(moved.id())))
        .orElseGet(() -> vnics.primaryIp(vnic, scope));
  }

  @Override
  public ChangeResult release(ClusterSpec spec, Address.PublicIp address, BooleanSupplier current) {
    RetryScope scope = retries.changing(current);
    OciResult<Read> released =
        get(address.id(), scope)
            .then(read -> pointsToCluster(spec, read.ip(), scope))
            .then(
                ours -> ours ? assignAndWait(address.id(), null, scope) : get(address.id(), scope));
    return scope.conclude(released);
  }

  /** Whether the IP points to a cluster node, or is moving to one. */
  private OciResult<Boolean> pointsToCluster(ClusterSpec spec, PublicIp ip, RetryScope scope) {
    String at = ip.getAssignedEntityId();
    return at == null || ip.getAssignedEntityType() == AssignedEntityType.NatGateway
        ? new OciResult.Done<>(false)
        : holder(at, scope)
            .then(holder ->
                new OciResult.Done<>(AddressKind.nodeAt(spec, holder.vnic()).isPresent()));
  }

  /**
   * Assigns a public IP and polls until it is assigned or the deadline passes.
   *
   * @param target OCID of a private IP; null to unassign
   */
  private OciResult<Read> assignAndWait(String id, @Nullable String target, RetryScope scope) {
    for (int sent = 0; ; ) {
      OciResult<Read> got = get(id, scope);
      if (!(got instanceof OciResult.Done<Read>(Read read))) {
        return got;
      }
      String detail;
      boolean accepted = false;
      switch (PublicIpStep.toward(target, read.ip())) {
        case PublicIpStep.There _ -> {
          return got;
        }
        case PublicIpStep.Never(String why) -> {
          return new OciResult.Refused<>(0, "Never", why);
        }
        case PublicIpStep.Wait(boolean here, String why) -> {
          // A second request means that the first failed silently. That can happen again.
          accepted = here && sent <= 1;
          detail = "%s, sent %d times".formatted(why, sent);
        }
        case PublicIpStep.Assign _ -> {
          OciResult<Read> response = send(read, target, scope);
          if (response instanceof OciResult.Refused<Read> refused && target != null) {
            return explainRefusal(id, target, refused, scope);
          }
          if (!(response instanceof OciResult.Done || response instanceof OciResult.Stale)) {
            return response;
          }
          sent++;
          detail = "%s has not arrived, sent %d times".formatted(id, sent);
        }
      }
      if (!scope.pause(retries.pollInterval())) {
        // If the IP is moving to the target, OCI has accepted the call.
        return accepted ? got : new OciResult.GivenUp<>(detail);
      }
    }
  }

  private OciResult<Read> send(Read read, @Nullable String target, RetryScope scope) {
    return scope.update(
        "UpdatePublicIp",
        () -> {
          var updated =
              network
                  .get()
                  .updatePublicIp(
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

  /** A private IP holds one public IP. Reports a conflicting one, but never removes it. */
  private OciResult<Read> explainRefusal(
      String id, String target, OciResult.Refused<Read> refused, RetryScope scope) {
    OciResult<PublicIp> there =
        scope.read(
            "GetPublicIpByPrivateIpId",
            () ->
                network
                    .get()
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
            ("%s cannot go to %s, which has the public IP %s (%s) already: unassign that"
                    + " first; %s")
                .formatted(id, target, other.getIpAddress(), other.getId(), refused.detail()))
        : refused;
  }
}
