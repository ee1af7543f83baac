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
 * Routes to the primary private IP of a VNIC, each in one or several tables. All tables are
 * attempted at the same time, each with its own result.
 */
final class Routes implements AddressKind<Route> {

  private static final String PRIVATE_IP = "ocid1.privateip.";

  private final RouteTables tables;
  private final Vnics vnics;
  private final RetryPolicy retries;
  private final IpObjects privateIps;

  Routes(VirtualNetwork network, Vnics vnics, RetryPolicy retries) {
    this.tables = new RouteTables(network);
    this.vnics = vnics;
    this.retries = retries;
    privateIps = new Ipv4Objects(network);
  }

  /**
   * Where one table leads a route.
   *
   * @param node empty: to none of the cluster's
   * @param shown as a person names it
   */
  private record Lead(String node, String shown) {

    static final Lead NOTHING = new Lead("", "nothing");
  }

  @Override
  public Place locate(ClusterSpec spec, Route route, RetryScope scope) {
    List<String> shown = new ArrayList<>();
    TreeSet<String> nodes = new TreeSet<>();
    int missing = 0;
    for (String table : route.tables()) {
      OciResult<Lead> lead =
          tables
              .rules(table, scope)
              .then(rules -> lead(spec, RouteRules.rule(rules, route.destination()), scope));
      if (!(lead instanceof OciResult.Done<Lead>(Lead at))) {
        return AddressKind.unreadable((OciResult.Failed<Lead>) lead);
      }
      missing += at.equals(Lead.NOTHING) ? 1 : 0;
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

  private OciResult<Lead> lead(ClusterSpec spec, Optional<RouteRule> rule, RetryScope scope) {
    if (rule.isEmpty()) {
      return new OciResult.Done<>(Lead.NOTHING);
    }
    String target = rule.get().getNetworkEntityId();
    if (!target.startsWith(PRIVATE_IP)) {
      return new OciResult.Done<>(new Lead("", target));
    }
    OciResult<IpObject> ip = scope.read("GetPrivateIp", () -> privateIps.get(target));
    if (ip instanceof OciResult.Refused<IpObject> refused && refused.isHidden()) {
      // A rule outlives its target, and leads into a black hole then.
      return new OciResult.Done<>(new Lead("", target + NotFoundOrForbidden.HINT));
    }
    return ip.then(at -> {
      String vnic = at.vnic();
      String node =
          vnic == null ? "" : AddressKind.nodeAt(spec, vnic).map(NodeSpec::name).orElse("");
      return new OciResult.Done<>(new Lead(node, node.isEmpty() ? target : node));
    });
  }

  @Override
  public Moved move(ClusterSpec spec, Route route, Destination to, BooleanSupplier current) {
    if (route.destination().contains(":") || route.destination().startsWith("pl-")) {
      return new Moved.Refused(
          route,
          route.displayName()
              + ": OCI leads only IPv4 blocks to a node; IPv6 leads to gateways, and there are no"
              + " prefix lists");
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
              return result(table, lead(table, route, privateIp, own), own);
            });
    return TableResult.together(route, results)
        .orElseGet(() ->
            locate(spec, route, retries.glancing()).equals(new Place.AtNode(to.node().name()))
                ? new Moved.Accepted(route)
                : new Moved.Unknown(route, TableResult.describe(results)));
  }

  /**
   * Whether the VNIC would let in what a route leads to it: with its source/destination check on,
   * it drops all of it. A check that cannot be seen does not stand in the way.
   */
  private OciResult<String> forwarding(Destination to) {
    OciResult<Vnic> vnic = vnics.get(to.vnic(), retries.glancing());
    return vnic instanceof OciResult.Done<Vnic>(Vnic shown)
            && Boolean.FALSE.equals(shown.getSkipSourceDestCheck())
        ? new OciResult.Refused<>(
            0,
            "SourceDestCheck",
            ("%s of %s drops what a route leads to it: its source/destination check is on; oci"
                    + " network vnic update --vnic-id %s --skip-source-dest-check true")
                .formatted(to.vnic(), to.node().name(), to.vnic()))
        : new OciResult.Done<>(to.vnic());
  }

  private OciResult<List<RouteRule>> lead(
      String table, Route route, String privateIp, RetryScope scope) {
    return tables.edit(
        table,
        rules ->
            RouteRules.rule(rules, route.destination())
                    .filter(rule -> privateIp.equals(rule.getNetworkEntityId()))
                    .isPresent()
                ? Optional.empty()
                : Optional.of(RouteRules.leading(rules, route.destination(), privateIp)),
        scope);
  }

  private static TableResult result(String table, OciResult<?> outcome, RetryScope scope) {
    return new TableResult(table, outcome, scope.isDoubtful());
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
    return TableResult.together(route, results)
        .orElseGet(() ->
            locate(spec, route, retries.glancing()) instanceof Place.Nowhere
                ? new Moved.Accepted(route)
                : new Moved.Unknown(route, TableResult.describe(results)));
  }

  /** Whose a rule is was read before its table is edited; the edit is of that rule only. */
  private OciResult<List<RouteRule>> remove(
      ClusterSpec spec, String table, Route route, RetryScope scope) {
    return tables
        .rules(table, scope)
        .then(rules -> {
          Optional<RouteRule> rule = RouteRules.rule(rules, route.destination());
          return lead(spec, rule, scope)
              .then(lead -> {
                if (lead.node().isEmpty()) {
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
