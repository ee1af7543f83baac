package dev.handoff.oci.network;

import com.oracle.bmc.core.VirtualNetwork;
import com.oracle.bmc.core.model.RouteRule;
import com.oracle.bmc.core.model.Vnic;
import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.dispatch.address.AddressKind;
import dev.handoff.dispatch.address.ChangeResult;
import dev.handoff.dispatch.address.NextHop;
import dev.handoff.dispatch.address.RouteKind;
import dev.handoff.events.spec.Address.Route;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.oci.attempt.OciResult;
import dev.handoff.oci.attempt.RetryPolicy;
import dev.handoff.oci.attempt.RetryScope;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Points routes to the primary private IP of a VNIC. Updates all tables of a route in parallel,
 * with one result per table.
 */
final class OciRoutes extends OciAddressKind<Route> implements RouteKind {

  private static final String PRIVATE_IP = "ocid1.privateip.";

  private final RouteTables tables;
  private final Vnics vnics;
  private final IpObjects privateIps;

  OciRoutes(Supplier<VirtualNetwork> network, Vnics vnics, RetryPolicy retries) {
    super(retries);
    this.tables = new RouteTables(network);
    this.vnics = vnics;
    privateIps = new Ipv4Objects(network);
  }

  @Override
  Located locate(ClusterSpec spec, Route route, RetryScope scope) {
    return Located.withoutPublicIp(route, place(spec, route, scope));
  }

  private Place place(ClusterSpec spec, Route route, RetryScope scope) {
    SequencedMap<String, NextHop> hops = new LinkedHashMap<>();
    for (String table : route.tables()) {
      OciResult<NextHop> nextHop =
          tables
              .rules(table, scope)
              .then(rules -> nextHop(spec, RouteRules.rule(rules, route.destination()), scope));
      switch (nextHop) {
        case OciResult.Done<NextHop>(NextHop hop) -> hops.put(table, hop);
        case OciResult.Failed<NextHop> failed -> {
          return new Place.Unreadable(failed.detail());
        }
      }
    }
    return NextHop.place(route, hops);
  }

  private OciResult<NextHop> nextHop(ClusterSpec spec, Optional<RouteRule> rule, RetryScope scope) {
    if (rule.isEmpty()) {
      return new OciResult.Done<>(new NextHop.Missing());
    }
    String target = rule.get().getNetworkEntityId();
    if (!target.startsWith(PRIVATE_IP)) {
      return new OciResult.Done<>(new NextHop.Other(target, false));
    }
    OciResult<IpObject> ip = scope.read("GetPrivateIp", () -> privateIps.get(target));
    if (ip instanceof OciResult.Refused<IpObject> refused && refused.isHidden()) {
      // Oracle answers alike for a deleted target and for a working one that we may not see.
      return new OciResult.Done<>(new NextHop.Other(target + NotFoundOrForbidden.HINT, false));
    }
    return ip.then(at ->
        new OciResult.Done<>(
            AddressKind.nodeAt(spec, at.vnic())
                .<NextHop>map(NextHop.ToNode::new)
                .orElseGet(() -> new NextHop.Other(target, at.vnic() == null))));
  }

  @Override
  public ChangeResult move(ClusterSpec spec, Route route, Destination to, BooleanSupplier current) {
    if (route.destination().contains(":") || route.destination().startsWith("pl-")) {
      return ChangeResult.refused(
          route.displayName()
              + ": OCI routes only IPv4 blocks to a node; IPv6 routes must point to gateways,"
              + " and there are no prefix lists");
    }
    RetryScope scope = retries.changing(current);
    OciResult<String> target =
        forwarding(to).then(_ -> vnics.primaryIp(to.networkInterface(), scope));
    if (!(target instanceof OciResult.Done<String>(String privateIp))) {
      return scope.conclude(target);
    }
    return ChangeResult.inEachTable(
        route.tables(),
        table -> {
          RetryScope own = scope.part();
          return own.conclude(pointTo(table, route, privateIp, own));
        });
  }

  @Override
  public ChangeResult moveToGateway(Route route, String gateway, BooleanSupplier current) {
    return ChangeResult.inEachTable(
        route.tables(),
        table -> {
          RetryScope scope = retries.changing(current);
          return scope.conclude(pointTo(table, route, gateway, scope));
        });
  }

  /**
   * Checks that the VNIC accepts routed traffic. It drops all of it if its source/destination check
   * is on. An unreadable setting does not block the move.
   */
  private OciResult<String> forwarding(Destination to) {
    OciResult<Vnic> vnic = vnics.get(to.networkInterface(), retries.readingOnce());
    return vnic instanceof OciResult.Done<Vnic>(Vnic shown)
            && Boolean.FALSE.equals(shown.getSkipSourceDestCheck())
        ? new OciResult.Refused<>(
            0,
            "SourceDestCheck",
            ("%s of %s drops routed traffic: its source/destination check is on; oci "
                    + "network vnic update --vnic-id %s --skip-source-dest-check true")
                .formatted(to.networkInterface(), to.node().name(), to.networkInterface()))
        : new OciResult.Done<>(to.networkInterface());
  }

  private OciResult<List<RouteRule>> pointTo(
      String table, Route route, String target, RetryScope scope) {
    return tables.edit(
        table,
        rules ->
            RouteRules.rule(rules, route.destination())
                    .filter(rule -> target.equals(rule.getNetworkEntityId()))
                    .isPresent()
                ? Optional.empty()
                : Optional.of(RouteRules.withTarget(rules, route.destination(), target)),
        scope);
  }

  @Override
  public ChangeResult release(ClusterSpec spec, Route route, BooleanSupplier current) {
    return ChangeResult.inEachTable(
        route.tables(),
        table -> {
          RetryScope scope = retries.changing(current);
          return scope.conclude(remove(spec, table, route, scope));
        });
  }

  /** Removes the rule if it points to a cluster node and is unchanged since that check. */
  private OciResult<List<RouteRule>> remove(
      ClusterSpec spec, String table, Route route, RetryScope scope) {
    return tables
        .rules(table, scope)
        .then(rules -> {
          Optional<RouteRule> rule = RouteRules.rule(rules, route.destination());
          return nextHop(spec, rule, scope)
              .then(nextHop -> {
                if (!(nextHop instanceof NextHop.ToNode)) {
                  return new OciResult.Done<>(rules);
                }
                return tables.edit(
                    table,
                    now ->
                        RouteRules.rule(now, route.destination()).equals(rule)
                            ? Optional.of(RouteRules.without(now, route.destination()))
                            : Optional.empty(),
                    scope);
              });
        });
  }
}
