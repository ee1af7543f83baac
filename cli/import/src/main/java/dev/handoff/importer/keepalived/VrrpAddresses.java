package dev.handoff.importer.keepalived;

import static dev.handoff.importer.keepalived.VrrpMoves.target;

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

/** The addresses of one group: its virtual addresses, and what its scripts move in the cloud. */
final class VrrpAddresses {
  private static final String IP = ImportedPrivateIps.IPV4.pattern();
  private static final String PRIVATE_IP = "--private-ip-address";
  private static final String ASSIGN = "assign-(private-ip|ipv6)(-addresses)?";
  private static final String ID = "[A-Za-z0-9.-]+";

  private static final Pattern OCI_DESTINATION = Pattern.compile(IP + "/[0-9]{1,2}");

  private static final Pattern OCI_TARGET =
      Pattern.compile("(?i)network-?entity-?id\\W*?([\\w$][^\"',\\\\]*)");

  private final String group;
  private final Remarks remarks;

  /** The prefix of each private address; empty if only the cloud assigns it. */
  private final Map<String, String> privateIps = new LinkedHashMap<>();

  private final Map<String, Set<String>> routes = new LinkedHashMap<>();
  private final Map<String, List<Field>> publicIps = new LinkedHashMap<>();

  /** The calls that take each Elastic IP, with the configurations of the nodes that make them. */
  private final Map<String, Map<ShellCommand, Set<Directive>>> associations = new LinkedHashMap<>();

  private final Set<String> publicAddresses = new HashSet<>();
  private final Map<String, Set<String>> devices = new HashMap<>();
  private final Set<String> sources = new HashSet<>();
  private final VrrpMoves moves = new VrrpMoves();
  private boolean oci;

  VrrpAddresses(String group, Remarks remarks) {
    this.group = group;
    this.remarks = remarks;
  }

  boolean usesOci() {
    return oci;
  }

  /** Returns whether the group has this address. A prefix is optional. */
  boolean has(String address) {
    return privateIps.containsKey(withoutPrefix(address));
  }

  private static boolean isAddress(String text) {
    return ImportedPrivateIps.parse(text).isPresent();
  }

  private static String withoutPrefix(String address) {
    String ip = address.split("/", 2)[0];
    return ImportedPrivateIps.parse(ip).orElse(ip);
  }

