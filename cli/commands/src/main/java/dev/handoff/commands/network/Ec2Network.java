package dev.handoff.commands.network;

import dev.handoff.aws.ec2.Ec2Calls;
import dev.handoff.aws.ec2.Listing;
import dev.handoff.dispatch.address.AddressKind.Attempts;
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

/** Reads the EC2 resources that a spec names, with one attempt at one call for each kind. */
public final class Ec2Network {
  private final Ec2Calls ec2;
  private final Set<String> missing = new HashSet<>();
  private final Map<String, String> installations = new HashMap<>();
  private final List<NetworkFinding> own = new ArrayList<>();

  /** EC2 has not answered. An urgent change must not wait for each further call to time out. */
  private boolean silent;

  private Ec2Network(Ec2Calls ec2) {
    this.ec2 = ec2;
  }

  /** Returns what EC2 shows. What it refuses or does not answer becomes a warning. */
  public static CloudNetwork read(Ec2Calls ec2, String region, ClusterSpec spec) {
    return new Ec2Network(ec2).read(region, spec);
  }

  private CloudNetwork read(String region, ClusterSpec spec) {
    List<String> allocations = new ArrayList<>();
    List<String> tables = new ArrayList<>();
    for (Address address : spec.addresses().toList()) {
      switch (address) {
        case Address.ElasticIp ip -> allocations.add(ip.allocation());
        case Address.Route route -> tables.addAll(route.tables());
        case Address.PrivateIp _ -> {}
        case Address.PublicIp other ->
            own.add(
                NetworkFinding.certain(
                    other.id(),
                    other.name() + " is a public-ip, which exists only on OCI",
                    "use an elastic-ip on AWS"));
      }
    }
    List<String> interfaceIds =
        spec.addresses().findAny().isPresent() ? ids(spec, NodeSpec::networkInterface) : List.of();
    Map<String, NetworkInterface> interfaces =
        named(interfaceIds, ids -> ec2.interfaces(ids, Attempts.ONE));
    interfaces.forEach((id, eni) -> tagged(id, eni.tagSet()));
    Map<String, String> outsideHolders = new HashMap<>();
    named(allocations, ids -> ec2.elasticIps(ids, Attempts.ONE))
        .forEach((id, ip) -> {
          tagged(id, ip.tags());
          String holder = ip.networkInterfaceId();
          if (holder != null && !holder.isEmpty() && !interfaceIds.contains(holder)) {
            outsideHolders.put(id, holder);
          }
        });
    Map<String, String> heldByServices = findHeldByServices(outsideHolders);
    named(tables, ids -> ec2.routeTables(ids, Attempts.ONE))
        .forEach((id, table) -> tagged(id, table.tags()));
    Map<String, Instance> instances =
        named(ids(spec, NodeSpec::instance), ids -> ec2.instances(ids, Attempts.ONE));
    if (spec.fence() != Fencing.NONE) {
      instances.forEach((id, instance) -> tagged(id, instance.tags()));
      checkStopProtection(spec, instances.keySet());
    }

    List<String> ips = Preflight.privateIps(spec).stream().filter(ip -> !ip.contains(":")).toList();
    List<String> subnetIds =
        ips.isEmpty()
            ? List.of()
            : interfaces.values().stream()
                .flatMap(eni -> Stream.ofNullable(eni.subnetId()))
                .toList();
    Map<String, Subnet> subnets = list(() -> ec2.subnets(subnetIds, Attempts.ONE)).found();
    Map<String, Nic> nics = new HashMap<>();
    interfaces.forEach((id, eni) -> nics.put(id, nic(id, eni, subnets)));
    Map<String, String> primaryIps = new HashMap<>();
    list(() -> ec2.interfacesWith(ips, Attempts.ONE)).found().values().stream()
        .filter(eni -> eni.subnetId() != null && subnetIds.contains(eni.subnetId()))
        .filter(eni -> eni.privateIpAddress() != null)
        .forEach(eni -> primaryIps.put(eni.privateIpAddress(), eni.networkInterfaceId()));
    List<NetworkFinding> store =
        instances.isEmpty() && !own.isEmpty()
            ? List.of(StorePaths.UNREADABLE)
            : new StorePaths(spec, region).findings(ec2, instances.values());
    if (!silent) {
      own.addAll(
          new AddressRoom(spec, new HashMap<>(interfaces), new HashMap<>(instances)).findings(ec2));
    }
    Map<String, String> publicTables = findPublicTables(spec, interfaces, instances);
    return new CloudNetwork(
        nics,
        missing,
        primaryIps,
        installations,
        heldByServices,
        publicTables,
        own,
        store,
        exposed(spec, instances));
  }

