package dev.handoff.importer.keepalived;

import static dev.handoff.importer.keepalived.VrrpMoves.targetIdOf;

import dev.handoff.config.Networks;
import dev.handoff.importer.draft.Field;
import dev.handoff.importer.draft.ImportedPrivateIps;
import dev.handoff.importer.draft.NodeInterface;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remark.Kind;
import dev.handoff.importer.draft.Remarks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Collects the addresses of one group: keepalived's virtual IPs, and the IPs and routes that the
 * notify scripts move with a cloud CLI.
 */
final class VrrpAddresses {
  private static final String IP = Networks.IPV4.pattern();
  private static final String PRIVATE_IP_OPTION = "--private-ip-address";
  private static final String ASSIGN_SUBCOMMAND = "assign-(private-ip|ipv6)(-addresses)?";
  private static final String ID = "[A-Za-z0-9.-]+";

  private static final Pattern OCI_DESTINATION = Pattern.compile(IP + "/[0-9]{1,2}");

  private static final Pattern OCI_TARGET =
      Pattern.compile("(?i)network-?entity-?id\\W*?([\\w$][^\"',\\\\]*)");

  private final String group;
  private final Remarks remarks;

  /**
   * The prefix length of each private IP, or an empty string if the IP is only assigned in the
   * cloud and not added to a local interface.
   */
  private final Map<String, String> privateIps = new LinkedHashMap<>();

  private final Map<String, Set<String>> routes = new LinkedHashMap<>();
  private final Map<String, List<Field>> publicIps = new LinkedHashMap<>();

  /**
   * The {@code associate-address} commands for each Elastic IP, each mapped to the configurations
   * of the nodes that run the command.
   */
  private final Map<String, Map<ShellCommand, Set<Directive>>> associations = new LinkedHashMap<>();

  private final Set<String> publicAddresses = new HashSet<>();
  private final Map<String, Set<String>> devices = new HashMap<>();
  private final Set<String> nodeIps = new HashSet<>();
  private final VrrpMoves moves = new VrrpMoves();
  private boolean usesOci;

  VrrpAddresses(String group, Remarks remarks) {
    this.group = group;
    this.remarks = remarks;
  }

  boolean usesOci() {
    return usesOci;
  }

  /**
   * Returns whether the group has this private IP. Any prefix length in the argument is ignored.
   */
  boolean hasPrivateIp(String address) {
    return privateIps.containsKey(stripPrefixLength(address));
  }

  private static boolean isSupportedIpAddress(String text) {
    return ImportedPrivateIps.parse(text).isPresent();
  }

  private static String stripPrefixLength(String address) {
    return ImportedPrivateIps.normalize(address.split("/", 2)[0]);
  }

  /** Adds the address on one line of a VRRP instance's {@code virtual_ipaddress} block. */
  void addVirtualIp(Directive nodeConfig, Directive instance, Directive line) {
    nodeIps.add(stripPrefixLength(instance.peekValue("unicast_src_ip")));
    int dev = line.words().indexOf("dev");
    if (tryAddInterfaceAddress(
        line.word(0), dev < 0 ? instance.peekValue("interface") : line.word(dev + 1))) {
      moves.recordMove(
          stripPrefixLength(line.word(0)), line.file(), line.line(), Set.of(nodeConfig));
    } else {
      remarks.add(Kind.LEFT_OUT, line, line.word(0), ImportedPrivateIps.UNSUPPORTED_ADDRESS_REASON);
      return;
    }
    if (line.words().size() > 1) {
      remarks.add(
          Kind.CHANGED,
          line,
          String.join(" ", line.words()),
          "only address and prefix are kept; the beacon finds the interface");
    }
  }

  /**
   * Adds the address that an {@code ip address add} command configures.
   *
   * @return false if the address is invalid, or of a kind that no cloud can assign
   */
  boolean tryAddFromIpCommand(ShellCommand call, Set<Directive> nodeConfigs) {
    boolean valid = tryAddInterfaceAddress(call.optionValue("add"), call.optionValue("dev"));
    if (valid) {
      moves.recordMove(stripPrefixLength(call.optionValue("add")), call, nodeConfigs, "");
    }
    return valid;
  }

