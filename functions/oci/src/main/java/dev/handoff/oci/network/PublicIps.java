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
 * and retries. If the spec binds a public IP to a secondary private IP (its carrier), this class
 * moves the private IP, and the public IP follows. That is faster, because it takes one call that
 * has immediate effect.
 */
final class PublicIps extends OciAddressKind<Address.PublicIp> {

  /** The private IP id that makes UpdatePublicIp unassign the public IP. */
  private static final String NO_PRIVATE_IP = "";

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
  private record PublicIpWithEtag(PublicIp ip, String etag) {}

  @Override
  Located locate(ClusterSpec spec, Address.PublicIp address, RetryScope scope) {
    // If the public IP is bound to a secondary private IP, also read that private IP to fill the
    // caches. This saves three lookups when a failover has to move the private IP.
    Both<Optional<Located>, Located> both =
        Parallel.both(
            () ->
                address
                    .secondaryPrivateIp()
                    .map(ip -> carriers.locate(spec, ip, retries.newSingleAttemptScope())),
            () -> locatePublicIp(spec, address, scope));
    return both.second();
  }

  private Located locatePublicIp(ClusterSpec spec, Address.PublicIp address, RetryScope scope) {
    return switch (readPublicIp(address.id(), scope)) {
      case OciResult.Failed<PublicIpWithEtag> failed ->
          Located.withoutPublicIp(address, new Place.Unreadable(failed.detail()));
      case OciResult.Done<PublicIpWithEtag>(PublicIpWithEtag read) ->
          new Located(
              address,
              locateByLifecycleState(spec, address, read.ip(), scope),
              read.ip().getIpAddress());
    };
  }

  private Place locateByLifecycleState(
      ClusterSpec spec, Address.PublicIp address, PublicIp ip, RetryScope scope) {
    return switch (ip.getLifecycleState()) {
      case Available, Unassigned -> new Place.Nowhere();
      case Assigned -> locateAssignedPublicIp(spec, address, ip, scope);
      case Assigning, Unassigning, Provisioning, UnknownEnumValue ->
          Place.Elsewhere.withoutOutsideTarget(
              "no fixed target, because " + PublicIpStep.describeState(ip));
      case Terminating, Terminated -> new Place.Unreadable(PublicIpStep.describeState(ip));
    };
  }

  private Place locateAssignedPublicIp(
      ClusterSpec spec, Address.PublicIp address, PublicIp ip, RetryScope scope) {
    String assignedTo = ip.getAssignedEntityId();
    if (assignedTo == null || ip.getAssignedEntityType() == AssignedEntityType.NatGateway) {
      return new Place.Elsewhere(
          Objects.requireNonNullElse(assignedTo, "an unknown target"), assignedTo);
    }
    return switch (readPrivateIp(assignedTo, scope)) {
      case OciResult.Done<IpObject>(IpObject holder) ->
          locateByBoundPrivateIp(spec, address, holder);
      case OciResult.Refused<IpObject> refused when refused.isNotFoundOrForbidden() ->
          new Place.Elsewhere(assignedTo + NotFoundOrForbidden.HINT, assignedTo);
      case OciResult.Failed<IpObject> failed -> new Place.Unreadable(failed.detail());
    };
  }

  private static Place locateByBoundPrivateIp(
      ClusterSpec spec, Address.PublicIp address, IpObject boundIp) {
    if (boundIp.vnic() == null) {
      return Place.Elsewhere.withoutOutsideTarget(boundIp.address() + ", which is at no VNIC");
    }
    Place place = AddressKind.placeOfInterface(spec, boundIp.vnic());
    boolean matchesSpec =
        address.privateIp() == null
            ? boundIp.primary()
            : address.privateIp().equals(boundIp.address());
    return matchesSpec || !(place instanceof Place.AtNode(String node))
        ? place
        : Place.Elsewhere.withoutOutsideTarget(
            "%s, but bound to %s".formatted(node, boundIp.address()));
  }

  private OciResult<IpObject> readPrivateIp(String privateIpId, RetryScope scope) {
    return scope.read("GetPrivateIp", () -> privateIps.get(privateIpId));
  }

  private OciResult<PublicIpWithEtag> readPublicIp(String id, RetryScope scope) {
    return scope.read(
        "GetPublicIp",
        () -> {
          GetPublicIpResponse fetched =
              network.get().getPublicIp(GetPublicIpRequest.builder().publicIpId(id).build());
          return new PublicIpWithEtag(
              fetched.getPublicIp(), RetryingCaller.requireField(fetched.getEtag(), "ETag"));
        });
  }

  @Override
  public ChangeResult move(
      ClusterSpec spec,
      Address.PublicIp address,
      Destination to,
      BooleanSupplier isEvaluationCurrent) {
    RetryScope scope = retries.newChangeScope(isEvaluationCurrent);
    OciResult<PublicIpWithEtag> moved =
        prepareTargetPrivateIp(address, to, scope)
            .then(privateIp -> assignAndWait(address.id(), privateIp, scope));
    return scope.toChangeResult(moved);
  }

