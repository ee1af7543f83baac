package dev.handoff.aws.preflight;

import dev.handoff.aws.ec2.Ec2Calls;
import dev.handoff.aws.ec2.Listing;
import dev.handoff.dispatch.address.AddressKind.RetryMode;
import dev.handoff.dispatch.preflight.CloudNetwork;
import dev.handoff.dispatch.preflight.CloudNetwork.DefaultRoute;
import dev.handoff.dispatch.preflight.CloudNetwork.Nic;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.dispatch.preflight.NetworkFinding.Check;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.ec2.model.HttpTokensState;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.NetworkInterface;
import software.amazon.awssdk.services.ec2.model.NetworkInterfacePrivateIpAddress;
import software.amazon.awssdk.services.ec2.model.NetworkInterfaceType;
import software.amazon.awssdk.services.ec2.model.RouteTable;
import software.amazon.awssdk.services.ec2.model.Subnet;
import software.amazon.awssdk.services.ec2.model.Tag;

/**
 * Reads the EC2 resources that a spec names. Resources of the same kind are read together, and
 * failed calls are not retried.
 */
public final class Ec2Network {
  private final Ec2Calls ec2;
  private final Set<String> missingIds = new HashSet<>();
  private final Map<String, String> installationTags = new HashMap<>();
  private final List<NetworkFinding> findings = new ArrayList<>();

  /**
   * Whether a call to EC2 has gone unanswered. Most later lookups are then skipped, so that an
   * urgent change of the spec does not have to wait for each of them to time out.
   */
  private boolean ec2Unreachable;

  private Ec2Network(Ec2Calls ec2) {
    this.ec2 = ec2;
  }

  /**
   * Returns the current configuration of the EC2 resources that the spec names. If EC2 denies a
   * call or does not answer, the result contains a warning.
   */
  public static CloudNetwork read(Ec2Calls ec2, String region, ClusterSpec spec) {
    var storePaths = new StorePaths(spec, region);
    return new Ec2Network(ec2).readNetwork(spec, nodes -> storePaths.checkNodes(ec2, nodes));
  }

  /** Returns the same as {@link #read}, but saves the reads whose findings are never failures. */
  static CloudNetwork readWithoutStoreRoutes(Ec2Calls ec2, ClusterSpec spec) {
    return new Ec2Network(ec2).readNetwork(spec, _ -> List.of());
  }

