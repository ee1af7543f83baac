package dev.handoff.oci.network;

import com.oracle.bmc.core.VirtualNetwork;
import com.oracle.bmc.core.model.RouteRule;
import com.oracle.bmc.core.model.Vnic;
import dev.handoff.controller.port.Addresses.Moved;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.dispatch.Parallel;
import dev.handoff.events.spec.Address.Route;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.oci.attempt.OciResult;
import dev.handoff.oci.attempt.RetryPolicy;
import dev.handoff.oci.attempt.RetryScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Points routes to the primary private IP of a VNIC. Updates all tables of a route in parallel,
 * with one result per table.
 */
final class OciRoutes implements AddressKind<Route> {

  private static final String PRIVATE_IP = "ocid1.privateip.";

  private final RouteTables tables;
  private final Vnics vnics;
  private final RetryPolicy retries;
  private final IpObjects privateIps;

  OciRoutes(VirtualNetwork network, Vnics vnics, RetryPolicy retries) {
    this.tables = new RouteTables(network);
    this.vnics = vnics;
    this.retries = retries;
    privateIps = new Ipv4Objects(network);
  }

  /**
   * A route's target in one table.
   *
   * @param node empty if it is not a cluster node
   * @param shown the display name
   */
  private record NextHop(String node, String shown) {

    static final NextHop NOTHING = new NextHop("", "nothing");
  }

  @Override
  public Place locate(ClusterSpec spec, Route route, RetryScope scope) {
    List<String> shown = new ArrayList<>();
    TreeSet<String> nodes = new TreeSet<>();
    int missing = 0;
    for (String table : route.tables()) {
      OciResult<NextHop> nextHop =
          tables
              .rules(table, scope)
              .then(rules -> nextHop(spec, RouteRules.rule(rules, route.destination()), scope));
      if (!(nextHop instanceof OciResult.Done<NextHop>(NextHop at))) {
        return AddressKind.unreadable((OciResult.Failed<NextHop>) nextHop);
      }
      missing += at.equals(NextHop.NOTHING) ? 1 : 0;
      nodes.add(at.node());
      shown.add(table + " to " + at.shown());
    }
    if (missing == route.tables().size()) {
      return new Place.Nowhere();
    }
    return nodes.size() == 1 && !nodes.first().isEmpty()
        ? new Place.AtNode(nodes.first())
        : new Place.Elsewhere(String.join(", ", shown));
  }

  private OciResult<NextHop> nextHop(ClusterSpec spec, Optional<RouteRule> rule, RetryScope scope) {
    if (rule.isEmpty()) {
      return new OciResult.Done<>(NextHop.NOTHING);
    }
    String target = rule.get().getNetworkEntityId();
    if (!target.startsWith(PRIVATE_IP)) {
      return new OciResult.Done<>(new NextHop("", target));
    }
    OciResult<IpObject> ip = scope.read("GetPrivateIp", () -> privateIps.get(target));
    if (ip instanceof OciResult.Refused<IpObject> refused && refused.isHidden()) {
      // A rule outlives its target and becomes a blackhole route.
      return new OciResult.Done<>(new NextHop("", target + NotFoundOrForbidden.HINT));
    }
    return ip.then(at -> {
      String vnic = at.vnic();
      String node =
          vnic == null ? "" : AddressKind.nodeAt(spec, vnic).map(NodeSpec::name).orElse("");
      return new OciResult.Done<>(new NextHop(node, node.isEmpty() ? target : node));
    });
  }

  @Override
  public Moved move(ClusterSpec spec, Route route, Destination to, BooleanSupplier current) {
    if (route.destination().contains(":") || route.destination().startsWith("pl-")) {
      return new Moved.Refused(
          route,
          route.displayName()
              + ": OCI routes only IPv4 blocks to a node; IPv6 routes must point to gateways,"
              + " and there are no prefix lists");
    }
    RetryScope scope = retries.changing(current);
    OciResult<String> target = forwarding(to).then(_ -> vnics.primaryIp(to.vnic(), scope));
    if (!(target instanceof OciResult.Done<String>(String privateIp))) {
      return AddressKind.conclude(route, target, scope, () -> false);
    }
    List<TableResult> results =
        Parallel.map(
            route.tables(),
            table -> {
              RetryScope own = scope.part();
              return result(table, pointTo(table, route, privateIp, own), own);
            });
    return TableResult.combine(route, results)
        .orElseGet(() ->
            locate(spec, route, retries.readingOnce()).equals(new Place.AtNode(to.node().name()))
                ? new Moved.Accepted(route)
                : new Moved.Unknown(route, TableResult.describe(results)));
  }

  /**
   * Checks that the VNIC accepts routed traffic. It drops all of it if its source/destination check
   * is on. An unreadable setting does not block the move.
   */
  private OciResult<String> forwarding(Destination to) {
    OciResult<Vnic> vnic = vnics.get(to.vnic(), retries.readingOnce());
    return vnic instanceof OciResult.Done<Vnic>(Vnic shown)
            && Boolean.FALSE.equals(shown.getSkipSourceDestCheck())
        ? new OciResult.Refused<>(
            0,
            "SourceDestCheck",
            ("%s of %s drops routed traffic: its source/destination check is on; oci "
                    + "network vnic update --vnic-id %s --skip-source-dest-check true")
                .formatted(to.vnic(), to.node().name(), to.vnic()))
        : new OciResult.Done<>(to.vnic());
  }

  private OciResult<List<RouteRule>> pointTo(
      String table, Route route, String privateIp, RetryScope scope) {
    return tables.edit(
        table,
        rules ->
            RouteRules.rule(rules, route.destination())
                    .filter(rule -> privateIp.equals(rule.getNetworkEntityId()))
                    .isPresent()
                ? Optional.empty()
                : Optional.of(RouteRules.withTarget(rules, route.destination(), privateIp)),
        scope);
  }

  private static TableResult result(String table, OciResult<?> outcome, RetryScope scope) {
    return new TableResult(table, outcome, scope.isIndeterminate());
  }

  @Override
  public Moved release(ClusterSpec spec, Route route, BooleanSupplier current) {
    List<TableResult> results =
        Parallel.map(
            route.tables(),
            table -> {
              RetryScope scope = retries.changing(current);
              return result(table, remove(spec, table, route, scope), scope);
            });
    return TableResult.combine(route, results)
        .orElseGet(() ->
            locate(spec, route, retries.readingOnce()) instanceof Place.Nowhere
                ? new Moved.Accepted(route)
                : new Moved.Unknown(route, TableResult.describe(results)));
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
                if (nextHop.node().isEmpty()) {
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
