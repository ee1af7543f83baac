package dev.handoff.commands.init;

import dev.handoff.config.Formats;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.text.PlainText;
import dev.handoff.importer.draft.KnownServer;
import dev.handoff.importer.draft.LinkDraft;
import dev.handoff.ui.CloudName;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds a spec with one group from options and answers. */
record NewSpec(CloudName cloud, InitOptions options, Prompter prompter, IdLookup lookup) {

  static final String ADDRESS = "address";
  private static final String NONE = "none";
  private static final String NO_ROUTE =
      "--route-table applies only to --route, and to --address route or nat-gateway";
  private static final String OUTSIDE =
"""
# The other nodes test this port as clients. Failures count after the first success.
outside-check: {tcp: PORT}
""";
  private static final String SOURCE =
      "\n# The other end of the tunnel expects the gateway's packets to come from this IP.\nsource: true";

  private static final String SOURCE_ON_AWS =
      "The address has 'source: true', so the owner sends from it. In a public subnet, bind an Elastic IP to that private IP, or the owner's programs cannot reach the internet.";
  private static final String UDP_REPLIES =
      "A UDP server that listens on all addresses may reply from the node's own IP, and clients reject such replies. Bind it to the floating IP, or give the address 'source: true' in cluster.yaml.";
  private static final String RUNS_A_CONTAINER =
      " runs a container, give it an 'http' monitor in cluster.yaml. Docker and Podman hold a published port open even when nothing answers behind it, so a 'tcp' check would pass.";

  private static final String FIREWALL =
      "If the nodes run a host firewall, allow UDP port "
          + LinkSpec.DEFAULT.port()
          + " between them.";

  Draft draft() throws InvalidInputException, IOException {
    String preset = nameOfDirectory();
    String cluster =
        prompter.get(
            "--cluster",
            options.cluster,
            "What is the name of the cluster? [" + preset + "]",
            text -> text.isEmpty() ? preset : Prompter.require(text, Formats.CLUSTER_NAME));
    String nodes = nodes();
    long count = nodes.lines().skip(1).filter(line -> !line.startsWith("   ")).count();
    LinkDraft link = LinkDraft.forNodes(count);
    String kind = kind();
    boolean nat = kind.equals(NatGateway.KIND);
    if (nat && (count != 2 || !options.services.isEmpty() || !options.port.isEmpty())) {
      throw new InvalidInputException("a nat-gateway has two nodes, and no --service or --port");
    }
    Moving address = address(nat ? publicKind() : kind);
    List<String> units = nat ? List.of() : units();
    boolean tunnel = units.stream().anyMatch(Tunnel::isUnit);
    if (!tunnel && !(options.tunnelChecks.isEmpty() && options.tunnelClient.isEmpty())) {
      throw new InvalidInputException(
          (options.tunnelChecks.isEmpty() ? "--tunnel-client" : "--tunnel-check")
              + " needs a --service such as wg-quick@wg0 or strongswan");
    }
    if (Database.among(units).isEmpty() && !options.electedBy.isEmpty()) {
      throw new InvalidInputException(
          "--elected-by needs a --service of Redis, Valkey, PostgreSQL, MariaDB or MySQL");
    }
    String routes = kind.equals(publicKind()) ? routes(tunnel) : "";
    Services services =
        nat
            ? new Services(
                NatGateway.resources(lookup.routeTables("default", options.routeTables)),
                "",
                "",
                List.of())
            : services(units, kind.equals("route") || !routes.isEmpty());
    // Without a private IP, only the link shows the nodes each other's address.
    boolean checked = !services.port().isEmpty() && (link.isEnabled() || kind.equals("private-ip"));
    String text =
        """
        # Check changes with 'handoff validate cluster.yaml'.
        cluster: %1$s
        %5$s
        %2$s
        groups:
          # The resources of a group run on one node and start in this order.
          %1$s:
        %6$s    resources:
              address:
        %3$s%4$s\
        """
            .formatted(
                Draft.scalar(cluster),
                nodes,
                (address.yaml() + (tunnel && address.hasPrivateIp() ? SOURCE : "")).indent(8),
                (routes + services.yaml()).indent(6)
                    + (checked ? OUTSIDE.replace("PORT", services.port()).indent(4) : ""),
                link.yaml(),
                services.follows().indent(4));
    List<String> notes = new ArrayList<>(link.isEnabled() ? List.of(FIREWALL) : List.of());
    if (address.hasPrivateIp() && tunnel && cloud == CloudName.aws) {
      notes.add(SOURCE_ON_AWS);
    }
    if (address.hasPrivateIp() && !tunnel && options.port.endsWith("/udp")) {
      notes.add(UDP_REPLIES);
    }
    if (address.hasPrivateIp()) {
      units.stream()
          .filter(unit -> KnownServer.of(unit).runsEverywhere())
          .map(NewSpec::describeBind)
          .forEach(notes::add);
    }
    notes.addAll(services.notes());
    return Draft.of(text, notes, true);
  }

