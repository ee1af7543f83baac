package dev.handoff.aws.ec2;

import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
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
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.RouteTable;

/**
 * Routes to an interface, each in one or several tables. A call changes one destination in one
 * table, so all tables are attempted at the same time, each with its own result.
 */
final class Ec2Routes implements RouteKind {

  private final Ec2Calls calls;

  Ec2Routes(Ec2Calls calls) {
    this.calls = calls;
  }

  @Override
  public List<Located> locate(ClusterSpec spec, List<Route> routes, Attempts attempts) {
    List<String> ids = routes.stream().flatMap(route -> route.tables().stream()).toList();
    Listing<RouteTable> listing = calls.routeTables(ids, attempts);
    List<Located> located = new ArrayList<>();
    for (Route route : routes) {
      Place place =
          switch (listing) {
            case Listing.Unreadable<RouteTable>(_, String detail) -> new Place.Unreadable(detail);
            case Listing.Complete<RouteTable>(var tables) -> place(spec, route, tables);
          };
      located.add(Located.withoutPublicIp(route, place));
    }
    return located;
  }

  private static Place place(ClusterSpec spec, Route route, Map<String, RouteTable> tables) {
    SequencedMap<String, NextHop> hops = new LinkedHashMap<>();
    for (String id : route.tables()) {
      RouteTable table = tables.get(id);
      if (table == null) {
        return new Place.Unreadable(id + Ec2Calls.HIDDEN);
      }
      hops.put(id, nextHop(spec, route, table));
    }
    return NextHop.place(route, hops);
  }

  private static NextHop nextHop(ClusterSpec spec, Route route, RouteTable table) {
    RouteTarget target = RouteTarget.find(table, route.destination()).orElse(null);
    return target == null
        ? new NextHop.Missing()
        : AddressKind.nodeAt(spec, target.id())
            .<NextHop>map(NextHop.ToNode::new)
            .orElseGet(() -> new NextHop.Other(target.id(), target.isBlackhole()));
  }

  @Override
  public ChangeResult move(ClusterSpec spec, Route route, Destination to, BooleanSupplier current) {
    if (to.fromAnotherNode()) {
      return ChangeResult.inEachTable(
          route.tables(), id -> moveIn(id, null, route, to.networkInterface(), current));
    }
    Listing<RouteTable> tables = calls.routeTables(route.tables(), Attempts.ONE);
    return ChangeResult.inEachTable(
        route.tables(), id -> moveIn(id, tables.get(id), route, to.networkInterface(), current));
  }

  /**
   * The permission depends only on the table. Emulators of EC2 ignore DryRun for routes, so the
   * call names the target that the route has already.
   */
  @Override
  public ChangeResult dryRun(ClusterSpec spec, Route route, Place place, String networkInterface) {
    String present =
        place instanceof Place.AtNode(String node)
            ? spec.node(node).map(NodeSpec::networkInterface).orElse(null)
            : null;
    if (present == null) {
      return new ChangeResult.Done();
    }
    return ChangeResult.inEachTable(
        route.tables(),
        id ->
            calls.dryRun(
                new RouteEntry(id, route.destination()).replace(present).dryRun(true).build(),
                Ec2Client::replaceRoute));
  }

  @Override
  public ChangeResult moveToGateway(Route route, String gateway, BooleanSupplier current) {
    return ChangeResult.inEachTable(
        route.tables(), id -> moveIn(id, null, route, gateway, current));
  }

  /**
   * Points one table to an interface or a NAT gateway.
   *
   * @param table null if it was not read
   */
  private ChangeResult moveIn(
      String id, @Nullable RouteTable table, Route route, String to, BooleanSupplier current) {
    RouteEntry entry = new RouteEntry(id, route.destination());
    if (table == null) {
      ChangeResult replaced = replace(entry, to, current);
      // EC2 returns either code for a destination that is not in the table.
      return replaced.isRefusedWith("InvalidRoute.NotFound")
              || replaced.isRefusedWith("InvalidParameterValue")
          ? create(entry, to, current)
          : replaced;
    }
    // EC2 cannot replace a propagated entry, so create a static one, which takes priority.
    Optional<String> target =
        RouteTarget.find(table, route.destination())
            .filter(found -> !found.isPropagated())
            .map(RouteTarget::id);
    if (target.isPresent()) {
      return target.get().equals(to) ? new ChangeResult.Done() : replace(entry, to, current);
    }
    // The read was stale, or an attempt whose answer was lost has created the entry.
    ChangeResult created = create(entry, to, current);
    return created.isRefusedWith("RouteAlreadyExists") ? replace(entry, to, current) : created;
  }

  private ChangeResult create(RouteEntry entry, String to, BooleanSupplier current) {
    return calls.change(entry.create(to).build(), Ec2Client::createRoute, current);
  }

  private ChangeResult replace(RouteEntry entry, String to, BooleanSupplier current) {
    return calls.change(entry.replace(to).build(), Ec2Client::replaceRoute, current);
  }

  @Override
  public ChangeResult release(ClusterSpec spec, Route route, BooleanSupplier current) {
    return switch (calls.routeTables(route.tables(), Attempts.UNTIL_TIMEOUT)) {
      case Listing.Unreadable<RouteTable>(_, String detail) ->
          new ChangeResult.GivenUp(detail, false);
      case Listing.Complete<RouteTable>(var tables) ->
          ChangeResult.inEachTable(
              route.tables(), id -> deleteIn(spec, id, tables.get(id), route, current));
    };
  }

  private ChangeResult deleteIn(
      ClusterSpec spec,
      String id,
      @Nullable RouteTable table,
      Route route,
      BooleanSupplier current) {
    if (table == null) {
      return ChangeResult.refused(id + Ec2Calls.HIDDEN);
    }
    if (!(nextHop(spec, route, table) instanceof NextHop.ToNode)) {
      return new ChangeResult.Done();
    }
    RouteEntry entry = new RouteEntry(id, route.destination());
    ChangeResult deleted = calls.change(entry.delete().build(), Ec2Client::deleteRoute, current);
    return deleted.isRefusedWith("InvalidRoute.NotFound") ? new ChangeResult.Done() : deleted;
  }
}
