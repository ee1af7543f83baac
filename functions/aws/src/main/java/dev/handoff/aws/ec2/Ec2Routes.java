package dev.handoff.aws.ec2;

import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.record.SourceCheck;
import dev.handoff.dispatch.Parallel;
import dev.handoff.dispatch.address.AddressKind;
import dev.handoff.dispatch.address.ChangeResult;
import dev.handoff.dispatch.address.NextHop;
import dev.handoff.dispatch.address.RouteKind;
import dev.handoff.events.spec.Address.Route;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.NetworkInterface;
import software.amazon.awssdk.services.ec2.model.RouteTable;

/**
 * Points routes to a node's network interface. A route can be in several route tables, but one EC2
 * call changes only one table. The tables are therefore changed in parallel, each with its own
 * result.
 *
 * <p>A table that EC2 does not list is skipped while it lists another table of the route, because a
 * deleted table has no clients. {@link DryRuns#checkFailover} reports such a table.
 */
final class Ec2Routes implements RouteKind {

  private final Ec2Calls calls;

  Ec2Routes(Ec2Calls calls) {
    this.calls = calls;
  }

  @Override
  public List<Located> locate(ClusterSpec spec, List<Route> routes, RetryMode attempts) {
    List<String> ids = routes.stream().flatMap(route -> route.tables().stream()).toList();
    Listing<RouteTable> listing = calls.listRouteTables(ids, attempts);
    List<Located> located = new ArrayList<>();
    for (Route route : routes) {
      Place place =
          switch (listing) {
            case Listing.Unreadable<RouteTable>(_, String detail) -> new Place.Unreadable(detail);
            case Listing.Complete<RouteTable>(var tables) -> locateRoute(spec, route, tables);
          };
      located.add(Located.withoutPublicIp(route, place));
    }
    return located;
  }

  private static Place locateRoute(ClusterSpec spec, Route route, Map<String, RouteTable> tables) {
    SequencedMap<String, NextHop> hops = new LinkedHashMap<>();
    for (String tableId : route.tables()) {
      RouteTable table = tables.get(tableId);
      if (table != null) {
        hops.put(tableId, findNextHop(spec, route, table));
      }
    }
    return hops.isEmpty()
        ? new Place.Unreadable(String.join(", ", route.tables()) + Ec2Calls.NOT_FOUND_SUFFIX)
        : NextHop.placeOfRoute(route, hops);
  }

  /**
   * Returns the IDs of a route's tables that are listed, or of all its tables if none is listed.
   *
   * @param listed the tables that EC2 lists, by ID
   */
  static List<String> selectRequiredTables(Route route, Map<String, RouteTable> listed) {
    List<String> existing = route.tables().stream().filter(listed::containsKey).toList();
    return existing.isEmpty() ? route.tables() : existing;
  }

  /**
   * Returns the combined result of a call for each of a route's tables, without the refusals for
   * deleted tables. The tables are listed only after a refusal, so that no read delays a failover.
   * The error code does not identify a deleted table, because IAM may refuse the call first for
   * lack of the table's tag.
   */
  private ChangeResult callForEachTable(Route route, Function<String, ChangeResult> call) {
    List<ChangeResult> results = Parallel.map(route.tables(), call);
    List<String> required =
        results.size() > 1 && results.stream().anyMatch(ChangeResult.Refused.class::isInstance)
            ? selectRequiredTables(
                route,
                calls.listRouteTables(route.tables(), RetryMode.UNTIL_TIMEOUT).resourcesById())
            : route.tables();
    return ChangeResult.combine(
        required, required.stream().map(id -> results.get(route.tables().indexOf(id))).toList());
  }

  private static NextHop findNextHop(ClusterSpec spec, Route route, RouteTable table) {
    RouteTarget target = RouteTarget.find(table, route.destination()).orElse(null);
    return target == null
        ? new NextHop.Missing()
        : AddressKind.findNodeByInterface(spec, target.id())
            .<NextHop>map(NextHop.ToNode::new)
            .orElseGet(() -> new NextHop.Other(target.id(), target.isBlackhole()));
  }

  @Override
  public ChangeResult move(
      ClusterSpec spec, Route route, Destination to, BooleanSupplier isEvaluationCurrent) {
    if (to.fromAnotherNode()) {
      return callForEachTable(
          route,
          tableId ->
              setRouteTargetInTable(
                  tableId, null, route, to.networkInterface(), isEvaluationCurrent));
    }
    Listing<RouteTable> tables = calls.listRouteTables(route.tables(), RetryMode.ONE);
    return callForEachTable(
        route,
        tableId ->
            setRouteTargetInTable(
                tableId, tables.get(tableId), route, to.networkInterface(), isEvaluationCurrent));
  }

  /**
   * Sends a {@code ReplaceRoute} dry run for each table, if the route points to a node. The call
   * names the route's current target, because EC2 emulators ignore DryRun for routes and would
   * change the route. The target does not affect the permission, which depends only on the table.
   *
   * <p>The dry run also fails if the new target would drop the routed traffic, although EC2 would
   * accept the call.
   */
  @Override
  public ChangeResult dryRun(ClusterSpec spec, Route route, Place place, String networkInterface) {
    return refuseIfSourceCheckIsOn(spec, networkInterface)
        .orElseGet(() -> dryRunReplaceRoute(spec, route, place));
  }