  private boolean tryAddInterfaceAddress(String address, String device) {
    String ip = stripPrefixLength(address);
    int bits = ImportedPrivateIps.bitLength(ip);
    String prefix = address.contains("/") ? address.split("/", 2)[1] : Integer.toString(bits);
    boolean valid =
        isSupportedIpAddress(ip)
            && prefix.matches("[1-9][0-9]{0,2}")
            && Integer.parseInt(prefix) <= bits;
    if (valid) {
      privateIps.put(ip, prefix);
      devices.computeIfAbsent(ip, _ -> new TreeSet<>()).add(device);
    }
    return valid;
  }

  /**
   * Adds the IP addresses or routes that an {@code aws} or {@code oci} command moves.
   *
   * @return false if the command moves no address or route
   */
  boolean tryAddFromCloudCommand(ShellCommand call, Set<Directive> nodeConfigs) {
    List<String> words = call.words();
    usesOci |= call.program().equals("oci");
    if (words.contains("associate-address")) {
      addElasticIp(call, nodeConfigs);
    } else if (words.stream().anyMatch(word -> word.matches(ASSIGN_SUBCOMMAND))) {
      addAssignedPrivateIps(call, nodeConfigs);
    } else if (words.contains("replace-route") || words.contains("create-route")) {
      addAwsRoute(call, nodeConfigs);
    } else if (words.containsAll(List.of("public-ip", "update"))) {
      Field id = readIdOrPlaceholder(call, "--public-ip-id", "id", "ocid1.publicip.");
      publicIps.put(id.yaml(), List.of(Field.of("type", "public-ip"), id));
      moves.recordMove(id.yaml(), call, nodeConfigs, targetIdOf(call));
      reportFallbackToPrimaryIp(call, "--private-ip-id");
    } else {
      return words.containsAll(List.of("route-table", "update"))
          && tryAddOciRoutes(call, nodeConfigs);
    }
    return true;
  }

  /**
   * Returns whether a cloud CLI command unassigns one of the group's addresses or deletes one of
   * its routes. If the group has a public IP, every {@code disassociate-address} command counts,
   * whichever address it names.
   */
  boolean isReleasedBy(ShellCommand call) {
    List<String> words = call.words();
    return (words.contains("delete-route") && routes.containsKey(routeDestination(call)))
        || (words.contains("disassociate-address") && !publicIps.isEmpty())
        || (words.stream().anyMatch(word -> word.matches("un" + ASSIGN_SUBCOMMAND))
            && hasPrivateIp(call.optionValue(ipAddressOptionName(call))));
  }

  private static String ipAddressOptionName(ShellCommand call) {
    if (call.program().equals("oci")) {
      return "--ip-address";
    }
    boolean ipv6 = call.words().stream().anyMatch(word -> word.endsWith("assign-ipv6-addresses"));
    return ipv6 ? "--ipv6-addresses" : "--private-ip-addresses";
  }

  private void addAssignedPrivateIps(ShellCommand call, Set<Directive> nodeConfigs) {
    String option = ipAddressOptionName(call);
    List<String> ips = call.optionValues(option);
    ips.stream()
        .flatMap(ip -> ImportedPrivateIps.parse(ip).stream())
        .forEach(ip -> {
          privateIps.putIfAbsent(ip, "");
          moves.recordMove(ip, call, nodeConfigs, targetIdOf(call));
        });
    if (ips.isEmpty() || !ips.stream().allMatch(VrrpAddresses::isSupportedIpAddress)) {
      reportUnknownOptionValue(call, option);
    }
  }

  private void addElasticIp(ShellCommand call, Set<Directive> nodeConfigs) {
    Field allocation = readIdOrPlaceholder(call, "--allocation-id", "allocation", "eipalloc-");
    associations
        .computeIfAbsent(allocation.yaml(), _ -> new LinkedHashMap<>())
        .put(call, nodeConfigs);
    publicAddresses.add(call.optionValue("--public-ip"));
    publicIps.put(allocation.yaml(), List.of(Field.of("type", "elastic-ip"), allocation));
    moves.recordMove(allocation.yaml(), call, nodeConfigs, targetIdOf(call));
  }

  /**
   * Sets the {@code private-ip} of each Elastic IP from the scripts' {@code associate-address}
   * commands. Call this method after all addresses have been added.
   */
  void bindElasticIps(Map<String, Optional<Directive>> nodes) {
    associations.forEach((allocation, calls) ->
        resolvePrivateIpOfElasticIp(calls, nodes)
            .ifPresent(field ->
                publicIps.merge(
                    allocation,
                    List.of(field),
                    (existing, added) ->
                        Stream.concat(existing.stream(), added.stream()).toList())));
  }

