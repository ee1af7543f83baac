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

/** Finds IDs in the account. It asks if a name matches nothing or several resources. */
final class AccountLookup implements IdLookup {

  private final CloudName cloud;
  private final CloudAccount account;
  private final Prompter prompter;
  private final String installation;
  private final List<CloudResource> instances;
  private final Map<String, List<String>> pools;
  private final SequencedMap<String, PrimaryInterface> nodes = new LinkedHashMap<>();

  /**
   * Reads the instances. {@code installation} is the one that gets the cluster; empty: a new one.
   */
  AccountLookup(CloudName cloud, CloudAccount account, Prompter prompter, String installation)
      throws IOException {
    this.installation = installation;
    this.cloud = cloud;
    this.account = account;
    this.prompter = prompter;
    this.instances = account.instances();
    this.pools = account.pools();
  }

  @Override
  public Set<String> poolChoices() {
    return pools.keySet();
  }

  @Override
  public void pool(String group) throws IOException {
    for (String instance : pools.getOrDefault(group, List.of())) {
      nodes.put(instance, account.primaryInterface(instance));
    }
  }

  @Override
  public Set<String> machines(PoolSpec pool) throws IOException {
    Set<String> machines = new TreeSet<>();
    account.poolSetup().members(pool).forEach(member -> machines.add(member.machine()));
    return machines;
  }

  @Override
  public String instanceChoices() {
    return Prompter.list(instances);
  }

  @Override
  public NodeSpec node(String name, String instance) throws InvalidInputException, IOException {
    List<CloudResource> named = matching(instances, name);
    String id =
        prompter.get(
            "--node " + name + "=INSTANCE",
            instance.isEmpty() && named.size() == 1 ? name : instance,
            "Which instance in %s is node %s?%s"
                .formatted(region(), name, Prompter.list(named.isEmpty() ? instances : named)),
            text -> one(instances, text));
    PrimaryInterface primary = account.primaryInterface(id);
    nodes.put(name, primary);
    return NodeSpec.declared(name, id, primary.id(), Map.of());
  }

  @Override
  public String primaryIp(String node) {
    return Objects.requireNonNull(nodes.get(node), node).address();
  }

  @Override
  public String publicIp(String resource, String given) throws InvalidInputException, IOException {
    List<CloudResource> all = account.publicIps();
    List<CloudResource> held =
        all.stream().filter(new AddressChecks(cloud, nodes)::isOnANode).toList();
    String preset = held.size() == 1 ? held.getFirst().id() : "";
    String request =
        "Which %s should move%s?%s"
            .formatted(
                cloud == CloudName.aws ? "Elastic IP" : "reserved public IP",
                resource.equals(NewSpec.ADDRESS) ? "" : " as '" + resource + "'",
                preset.isEmpty() ? "" : " [" + held.getFirst().shortName() + "]");
    return prompter.get(
        "--ip",
        given,
        request + Prompter.list(all),
        text -> one(all, text.isEmpty() ? preset : text));
  }

  @Override
  public Optional<String> carrier(String publicIp) throws IOException {
    return nodes.values().stream().map(PrimaryInterface::subnet).distinct().count() == 1
        ? account.carrier(publicIp, first())
        : Optional.empty();
  }

  @Override
  public List<String> routeTables(String resource, List<String> given)
      throws InvalidInputException, IOException {
    // There is no default: a route in the wrong table can cut off a whole subnet.
    List<CloudResource> all = account.routeTables(first().network());
    String request =
        "Which route tables should resource '" + resource + "' change? Separate them with commas.";
    return prompter.get(
        "--route-table",
        String.join(",", given),
        request + Prompter.list(all),
        text -> {
          List<String> ids = new ArrayList<>();
          for (String table : text.split(",", -1)) {
            ids.add(one(all, table.strip()));
          }
          return ids;
        });
  }

  @Override
  public int prefix(String ip) throws InvalidInputException {
    return new AddressChecks(cloud, nodes).privateIp(ip);
  }