  private CloudNetwork readNetwork(
      ClusterSpec spec, Function<Collection<Instance>, List<NetworkFinding>> checkStoreRoutes) {
    List<String> allocations = new ArrayList<>();
    List<String> tables = new ArrayList<>();
    for (Address address : spec.addresses().toList()) {
      switch (address) {
        case Address.ElasticIp ip -> allocations.add(ip.allocation());
        case Address.Route route -> tables.addAll(route.tables());
        case Address.PrivateIp _ -> {}
        case Address.PublicIp other ->
            findings.add(
                NetworkFinding.specError(
                    Check.RESOURCES,
                    other.id(),
                    other.name() + " is a public-ip, which exists only on OCI",
                    "use an elastic-ip on AWS"));
      }
    }
    List<String> interfaceIds =
        spec.addresses().findAny().isPresent()
            ? collectIdsFromNodes(spec, NodeSpec::networkInterface)
            : List.of();
    Map<String, NetworkInterface> interfaces =
        listByIdsAndRecordMissing(interfaceIds, ids -> ec2.listInterfaces(ids, RetryMode.ONE));
    interfaces.forEach((id, eni) -> recordInstallationTag(id, eni.tagSet()));
    Map<String, String> foreignInterfaceByAllocation = new HashMap<>();
    listByIdsAndRecordMissing(allocations, ids -> ec2.listElasticIps(ids, RetryMode.ONE))
        .forEach((id, ip) -> {
          recordInstallationTag(id, ip.tags());
          String holder = ip.networkInterfaceId();
          if (holder != null && !holder.isEmpty() && !interfaceIds.contains(holder)) {
            foreignInterfaceByAllocation.put(id, holder);
          }
        });
    Map<String, String> heldByServices = findIpsHeldByAwsServices(foreignInterfaceByAllocation);
    listByIdsAndRecordMissing(tables, ids -> ec2.listRouteTables(ids, RetryMode.ONE))
        .forEach((id, table) -> recordInstallationTag(id, table.tags()));
    Map<String, Instance> instances =
        listByIdsAndRecordMissing(
            collectIdsFromNodes(spec, NodeSpec::instance),
            ids -> ec2.listInstances(ids, RetryMode.ONE));
    if (spec.fence() != Fencing.NONE) {
      instances.forEach((id, instance) -> recordInstallationTag(id, instance.tags()));
      checkStopProtection(spec, instances.keySet());
    }

    List<String> ips = Preflight.privateIps(spec).stream().filter(ip -> !ip.contains(":")).toList();
    List<String> subnetIds =
        ips.isEmpty()
            ? List.of()
            : interfaces.values().stream()
                .flatMap(eni -> Stream.ofNullable(eni.subnetId()))
                .toList();
    Map<String, Subnet> subnets =
        listOrWarn(
                Check.SUBNET,
                () -> ec2.listSubnets(subnetIds, RetryMode.ONE),
                "the nodes' subnets",
                "ec2:DescribeSubnets")
            .resourcesById();
    Map<String, Nic> nics = new HashMap<>();
    interfaces.forEach((id, eni) -> nics.put(id, toNic(id, eni, subnets)));
    Map<String, String> primaryIps = new HashMap<>();
    listOrWarn(() -> ec2.listInterfacesWithIps(ips, RetryMode.ONE))
        .resourcesById()
        .values()
        .stream()
        .filter(eni -> eni.subnetId() != null && subnetIds.contains(eni.subnetId()))
        .filter(eni -> eni.privateIpAddress() != null)
        .forEach(eni -> primaryIps.put(eni.privateIpAddress(), eni.networkInterfaceId()));
    List<NetworkFinding> storeFindings =
        instances.isEmpty() && !findings.isEmpty()
            ? List.of(StorePaths.UNREADABLE)
            : checkStoreRoutes.apply(instances.values());
    checkAddressRoom(spec, interfaces, instances);
    Map<DefaultRoute, String> publicRoutes = findPublicRoutes(spec, interfaces, instances);
    return new CloudNetwork(
        nics,
        missingIds,
        primaryIps,
        installationTags,
        heldByServices,
        publicRoutes,
        findings,
        storeFindings,
        findImdsV1Nodes(spec, instances));
  }

  private void checkAddressRoom(
      ClusterSpec spec, Map<String, NetworkInterface> interfaces, Map<String, Instance> instances) {
    var room = new AddressRoom(spec, new HashMap<>(interfaces), new HashMap<>(instances));
    var types =
        listOrWarn(
            Check.ADDRESS_ROOM,
            () -> ec2.listInstanceTypes(room.typesToRead(), RetryMode.ONE),
            "the limits of the nodes' instance types",
            "ec2:DescribeInstanceTypes");
    var tables = listOrWarn(() -> ec2.listRouteTablesOfVpcs(room.vpcsToRead(), RetryMode.ONE));
    findings.addAll(room.checkAddressLimits(types.resourcesById()));
    findings.addAll(room.checkInternetRoutes(tables.resourcesById().values()));
  }

  /**
   * Returns the Elastic IPs that are associated with an interface of an AWS service, such as a NAT
   * gateway, and therefore cannot move. The result has the format of {@link
   * CloudNetwork#heldByServices}.
   *
   * @param interfaceByAllocation the ID of each Elastic IP's current interface, keyed by allocation
   *     ID
   */
  private Map<String, String> findIpsHeldByAwsServices(Map<String, String> interfaceByAllocation) {
    Listing<NetworkInterface> interfaces =
        listOrWarn(
            () -> ec2.listInterfaces(List.copyOf(interfaceByAllocation.values()), RetryMode.ONE));
    Map<String, String> held = new HashMap<>();
    interfaceByAllocation.forEach((allocation, id) -> {
      NetworkInterface holder = interfaces.get(id);
      // Exempt Lambda's interfaces, although AWS manages them. Users can associate Elastic IPs with
      // these interfaces, so moving the Elastic IP away may work.
      if (holder != null
          && Boolean.TRUE.equals(holder.requesterManaged())
          && holder.interfaceType() != NetworkInterfaceType.LAMBDA) {
        held.put(allocation, "%s (%s)".formatted(id, holder.interfaceTypeAsString()));
      }
    });
    return held;
  }

  /**
   * A subnet in which a node has an interface.
   *
   * @param hasPublicIpv4 whether the node has a public IPv4 address there, or will get an Elastic
   *     IP
   * @param hasIpv6 whether the node has an IPv6 address there, or will get a floating one
   */
  private record NodeSubnet(
      String node, String vpc, String id, boolean hasPublicIpv4, boolean hasIpv6) {}