  /** Adds a line of an instance's {@code virtual_ipaddress}. */
  void add(Directive conf, Directive instance, Directive line) {
    sources.add(withoutPrefix(instance.peek("unicast_src_ip")));
    int dev = line.words().indexOf("dev");
    if (addLocal(line.word(0), dev < 0 ? instance.peek("interface") : line.word(dev + 1))) {
      moves.add(withoutPrefix(line.word(0)), line.file(), line.line(), Set.of(conf));
    } else {
      remarks.add(Kind.LEFT_OUT, line, line.word(0), ImportedPrivateIps.NO_ADDRESS);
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

  /** Adds the address of {@code ip address add}; returns false if no cloud can assign it. */
  boolean addLocal(ShellCommand call, Set<Directive> confs) {
    boolean valid = addLocal(call.value("add"), call.value("dev"));
    if (valid) {
      moves.add(withoutPrefix(call.value("add")), call, confs, "");
    }
    return valid;
  }

  private boolean addLocal(String address, String device) {
    String ip = withoutPrefix(address);
    int bits = ImportedPrivateIps.bits(ip);
    String prefix = address.contains("/") ? address.split("/", 2)[1] : Integer.toString(bits);
    boolean valid =
        isAddress(ip) && prefix.matches("[1-9][0-9]{0,2}") && Integer.parseInt(prefix) <= bits;
    if (valid) {
      privateIps.put(ip, prefix);
      devices.computeIfAbsent(ip, _ -> new TreeSet<>()).add(device);
    }
    return valid;
  }

  /** Adds what a call of {@code aws} or {@code oci} moves; returns false if it moves nothing. */
  boolean addCall(ShellCommand call, Set<Directive> confs) {
    List<String> words = call.words();
    oci |= call.program().equals("oci");
    if (words.contains("associate-address")) {
      elasticIp(call, confs);
    } else if (words.stream().anyMatch(word -> word.matches(ASSIGN))) {
      assign(call, confs);
    } else if (words.contains("replace-route") || words.contains("create-route")) {
      route(call, confs);
    } else if (words.containsAll(List.of("public-ip", "update"))) {
      Field id = id(call, "--public-ip-id", "id", "ocid1.publicip.");
      publicIps.put(id.yaml(), List.of(Field.of("type", "public-ip"), id));
      moves.add(id.yaml(), call, confs, target(call));
      bindsToPrimary(call, "--private-ip-id");
    } else {
      return words.containsAll(List.of("route-table", "update")) && ociRoutes(call, confs);
    }
    return true;
  }

  /** Returns whether a cloud call gives up one of the group's addresses. */
  boolean isReleasedBy(ShellCommand call) {
    List<String> words = call.words();
    return (words.contains("delete-route") && routes.containsKey(destination(call)))
        || (words.contains("disassociate-address") && !publicIps.isEmpty())
        || (words.stream().anyMatch(word -> word.matches("un" + ASSIGN))
            && has(call.value(addressOption(call))));
  }

  private static String addressOption(ShellCommand call) {
    if (call.program().equals("oci")) {
      return "--ip-address";
    }
    boolean ipv6 = call.words().stream().anyMatch(word -> word.endsWith("assign-ipv6-addresses"));
    return ipv6 ? "--ipv6-addresses" : "--private-ip-addresses";
  }

  private void assign(ShellCommand call, Set<Directive> confs) {
    String option = addressOption(call);
    List<String> ips = call.values(option);
    ips.stream()
        .flatMap(ip -> ImportedPrivateIps.parse(ip).stream())
        .forEach(ip -> {
          privateIps.putIfAbsent(ip, "");
          moves.add(ip, call, confs, target(call));
        });
    if (ips.isEmpty() || !ips.stream().allMatch(VrrpAddresses::isAddress)) {
      unknown(call, option);
    }
  }

  private void elasticIp(ShellCommand call, Set<Directive> confs) {
    Field allocation = id(call, "--allocation-id", "allocation", "eipalloc-");
    associations.computeIfAbsent(allocation.yaml(), _ -> new LinkedHashMap<>()).put(call, confs);
    publicAddresses.add(call.value("--public-ip"));
    publicIps.put(allocation.yaml(), List.of(Field.of("type", "elastic-ip"), allocation));
    moves.add(allocation.yaml(), call, confs, target(call));
  }

  /** Gives each Elastic IP the private IP that its calls name, once all addresses are added. */
  void bindElasticIps(Map<String, Optional<Directive>> nodes) {
    associations.forEach((allocation, calls) ->
        privateIp(calls, nodes)
            .ifPresent(field ->
                publicIps.merge(
                    allocation,
                    List.of(field),
                    (known, added) -> Stream.concat(known.stream(), added.stream()).toList())));
  }

  private Optional<Field> privateIp(
      Map<ShellCommand, Set<Directive>> calls, Map<String, Optional<Directive>> nodes) {
    List<String> named =
        calls.keySet().stream().map(call -> call.value(PRIVATE_IP)).distinct().toList();
    if (named.size() == 1 && has(named.getFirst())) {
      return Optional.of(Field.of("private-ip", named.getFirst()));
    }
    if (named.stream().noneMatch(ip -> ip.matches(IP) && !sources.contains(ip))) {
      calls.keySet().forEach(call -> bindsToPrimary(call, PRIVATE_IP));
      return Optional.empty();
    }
    Map<String, String> own = new LinkedHashMap<>();
    nodes.forEach((node, conf) ->
        calls.forEach((call, confs) -> {
          if (conf.filter(confs::contains).isPresent()) {
            // A node that names two IPs, as a script with a branch for each host does, has none.
            own.merge(node, call.value(PRIVATE_IP), (a, b) -> a.equals(b) ? a : "");
          }
        }));
    if (own.values().stream().filter(ip -> ip.matches(IP) && !has(ip)).distinct().count()
        == nodes.size()) {
      return Optional.of(
          Field.of(
              "private-ip",
              own.entrySet().stream().map(ip -> Field.of(ip.getKey(), ip.getValue())).toList()));
    }
    ShellCommand call = calls.keySet().iterator().next();
    remarks
        .in(call.file())
        .leftOut(
            call.line(),
            call.summary() + " " + PRIVATE_IP,
            "it is not clear which private IP each node uses: set 'private-ip' by node, or the address goes to the primary one");
    return Optional.empty();
  }

  private void bindsToPrimary(ShellCommand call, String option) {
    remarks.in(call.file());
    String what = call.summary() + " " + option;
    String why = "the address goes to the primary private IP of the owner's interface";
    if (!call.value(option).isEmpty() && privateIps.isEmpty()) {
      remarks.changed(call.line(), what, why);
    } else if (!call.value(option).isEmpty()) {
      remarks.leftOut(call.line(), what, why + ": set its 'private-ip' if it needs the shared one");
    }
  }

  private static String destination(ShellCommand call) {
    return call.value("--destination-cidr-block")
        + call.value("--destination-ipv6-cidr-block")
        + call.value("--destination-prefix-list-id");
  }

  private void route(ShellCommand call, Set<Directive> confs) {
    String destination = destination(call);
    if (!destination.matches(IP + "/[0-9]{1,2}|[0-9a-f:]+:[0-9a-f]*/[0-9]{1,3}|pl-" + ID)) {
      unknown(call, "--destination-cidr-block");
    } else if (target(call).isEmpty()) {
      notToANode(call, destination);
    } else {
      addRoute(
          destination, id(call, "--route-table-id", "tables", "rtb-"), call, confs, target(call));
    }
  }

  /** The call replaces all rules of a table. Only those that point to a private IP move. */
  private boolean ociRoutes(ShellCommand call, Set<Directive> confs) {
    boolean found = false;
    for (String rule : String.join("", call.values("--route-rules")).split("}", -1)) {
      Matcher destination = OCI_DESTINATION.matcher(rule);
      Matcher entity = OCI_TARGET.matcher(rule);
      String target = entity.find() ? entity.group(1) : "";
      if (target.isEmpty() && !rule.contains("$")) {
        continue;
      }
      if (!target.matches("(?s)|ocid1\\.privateip\\..*|.*\\$.*")) {
        notToANode(call, destination.find() ? destination.group() : Quoting.shortened(target));
      } else if (destination.find()) {
        addRoute(
            destination.group(),
            id(call, "--rt-id", "tables", "ocid1.routetable."),
            call,
            confs,
            target);
      } else {
        unknown(call, "--route-rules");
      }
      found = true;
    }
    return found;
  }

  private void addRoute(
      String destination, Field table, ShellCommand call, Set<Directive> confs, String target) {
    routes.computeIfAbsent(destination, _ -> new TreeSet<>()).add(table.yaml());
    moves.add(routeName(destination, table.yaml()), call, confs, target);
  }

  private static String routeName(String destination, String table) {
    return "the route to " + destination + " in " + table;
  }

  private void notToANode(ShellCommand call, String destination) {
    remarks.leftOut(
        call.line(),
        "the route to " + destination,
        "its target is not a node: a failover leaves this route as it is");
  }

  private Field id(ShellCommand call, String option, String key, String prefix) {
    String value = call.value(option);
    if (value.startsWith(prefix) && value.matches(ID)) {
      return Field.of(key, value);
    }
    unknown(call, option);
    String address = call.value("--public-ip");
    return Field.toFillIn(
        key,
        prefix + "FILL-IN-" + (address.matches(IP) ? address : group + "-" + call.line()),
        "the value of " + option);
  }

  private void unknown(ShellCommand call, String option) {
    remarks.leftOut(
        call.line(),
        call.summary() + " " + option,
        "its value is not written in the script: add it to the spec");
  }

  /** Compares the nodes, once all addresses are added. Drops routes that lead to none of them. */
  void compare(int nodes, NodeInterface shared) {
    moves.report(remarks, nodes, shared);
    routes.forEach((destination, tables) ->
        tables.removeIf(table -> moves.hasFixedTarget(routeName(destination, table))));
    routes.values().removeIf(Set::isEmpty);
    Predicate<String> outside = ip -> ImportedPrivateIps.isOutside(ip, sources, routes.keySet());
    ImportedPrivateIps.report(assigned(), devices, outside, shared, remarks);
  }

  private Map<String, String> assigned() {
    Map<String, String> assigned = new LinkedHashMap<>(privateIps);
    assigned
        .keySet()
        .removeIf(ip -> routes.containsKey(ip + "/32") || publicAddresses.contains(ip));
    return assigned;
  }

  /** Returns the fields of each address, its type first. */
  List<List<Field>> resources() {
    List<List<Field>> resources = new ArrayList<>();
    assigned()
        .forEach((ip, prefix) ->
            resources.add(
                Stream.of(
                        Field.of("type", "private-ip"),
                        Field.of("address", ImportedPrivateIps.yaml(ip)),
                        Field.of("prefix", prefix))
                    .filter(field -> !field.yaml().isEmpty())
                    .toList()));
    routes.forEach((destination, tables) ->
        resources.add(
            List.of(
                Field.of("type", "route"),
                Field.of("destination", Quoting.yaml(destination)),
                Field.of("tables", tables.toString()),
                Field.of(
                    "loopback",
                    Boolean.toString(destination.endsWith("/32") && has(destination))))));
    resources.addAll(publicIps.values());
    return resources;
  }
}
