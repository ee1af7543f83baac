package dev.handoff.aws.ec2;

import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.DeniedCall;
import dev.handoff.dispatch.Parallel;
import dev.handoff.dispatch.Permission;
import dev.handoff.dispatch.Permission.Decision;
import dev.handoff.dispatch.address.AddressKind;
import dev.handoff.dispatch.address.AddressKind.RetryMode;
import dev.handoff.dispatch.address.ChangeResult;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.DescribeAddressesRequest;
import software.amazon.awssdk.services.ec2.model.DescribeNetworkInterfacesRequest;
import software.amazon.awssdk.services.ec2.model.DescribeRouteTablesRequest;
import software.amazon.awssdk.services.ec2.model.DisassociateAddressRequest;
import software.amazon.awssdk.services.ec2.model.Ec2Request;
import software.amazon.awssdk.services.ec2.model.NetworkInterface;
import software.amazon.awssdk.services.ec2.model.RouteTable;
import software.amazon.awssdk.services.ec2.model.StopInstancesRequest;
import software.amazon.awssdk.services.ec2.model.TerminateInstancesRequest;

/**
 * Uses {@code DryRun} to check permissions for the calls that a spec can need. Nothing changes: EC2
 * always answers a dry run with an error. Calls without a dry run are never sent and are reported
 * as not tried.
 */
public final class DryRuns {

  /** The errors of EC2's reference for an ID of a move that does not exist. */
  private static final List<String> NOT_FOUND_CODES =
      List.of(
          "InvalidNetworkInterfaceID.NotFound",
          "InvalidAllocationID.NotFound",
          "InvalidRouteTableID.NotFound");

  private final Ec2Calls calls;

  private final String installation;

  /**
   * Creates the checks of one installation.
   *
   * @param installation the value of the tag {@code handoff} that its policy demands
   */
  public DryRuns(Ec2Calls calls, String installation) {
    this.calls = calls;
    this.installation = installation;
  }

  /**
   * A call, and the display name of what it would change.
   *
   * @param request must be a dry run
   */
  private record DryRun<R extends Ec2Request>(
      String resourceName, R request, BiConsumer<Ec2Client, R> call) {

    DryRun {
      // Without this flag, a permission check would move the production address.
      if (!request.getValueForField("DryRun", Boolean.class).orElse(false)) {
        throw new IllegalArgumentException("not a dry run: " + request);
      }
    }
  }

  /** Tries every call that a spec can need and that has a dry run, one attempt each. */
  public List<Permission> checkPermissions(ClusterSpec spec) {
    List<DryRun<?>> dryRuns = new ArrayList<>(buildDescribeDryRuns(spec));
    spec.addresses().forEach(address -> dryRuns.addAll(buildMoveDryRuns(spec, address)));
    if (spec.fence() != Fencing.NONE) {
      for (NodeSpec node : spec.nodes()) {
        if (node.isPoolMember()) {
          var terminate = TerminateInstancesRequest.builder().instanceIds(node.name()).dryRun(true);
          dryRuns.add(new DryRun<>(node.name(), terminate.build(), Ec2Client::terminateInstances));
        } else if (node.instance() != null) {
          var stop = StopInstancesRequest.builder().instanceIds(node.instance()).dryRun(true);
          dryRuns.add(new DryRun<>(node.name(), stop.build(), Ec2Client::stopInstances));
        }
      }
    }
    return Stream.concat(
            Parallel.map(dryRuns, this::checkPermission).stream(),
            spec.addresses().flatMap(address -> checkAdditionalPermissions(spec, address)))
        .toList();
  }

  /** A dry run of the schedule, and the address and node that depend on its call. */
  private record FailoverCall(@Nullable String address, @Nullable String node, DryRun<?> dryRun) {}