  private Optional<Field> resolvePrivateIpOfElasticIp(
      Map<ShellCommand, Set<Directive>> calls, Map<String, Optional<Directive>> nodes) {
    List<String> requestedIps =
        calls.keySet().stream()
            .map(call -> call.optionValue(PRIVATE_IP_OPTION))
            .distinct()
            .toList();
    if (requestedIps.size() == 1 && hasPrivateIp(requestedIps.getFirst())) {
      return Optional.of(Field.of("private-ip", requestedIps.getFirst()));
    }
    if (requestedIps.stream().noneMatch(ip -> ip.matches(IP) && !nodeIps.contains(ip))) {
      calls.keySet().forEach(call -> reportFallbackToPrimaryIp(call, PRIVATE_IP_OPTION));
      return Optional.empty();
    }
    Map<String, String> privateIpByNode = new LinkedHashMap<>();
    nodes.forEach((node, nodeConfig) ->
        calls.forEach((call, nodeConfigs) -> {
          if (nodeConfig.filter(nodeConfigs::contains).isPresent()) {
            // Treat the node's private IP as unknown if its commands name different IPs, for
            // example because the script has a branch for each host.
            privateIpByNode.merge(
                node, call.optionValue(PRIVATE_IP_OPTION), (a, b) -> a.equals(b) ? a : "");
          }
        }));
    if (privateIpByNode.values().stream()
            .filter(ip -> ip.matches(IP) && !hasPrivateIp(ip))
            .distinct()
            .count()
        == nodes.size()) {
      return Optional.of(
          Field.of(
              "private-ip",
              privateIpByNode.entrySet().stream()
                  .map(ip -> Field.of(ip.getKey(), ip.getValue()))
                  .toList()));
    }
    ShellCommand call = calls.keySet().iterator().next();
    remarks
        .setFile(call.file())
        .reportLeftOut(
            call.line(),
            call.summary() + " " + PRIVATE_IP_OPTION,
            "it is not clear which private IP each node uses: set 'private-ip' by node, or the address goes to the primary one");
    return Optional.empty();
  }

  private void reportFallbackToPrimaryIp(ShellCommand call, String option) {
    remarks.setFile(call.file());
    String description = call.summary() + " " + option;
    String reason = "the address goes to the primary private IP of the owner's interface";
    if (!call.optionValue(option).isEmpty() && privateIps.isEmpty()) {
      remarks.reportChanged(call.line(), description, reason);
    } else if (!call.optionValue(option).isEmpty()) {
      remarks.reportLeftOut(
          call.line(), description, reason + ": set its 'private-ip' if it needs the shared one");
    }
  }

  private static String routeDestination(ShellCommand call) {
    return ImportedPrivateIps.normalize(
        call.optionValue("--destination-cidr-block")
            + call.optionValue("--destination-ipv6-cidr-block")
            + call.optionValue("--destination-prefix-list-id"));
  }

  private void addAwsRoute(ShellCommand call, Set<Directive> nodeConfigs) {
    String destination = routeDestination(call);
    if (!ImportedPrivateIps.isNetwork(destination) && !destination.matches("pl-" + ID)) {
      reportUnknownOptionValue(call, "--destination-cidr-block");
    } else if (targetIdOf(call).isEmpty()) {
      reportRouteTargetIsNotNode(call, destination);
    } else {
      addRoute(
          destination,
          readIdOrPlaceholder(call, "--route-table-id", "tables", "rtb-"),
          call,
          nodeConfigs,
          targetIdOf(call));
    }
  }

  /**
   * Adds the routes of an OCI {@code route-table update} command. The command lists all rules of
   * the table, so only the rules that may point to a private IP are imported.
   *
   * @return whether any rule was imported or reported
   */
  private boolean tryAddOciRoutes(ShellCommand call, Set<Directive> nodeConfigs) {
    boolean found = false;
    for (String rule : String.join("", call.optionValues("--route-rules")).split("}", -1)) {
      Matcher destination = OCI_DESTINATION.matcher(rule);
      Matcher entity = OCI_TARGET.matcher(rule);
      String target = entity.find() ? entity.group(1) : "";
      if (target.isEmpty() && !rule.contains("$")) {
        continue;
      }
      if (!target.matches("(?s)|ocid1\\.privateip\\..*|.*\\$.*")) {
        reportRouteTargetIsNotNode(
            call, destination.find() ? destination.group() : Quoting.truncate(target));
      } else if (destination.find()) {
        addRoute(
            destination.group(),
            readIdOrPlaceholder(call, "--rt-id", "tables", "ocid1.routetable."),
            call,
            nodeConfigs,
            target);
      } else {
        reportUnknownOptionValue(call, "--route-rules");
      }
      found = true;
    }
    return found;
  }