  /**
   * Returns a failure if EC2 reports that an interface's source/destination check is on. If the
   * interface cannot be read, the switchover is allowed.
   */
  private Optional<ChangeResult> refuseIfSourceCheckIsOn(
      ClusterSpec spec, String networkInterface) {
    NetworkInterface described =
        calls.listInterfaces(List.of(networkInterface), RetryMode.ONE).get(networkInterface);
    if (described == null || !Ec2Calls.hasSourceCheck(described)) {
      return Optional.empty();
    }
    return AddressKind.findNodeByInterface(spec, networkInterface)
        .flatMap(spec::node)
        .map(node -> {
          String detail = new SourceCheck(node.name(), networkInterface).describe();
          // Report a temporary failure for a pool member, because the controller turns its check
          // off by itself. A refusal would be held against the member until a cleanup.
          return node.isPoolMember()
              ? new ChangeResult.GivenUp(detail, false)
              : ChangeResult.refused(detail);
        });
  }

  private ChangeResult dryRunReplaceRoute(ClusterSpec spec, Route route, Place place) {
    String currentInterface =
        place instanceof Place.AtNode(String node)
            ? spec.node(node).map(NodeSpec::networkInterface).orElse(null)
            : null;
    if (currentInterface == null) {
      return new ChangeResult.Done();
    }
    return callForEachTable(
        route,
        tableId ->
            calls.dryRun(
                new RouteEntry(tableId, route.destination())
                    .replaceRequest(currentInterface)
                    .dryRun(true)
                    .build(),
                Ec2Client::replaceRoute));
  }

  @Override
  public ChangeResult moveToGateway(
      ClusterSpec spec, Route route, String gateway, BooleanSupplier isEvaluationCurrent) {
    return callForEachTable(
        route,
        tableId -> setRouteTargetInTable(tableId, null, route, gateway, isEvaluationCurrent));
  }

  /**
   * Points the route in one route table to an interface or a NAT gateway, and creates the route if
   * it is missing.
   *
   * @param table the table's current contents, or null if the table was not read
   */
  private ChangeResult setRouteTargetInTable(
      String tableId,
      @Nullable RouteTable table,
      Route route,
      String targetId,
      BooleanSupplier isEvaluationCurrent) {
    RouteEntry entry = new RouteEntry(tableId, route.destination());
    if (table == null) {
      ChangeResult replaced = replaceRoute(entry, targetId, isEvaluationCurrent);
      // Create the route if the table does not have it yet. EC2 reports a missing route with either
      // of these two error codes.
      return replaced.isRefusedWith("InvalidRoute.NotFound")
              || replaced.isRefusedWith("InvalidParameterValue")
          ? createRoute(entry, targetId, isEvaluationCurrent)
          : replaced;
    }
    // Treat a propagated route as missing, because EC2 cannot replace it. The static route that is
    // created instead takes priority.
    Optional<String> target =
        RouteTarget.find(table, route.destination())
            .filter(found -> !found.isPropagated())
            .map(RouteTarget::id);
    if (target.isPresent()) {
      return target.get().equals(targetId)
          ? new ChangeResult.Done()
          : replaceRoute(entry, targetId, isEvaluationCurrent);
    }
    // Create the route. If EC2 reports that the route already exists, replace it. That can happen
    // if our read was stale, or if an earlier attempt succeeded but its response was lost.
    ChangeResult created = createRoute(entry, targetId, isEvaluationCurrent);
    return created.isRefusedWith("RouteAlreadyExists")
        ? replaceRoute(entry, targetId, isEvaluationCurrent)
        : created;
  }

  private ChangeResult createRoute(
      RouteEntry entry, String targetId, BooleanSupplier isEvaluationCurrent) {
    return calls.callMutating(
        entry.createRequest(targetId).build(), Ec2Client::createRoute, isEvaluationCurrent);
  }

  private ChangeResult replaceRoute(
      RouteEntry entry, String targetId, BooleanSupplier isEvaluationCurrent) {
    return calls.callMutating(
        entry.replaceRequest(targetId).build(), Ec2Client::replaceRoute, isEvaluationCurrent);
  }

  @Override
  public ChangeResult release(ClusterSpec spec, Route route, BooleanSupplier isEvaluationCurrent) {
    return switch (calls.listRouteTables(route.tables(), RetryMode.UNTIL_TIMEOUT)) {
      case Listing.Unreadable<RouteTable>(_, String detail) ->
          new ChangeResult.GivenUp(detail, false);
      case Listing.Complete<RouteTable>(var tables) ->
          ChangeResult.applyToEachTable(
              selectRequiredTables(route, tables),
              tableId ->
                  deleteRouteIfPointsToNode(
                      spec, tableId, tables.get(tableId), route, isEvaluationCurrent));
    };
  }

  private ChangeResult deleteRouteIfPointsToNode(
      ClusterSpec spec,
      String tableId,
      @Nullable RouteTable table,
      Route route,
      BooleanSupplier isEvaluationCurrent) {
    if (table == null) {
      return ChangeResult.refused(tableId + Ec2Calls.NOT_FOUND_SUFFIX);
    }
    if (!(findNextHop(spec, route, table) instanceof NextHop.ToNode)) {
      return new ChangeResult.Done();
    }
    RouteEntry entry = new RouteEntry(tableId, route.destination());
    ChangeResult deleted =
        calls.callMutating(
            entry.deleteRequest().build(), Ec2Client::deleteRoute, isEvaluationCurrent);
    return deleted.isRefusedWith("InvalidRoute.NotFound") ? new ChangeResult.Done() : deleted;
  }
}