  /**
   * Tries only the calls that a failover makes. Those for a private IP have no dry run, so they are
   * judged by the tags that their permission depends on.
   *
   * @return those that EC2 denies; empty if it throttled a call or did not answer
   */
  public Optional<List<DeniedCall>> findDeniedFailoverCalls(ClusterRecord record) {
    ClusterSpec spec = record.spec();
    List<String> tableIds =
        spec.addresses()
            .flatMap(
                a -> a instanceof Address.Route route ? route.tables().stream() : Stream.empty())
            .toList();
    List<String> interfaceIds =
        spec.addresses().noneMatch(Address.PrivateIp.class::isInstance)
            ? List.of()
            : spec.nodes().stream()
                .flatMap(node -> Stream.ofNullable(node.networkInterface()))
                .toList();
    if (!(calls.listRouteTables(tableIds, RetryMode.ONE) instanceof Listing.Complete(var tables))
        || !(calls.listInterfaces(interfaceIds, RetryMode.ONE)
            instanceof Listing.Complete(var interfaces))) {
      return Optional.empty();
    }
    List<FailoverCall> needed = buildFailoverCalls(record, tables);
    List<ChangeResult> results = Parallel.map(needed, each -> sendDryRun(each.dryRun()));
    List<DeniedCall> denied = new ArrayList<>(findDeniedPrivateIpCalls(record, interfaces));
    for (int i = 0; i < needed.size(); i++) {
      FailoverCall each = needed.get(i);
      ChangeResult result = results.get(i);
      String call =
          Ec2Calls.actionName(each.dryRun().request()) + " " + each.dryRun().resourceName();
      if (result.isRefusedWith("UnauthorizedOperation")) {
        denied.add(new DeniedCall(each.address(), each.node(), call));
      } else if (NOT_FOUND_CODES.stream().anyMatch(result::isRefusedWith)) {
        // Somebody has deleted the backup's interface since the spec was applied.
        denied.add(new DeniedCall(each.address(), each.node(), call + " (not found)"));
      } else if (result instanceof ChangeResult.Throttled
          || result instanceof ChangeResult.GivenUp) {
        return Optional.empty();
      }
    }
    return Optional.of(denied);
  }

  /** Returns the calls for private IPs whose interface is gone, or lacks the tag. */
  private List<DeniedCall> findDeniedPrivateIpCalls(
      ClusterRecord record, Map<String, NetworkInterface> interfaces) {
    List<DeniedCall> denied = new ArrayList<>();
    for (NodeSpec node : record.spec().nodes()) {
      String eni = node.networkInterface();
      NetworkInterface described = interfaces.get(eni);
      if (eni == null
          || (described != null && Ec2Calls.hasInstallationTag(described.tagSet(), installation))) {
        continue;
      }
      String reasonSuffix =
          " ("
              + eni
              + (described == null ? " not found)" : " has no tag handoff = " + installation + ")");
      for (GroupSpec group : record.spec().groups()) {
        Assignment assignment = record.group(group.name());
        for (Address address : assignment.addresses(group)) {
          if (address instanceof Address.PrivateIp ip) {
            denied.add(
                buildDeniedPrivateIpCall(
                    ip, node.name(), node.name().equals(assignment.owner()), reasonSuffix));
          }
        }
      }
    }
    return denied;
  }

  /**
   * An IPv6 address must first be taken from its owner, so that one's tag counts for every target.
   */
  private static DeniedCall buildDeniedPrivateIpCall(
      Address.PrivateIp ip, String node, boolean nodeIsOwner, String reasonSuffix) {
    boolean v6 = Ec2PrivateIps.isIpv6(ip);
    if (v6 && nodeIsOwner) {
      return new DeniedCall(
          ip.name(),
          null,
          "UnassignIpv6Addresses of %s from %s%s".formatted(ip.displayName(), node, reasonSuffix));
    }
    String call = v6 ? "AssignIpv6Addresses" : "AssignPrivateIpAddresses";
    return new DeniedCall(
        ip.name(), node, "%s of %s to %s%s".formatted(call, ip.displayName(), node, reasonSuffix));
  }

  private List<FailoverCall> buildFailoverCalls(
      ClusterRecord record, Map<String, RouteTable> tables) {
    List<FailoverCall> needed = new ArrayList<>();
    for (NodeSpec node : record.spec().nodes()) {
      String eni = node.networkInterface();
      if (eni != null) {
        record
            .spec()
            .groups()
            .forEach(group ->
                needed.addAll(buildAddressMoveCalls(record, group, node.name(), eni, tables)));
      }
      if (record.spec().fence() == Fencing.STOP && node.instance() != null) {
        var stop = StopInstancesRequest.builder().instanceIds(node.instance()).dryRun(true).build();
        var dryRun = new DryRun<>("for " + node.name(), stop, Ec2Client::stopInstances);
        needed.add(new FailoverCall(null, node.name(), dryRun));
      }
    }
    return needed;
  }

