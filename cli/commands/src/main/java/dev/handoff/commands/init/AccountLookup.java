package dev.handoff.commands.init;

import dev.handoff.commands.account.CloudAccount;
import dev.handoff.commands.account.CloudResource;
import dev.handoff.commands.account.PrimaryInterface;
import dev.handoff.dispatch.preflight.CloudNetwork;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.events.text.PlainText;
import dev.handoff.ui.CloudName;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Resolves names to resource IDs in the cloud account. It prompts the user if a name matches no
 * resource or several resources.
 */
final class AccountLookup implements IdLookup {

  private final CloudName cloud;
  private final CloudAccount account;
  private final Prompter prompter;
  private final String installation;
  private final List<CloudResource> instances;
  private final Map<String, List<String>> instancesByPool;
  private final SequencedMap<String, PrimaryInterface> nodeInterfaces = new LinkedHashMap<>();

  /**
   * Creates the lookup, and reads the account's instances and Auto Scaling groups.
   *
   * @param installation the name of the installation to which the cluster is added, or an empty
   *     string for a new installation
   */
  AccountLookup(CloudName cloud, CloudAccount account, Prompter prompter, String installation)
      throws IOException {
    this.installation = installation;
    this.cloud = cloud;
    this.account = account;
    this.prompter = prompter;
    this.instances = account.listInstances();
    this.instancesByPool = account.listInstancesByPool();
  }

  @Override
  public Set<String> poolChoices() {
    return instancesByPool.keySet();
  }

  @Override
  public void selectPool(String autoScalingGroup) throws IOException {
    for (String instance : instancesByPool.getOrDefault(autoScalingGroup, List.of())) {
      nodeInterfaces.put(instance, account.primaryInterface(instance));
    }
  }

  @Override
  public List<String> listMembers(PoolSpec pool) {
    return instancesByPool.getOrDefault(pool.autoScalingGroup(), List.of());
  }

  @Override
  public Set<String> findSubnets(ClusterSpec spec) throws IOException {
    Set<String> subnets = new TreeSet<>();
    account.readNetwork(spec).interfaces().values().forEach(nic -> subnets.add(nic.subnet()));
    for (PoolSpec pool : spec.pools()) {
      for (String member : listMembers(pool)) {
        subnets.add(account.primaryInterface(member).subnetId());
      }
    }
    return subnets;
  }

  @Override
  public Set<String> memberArchitectures(PoolSpec pool) throws IOException {
    Set<String> architectures = new TreeSet<>();
    account
        .poolSetup()
        .listRunningMembers(pool)
        .forEach(member -> architectures.add(member.architecture()));
    return architectures;
  }

  @Override
  public String instanceChoices() {
    return Prompter.formatChoices(instances);
  }

  @Override
  public NodeSpec resolveNode(String name, String instance)
      throws InvalidInputException, IOException {
    List<CloudResource> instancesWithName = findMatchingResources(instances, name);
    String id =
        prompter.getOrAsk(
            "--node " + name + "=INSTANCE",
            instance.isEmpty() && instancesWithName.size() == 1 ? name : instance,
            "Which instance in %s is node %s?%s"
                .formatted(
                    regionName(),
                    name,
                    Prompter.formatChoices(
                        instancesWithName.isEmpty() ? instances : instancesWithName)),
            text -> resolveUniqueId(instances, text));
    PrimaryInterface primary = account.primaryInterface(id);
    nodeInterfaces.put(name, primary);
    return NodeSpec.declared(name, id, primary.id(), Map.of());
  }

  @Override
  public String primaryIp(String node) {
    return Objects.requireNonNull(nodeInterfaces.get(node), node).address();
  }

