package dev.handoff.aws.ec2;

import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.DeniedCall;
import dev.handoff.controller.record.PoolMember;
import dev.handoff.dispatch.Parallel;
import dev.handoff.dispatch.Permission;
import dev.handoff.dispatch.Permission.Decision;
import dev.handoff.dispatch.ScheduledChecks.Findings;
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
 * Checks the controller's EC2 permissions by sending the calls that a spec may need with the {@code
 * DryRun} flag. This changes nothing, because EC2 always answers a dry run with an error. Calls
 * that do not support the flag are never sent, and are reported as not tried.
 */
public final class DryRuns {

  /**
   * The error codes, from the EC2 API reference, which mean that an interface, Elastic IP or route
   * table does not exist.
   */
  private static final List<String> NOT_FOUND_CODES =
      List.of(
          "InvalidNetworkInterfaceID.NotFound",
          "InvalidAllocationID.NotFound",
          "InvalidRouteTableID.NotFound");

  private final Ec2Calls calls;

  private final String installation;

  /**
   * Creates the permission checks for one installation.
   *
   * @param installation the value that the installation's IAM policy requires in a resource's
   *     {@code handoff} tag
   */
  public DryRuns(Ec2Calls calls, String installation) {
    this.calls = calls;
    this.installation = installation;
  }

  /**
   * An EC2 call to be sent as a dry run.
   *
   * @param resourceName the display name of the resource that the call applies to
   * @param request the request, which must have the {@code DryRun} flag set
   */
  private record DryRun<R extends Ec2Request>(
      String resourceName, R request, BiConsumer<Ec2Client, R> call) {

    DryRun {
      // Reject a request without the DryRun flag. Otherwise a permission check would move the
      // production address.
      if (!request.getValueForField("DryRun", Boolean.class).orElse(false)) {
        throw new IllegalArgumentException("not a dry run: " + request);
      }
    }
  }

  /**
   * Returns the permission status of every EC2 call that a spec may need. Each call that supports a
   * dry run is tried once, without retries.
   */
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

  /**
   * A call that a failover needs, and that the scheduled permission check sends as a dry run.
   *
   * @param address the name of the address that the call moves, or null if the call stops a node
   * @param node the node that gets the address or is stopped, or null if the call is needed for
   *     every node
   */
  private record FailoverCall(@Nullable String address, @Nullable String node, DryRun<?> dryRun) {}

  /**
   * Returns the calls that a failover would make and that EC2 denies. The calls for a private IP
   * have no dry run, so this method instead checks the tags that their permission depends on. The
   * fencing call is checked only for {@code fence: stop}. If the spec has a route, the result also
   * lists the interfaces that would drop its traffic, and the tables that no longer exist.
   *
   * @return the findings, or an empty Optional if the result is unknown, for example because EC2
   *     throttled a call or did not respond
   */
  public Optional<Findings> checkFailover(ClusterRecord record) {
    ClusterSpec spec = record.spec();
    List<String> tableIds =
        spec.addresses()
            .flatMap(
                a -> a instanceof Address.Route route ? route.tables().stream() : Stream.empty())
            .toList();
    boolean hasPrivateIp = spec.addresses().anyMatch(Address.PrivateIp.class::isInstance);
    List<String> interfaceIds =
        tableIds.isEmpty() && !hasPrivateIp
            ? List.of()
            : spec.nodes().stream()
                .flatMap(node -> Stream.ofNullable(node.networkInterface()))
                .toList();
    if (!(calls.listRouteTables(tableIds, RetryMode.ONE) instanceof Listing.Complete(var tables))) {
      return Optional.empty();
    }
    Listing<NetworkInterface> interfaces = calls.listInterfaces(interfaceIds, RetryMode.ONE);
    if (hasPrivateIp && interfaces instanceof Listing.Unreadable) {
      return Optional.empty();
    }
    List<FailoverCall> needed = buildFailoverCalls(record, tables);
    List<ChangeResult> results = Parallel.map(needed, each -> sendDryRun(each.dryRun()));
    List<DeniedCall> denied =
        new ArrayList<>(findDeniedPrivateIpCalls(record, interfaces.resourcesById()));
    if (interfaces instanceof Listing.Complete(var listed)) {
      denied.addAll(findRoutesToMissingInterfaces(record, listed));
    }
    for (int i = 0; i < needed.size(); i++) {
      FailoverCall each = needed.get(i);
      ChangeResult result = results.get(i);
      String call =
          Ec2Calls.actionName(each.dryRun().request()) + " " + each.dryRun().resourceName();
      if (result.isRefusedWith("UnauthorizedOperation")) {
        denied.add(new DeniedCall(each.address(), each.node(), call));
      } else if (NOT_FOUND_CODES.stream().anyMatch(result::isRefusedWith)) {
        // Report a missing resource as a denied call, because a failover would fail on it too. For
        // example, the backup's interface may have been deleted since the spec was applied.
        denied.add(new DeniedCall(each.address(), each.node(), call + " (not found)"));
      } else if (result instanceof ChangeResult.Throttled
          || result instanceof ChangeResult.GivenUp) {
        return Optional.empty();
      }
    }
    return Optional.of(
        new Findings(
            denied,
            tableIds.isEmpty() ? List.of() : findSourceCheckedInterfaces(record, interfaces),
            tableIds.stream().filter(id -> !tables.containsKey(id)).distinct().toList()));
  }