  /**
   * Returns the default routes that the spec moves although they connect a node's public IP to an
   * internet gateway, in the format of {@link CloudNetwork#publicRoutes}.
   */
  private Map<DefaultRoute, String> findPublicRoutes(
      ClusterSpec spec, Map<String, NetworkInterface> interfaces, Map<String, Instance> instances) {
    List<DefaultRoute> moved = Preflight.defaultRoutes(spec);
    if (moved.isEmpty()) {
      return Map.of();
    }
    List<NodeSubnet> subnets = findPublicSubnets(spec, interfaces, instances);
    List<String> vpcs = subnets.stream().map(NodeSubnet::vpc).toList();
    Collection<RouteTable> tables =
        listOrWarn(() -> ec2.listRouteTablesOfVpcs(vpcs, RetryMode.ONE)).resourcesById().values();
    Map<DefaultRoute, String> found = new HashMap<>();
    for (NodeSubnet subnet : subnets) {
      List<RouteTable> vpcTables =
          tables.stream().filter(table -> table.vpcId().equals(subnet.vpc())).toList();
      Optional<RouteTable> own = StorePaths.findRouteTableOfSubnet(subnet.id(), vpcTables);
      moved.stream()
          .filter(route -> route.isIpv6() ? subnet.hasIpv6() : subnet.hasPublicIpv4())
          .filter(route -> own.filter(table -> leadsToInternetGateway(table, route)).isPresent())
          .forEach(route -> found.putIfAbsent(route, subnet.node()));
    }
    return Collections.unmodifiableMap(found);
  }

  private List<NodeSubnet> findPublicSubnets(
      ClusterSpec spec, Map<String, NetworkInterface> interfaces, Map<String, Instance> instances) {
    boolean movesElasticIp = spec.addresses().anyMatch(Address.ElasticIp.class::isInstance);
    boolean movesIpv6 = Preflight.movesIpv6Address(spec);
    List<NodeSubnet> subnets = new ArrayList<>();
    for (NodeSpec node : spec.nodes()) {
      Optional.ofNullable(node.networkInterface())
          .map(interfaces::get)
          .ifPresent(eni ->
              subnets.add(
                  new NodeSubnet(
                      node.name(),
                      eni.vpcId(),
                      eni.subnetId(),
                      movesElasticIp
                          || (eni.association() != null && eni.association().publicIp() != null),
                      movesIpv6 || !eni.ipv6Addresses().isEmpty())));
      // Also check the instance's own addresses, because the spec may name a secondary interface
      // while the public IP is on the primary interface.
      Optional.ofNullable(node.instance())
          .map(instances::get)
          .ifPresent(instance -> subnets.add(primarySubnet(node.name(), instance, false, false)));
    }
    for (PoolSpec pool : spec.pools()) {
      listOrWarn(() -> ec2.listInstancesOfGroup(pool.autoScalingGroup(), RetryMode.ONE))
          .resourcesById()
          .forEach((id, member) -> {
            if (member.subnetId() != null) {
              subnets.add(primarySubnet(id, member, movesElasticIp, movesIpv6));
            }
          });
    }
    return subnets.stream().filter(subnet -> subnet.hasPublicIpv4() || subnet.hasIpv6()).toList();
  }

  private static NodeSubnet primarySubnet(
      String node, Instance instance, boolean getsElasticIp, boolean getsIpv6) {
    boolean hasIpv6 =
        instance.networkInterfaces().stream()
            .anyMatch(eni ->
                Objects.equals(eni.subnetId(), instance.subnetId())
                    && !eni.ipv6Addresses().isEmpty());
    return new NodeSubnet(
        node,
        instance.vpcId(),
        instance.subnetId(),
        getsElasticIp || instance.publicIpAddress() != null,
        getsIpv6 || hasIpv6);
  }

  private static boolean leadsToInternetGateway(RouteTable table, DefaultRoute wanted) {
    return table.routeTableId().equals(wanted.table())
        && table.routes().stream()
            .filter(route ->
                wanted
                    .destination()
                    .equals(
                        wanted.isIpv6()
                            ? route.destinationIpv6CidrBlock()
                            : route.destinationCidrBlock()))
            .anyMatch(StorePaths::isToInternetGateway);
  }