  @Override
  public String resolvePublicIpId(String resource, String nameOrId)
      throws InvalidInputException, IOException {
    List<CloudResource> publicIps = account.listPublicIps();
    List<CloudResource> ipsOnNodes =
        publicIps.stream()
            .filter(new AddressChecks(cloud, nodeInterfaces)::isAssignedToNode)
            .toList();
    String defaultId = ipsOnNodes.size() == 1 ? ipsOnNodes.getFirst().id() : "";
    String question =
        "Which %s should move%s?%s"
            .formatted(
                cloud == CloudName.aws ? "Elastic IP" : "reserved public IP",
                resource.equals(NewSpec.ADDRESS_RESOURCE_NAME) ? "" : " as '" + resource + "'",
                defaultId.isEmpty() ? "" : " [" + ipsOnNodes.getFirst().shortName() + "]");
    return prompter.getOrAsk(
        "--ip",
        nameOrId,
        question + Prompter.formatChoices(publicIps),
        text -> resolveUniqueId(publicIps, text.isEmpty() ? defaultId : text));
  }

  @Override
  public Optional<String> proposeCarrierIp(String publicIpId) throws IOException {
    return nodeInterfaces.values().stream().map(PrimaryInterface::subnetId).distinct().count() == 1
        ? account.proposeCarrierIp(publicIpId, firstNodeInterface())
        : Optional.empty();
  }

  @Override
  public List<String> resolveRouteTableIds(String resource, List<String> namesOrIds)
      throws InvalidInputException, IOException {
    // Offer no default route table, because a route in the wrong table can cut off a whole subnet.
    List<CloudResource> tables = account.listRouteTables(firstNodeInterface().networkId());
    String question =
        "Which route tables should resource '" + resource + "' change? Separate them with commas.";
    return prompter.getOrAsk(
        "--route-table",
        String.join(",", namesOrIds),
        question + Prompter.formatChoices(tables),
        text -> {
          List<String> ids = new ArrayList<>();
          for (String table : text.split(",", -1)) {
            ids.add(resolveUniqueId(tables, table.strip()));
          }
          return ids;
        });
  }

  @Override
  public int subnetPrefixLength(String ip) throws InvalidInputException {
    return new AddressChecks(cloud, nodeInterfaces).requireMovablePrivateIp(ip);
  }

  @Override
  public List<String> checkSpec(ClusterSpec spec) throws InvalidInputException, IOException {
    AddressChecks checks = new AddressChecks(cloud, nodeInterfaces);
    List<String> publicIps = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    instancesByPool.forEach((group, members) -> {
      if (spec.nodes().stream().anyMatch(node -> members.contains(node.instance()))) {
        warnings.add(
            "A node belongs to the Auto Scaling group %s, which may replace it with an instance that is no node. To follow the group, start again with --node %1$s."
                .formatted(PlainText.line(group, 255)));
      }
    });
    for (String ip : Preflight.privateIps(spec)) {
      checks.requireMovablePrivateIp(ip);
    }
    for (Address address : spec.addresses().toList()) {
      if (address instanceof Address.ElasticIp ip) {
        publicIps.add(ip.allocation());
      } else if (address instanceof Address.PublicIp ip) {
        publicIps.add(ip.id());
      }
    }
    CloudNetwork network = account.readNetwork(spec);
    Preflight preflight = new Preflight(network, null, List.of());
    List<String> faults =
        preflight.findUnusableAddresses(spec).stream()
            .map(fault -> fault.problem() + "; " + fault.remedy())
            .toList();
    if (!faults.isEmpty()) {
      throw new InvalidInputException(String.join("\n", faults) + "\nnothing was written");
    }
    // Report the remaining preflight failures only as warnings, because the user can still correct
    // the spec or the cloud resources before applying the spec.
    preflight.findings(spec).stream()
        .filter(finding -> finding.severity() == NetworkFinding.Severity.FAIL)
        .forEach(finding ->
            warnings.add("In cluster.yaml, " + finding.problem() + "; " + finding.remedy()));
    requireUnclaimedResources(Stream.concat(publicIps.stream(), routeTableIds(spec).stream()));
    if (!publicIps.isEmpty()) {
      boolean hasCarrierIp =
          spec.addresses()
              .anyMatch(each -> each instanceof Address.PublicIp ip && ip.privateIp() != null);
      warnings.addAll(
          checks.checkConflictingPublicIps(publicIps, account.listPublicIps(), !hasCarrierIp));
    }
    warnings.addAll(account.describeStoreRouteProblems(spec, firstNodeInterface().subnetId()));
    Stream.concat(network.credentialFindings().stream(), account.findImdsV1Nodes(spec).stream())
        .forEach(node -> warnings.add("Node " + node.problem() + "; " + node.remedy()));
    return warnings.stream().distinct().toList();
  }