  /**
   * Returns the OCID of the private IP on the target VNIC to which the public IP must be assigned.
   * If the spec names a secondary private IP, this method first moves that IP to the VNIC.
   * Otherwise it uses the VNIC's primary IP.
   */
  private OciResult<String> prepareTargetPrivateIp(
      Address.PublicIp address, Destination to, RetryScope scope) {
    String vnic = to.networkInterface();
    return address
        .secondaryPrivateIp()
        .map(ip -> carriers.moveTo(ip, vnic, scope).then(moved -> new OciResult.Done<>(moved.id())))
        .orElseGet(() -> vnics.lookUpPrimaryIpId(vnic, scope));
  }

  @Override
  public ChangeResult release(
      ClusterSpec spec, Address.PublicIp address, BooleanSupplier isEvaluationCurrent) {
    RetryScope scope = retries.newChangeScope(isEvaluationCurrent);
    OciResult<PublicIpWithEtag> released =
        readPublicIp(address.id(), scope)
            .then(read -> pointsToCluster(spec, read.ip(), scope))
            .then(isAtClusterNode ->
                isAtClusterNode
                    ? assignAndWait(address.id(), null, scope)
                    : readPublicIp(address.id(), scope));
    return scope.toChangeResult(released);
  }

  /** Whether the IP points to a cluster node, or is moving to one. */
  private OciResult<Boolean> pointsToCluster(ClusterSpec spec, PublicIp ip, RetryScope scope) {
    String assignedTo = ip.getAssignedEntityId();
    return assignedTo == null || ip.getAssignedEntityType() == AssignedEntityType.NatGateway
        ? new OciResult.Done<>(false)
        : readPrivateIp(assignedTo, scope)
            .then(holder ->
                new OciResult.Done<>(
                    AddressKind.findNodeByInterface(spec, holder.vnic()).isPresent()));
  }

  /**
   * Assigns a public IP and polls until it is assigned or the deadline passes.
   *
   * @param target the OCID of the target private IP, or null to unassign the public IP
   */
  private OciResult<PublicIpWithEtag> assignAndWait(
      String id, @Nullable String target, RetryScope scope) {
    for (int requestsSent = 0; ; ) {
      OciResult<PublicIpWithEtag> fetched = readPublicIp(id, scope);
      if (!(fetched instanceof OciResult.Done<PublicIpWithEtag>(PublicIpWithEtag read))) {
        return fetched;
      }
      String detail;
      boolean accepted = false;
      switch (PublicIpStep.nextStepToward(target, read.ip())) {
        case PublicIpStep.AtTarget _ -> {
          return fetched;
        }
        case PublicIpStep.Unmovable(String reason) -> {
          return new OciResult.Refused<>(0, "Never", reason);
        }
        case PublicIpStep.Wait(boolean isMovingToTarget, String reason) -> {
          // Assume that a pending assignment to the target will succeed, unless we had to repeat
          // the request. If the first request failed silently, the next request may fail too.
          accepted = isMovingToTarget && requestsSent <= 1;
          detail = "%s, sent %d times".formatted(reason, requestsSent);
        }
        case PublicIpStep.Assign _ -> {
          OciResult<PublicIpWithEtag> response = sendAssignRequest(read, target, scope);
          if (response instanceof OciResult.Refused<PublicIpWithEtag> refused && target != null) {
            return explainRefusal(id, target, refused, scope);
          }
          if (!(response instanceof OciResult.Done || response instanceof OciResult.Stale)) {
            return response;
          }
          requestsSent++;
          detail = "%s has not arrived, sent %d times".formatted(id, requestsSent);
        }
      }
      if (!scope.tryPause(retries.pollInterval())) {
        // Stop polling, because the deadline is reached. Report success only if the IP is moving to
        // the target and we did not have to repeat the request.
        return accepted ? fetched : new OciResult.GivenUp<>(detail);
      }
    }
  }

  private OciResult<PublicIpWithEtag> sendAssignRequest(
      PublicIpWithEtag publicIp, @Nullable String target, RetryScope scope) {
    return scope.updateConditionally(
        "UpdatePublicIp",
        () -> {
          var updated =
              network
                  .get()
                  .updatePublicIp(
                      UpdatePublicIpRequest.builder()
                          .publicIpId(publicIp.ip().getId())
                          .updatePublicIpDetails(
                              UpdatePublicIpDetails.builder()
                                  .privateIpId(target == null ? NO_PRIVATE_IP : target)
                                  .build())
                          .ifMatch(publicIp.etag())
                          .build());
          return new PublicIpWithEtag(updated.getPublicIp(), updated.getEtag());
        });
  }

  /**
   * Returns the refusal, with an added explanation if the target private IP already has a different
   * public IP. A private IP can have only one public IP, and this class never unassigns the
   * conflicting public IP.
   */
  private OciResult<PublicIpWithEtag> explainRefusal(
      String id, String target, OciResult.Refused<PublicIpWithEtag> refused, RetryScope scope) {
    OciResult<PublicIp> assignedPublicIp =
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
    return assignedPublicIp instanceof OciResult.Done<PublicIp>(PublicIp other)
            && !other.getId().equals(id)
        ? new OciResult.Refused<>(
            refused.status(),
            refused.code(),
            ("%s cannot go to %s, which has the public IP %s (%s) already: unassign that"
                    + " first; %s")
                .formatted(id, target, other.getIpAddress(), other.getId(), refused.detail()))
        : refused;
  }
}
