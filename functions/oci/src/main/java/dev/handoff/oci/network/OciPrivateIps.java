package dev.handoff.oci.network;

import com.oracle.bmc.core.VirtualNetwork;
import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.dispatch.address.AddressKind;
import dev.handoff.dispatch.address.ChangeResult;
import dev.handoff.events.spec.Address.PrivateIp;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.oci.attempt.OciResult;
import dev.handoff.oci.attempt.RetryPolicy;
import dev.handoff.oci.attempt.RetryScope;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Moves secondary private IPs and IPv6 addresses across the availability domains of a regional
 * subnet. Terminating an instance deletes its ephemeral IPs, so a missing IP is recreated as
 * reserved.
 */
final class OciPrivateIps extends OciAddressKind<PrivateIp> {

  private final Vnics vnics;
  private final Family v4;
  private final Family v6;

  OciPrivateIps(Supplier<VirtualNetwork> network, Vnics vnics, RetryPolicy retries) {
    super(retries);
    this.vnics = vnics;
    v4 = Family.of(new Ipv4Objects(network));
    v6 = Family.of(new Ipv6Objects(network));
  }

  /** IPv4 or IPv6, with OCIDs cached by subnet and address. */
  private record Family(IpObjects objects, IpMoves moves, Map<String, String> ids) {
    /** Returns the family of these IP objects, with no id cached yet. */
    static Family of(IpObjects objects) {
      return new Family(objects, new IpMoves(objects), new ConcurrentHashMap<>());
    }
  }

  private Family family(PrivateIp address) {
    return address.address().contains(":") ? v6 : v4;
  }

  @Override
  Located locate(ClusterSpec spec, PrivateIp address, RetryScope scope) {
    Place place = place(spec, address, scope);
    if (place instanceof Place.AtNode) {
      // A move needs its target's subnet, which is cached from now on.
      interfaces(spec).forEach(vnic -> vnics.subnet(vnic, retries.readingOnce()));
    }
    return Located.withoutPublicIp(address, place);
  }

  private Place place(ClusterSpec spec, PrivateIp address, RetryScope scope) {
    return switch (find(spec, address, scope)) {
      case OciResult.Done<Optional<IpObject>>(Optional<IpObject> ip) ->
          AddressKind.at(spec, ip.map(IpObject::vnic).orElse(null));
      case OciResult.Failed<Optional<IpObject>> failed -> new Place.Unreadable(failed.detail());
    };
  }

  /**
   * Searches the subnets of all nodes, normally just one. Skips the VNIC of a terminated instance
   * if another VNIC gives the subnet.
   */
  private OciResult<Optional<IpObject>> find(
      ClusterSpec spec, PrivateIp address, RetryScope scope) {
    OciResult<Optional<IpObject>> found = new OciResult.Done<>(Optional.empty());
    Set<String> subnets = new HashSet<>();
    for (String vnic : interfaces(spec).toList()) {
      OciResult<String> of = vnics.subnet(vnic, scope);
      if (of instanceof OciResult.Failed<String> hidden && subnets.isEmpty()) {
        found = hidden.retyped();
      }
      if (of instanceof OciResult.Done<String>(String subnet) && subnets.add(subnet)) {
        found = find(subnet, address, scope);
        if (!(found instanceof OciResult.Done<Optional<IpObject>>(Optional<IpObject> ip))
            || ip.isPresent()) {
          return found;
        }
      }
    }
    return found;
  }

  private static Stream<String> interfaces(ClusterSpec spec) {
    return spec.nodes().stream().map(NodeSpec::networkInterface).flatMap(Stream::ofNullable);
  }

  private OciResult<Optional<IpObject>> find(String subnet, PrivateIp address, RetryScope scope) {
    Family family = family(address);
    return withId(family, subnet, address, scope, id -> family.moves().locate(id, scope));
  }

  /**
   * Runs an action on the address's IP object, if it exists. The OCID is stable until deletion, so
   * it is cached until a call returns not found.
   */
  private static OciResult<Optional<IpObject>> withId(
      Family family,
      String subnet,
      PrivateIp address,
      RetryScope scope,
      Function<String, OciResult<IpObject>> action) {
    String key = subnet + " " + address.address();
    String known = family.ids().get(key);
    if (known != null) {
      OciResult<IpObject> done = action.apply(known);
      if (!(done instanceof OciResult.Refused<IpObject> refused && refused.isHidden())) {
        return done.then(ip -> new OciResult.Done<>(Optional.of(ip)));
      }
      family.ids().remove(key, known);
    }
    OciResult<List<String>> listed =
        scope.read(
            "List" + family.objects().kind() + "s",
            () -> family.objects().find(subnet, address.address()));
    return listed.then(ids -> {
      if (ids.isEmpty()) {
        return new OciResult.Done<>(Optional.empty());
      }
      family.ids().put(key, ids.getFirst());
      return action.apply(ids.getFirst()).then(ip -> new OciResult.Done<>(Optional.of(ip)));
    });
  }

  @Override
  public ChangeResult move(
      ClusterSpec spec, PrivateIp address, Destination to, BooleanSupplier current) {
    RetryScope scope = retries.changing(current);
    return scope.conclude(moveTo(address, to.networkInterface(), scope));
  }

  /** Assigns an address to a VNIC, and creates it there if it does not exist. */
  OciResult<IpObject> moveTo(PrivateIp address, String vnic, RetryScope scope) {
    return vnics.subnet(vnic, scope).then(subnet -> assignOrCreate(subnet, address, vnic, scope));
  }

  private OciResult<IpObject> assignOrCreate(
      String subnet, PrivateIp address, String vnic, RetryScope scope) {
    Family family = family(address);
    Function<String, OciResult<IpObject>> assign = id -> family.moves().moveTo(id, vnic, scope);
    return withId(family, subnet, address, scope, assign)
        .then(ip ->
            ip.<OciResult<IpObject>>map(OciResult.Done::new)
                .orElseGet(() -> create(family, subnet, address, vnic, scope)));
  }

  private OciResult<IpObject> create(
      Family family, String subnet, PrivateIp address, String vnic, RetryScope scope) {
    String token = UUID.randomUUID().toString();
    OciResult<IpObject> created =
        scope.change(
            "Create" + family.objects().kind(),
            () -> family.objects().create(vnic, address.address(), token));
    if (!(created instanceof OciResult.Refused)) {
      return created;
    }
    // Another evaluation or an operator may have just created it.
    OciResult<Optional<IpObject>> assigned =
        withId(family, subnet, address, scope, id -> family.moves().moveTo(id, vnic, scope));
    return assigned.then(ip -> ip.<OciResult<IpObject>>map(OciResult.Done::new).orElse(created));
  }

  @Override
  public ChangeResult release(ClusterSpec spec, PrivateIp address, BooleanSupplier current) {
    RetryScope scope = retries.changing(current);
    Family family = family(address);
    OciResult<IpObject> off =
        find(spec, address, scope)
            .then(ip ->
                ip.isEmpty()
                    ? new OciResult.Done<>(NONE)
                    : family
                        .moves()
                        .release(
                            ip.get().id(),
                            vnic -> AddressKind.nodeAt(spec, vnic).isPresent(),
                            scope));
    return scope.conclude(off);
  }

  /** Stands for a missing IP, which counts as released. */
  private static final IpObject NONE = new IpObject("", "", null, "", false, false);
}