  private List<FailoverCall> buildAddressMoveCalls(
      ClusterRecord record,
      GroupSpec group,
      String node,
      String eni,
      Map<String, RouteTable> tables) {
    List<FailoverCall> needed = new ArrayList<>();
    Assignment assignment = record.group(group.name());
    for (Address address : assignment.addresses(group)) {
      String addressLabel = "of " + record.displayNameOf(address);
      if (address instanceof Address.ElasticIp eip) {
        var request = ElasticIps.associateRequest(eip, eni).dryRun(true).build();
        var dryRun =
            new DryRun<>(addressLabel + " to " + node, request, Ec2Client::associateAddress);
        needed.add(new FailoverCall(eip.name(), node, dryRun));
      } else if (address instanceof Address.Route route
          && node.equals(assignment.owner())
          && assignment.fallback() == null) {
        // The permission depends only on the table. Emulators of EC2 ignore DryRun for routes, so
        // the dry run names the target that the route already has.
        for (String table :
            route.tables().stream()
                .filter(id -> routeNeedsDryRun(record, route, tables.get(id)))
                .toList()) {
          var request =
              new RouteEntry(table, route.destination()).replaceRequest(eni).dryRun(true).build();
          var dryRun =
              new DryRun<>(addressLabel + " in " + table, request, Ec2Client::replaceRoute);
          needed.add(new FailoverCall(route.name(), null, dryRun));
        }
      }
    }
    return needed;
  }

  /**
   * Returns whether a route needs a dry run in one table. CloudTrail logs that as {@code
   * ReplaceRoute}, so one every minute would keep a company's alarm on route changes red.
   *
   * @param table null: EC2 does not show it
   */
  private boolean routeNeedsDryRun(
      ClusterRecord record, Address.Route route, @Nullable RouteTable table) {
    return !record.observations().permittedRoutes().contains(route.name())
        || table == null
        || !Ec2Calls.hasInstallationTag(table.tags(), installation);
  }

  private <R extends Ec2Request> ChangeResult sendDryRun(DryRun<R> dryRun) {
    return calls.callOnce(dryRun.request, dryRun.call);
  }

  private Stream<Permission> checkAdditionalPermissions(ClusterSpec spec, Address address) {
    return switch (address) {
      case Address.ElasticIp eip -> checkReleasePermission(spec, eip).stream();
      case Address.PrivateIp ip -> untestablePermissions(ip);
      case Address.Route _, Address.PublicIp _ -> Stream.empty();
    };
  }

  /**
   * Tries the call that only {@code handoff destroy --addresses release} needs. It takes the
   * current association, so it can be tried only while the address points to a node.
   */
  private Optional<Permission> checkReleasePermission(ClusterSpec spec, Address.ElasticIp eip) {
    if (!(calls.listElasticIps(List.of(eip.allocation()), RetryMode.ONE)
        instanceof Listing.Complete(var byId))) {
      return Optional.empty(); // the dry run of DescribeAddresses reports why
    }
    return byId.values().stream()
        .filter(described ->
            AddressKind.findNodeByInterface(spec, described.networkInterfaceId()).isPresent())
        .map(described ->
            DisassociateAddressRequest.builder()
                .associationId(described.associationId())
                .dryRun(true)
                .build())
        .map(request ->
            checkPermission(
                new DryRun<>(eip.displayName(), request, Ec2Client::disassociateAddress)))
        .map(permission ->
            permission.decision() == Decision.REFUSED
                ? new Permission(
                    permission.call(),
                    permission.on(),
                    Decision.RELEASE_REFUSED,
                    permission.detail())
                : permission)
        .findFirst();
  }

  /** The calls that move a private IP: EC2 has no dry run for them. */
  private static Stream<Permission> untestablePermissions(Address.PrivateIp ip) {
    String kind = Ec2PrivateIps.isIpv6(ip) ? "Ipv6Addresses" : "PrivateIpAddresses";
    return Stream.of("Assign" + kind, "Unassign" + kind)
        .map(call ->
            new Permission(
                call, ip.displayName(), Decision.NOT_TRIED, "EC2 has no dry run for this call"));
  }