  @Override
  public List<String> check(ClusterSpec spec) throws InvalidInputException, IOException {
    AddressChecks checks = new AddressChecks(cloud, nodes);
    List<String> publicIps = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    pools.forEach((group, members) -> {
      if (spec.nodes().stream().anyMatch(node -> members.contains(node.instance()))) {
        warnings.add(
            "A node belongs to the Auto Scaling group %s, which may replace it with an instance that is no node. To follow the group, start again with --node %1$s."
                .formatted(PlainText.line(group, 255)));
      }
    });
    for (String ip : Preflight.privateIps(spec)) {
      checks.privateIp(ip);
    }
    for (Address address : spec.addresses().toList()) {
      if (address instanceof Address.ElasticIp ip) {
        publicIps.add(ip.allocation());
      } else if (address instanceof Address.PublicIp ip) {
        publicIps.add(ip.id());
      }
    }
    CloudNetwork network = account.network(spec);
    Preflight preflight = new Preflight(network, null, List.of());
    List<String> faults =
        preflight.findUnusableAddresses(spec).stream()
            .map(fault -> fault.what() + "; " + fault.remedy())
            .toList();
    if (!faults.isEmpty()) {
      throw new InvalidInputException(String.join("\n", faults) + "\nnothing was written");
    }
    // The user has yet to apply the spec, and may correct it or the cloud until then.
    preflight.findings(spec).stream()
        .filter(finding -> finding.weight() == NetworkFinding.Severity.FAIL)
        .forEach(finding ->
            warnings.add("In cluster.yaml, " + finding.what() + "; " + finding.remedy()));
    refuseOtherInstallations(Stream.concat(publicIps.stream(), movedTables(spec).stream()));
    if (!publicIps.isEmpty()) {
      boolean carried =
          spec.addresses()
              .anyMatch(each -> each instanceof Address.PublicIp ip && ip.privateIp() != null);
      warnings.addAll(checks.publicIps(publicIps, account.publicIps(), !carried));
    }
    warnings.addAll(account.cutOff(spec, first().subnet()));
    Stream.concat(network.exposed().stream(), account.exposed(spec).stream())
        .forEach(node -> warnings.add("Node " + node.what() + "; " + node.remedy()));
    return warnings.stream().distinct().toList();
  }

  /** The tag has one value. A second installation would overwrite it, and so stop the first. */
  private void refuseOtherInstallations(Stream<String> addresses)
      throws InvalidInputException, IOException {
    List<String> ids =
        Stream.concat(addresses, nodes.values().stream().map(PrimaryInterface::id)).toList();
    Map<String, String> installations = account.installations(ids);
    for (String id : ids) {
      if (installation.equals(installations.get(id))) {
        // Clusters can have different routes in one table, but share no node and no address.
        if (!id.startsWith("rtb-")) {
          throw new InvalidInputException(
              id + " belongs to another cluster of this installation; nothing was written");
        }
      } else if (installations.containsKey(id)) {
        throw new InvalidInputException(
            ("%s belongs to the installation '%s', whose failovers would stop working; nothing was"
                    + " written\nAdd your group and nodes to the cluster.yaml of that installation, or run 'handoff init --add-cluster NAME' in its directory."
                    + " If it no longer exists, remove the tag 'handoff' from %1$s.")
                .formatted(id, PlainText.line(installations.get(id), 100)));
      }
    }
  }

  @Override
  public List<String> tablesWithoutStore(ClusterSpec spec) throws IOException {
    Stream<String> named =
        spec.nodes().stream().flatMap(node -> Stream.ofNullable(node.instance()));
    Stream<String> members =
        pools.values().stream().flatMap(List::stream).filter(nodes::containsKey);
    return account.tablesWithoutStore(spec, Stream.concat(named, members).distinct().toList());
  }

  private static List<String> movedTables(ClusterSpec spec) {
    return spec.addresses()
        .flatMap(address ->
            address instanceof Address.Route route ? route.tables().stream() : Stream.empty())
        .toList();
  }

  @Override
  public Map<String, String> variables(ClusterSpec spec) throws IOException {
    Map<String, String> variables = new HashMap<>(account.variables());
    variables.put("vpc_id", first().network());
    variables.put("subnet_id", first().subnet());
    variables.put("network_compartment_ids", String.join(",", account.networkCompartments(spec)));
    return variables;
  }

  private PrimaryInterface first() {
    return nodes.sequencedValues().getFirst();
  }

  private static List<CloudResource> matching(List<CloudResource> all, String text) {
    return all.stream().filter(resource -> resource.matches(text)).toList();
  }

  private String one(List<CloudResource> all, String text) throws InvalidInputException {
    List<CloudResource> found = matching(all, text);
    return switch (found.size()) {
      case 1 -> found.getFirst().id();
      case 0 ->
          throw new InvalidInputException(
              "'%s' was not found in %s; choose from:%s"
                  .formatted(text, region(), Prompter.list(all)));
      default ->
          throw new InvalidInputException(
              "'" + text + "' is ambiguous; use an ID:" + Prompter.list(found));
    };
  }

  /** A user whose profile has another region than the nodes must see which one was read. */
  private String region() {
    return account.variables().getOrDefault("region", "this region");
  }
}
