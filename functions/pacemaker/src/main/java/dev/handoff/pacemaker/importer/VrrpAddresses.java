package dev.handoff.pacemaker.importer;

import dev.handoff.pacemaker.importer.Remark.Kind;
import dev.handoff.pacemaker.keepalived.Directive;
import dev.handoff.pacemaker.keepalived.ShellCommand;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The addresses of one group: its virtual addresses, and what its scripts move in the cloud. */
final class VrrpAddresses {
  private static final String IP = Addresses.IPV4.pattern();
  private static final String ID = "[A-Za-z0-9.-]+";

  private static final Pattern OCI_DESTINATION = Pattern.compile(IP + "/[0-9]{1,2}");

  private final String group;
  private final Remarks remarks;

  /** The prefix of each private address; empty if only the cloud assigns it. */
  private final Map<String, String> privateIps = new LinkedHashMap<>();

  private final Map<String, Set<String>> routes = new LinkedHashMap<>();
  private final Map<String, List<Field>> publicIps = new LinkedHashMap<>();
  private final Set<String> publicAddresses = new HashSet<>();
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
    return privateIps.containsKey(address.split("/", 2)[0]);
  }

  /** Adds a line of {@code virtual_ipaddress}. */
  void add(Directive line) {
    if (!addLocal(line.word(0))) {
      remarks.add(Kind.LEFT_OUT, line, line.word(0), "a private-ip is an IPv4 address");
    } else if (line.words().size() > 1) {
      remarks.add(
          Kind.CHANGED,
          line,
          String.join(" ", line.words()),
          "only address and prefix are kept; the beacon finds the interface");
    }
  }

  /** Adds an address on the owner's interface; returns false if it is not IPv4. */
  boolean addLocal(String address) {
    boolean valid = address.matches(IP + "(/([1-9]|[12][0-9]|3[0-2]))?");
    if (valid) {
      String[] parts = (address + "/32").split("/", -1);
      privateIps.put(parts[0], parts[1]);
    }
    return valid;
  }

  /** Adds what a call of {@code aws} or {@code oci} moves; returns false if it moves nothing. */
  boolean addCall(ShellCommand call) {
    List<String> words = call.words();
    oci |= call.program().equals("oci");
    if (words.contains("associate-address")) {
      elasticIp(call);
    } else if (words.contains("assign-private-ip-addresses")
        || words.contains("assign-private-ip")) {
      assigned(call);
    } else if (words.contains("replace-route") || words.contains("create-route")) {
      route(call);
    } else if (words.containsAll(List.of("public-ip", "update"))) {
      Field id = id(call, "--public-ip-id", "id", "ocid1.publicip.");
      publicIps.put(id.yaml(), List.of(Field.of("type", "public-ip"), id));
      bindsToPrimary(call, "--private-ip-id");
    } else {
      return words.containsAll(List.of("route-table", "update")) && ociRoutes(call);
    }
    return true;
  }

  private void assigned(ShellCommand call) {
    String option = call.program().equals("oci") ? "--ip-address" : "--private-ip-addresses";
    List<String> ips = call.values(option);
    ips.stream().filter(ip -> ip.matches(IP)).forEach(ip -> privateIps.putIfAbsent(ip, ""));
    if (ips.isEmpty() || !ips.stream().allMatch(ip -> ip.matches(IP))) {
      unknown(call, option);
    }
  }

  private void elasticIp(ShellCommand call) {
    Field allocation = id(call, "--allocation-id", "allocation", "eipalloc-");
    List<Field> fields = new ArrayList<>(List.of(Field.of("type", "elastic-ip"), allocation));
    String target = call.value("--private-ip-address");
    if (has(target)) {
      fields.add(Field.of("private-ip", target));
    } else {
      bindsToPrimary(call, "--private-ip-address");
    }
    publicAddresses.add(call.value("--public-ip"));
    publicIps.put(allocation.yaml(), fields);
  }

  private void bindsToPrimary(ShellCommand call, String option) {
    if (!call.value(option).isEmpty()) {
      remarks.changed(
          call.line(),
          call.summary() + " " + option,
          "the address goes to the primary private IP of the owner's interface");
    }
  }

  private void route(ShellCommand call) {
    String destination =
        call.value("--destination-cidr-block")
            + call.value("--destination-ipv6-cidr-block")
            + call.value("--destination-prefix-list-id");
    if (destination.matches(IP + "/[0-9]{1,2}|[0-9a-f:]+:[0-9a-f]*/[0-9]{1,3}|pl-" + ID)) {
      routes
          .computeIfAbsent(destination, _ -> new TreeSet<>())
          .add(id(call, "--route-table-id", "tables", "rtb-").yaml());
    } else {
      unknown(call, "--destination-cidr-block");
    }
  }

  /** The call replaces all rules of a table. Only those that point to a private IP move. */
  private boolean ociRoutes(ShellCommand call) {
    boolean found = false;
    for (String rule : String.join("", call.values("--route-rules")).split("}", -1)) {
      Matcher destination = OCI_DESTINATION.matcher(rule);
      if (!rule.contains("ocid1.privateip.") && !rule.contains("$")) {
        continue;
      }
      if (destination.find()) {
        routes
            .computeIfAbsent(destination.group(), _ -> new TreeSet<>())
            .add(id(call, "--rt-id", "tables", "ocid1.routetable.").yaml());
      } else {
        unknown(call, "--route-rules");
      }
      found = true;
    }
    return found;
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

  /** Returns the fields of each address, its type first. */
  List<List<Field>> resources() {
    List<List<Field>> resources = new ArrayList<>();
    privateIps.forEach((ip, prefix) -> {
      if (!routes.containsKey(ip + "/32") && !publicAddresses.contains(ip)) {
        if (!ip.matches("(10|100|172\\.(1[6-9]|2[0-9]|3[01])|192\\.168)\\..*")) {
          remarks.leftOut(
              0,
              ip,
              "it looks like a public address: unless it is in the nodes' subnet, use an elastic-ip"
                  + " or a public-ip");
        }
        resources.add(
            Stream.of(
                    Field.of("type", "private-ip"),
                    Field.of("address", ip),
                    Field.of("prefix", prefix))
                .filter(field -> !field.yaml().isEmpty())
                .toList());
      }
    });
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