  private static List<DryRun<?>> buildDescribeDryRuns(ClusterSpec spec) {
    List<DryRun<?>> dryRuns = new ArrayList<>();
    if (spec.addresses().findAny().isPresent()) {
      var request = DescribeNetworkInterfacesRequest.builder().dryRun(true).build();
      dryRuns.add(new DryRun<>("all", request, Ec2Client::describeNetworkInterfaces));
    }
    if (spec.addresses().anyMatch(Address.ElasticIp.class::isInstance)) {
      var request = DescribeAddressesRequest.builder().dryRun(true).build();
      dryRuns.add(new DryRun<>("all", request, Ec2Client::describeAddresses));
    }
    if (spec.addresses().anyMatch(Address.Route.class::isInstance)) {
      var request = DescribeRouteTablesRequest.builder().dryRun(true).build();
      dryRuns.add(new DryRun<>("all", request, Ec2Client::describeRouteTables));
    }
    return dryRuns;
  }

  private static List<DryRun<?>> buildMoveDryRuns(ClusterSpec spec, Address address) {
    return switch (address) {
      case Address.ElasticIp eip -> buildAssociateDryRuns(spec, eip);
      case Address.Route route -> buildRouteDryRuns(spec, route);
      // A private IP has no dry run, see notTried. A public IP exists only on Oracle Cloud, which
      // `doctor` reports when it checks the network.
      case Address.PrivateIp _, Address.PublicIp _ -> List.of();
    };
  }

  /** Tries every node's interface, because each has its own tags. */
  private static List<DryRun<?>> buildAssociateDryRuns(ClusterSpec spec, Address.ElasticIp eip) {
    List<DryRun<?>> dryRuns = new ArrayList<>();
    for (NodeSpec node : spec.nodes()) {
      String eni = node.networkInterface();
      if (eni != null) {
        dryRuns.add(
            new DryRun<>(
                eip.displayName() + " and " + eni + " of " + node.name(),
                ElasticIps.associateRequest(eip, eni).dryRun(true).build(),
                Ec2Client::associateAddress));
      }
    }
    return dryRuns;
  }

  /** The permission depends only on the table, so any interface works. */
  private static List<DryRun<?>> buildRouteDryRuns(ClusterSpec spec, Address.Route route) {
    Optional<String> anyInterface =
        spec.nodes().stream()
            .map(NodeSpec::networkInterface)
            .flatMap(Stream::ofNullable)
            .findFirst();
    List<DryRun<?>> dryRuns = new ArrayList<>();
    for (String table : route.tables()) {
      String resourceName = route.displayName() + " in " + table;
      RouteEntry entry = new RouteEntry(table, route.destination());
      dryRuns.add(
          new DryRun<>(
              resourceName, entry.deleteRequest().dryRun(true).build(), Ec2Client::deleteRoute));
      anyInterface.ifPresent(eni -> {
        dryRuns.add(
            new DryRun<>(
                resourceName,
                entry.createRequest(eni).dryRun(true).build(),
                Ec2Client::createRoute));
        dryRuns.add(
            new DryRun<>(
                resourceName,
                entry.replaceRequest(eni).dryRun(true).build(),
                Ec2Client::replaceRoute));
      });
    }
    return dryRuns;
  }

  private <R extends Ec2Request> Permission checkPermission(DryRun<R> dryRun) {
    String action = Ec2Calls.actionName(dryRun.request);
    ChangeResult result = sendDryRun(dryRun);
    if (result.isRefusedWith("DryRunOperation")) {
      return new Permission(action, dryRun.resourceName, Decision.PERMITTED, "");
    }
    String detail =
        result instanceof ChangeResult.Done
            ? action + ": this server ignores DryRun, and may have carried out the call"
            : result.detail();
    Decision decision =
        result.isRefusedWith("UnauthorizedOperation") ? Decision.REFUSED : Decision.UNCLEAR;
    return new Permission(action, dryRun.resourceName, decision, detail);
  }
}