  /**
   * Returns the nodes' interfaces whose source/destination check is on, or the previous result if
   * EC2 has not listed the interfaces. A pool member that is still being prepared is skipped. The
   * controller has just turned its check off, and EC2 may not show that yet.
   */
  private static List<String> findSourceCheckedInterfaces(
      ClusterRecord record, Listing<NetworkInterface> interfaces) {
    if (interfaces instanceof Listing.Unreadable) {
      return record.observations().sourceCheckedInterfaces();
    }
    return record.spec().nodes().stream()
        .filter(node -> {
          PoolMember member = record.members().get(node.name());
          return member == null || !member.awaitsLaunchHook();
        })
        .flatMap(node -> Stream.ofNullable(interfaces.get(node.networkInterface())))
        .filter(Ec2Calls::hasSourceCheck)
        .map(NetworkInterface::networkInterfaceId)
        .toList();
  }

  /**
   * Returns the route calls that would fail because a node's interface no longer exists. A route's
   * dry run cannot show this, because it names only the owner. Pool members are skipped, because
   * their interface disappears only when they are terminated. So is a node that is known to be
   * gone, because it is no backup anyway.
   */
  private static List<DeniedCall> findRoutesToMissingInterfaces(
      ClusterRecord record, Map<String, NetworkInterface> interfaces) {
    List<Address> routes =
        record.spec().addresses().filter(Address.Route.class::isInstance).toList();
    List<DeniedCall> denied = new ArrayList<>();
    for (NodeSpec node : record.spec().nodes()) {
      String eni = node.networkInterface();
      boolean isExpected = !node.isPoolMember() && !record.node(node.name()).isKnownToBeGone();
      if (eni != null && isExpected && !interfaces.containsKey(eni)) {
        for (Address route : routes) {
          String call =
              "ReplaceRoute of %s to %s (%s not found)"
                  .formatted(route.displayName(), node.name(), eni);
          denied.add(new DeniedCall(route.name(), node.name(), call));
        }
      }
    }
    return denied;
  }

  /**
   * Returns the private IP calls that would fail because a node's interface no longer exists, or
   * lacks the installation's {@code handoff} tag.
   */
  private List<DeniedCall> findDeniedPrivateIpCalls(
      ClusterRecord record, Map<String, NetworkInterface> interfaces) {
    List<DeniedCall> denied = new ArrayList<>();
    for (NodeSpec node : record.spec().nodes()) {
      String eni = node.networkInterface();
      NetworkInterface described = eni == null ? null : interfaces.get(eni);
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
   * Returns the private IP call that fails if the given node's interface is missing or untagged. An
   * IPv6 address must first be unassigned from its owner, so a problem with the owner's interface
   * blocks a move to any node.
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
        // Dry-run the route only with its current target, the owner, because EC2 emulators ignore
        // DryRun and would really change the route. Other targets need no check, because the
        // permission depends only on the route table.
        for (String table :
            Ec2Routes.selectRequiredTables(route, tables).stream()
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
   * Returns whether a route needs a dry run in the given table. The result is false if a dry run
   * has passed since the spec was last applied, and the table still has the installation's tag.
   * CloudTrail logs a dry run as {@code ReplaceRoute}, so a dry run every minute would keep
   * triggering any alarm on route changes.
   *
   * @param table the route table, or null if EC2 does not list it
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
   * Checks the permission to disassociate an Elastic IP, which only {@code handoff destroy
   * --addresses release} needs. Returns empty unless the address is known to point to a node,
   * because the call requires the current association id.
   */
  private Optional<Permission> checkReleasePermission(ClusterSpec spec, Address.ElasticIp eip) {
    if (!(calls.listElasticIps(List.of(eip.allocation()), RetryMode.ONE)
        instanceof Listing.Complete(var byId))) {
      // Skip this check without an error, because the separate dry run of DescribeAddresses reports
      // why Elastic IPs cannot be listed.
      return Optional.empty();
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

  /**
   * Returns a "not tried" result for each call that moves a private IP, because EC2 has no dry run
   * for these calls.
   */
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
      var request =
          DescribeNetworkInterfacesRequest.builder()
              .maxResults(Ec2Calls.INTERFACES_PER_PAGE)
              .dryRun(true)
              .build();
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
      // Skip private IPs, because EC2 has no dry run for them. Skip public IPs, because they exist
      // only on Oracle Cloud. If an AWS spec has a public IP, the network check of `handoff doctor`
      // reports the mistake.
      case Address.PrivateIp _, Address.PublicIp _ -> List.of();
    };
  }

  /**
   * Returns one AssociateAddress dry run for each node's interface, because the permission depends
   * on the tags of each interface.
   */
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

  /**
   * Returns the dry runs that delete, create and replace a route in each of its tables. Any node's
   * interface can be the target, because the permission depends only on the route table.
   */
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
