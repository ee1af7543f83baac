package dev.handoff.aws.ec2;

import dev.handoff.dispatch.Parallel;
import dev.handoff.dispatch.Permission;
import dev.handoff.dispatch.Permission.Decision;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.NodeSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Uses {@code DryRun} to check permissions for the calls that a spec can need. Nothing changes: EC2
 * always answers a dry run with an error. Calls without a dry run are never sent and are reported
 * as not tried.
 */
public final class DryRuns {

  private final Ec2Query query;

  public DryRuns(Ec2Query query) {
    this.query = query;
  }

  /** A call with its parameters, and what it would change. */
  private record Trial(DryRunCall call, String on, Map<String, String> parameters) {}

  /** Tries every call that a spec can need and that has a dry run, one attempt each. */
  public List<Permission> of(ClusterSpec spec) {
    List<Trial> trials = new ArrayList<>();
    spec.addresses().forEach(address -> add(trials, spec, address));
    if (spec.fence() == Fencing.STOP) {
      for (NodeSpec node : spec.nodes()) {
        String instance = node.instance();
        if (instance != null) {
          trials.add(
              new Trial(DryRunCall.STOP_INSTANCES, node.name(), Map.of("InstanceId.1", instance)));
        }
      }
    }
    return Stream.concat(
            Parallel.map(trials.stream().distinct().toList(), this::dryRun).stream(),
            spec.addresses().flatMap(address -> extra(spec, address)))
        .toList();
  }

  private Stream<Permission> extra(ClusterSpec spec, Address address) {
    return switch (address) {
      case Address.ElasticIp eip -> release(spec, eip).stream();
      case Address.PrivateIp ip -> notTried(ip);
      case Address.Route _, Address.PublicIp _ -> Stream.empty();
    };
  }

  /**
   * Tries the call that only {@code handoff destroy --addresses release} needs. It takes the
   * current association, so it can be tried only while the address points to a node.
   */
  private Optional<Permission> release(ClusterSpec spec, Address.ElasticIp eip) {
    Map<String, String> which =
        Map.of("Filter.1.Name", "allocation-id", "Filter.1.Value.1", eip.allocation());
    if (!(query.call(DryRunCall.DESCRIBE_ADDRESSES.action(), which)
        instanceof Reply.Success(Xml body))) {
      return Optional.empty(); // the dry run of DescribeAddresses reports why
    }
    return body.items("addressesSet").stream()
        .filter(item -> !AddressKind.nodeAt(spec, item.text("networkInterfaceId")).isEmpty())
        .map(item -> Map.of("AssociationId", item.text("associationId")))
        .map(association ->
            dryRun(new Trial(DryRunCall.DISASSOCIATE_ADDRESS, eip.displayName(), association)))
        .map(tried ->
            tried.ruling() == Decision.REFUSED
                ? new Permission(tried.call(), tried.on(), Decision.RELEASE_REFUSED, tried.detail())
                : tried)
        .findFirst();
  }

  /** The calls that move a private IP: EC2 has no dry run for them. */
  private static Stream<Permission> notTried(Address.PrivateIp ip) {
    String kind = PrivateIps.isV6(ip) ? "Ipv6Addresses" : "PrivateIpAddresses";
    return Stream.of("Assign" + kind, "Unassign" + kind)
        .map(call ->
            new Permission(
                call, ip.displayName(), Decision.NOT_TRIED, "EC2 has no dry run for this call"));
  }

  private static void add(List<Trial> trials, ClusterSpec spec, Address address) {
    trials.add(new Trial(DryRunCall.DESCRIBE_NETWORK_INTERFACES, "all", Map.of()));
    switch (address) {
      case Address.ElasticIp eip -> {
        trials.add(new Trial(DryRunCall.DESCRIBE_ADDRESSES, "all", Map.of()));
        each(
            trials,
            spec,
            address,
            DryRunCall.ASSOCIATE_ADDRESS,
            Map.of("AllocationId", eip.allocation(), "AllowReassociation", "true"));
      }
      case Address.Route route -> {
        trials.add(new Trial(DryRunCall.DESCRIBE_ROUTE_TABLES, "all", Map.of()));
        route.tables().forEach(table -> addRoute(trials, spec, route, table));
      }
      case Address.PrivateIp _ -> {
        // The calls that move it have no dry run: see notTried.
      }
      case Address.PublicIp _ -> {
        // Exists on Oracle Cloud only; `doctor` reports it when it checks the network.
      }
    }
  }

  /** The permission depends only on the table, so any interface works. */
  private static void addRoute(
      List<Trial> trials, ClusterSpec spec, Address.Route route, String table) {
    String on = route.displayName() + " in " + table;
    Map<String, String> destination =
        Map.of("RouteTableId", table, Routes.destinationParameter(route), route.destination());
    trials.add(new Trial(DryRunCall.DELETE_ROUTE, on, destination));
    spec.nodes().stream()
        .map(NodeSpec::networkInterface)
        .flatMap(Stream::ofNullable)
        .limit(1)
        .forEach(eni -> {
          Map<String, String> target = with(destination, "NetworkInterfaceId", eni);
          trials.add(new Trial(DryRunCall.CREATE_ROUTE, on, target));
          trials.add(new Trial(DryRunCall.REPLACE_ROUTE, on, target));
        });
  }

  /** Adds the call for every node's interface, because each has its own tags. */
  private static void each(
      List<Trial> trials,
      ClusterSpec spec,
      Address address,
      DryRunCall call,
      Map<String, String> parameters) {
    for (NodeSpec node : spec.nodes()) {
      String eni = node.networkInterface();
      if (eni != null) {
        trials.add(
            new Trial(
                call,
                address.displayName() + " and " + eni + " of " + node.name(),
                with(parameters, "NetworkInterfaceId", eni)));
      }
    }
  }

  private static Map<String, String> with(
      Map<String, String> parameters, String name, String value) {
    Map<String, String> more = new HashMap<>(parameters);
    more.put(name, value);
    return more;
  }

  private Permission dryRun(Trial trial) {
    String action = trial.call.action();
    Reply reply = query.call(action, with(trial.parameters, "DryRun", "true"));
    return switch (reply) {
      case Reply.Failure failure when failure.code().equals("DryRunOperation") ->
          new Permission(action, trial.on, Decision.PERMITTED, "");
      case Reply.Failure failure ->
          new Permission(
              action,
              trial.on,
              failure.code().equals("UnauthorizedOperation") ? Decision.REFUSED : Decision.UNCLEAR,
              failure.describe(action));
      case Reply.Silence silence ->
          new Permission(action, trial.on, Decision.UNCLEAR, silence.detail());
      case Reply.Success _ ->
          new Permission(
              action,
              trial.on,
              Decision.UNCLEAR,
              action + ": this server ignores DryRun, and may have carried out the call");
    };
  }
}