  /**
   * Throws if an address or a node's interface already belongs to another installation. The tag
   * {@code handoff} can name only one installation. A second installation would overwrite the tag,
   * and so break the first installation's failovers.
   */
  private void requireUnclaimedResources(Stream<String> addressResourceIds)
      throws InvalidInputException, IOException {
    List<String> ids =
        Stream.concat(
                addressResourceIds, nodeInterfaces.values().stream().map(PrimaryInterface::id))
            .toList();
    Map<String, String> installations = account.readInstallationTags(ids);
    for (String id : ids) {
      String owner = installations.getOrDefault(id, installation);
      if (!owner.equals(installation)) {
        throw new InvalidInputException(
            ("%s belongs to the installation '%s', whose failovers would stop working; nothing was"
                    + " written\nAdd your group and nodes to the cluster.yaml of that installation, or run 'handoff init --add-cluster NAME' in its directory."
                    + " If it no longer exists, remove the tag 'handoff' from %1$s.")
                .formatted(id, PlainText.line(owner, 100)));
      }
    }
  }

  @Override
  public List<String> routeTablesNeedingEndpoint(ClusterSpec spec) throws IOException {
    Stream<String> declaredInstances =
        spec.nodes().stream().flatMap(node -> Stream.ofNullable(node.instance()));
    Stream<String> members =
        instancesByPool.values().stream().flatMap(List::stream).filter(nodeInterfaces::containsKey);
    return account.routeTablesNeedingEndpoint(
        spec, Stream.concat(declaredInstances, members).distinct().toList());
  }

  private static List<String> routeTableIds(ClusterSpec spec) {
    return spec.addresses()
        .flatMap(address ->
            address instanceof Address.Route route ? route.tables().stream() : Stream.empty())
        .toList();
  }

  @Override
  public Map<String, String> terraformVariables(ClusterSpec spec) throws IOException {
    Map<String, String> variables = new HashMap<>(account.terraformVariables());
    variables.put("vpc_id", firstNodeInterface().networkId());
    variables.put("subnet_id", firstNodeInterface().subnetId());
    variables.put("network_compartment_ids", String.join(",", account.networkCompartments(spec)));
    return variables;
  }

  private PrimaryInterface firstNodeInterface() {
    return nodeInterfaces.sequencedValues().getFirst();
  }

  private static List<CloudResource> findMatchingResources(
      List<CloudResource> resources, String nameOrId) {
    return resources.stream().filter(resource -> resource.matches(nameOrId)).toList();
  }

  private String resolveUniqueId(List<CloudResource> resources, String nameOrId)
      throws InvalidInputException {
    List<CloudResource> found = findMatchingResources(resources, nameOrId);
    return switch (found.size()) {
      case 1 -> found.getFirst().id();
      case 0 ->
          throw new InvalidInputException(
              "'%s' was not found in %s; choose from:%s"
                  .formatted(nameOrId, regionName(), Prompter.formatChoices(resources)));
      default ->
          throw new InvalidInputException(
              "'" + nameOrId + "' is ambiguous; use an ID:" + Prompter.formatChoices(found));
    };
  }

  /**
   * Returns the name of the region that was searched. Prompts and errors include it, so that users
   * notice if their profile selects a different region than the one that has the nodes.
   */
  private String regionName() {
    return account.terraformVariables().getOrDefault("region", "this region");
  }
}