  private static String describeBind(String unit) {
    return "%s also runs on the backup. If it binds to the floating IP, it cannot start there, and the cluster cannot fail over. In that case, %s. Or run it only on the owner: remove 'runs' and 'migration-threshold' from cluster.yaml, and allow a 'stop-timeout' of at least %s."
        .formatted(
            unit,
            KnownServer.of(unit).describeBindRemedy(),
            KnownServer.MIN_EXCLUSIVE_STOP_TIMEOUT);
  }

  private String nameOfDirectory() {
    Path directory = options.output.toAbsolutePath().normalize().getFileName();
    String name = directory == null ? "" : directory.toString();
    boolean taken =
        name.equals(ADDRESS)
            || KnownServer.of(name) != KnownServer.OTHER
            || options.services.contains(name);
    return Formats.CLUSTER_NAME.matches(name) && !taken ? name : "web";
  }

  private String nodes() throws InvalidInputException, IOException {
    String request = "Which instances are the nodes? Separate their names with commas.";
    String pools = PlainText.line(String.join(", ", lookup.poolChoices()), 500);
    String offer =
        pools.isEmpty()
            ? ""
            : "\nOr name an Auto Scaling group, whose instances then become nodes by themselves: "
                + pools;
    String or = pools.isEmpty() ? "" : ", or one of these Auto Scaling groups: " + pools;
    Map<String, String> wanted =
        prompter.get(
            "--node",
            String.join(",", options.nodes),
            request + lookup.instanceChoices() + offer,
            text -> {
              if (lookup.poolChoices().contains(text)) {
                return Map.of(text, "");
              }
              Prompter.require(
                  text, text.contains(","), "at least two nodes, such as lb1,lb2" + or);
              return NodeArguments.parse(List.of(text.split(",", -1)));
            });
    if (wanted.size() == 1) {
      String group = wanted.keySet().iterator().next();
      lookup.pool(group);
      return "pools:\n  main:\n    auto-scaling-group: " + Draft.scalar(group) + "\n";
    }
    StringBuilder yaml = new StringBuilder();
    for (var entry : wanted.entrySet()) {
      NodeSpec node = lookup.node(entry.getKey(), entry.getValue());
      yaml.append(
          "%s:\n  instance: %s\n  interface: %s\n"
              .formatted(Draft.scalar(node.name()), node.instance(), node.networkInterface()));
    }
    return "nodes:\n" + yaml.toString().indent(2);
  }

  private String publicKind() {
    return cloud == CloudName.aws ? "elastic-ip" : "public-ip";
  }

  private String kind() throws InvalidInputException, IOException {
    List<String> kinds = List.of(publicKind(), "private-ip", "route", NatGateway.KIND);
    String request =
        """
        Which kind of address should move?
          %-11s  for clients on the internet, and for VPN gateways
          private-ip   for internal clients, if all nodes are in one subnet
          route        for internal clients across subnets
          nat-gateway  a public address and the default route; connections survive a failover (AWS)\
        """
            .formatted(kinds.getFirst());
    String kind =
        prompter.get(
            "--address",
            options.address,
            request,
            text ->
                Prompter.require(
                    text,
                    kinds.contains(text),
                    String.join(", ", kinds) + " on " + cloud.describe()));
    if (cloud == CloudName.oci && kind.equals(NatGateway.KIND)) {
      throw new InvalidInputException(
          "a nat-gateway is available only on AWS; nothing was written\n"
              + "On Oracle Cloud, use Oracle's NAT gateway, or move the route to your own gateways"
              + " with --address route.");
    }
    if (!kind.equals(publicKind()) && !options.routes.isEmpty()) {
      throw new InvalidInputException("--route applies only to --address " + publicKind());
    }
    if (kind.equals("private-ip") && !options.routeTables.isEmpty()) {
      throw new InvalidInputException(NO_ROUTE);
    }
    return kind;
  }