  /**
   * Returns the {@link CloudNetwork#heldByServices}.
   *
   * @param holders the ID of an interface, by the ID of the Elastic IP that it has
   */
  private Map<String, String> findHeldByServices(Map<String, String> holders) {
    Listing<NetworkInterface> shown =
        list(() -> ec2.interfaces(List.copyOf(holders.values()), Attempts.ONE));
    Map<String, String> held = new HashMap<>();
    holders.forEach((allocation, id) -> {
      NetworkInterface holder = shown.get(id);
      // Users can associate Elastic IPs with Lambda's interfaces, so such a move may work.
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

  /** Returns the {@link CloudNetwork#publicTables}, if the spec moves any default route. */
  private Map<String, String> findPublicTables(
      ClusterSpec spec, Map<String, NetworkInterface> interfaces, Map<String, Instance> instances) {
    if (Preflight.defaultRouteTables(spec).isEmpty()) {
      return Map.of();
    }
    List<PublicSubnet> subnets = findPublicSubnets(spec, interfaces, instances);
    List<String> vpcs = subnets.stream().map(PublicSubnet::vpc).toList();
    Collection<RouteTable> tables =
        list(() -> ec2.routeTablesOf(vpcs, Attempts.ONE)).found().values();
    Map<String, String> found = new HashMap<>();
    for (PublicSubnet subnet : subnets) {
      List<RouteTable> ofVpc =
          tables.stream().filter(table -> table.vpcId().equals(subnet.vpc())).toList();
      StorePaths.tableOf(subnet.id(), ofVpc)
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
      // The spec may name a second interface, while the public IP is on the first.
      Optional.ofNullable(node.instance())
          .map(instances::get)
          .filter(instance -> instance.publicIpAddress() != null)
          .ifPresent(instance ->
              subnets.add(new PublicSubnet(node.name(), instance.vpcId(), instance.subnetId())));
    }
    for (PoolSpec pool : spec.pools()) {
      list(() -> ec2.instancesOfGroup(pool.autoScalingGroup(), Attempts.ONE))
          .found()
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
   * Adds a fault for each node that fencing could not stop. Members of pools are terminated
   * instead.
   */
  private void checkStopProtection(ClusterSpec spec, Set<String> existing) {
    List<String> declared =
        ids(spec.withoutMembers(), NodeSpec::instance).stream().filter(existing::contains).toList();
    Listing<String> protectedIds =
        list(
            () -> ec2.stopProtectedInstances(declared, Attempts.ONE),
            "the nodes' stop protection",
            "ec2:DescribeInstanceAttribute on their instances");
    for (NodeSpec node : spec.nodes()) {
      String id = protectedIds.get(node.instance());
      if (id != null) {
        own.add(
            NetworkFinding.fail(
                "%s (node %s) has stop protection, so fencing cannot stop it and a failover from it would be blocked"
                    .formatted(id, node.name()),
                "aws ec2 modify-instance-attribute --no-disable-api-stop --instance-id " + id));
      }
    }
  }

  private static List<NetworkFinding> exposed(ClusterSpec spec, Map<String, Instance> instances) {
    return spec.nodes().stream()
        .filter(node ->
            Optional.ofNullable(node.instance())
                .map(instances::get)
                .map(Instance::metadataOptions)
                .filter(options -> options.httpTokens() == HttpTokensState.OPTIONAL)
                .isPresent())
        .map(node ->
            NetworkFinding.imdsV1(
                node.name(),
                "aws ec2 modify-instance-metadata-options --http-tokens required --instance-id "
                    + node.instance()))
        .toList();
  }

  private static List<String> ids(ClusterSpec spec, Function<NodeSpec, @Nullable String> id) {
    return spec.nodes().stream().flatMap(node -> Stream.ofNullable(id.apply(node))).toList();
  }

  /** Lists resources by their IDs, and notes those that a complete listing lacks. */
  private <T> Map<String, T> named(List<String> ids, Function<List<String>, Listing<T>> call) {
    Listing<T> listing = list(() -> call.apply(ids));
    if (listing instanceof Listing.Complete) {
      ids.stream().filter(id -> listing.get(id) == null).forEach(missing::add);
    }
    return listing.found();
  }

  private <T> Listing<T> list(Supplier<Listing<T>> call) {
    return list(call, "the spec's resources", "ec2:Describe…");
  }

  private <T> Listing<T> list(Supplier<Listing<T>> call, String subject, String permission) {
    if (silent) {
      return new Listing.Unreadable<>("", "EC2 does not answer");
    }
    Listing<T> listing = call.get();
    if (listing instanceof Listing.Unreadable<T>(String code, String detail)) {
      silent = code.isEmpty();
      own.add(
          NetworkFinding.warn(
              "cannot read " + subject + " from EC2: " + detail,
              silent ? "run 'handoff doctor' later" : "to have it checked, ask for " + permission));
    }
    return listing;
  }

  private void tagged(String id, List<Tag> tags) {
    installations.put(
        id,
        tags.stream()
            .filter(tag -> tag.key().equals("handoff"))
            .findFirst()
            .map(Tag::value)
            .orElse(""));
  }

  private static Nic nic(String id, NetworkInterface eni, Map<String, Subnet> subnets) {
    String subnet = Objects.requireNonNullElse(eni.subnetId(), "");
    Stream<String> all =
        eni.privateIpAddresses().stream().map(NetworkInterfacePrivateIpAddress::privateIpAddress);
    return new Nic(
        id,
        Optional.ofNullable(eni.attachment()).map(attachment -> attachment.instanceId()).orElse(""),
        Stream.concat(Stream.ofNullable(eni.privateIpAddress()), all).distinct().toList(),
        subnet,
        Optional.ofNullable(subnets.get(subnet)).map(Subnet::cidrBlock).stream().toList(),
        !Boolean.FALSE.equals(eni.sourceDestCheck()));
  }
}