  private void addRoute(
      String destination,
      Field table,
      ShellCommand call,
      Set<Directive> nodeConfigs,
      String target) {
    routes.computeIfAbsent(destination, _ -> new TreeSet<>()).add(table.yaml());
    moves.recordMove(describeRoute(destination, table.yaml()), call, nodeConfigs, target);
  }

  private static String describeRoute(String destination, String table) {
    return "the route to " + destination + " in " + table;
  }

  private void reportRouteTargetIsNotNode(ShellCommand call, String destination) {
    remarks.reportLeftOut(
        call.line(),
        "the route to " + destination,
        "its target is not a node: a failover leaves this route as it is");
  }

  private Field readIdOrPlaceholder(
      ShellCommand call, String option, String fieldKey, String idPrefix) {
    String value = call.optionValue(option);
    if (value.startsWith(idPrefix) && value.matches(ID)) {
      return Field.of(fieldKey, value);
    }
    reportUnknownOptionValue(call, option);
    String address = call.optionValue("--public-ip");
    return Field.placeholder(
        fieldKey,
        idPrefix + "FILL-IN-" + (address.matches(IP) ? address : group + "-" + call.line()),
        "the value of " + option);
  }

  private void reportUnknownOptionValue(ShellCommand call, String option) {
    remarks.reportLeftOut(
        call.line(),
        call.summary() + " " + option,
        "its value is not written in the script: add it to the spec");
  }

  /**
   * Reports the addresses that the nodes handle inconsistently or that the cloud may be unable to
   * assign. Also drops the routes that several nodes point to the same fixed target. Call this
   * method after all addresses have been added.
   */
  void checkAndDropFixedRoutes(int nodeCount, NodeInterface nodeInterface) {
    moves.reportInconsistentMoves(remarks, nodeCount, nodeInterface);
    routes.forEach((destination, tables) ->
        tables.removeIf(table -> moves.hasFixedTarget(describeRoute(destination, table))));
    routes.values().removeIf(Set::isEmpty);
    Predicate<String> outside =
        ip -> ImportedPrivateIps.isOutsideNodeSubnet(ip, nodeIps, routes.keySet());
    ImportedPrivateIps.reportUnassignableAddresses(
        privateIpsToAssign(), devices, outside, nodeInterface, remarks);
  }

  private Map<String, String> privateIpsToAssign() {
    Map<String, String> assigned = new LinkedHashMap<>(privateIps);
    assigned.keySet().removeIf(ip -> hasHostRoute(ip) || publicAddresses.contains(ip));
    return assigned;
  }

  private boolean hasHostRoute(String ip) {
    return routes.keySet().stream().anyMatch(route -> ImportedPrivateIps.isHostRoute(route, ip));
  }

  private boolean isHostRouteOfPrivateIp(String destination) {
    return privateIps.keySet().stream()
        .anyMatch(ip -> ImportedPrivateIps.isHostRoute(destination, ip));
  }

  /**
   * Returns the spec fields of each address resource. The first field of each list is {@code type}.
   */
  List<List<Field>> toResourceFields() {
    List<List<Field>> resources = new ArrayList<>();
    privateIpsToAssign()
        .forEach((ip, prefix) ->
            resources.add(
                List.of(
                    Field.of("type", "private-ip"),
                    Field.of("address", ImportedPrivateIps.toYaml(ip)),
                    Field.of("prefix", prefix.isEmpty() ? "none" : prefix))));
    routes.forEach((destination, tables) ->
        resources.add(
            List.of(
                Field.of("type", "route"),
                Field.of("destination", Quoting.toYamlScalar(destination)),
                Field.of("tables", tables.toString()),
                Field.of("loopback", Boolean.toString(isHostRouteOfPrivateIp(destination))))));
    resources.addAll(publicIps.values());
    return resources;
  }
}
