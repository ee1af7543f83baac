package dev.handoff.commands.network;

import dev.handoff.aws.ec2.Ec2Calls;
import dev.handoff.aws.ec2.Listing;
import dev.handoff.dispatch.address.AddressKind.RetryMode;
import dev.handoff.dispatch.preflight.CloudNetwork;
import dev.handoff.dispatch.preflight.CloudNetwork.Nic;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import java.util.ArrayList;
import java.util.Collection;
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
    return new Ec2Network(ec2).readNetwork(region, spec);
  }

  private CloudNetwork readNetwork(String region, ClusterSpec spec) {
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
        listOrWarn(() -> ec2.listSubnets(subnetIds, RetryMode.ONE)).resourcesById();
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
            : new StorePaths(spec, region).checkNodes(ec2, instances.values());
    if (!ec2Unreachable) {
      findings.addAll(
          new AddressRoom(spec, new HashMap<>(interfaces), new HashMap<>(instances))
              .checkNodes(ec2));
    }
    Map<String, String> publicTables = findPublicRouteTables(spec, interfaces, instances);
    return new CloudNetwork(
        nics,
        missingIds,
        primaryIps,
        installationTags,
        heldByServices,
        publicTables,
        findings,
        storeFindings,
        findImdsV1Nodes(spec, instances));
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

  /** A subnet in which a node has a public IP, or will get an Elastic IP. */
  private record PublicSubnet(String node, String vpc, String id) {}

  /**
   * Returns the route tables whose default route connects a node's public IP to an internet
   * gateway, in the format of {@link CloudNetwork#publicTables}. The result is empty if the spec
   * moves no default route.
   */
  private Map<String, String> findPublicRouteTables(
      ClusterSpec spec, Map<String, NetworkInterface> interfaces, Map<String, Instance> instances) {
    if (Preflight.defaultRouteTables(spec).isEmpty()) {
      return Map.of();
    }
    List<PublicSubnet> subnets = findPublicSubnets(spec, interfaces, instances);
    List<String> vpcs = subnets.stream().map(PublicSubnet::vpc).toList();
    Collection<RouteTable> tables =
        listOrWarn(() -> ec2.listRouteTablesOfVpcs(vpcs, RetryMode.ONE)).resourcesById().values();
    Map<String, String> found = new HashMap<>();
    for (PublicSubnet subnet : subnets) {
      List<RouteTable> vpcTables =
          tables.stream().filter(table -> table.vpcId().equals(subnet.vpc())).toList();
      StorePaths.findRouteTableOfSubnet(subnet.id(), vpcTables)
          .filter(Ec2Network::defaultsToInternetGateway)
          .ifPresent(table -> found.putIfAbsent(table.routeTableId(), subnet.node()));
    }
    return found;
  }

  private List<PublicSubnet> findPublicSubnets(
      ClusterSpec spec, Map<String, NetworkInterface> interfaces, Map<String, Instance> instances) {
    boolean movesElasticIp = spec.addresses().anyMatch(Address.ElasticIp.class::isInstance);
    List<PublicSubnet> subnets = new ArrayList<>();
    for (NodeSpec node : spec.nodes()) {
      Optional.ofNullable(node.networkInterface())
          .map(interfaces::get)
          .filter(eni ->
              movesElasticIp || (eni.association() != null && eni.association().publicIp() != null))
          .ifPresent(
              eni -> subnets.add(new PublicSubnet(node.name(), eni.vpcId(), eni.subnetId())));
      // Also check the instance's own public IP, because the spec may name a secondary interface
      // while the public IP is on the primary interface.
      Optional.ofNullable(node.instance())
          .map(instances::get)
          .filter(instance -> instance.publicIpAddress() != null)
          .ifPresent(instance ->
              subnets.add(new PublicSubnet(node.name(), instance.vpcId(), instance.subnetId())));
    }
    for (PoolSpec pool : spec.pools()) {
      listOrWarn(() -> ec2.listInstancesOfGroup(pool.autoScalingGroup(), RetryMode.ONE))
          .resourcesById()
          .forEach((id, member) -> {
            if (member.subnetId() != null && (movesElasticIp || member.publicIpAddress() != null)) {
              subnets.add(new PublicSubnet(id, member.vpcId(), member.subnetId()));
            }
          });
    }
    return subnets;
  }

  private static boolean defaultsToInternetGateway(RouteTable table) {
    return table.routes().stream()
        .filter(route -> Preflight.DEFAULT_ROUTE.equals(route.destinationCidrBlock()))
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
            () -> ec2.listStopProtectedInstances(declaredInstanceIds, RetryMode.ONE),
            "the nodes' stop protection",
            "ec2:DescribeInstanceAttribute on their instances");
    for (NodeSpec node : spec.nodes()) {
      String id = protectedIds.get(node.instance());
      if (id != null) {
        findings.add(
            NetworkFinding.fail(
                "%s (node %s) has stop protection, so fencing cannot stop it and a failover from it would be blocked"
                    .formatted(id, node.name()),
                "aws ec2 modify-instance-attribute --no-disable-api-stop --instance-id " + id));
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
    return listOrWarn(call, "the spec's resources", "ec2:Describe…");
  }

  private <T> Listing<T> listOrWarn(Supplier<Listing<T>> call, String subject, String permission) {
    if (ec2Unreachable) {
      return new Listing.Unreadable<>("", "EC2 does not answer");
    }
    Listing<T> listing = call.get();
    if (listing instanceof Listing.Unreadable<T>(String code, String detail)) {
      ec2Unreachable = code.isEmpty();
      findings.add(
          NetworkFinding.warn(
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
        !Boolean.FALSE.equals(eni.sourceDestCheck()));
  }
}