  /**
   * Adds a failure for each node that has EC2 stop protection, because fencing could not stop that
   * node. Pool members are skipped, because fencing terminates them instead.
   */
  private void checkStopProtection(ClusterSpec spec, Set<String> existingInstanceIds) {
    List<String> declaredInstanceIds =
        collectIdsFromNodes(spec.withoutMembers(), NodeSpec::instance).stream()
            .filter(existingInstanceIds::contains)
            .toList();
    Listing<String> protectedIds =
        listOrWarn(
            Check.STOP_PROTECTION,
            () -> ec2.listStopProtectedInstances(declaredInstanceIds, RetryMode.ONE),
            "the nodes' stop protection",
            "ec2:DescribeInstanceAttribute on their instances");
    for (NodeSpec node : spec.nodes()) {
      String id = protectedIds.get(node.instance());
      if (id != null) {
        findings.add(
            NetworkFinding.fail(
                    Check.STOP_PROTECTION,
                    id,
                    "%s (node %s) has stop protection, so fencing cannot stop it and a failover from it would be blocked"
                        .formatted(id, node.name()),
                    "aws ec2 modify-instance-attribute --no-disable-api-stop --instance-id " + id)
                .withNode(node.name()));
      }
    }
  }

  private static List<NetworkFinding> findImdsV1Nodes(
      ClusterSpec spec, Map<String, Instance> instances) {
    return spec.nodes().stream()
        .filter(node ->
            Optional.ofNullable(node.instance())
                .map(instances::get)
                .map(Instance::metadataOptions)
                .filter(options -> options.httpTokens() == HttpTokensState.OPTIONAL)
                .isPresent())
        .map(node ->
            NetworkFinding.imdsV1Warning(
                node.name(),
                "aws ec2 modify-instance-metadata-options --http-tokens required --instance-id "
                    + node.instance()))
        .toList();
  }

  private static List<String> collectIdsFromNodes(
      ClusterSpec spec, Function<NodeSpec, @Nullable String> idGetter) {
    return spec.nodes().stream().flatMap(node -> Stream.ofNullable(idGetter.apply(node))).toList();
  }

  /**
   * Returns the resources with the given IDs, keyed by ID. If the call succeeds, each ID that EC2
   * did not return is recorded as missing.
   */
  private <T> Map<String, T> listByIdsAndRecordMissing(
      List<String> ids, Function<List<String>, Listing<T>> call) {
    Listing<T> listing = listOrWarn(() -> call.apply(ids));
    if (listing instanceof Listing.Complete) {
      ids.stream().filter(id -> listing.get(id) == null).forEach(missingIds::add);
    }
    return listing.resourcesById();
  }

  private <T> Listing<T> listOrWarn(Supplier<Listing<T>> call) {
    return listOrWarn(Check.RESOURCES, call, "the spec's resources", "ec2:Describe…");
  }

  private <T> Listing<T> listOrWarn(
      Check check, Supplier<Listing<T>> call, String subject, String permission) {
    if (ec2Unreachable) {
      return new Listing.Unreadable<>("", "EC2 does not answer");
    }
    Listing<T> listing = call.get();
    if (listing instanceof Listing.Unreadable<T>(String code, String detail)) {
      ec2Unreachable = code.isEmpty();
      findings.add(
          NetworkFinding.failedRead(
              ec2Unreachable ? Check.RESOURCES : check,
              "cannot read " + subject + " from EC2: " + detail,
              ec2Unreachable
                  ? "run 'handoff doctor' later"
                  : "to have it checked, ask for " + permission));
    }
    return listing;
  }

  private void recordInstallationTag(String resourceId, List<Tag> tags) {
    installationTags.put(
        resourceId,
        tags.stream()
            .filter(tag -> tag.key().equals("handoff"))
            .findFirst()
            .map(Tag::value)
            .orElse(""));
  }

  private static Nic toNic(String id, NetworkInterface eni, Map<String, Subnet> subnets) {
    String subnet = Objects.requireNonNullElse(eni.subnetId(), "");
    Stream<String> privateIps =
        eni.privateIpAddresses().stream().map(NetworkInterfacePrivateIpAddress::privateIpAddress);
    return new Nic(
        id,
        Optional.ofNullable(eni.attachment()).map(attachment -> attachment.instanceId()).orElse(""),
        Stream.concat(Stream.ofNullable(eni.privateIpAddress()), privateIps).distinct().toList(),
        subnet,
        Optional.ofNullable(subnets.get(subnet)).map(Subnet::cidrBlock).stream().toList(),
        Ec2Calls.hasSourceCheck(eni));
  }
}