  /**
   * The address of the group.
   *
   * @param hasPrivateIp whether a private IP moves, by itself or with the public IP that it carries
   */
  private record Moving(String yaml, boolean hasPrivateIp) {}

  private Moving address(String kind) throws InvalidInputException, IOException {
    if (kind.equals("public-ip")) {
      return reservedIp();
    }
    String fields =
        switch (kind) {
          case "elastic-ip" -> "allocation: " + lookup.publicIp(ADDRESS, options.ip);
          case "private-ip" ->
              prompter.get(
                  "--ip",
                  options.ip,
                  "Which private IP should move?",
                  text -> privateIp("address", text));
          default -> route();
        };
    return new Moving("type: " + kind + "\n" + fields, kind.equals("private-ip"));
  }

  /** On a private IP of its own, the address leaves each node the public IP that its beats use. */
  private Moving reservedIp() throws InvalidInputException, IOException {
    String id = lookup.publicIp(ADDRESS, options.ip);
    String carrier =
        options.privateIp.isEmpty() ? lookup.carrier(id).orElse("") : options.privateIp;
    String yaml = "type: public-ip\nid: " + id;
    String note = "\n# Its traffic arrives for this secondary IP, which moves with it.\n";
    return carrier.isEmpty()
        ? new Moving(yaml, false)
        : new Moving(yaml + note + privateIp("private-ip", carrier), true);
  }

  private String privateIp(String key, String text) throws InvalidInputException {
    Prompter.require(
        text,
        text.matches("\\d+(\\.\\d+){3}(/\\d\\d?)?"),
        "an IP such as 10.0.0.50 or 10.0.0.50/24");
    String[] parts = text.split("/", -1);
    int prefix = parts.length == 2 ? Integer.parseInt(parts[1]) : lookup.prefix(parts[0]);
    return key + ": " + parts[0] + "\nprefix: " + prefix;
  }

  private String route() throws InvalidInputException, IOException {
    String destination =
        prompter.get(
            "--ip",
            options.ip,
            "What is the destination of the route? Give an IP outside your network, or a block.",
            NewSpec::destination);
    return "destination: %s\ntables: [%s]\n%s"
        .formatted(
            Draft.scalar(destination),
            String.join(", ", lookup.routeTables(ADDRESS, options.routeTables)),
            destination.endsWith(singleHost(destination))
                ? "loopback: true  # The nodes serve this IP themselves."
                : "");
  }

  /** Returns the resources of the routes that move with a public address; empty: there are none. */
  private String routes(boolean tunnel) throws InvalidInputException, IOException {
    List<String> destinations =
        !tunnel && options.routes.isEmpty()
            ? List.of()
            : prompter.get(
                "--route",
                String.join(",", options.routes),
                "Which networks lie behind the tunnel? Their routes move too. For example 192.168.50.0/24. [none]",
                NewSpec::destinations);
    if (destinations.isEmpty()) {
      if (!options.routeTables.isEmpty()) {
        throw new InvalidInputException(NO_ROUTE);
      }
      return "";
    }
    String tables = String.join(", ", lookup.routeTables("route", options.routeTables));
    StringBuilder yaml = new StringBuilder();
    for (int i = 0; i < destinations.size(); i++) {
      yaml.append(
          "route%s:\n  type: route\n  destination: %s\n  tables: [%s]\n"
              .formatted(i == 0 ? "" : "-" + (i + 1), Draft.scalar(destinations.get(i)), tables));
    }
    return yaml.toString();
  }

  private static List<String> destinations(String text) throws InvalidInputException {
    List<String> all = new ArrayList<>();
    for (String word : Prompter.words(text.equals(NONE) ? "" : text)) {
      all.add(destination(word));
    }
    return all;
  }

  private static String destination(String text) throws InvalidInputException {
    Prompter.require(
        text,
        text.matches("pl-\\w+|[\\p{XDigit}.:]+(/\\d+)?"),
        "192.168.100.1, 0.0.0.0/0 or similar");
    return text.contains("/") || text.startsWith("pl-") ? text : text + singleHost(text);
  }

  private static String singleHost(String ip) {
    return ip.contains(":") ? "/128" : "/32";
  }

