package dev.handoff.oci.network;

import com.oracle.bmc.core.VirtualNetwork;
import com.oracle.bmc.core.model.RouteRule;
import com.oracle.bmc.core.model.Vnic;
import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.record.SourceCheck;
import dev.handoff.dispatch.Parallel;
import dev.handoff.dispatch.address.AddressKind;
import dev.handoff.dispatch.address.ChangeResult;
import dev.handoff.dispatch.address.NextHop;
import dev.handoff.dispatch.address.RouteKind;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.Address.Route;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.oci.attempt.OciResult;
import dev.handoff.oci.attempt.RetryPolicy;
import dev.handoff.oci.attempt.RetryScope;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Points routes to the primary private IP of a VNIC. Updates all tables of a route in parallel,
 * with one result per table.
 */
final class OciRoutes extends OciAddressKind<Route> implements RouteKind {

  private static final String PRIVATE_IP_OCID_PREFIX = "ocid1.privateip.";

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
    return Located.withoutPublicIp(route, readRouteLocation(spec, route, scope));
  }

  private Place readRouteLocation(ClusterSpec spec, Route route, RetryScope scope) {
    SequencedMap<String, NextHop> hops = new LinkedHashMap<>();
    int missing = 0;
    for (String table : route.tables()) {
      OciResult<List<RouteRule>> read = tables.readRules(table, scope);
      if (isMissing(read) && ++missing < route.tables().size()) {
        continue;
      }
      OciResult<NextHop> nextHop =
          read.then(rules ->
              resolveNextHop(spec, RouteRules.findRule(rules, route.destination()), scope));
      switch (nextHop) {
        case OciResult.Done<NextHop>(NextHop hop) -> hops.put(table, hop);
        case OciResult.Failed<NextHop> failed -> {
          return new Place.Unreadable(failed.detail());
        }
      }
    }
    return NextHop.placeOfRoute(route, hops);
  }

  /**
   * Returns whether a read shows that a table is deleted, or hidden from the function. Such a table
   * is skipped while the route has another one, and the scheduled inspection reports it.
   */
  private static boolean isMissing(OciResult<List<RouteRule>> read) {
    return read instanceof OciResult.Refused<List<RouteRule>> refused
        && refused.isNotFoundOrForbidden();
  }

  /**
   * Returns the combined result of a change in each of a route's tables, without the refusals for
   * missing tables. A table is read again only after a refusal, because a forbidden update gets the
   * same answer as a missing table.
   */
  private ChangeResult changeEachTable(Route route, Function<String, ChangeResult> change) {
    List<String> all = route.tables();
    List<ChangeResult> results = Parallel.map(all, change);
    List<String> existing =
        all.stream()
            .filter(table ->
                all.size() == 1
                    || !(results.get(all.indexOf(table)) instanceof ChangeResult.Refused)
                    || !isMissing(tables.readRules(table, retries.newSingleAttemptScope())))
            .toList();
    List<String> required = existing.isEmpty() ? all : existing;
    return ChangeResult.combine(
        required, required.stream().map(table -> results.get(all.indexOf(table))).toList());
  }

  private OciResult<NextHop> resolveNextHop(
      ClusterSpec spec, Optional<RouteRule> rule, RetryScope scope) {
    if (rule.isEmpty()) {
      return new OciResult.Done<>(new NextHop.Missing());
    }
    String target = rule.get().getNetworkEntityId();
    if (!target.startsWith(PRIVATE_IP_OCID_PREFIX)) {
      return new OciResult.Done<>(new NextHop.Other(target, false));
    }
    OciResult<IpObject> ip = scope.read("GetPrivateIp", () -> privateIps.get(target));
    if (ip instanceof OciResult.Refused<IpObject> refused && refused.isNotFoundOrForbidden()) {
      // Pass false for "blackhole", because the route's target may still work. OCI returns the same
      // 404 for a deleted target and for a target that we are not permitted to see.
      return new OciResult.Done<>(new NextHop.Other(target + NotFoundOrForbidden.HINT, false));
    }
    return ip.then(targetIp ->
        new OciResult.Done<>(
            AddressKind.findNodeByInterface(spec, targetIp.vnic())
                .<NextHop>map(NextHop.ToNode::new)
                .orElseGet(() -> new NextHop.Other(target, targetIp.vnic() == null))));
  }

  @Override
  public ChangeResult move(
      ClusterSpec spec, Route route, Destination to, BooleanSupplier isEvaluationCurrent) {
    if (route.destination().contains(":") || route.destination().startsWith("pl-")) {
      return ChangeResult.refused(
          route.displayName()
              + ": OCI routes only IPv4 blocks to a node; IPv6 routes must point to gateways,"
              + " and there are no prefix lists");
    }
    RetryScope scope = retries.newChangeScope(isEvaluationCurrent);
    OciResult<String> target =
        checkAcceptsRoutedTraffic(to)
            .then(_ -> vnics.lookUpPrimaryIpId(to.networkInterface(), scope));
    if (!(target instanceof OciResult.Done<String>(String privateIp))) {
      return scope.toChangeResult(target);
    }
    return changeEachTable(
        route,
        table -> {
          RetryScope tableScope = scope.newChildScope();
          return tableScope.toChangeResult(
              moveInTable(spec, table, route, _ -> privateIp, tableScope));
        });
  }

  @Override
  public ChangeResult moveToGateway(
      ClusterSpec spec, Route route, String gateway, BooleanSupplier isEvaluationCurrent) {
    return changeEachTable(
        route,
        table -> {
          RetryScope scope = retries.newChangeScope(isEvaluationCurrent);
          return scope.toChangeResult(
              moveInTable(
                  spec,
                  table,
                  route,
                  each -> each.equals(route) ? gateway : each.fallback(),
                  scope));
        });
  }

  /**
   * Returns a refusal if the target VNIC has its source/destination check enabled, because the VNIC
   * would drop all routed traffic. If the setting cannot be read, the move is allowed.
   */
  private OciResult<String> checkAcceptsRoutedTraffic(Destination to) {
    OciResult<Vnic> vnic = vnics.get(to.networkInterface(), retries.newSingleAttemptScope());
    return vnic instanceof OciResult.Done<Vnic>(Vnic details)
            && Boolean.FALSE.equals(details.getSkipSourceDestCheck())
        ? new OciResult.Refused<>(
            0,
            "SourceDestCheck",
            new SourceCheck(to.node().name(), to.networkInterface()).describe())
        : new OciResult.Done<>(to.networkInterface());
  }

  /**
   * Points a route to its target in one table. After a refusal, it tries once more, and takes along
   * the cluster's other routes in this table whose private IP no longer exists.
   *
   * <p>An update replaces all rules, and OCI may refuse it while any rule names a deleted private
   * IP. Two routes could then never leave a terminated node one at a time. A route of another group
   * may thus point to the wrong node until its own move.
   *
   * @param targetOf returns the OCID of a route's new target, or null if that route must stay
   */
  private OciResult<List<RouteRule>> moveInTable(
      ClusterSpec spec,
      String table,
      Route route,
      Function<Route, @Nullable String> targetOf,
      RetryScope scope) {
    String target = Objects.requireNonNull(targetOf.apply(route));
    OciResult<List<RouteRule>> result = setRouteTarget(table, route, target, rules -> rules, scope);
    Map<String, String> otherTargets = new HashMap<>();
    for (Address address : spec.addresses().toList()) {
      if (address instanceof Route other
          && !other.name().equals(route.name())
          && other.tables().contains(table)) {
        Optional.ofNullable(targetOf.apply(other))
            .ifPresent(otherTarget -> otherTargets.put(other.destination(), otherTarget));
      }
    }
    if (!(result instanceof OciResult.Refused) || otherTargets.isEmpty()) {
      return result;
    }
    // Try again even if no target is deleted, because a parallel move may just have replaced it.
    return tables
        .readRules(table, scope)
        .then(rules -> findDeletedTargets(rules, otherTargets.keySet(), scope))
        .then(deleted ->
            setRouteTarget(
                table,
                route,
                target,
                rules -> withoutDeletedTargets(rules, deleted, otherTargets),
                scope));
  }

  /**
   * Returns the OCIDs of the private IPs that the rules for these destinations name, and for which
   * {@code GetPrivateIp} answers 404.
   */
  private OciResult<Set<String>> findDeletedTargets(
      List<RouteRule> rules, Set<String> destinations, RetryScope scope) {
    List<String> targets =
        destinations.stream()
            .flatMap(destination -> RouteRules.findRule(rules, destination).stream())
            .map(RouteRule::getNetworkEntityId)
            .filter(target -> target.startsWith(PRIVATE_IP_OCID_PREFIX))
            .distinct()
            .toList();
    Set<String> deleted = new HashSet<>();
    for (String target : targets) {
      OciResult<IpObject> ip = scope.read("GetPrivateIp", () -> privateIps.get(target));
      if (ip instanceof OciResult.Refused<IpObject> refused && refused.isNotFoundOrForbidden()) {
        deleted.add(target);
      } else if (ip instanceof OciResult.Failed<IpObject> failed) {
        return failed.withResponseType();
      }
    }
    return new OciResult.Done<>(deleted);
  }

  /**
   * Returns the rules with a new target for each given destination whose target is deleted.
   *
   * @param newTargets the OCID of the new target, by destination
   */
  private static List<RouteRule> withoutDeletedTargets(
      List<RouteRule> rules, Set<String> deleted, Map<String, String> newTargets) {
    List<RouteRule> edited = rules;
    for (var entry : newTargets.entrySet()) {
      if (RouteRules.findRule(rules, entry.getKey())
          .filter(rule -> deleted.contains(rule.getNetworkEntityId()))
          .isPresent()) {
        edited = RouteRules.withTarget(edited, entry.getKey(), entry.getValue());
      }
    }
    return edited;
  }

  /**
   * Updates a table, unless the route already points to the target.
   *
   * @param editOtherRules makes further changes in the same update
   */
  private OciResult<List<RouteRule>> setRouteTarget(
      String table,
      Route route,
      String target,
      UnaryOperator<List<RouteRule>> editOtherRules,
      RetryScope scope) {
    return tables.editRules(
        table,
        rules ->
            RouteRules.findRule(rules, route.destination())
                    .filter(rule -> target.equals(rule.getNetworkEntityId()))
                    .isPresent()
                ? Optional.empty()
                : Optional.of(
                    RouteRules.withTarget(
                        editOtherRules.apply(rules), route.destination(), target)),
        scope);
  }

  @Override
  public ChangeResult release(ClusterSpec spec, Route route, BooleanSupplier isEvaluationCurrent) {
    return changeEachTable(
        route,
        table -> {
          RetryScope scope = retries.newChangeScope(isEvaluationCurrent);
          return scope.toChangeResult(removeRuleIfPointsToNode(spec, table, route, scope));
        });
  }

  /**
   * Removes the route's rule from a table if the rule points to a node of the cluster. The rule is
   * kept if it changes between this check and the update.
   */
  private OciResult<List<RouteRule>> removeRuleIfPointsToNode(
      ClusterSpec spec, String table, Route route, RetryScope scope) {
    return tables
        .readRules(table, scope)
        .then(rules -> {
          Optional<RouteRule> rule = RouteRules.findRule(rules, route.destination());
          return resolveNextHop(spec, rule, scope)
              .then(nextHop -> {
                if (!(nextHop instanceof NextHop.ToNode)) {
                  return new OciResult.Done<>(rules);
                }
                return tables.editRules(
                    table,
                    latestRules ->
                        RouteRules.findRule(latestRules, route.destination()).equals(rule)
                            ? Optional.of(
                                RouteRules.withoutDestination(latestRules, route.destination()))
                            : Optional.empty(),
                    scope);
              });
        });
  }
}