  /**
   * The services of the group.
   *
   * @param follows the key of a group whose address follows a primary; otherwise empty
   * @param port on which clients reach them; empty: not known
   * @param notes what the user should check
   */
  private record Services(String yaml, String follows, String port, List<String> notes) {}

  private List<String> units() throws InvalidInputException, IOException {
    List<String> units =
        prompter.get(
            "--service",
            String.join(",", options.services),
            "Which systemd units serve the address? For example haproxy, or none.",
            NewSpec::units);
    if (units.isEmpty() && !options.port.isEmpty()) {
      throw new InvalidInputException("--port needs a --service");
    }
    return units;
  }

  private Services services(List<String> units, boolean routed)
      throws InvalidInputException, IOException {
    Optional<Database> database = Database.among(units);
    Optional<Database.Election> election =
        database.isEmpty()
            ? Optional.empty()
            : database.get().election(units, options.electedBy, prompter);
    List<String> others =
        units.stream()
            .filter(unit -> election.isEmpty() || !database.orElseThrow().includes(unit))
            .toList();
    StringBuilder yaml = new StringBuilder();
    String port = others.isEmpty() ? tcpPort(options.port, false).replace(NONE, "") : "";
    List<String> notes = new ArrayList<>(election.map(Database.Election::note).stream().toList());
    for (String unit : others) {
      String name = unit.replaceFirst("\\.service$", "").replaceAll("[^\\w-]", "-");
      KnownServer server = KnownServer.of(unit);
      String answer = unit.equals(others.getLast()) ? port(unit, server) : "";
      port = answer.equals(NONE) ? "" : answer;
      String checked = answer.isEmpty() ? server.usualPort() : port;
      if (answer.isEmpty() && !checked.isEmpty()) {
        notes.add(
            "%s is checked on port %s of 127.0.0.1. If it does not listen there, correct its 'monitor' in cluster.yaml."
                .formatted(unit, checked));
      }
      String keys = server.yaml(checked) + database.map(d -> d.timeoutsOf(unit)).orElse("");
      if (Tunnel.isUnit(unit)) {
        Tunnel tunnel = Tunnel.ask(unit, routed, options, prompter);
        keys = tunnel.yaml();
        notes.addAll(tunnel.notes());
      } else if (server.isOnlyConnectedTo() && database.filter(d -> d.includes(unit)).isEmpty()) {
        // A unit's name does not show whether it runs a container: a quadlet can have any name.
        notes.add("If " + unit + RUNS_A_CONTAINER);
      }
      yaml.append(
              "%s:\n  type: systemd\n  unit: %s\n"
                  .formatted(Draft.scalar(name), Draft.scalar(unit)))
          .append(keys.indent(2));
    }
    return new Services(
        yaml.toString(), election.map(Database.Election::yaml).orElse(""), port, notes);
  }

  /** Returns a TCP port, {@link #NONE}, or an empty text for no answer. */
  private String port(String unit, KnownServer server) throws InvalidInputException, IOException {
    if (Tunnel.isUnit(unit)) {
      return tcpPort(options.port, true);
    }
    String request =
        server.needsPort()
            ? "On which TCP port of 127.0.0.1 does %s listen? With none, Handoff checks only that the unit is active. [%s]"
                .formatted(unit, server.usualPort().isEmpty() ? NONE : server.usualPort())
            : "On which TCP port do clients reach %s? The other nodes then check it as a client would. [none]"
                .formatted(unit);
    return prompter.get("--port", options.port, request, text -> tcpPort(text, false));
  }

  /** Returns the number of a TCP port, {@link #NONE} for any other, or empty for no answer. */
  private static String tcpPort(String text, boolean usuallyUdp) throws InvalidInputException {
    if (text.isEmpty() || text.equals(NONE)) {
      return text;
    }
    String number = text.replaceFirst("/(tcp|udp)$", "");
    Prompter.require(
        text,
        number.matches("[1-9]\\d{0,4}") && Integer.parseInt(number) <= 65_535,
        "a port from 1 to 65535, perhaps with /udp, or none");
    return text.endsWith("/udp") || (usuallyUdp && !text.endsWith("/tcp")) ? NONE : number;
  }

  private static List<String> units(String text) throws InvalidInputException {
    List<String> units =
        Prompter.require(text, Formats.ANY).equals(NONE) ? List.of() : Prompter.words(text);
    for (String unit : units) {
      Prompter.require(unit, Formats.UNIT);
    }
    return units;
  }
}
