package dev.handoff.commands.init;

import dev.handoff.config.Formats;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.text.PlainText;
import dev.handoff.importer.draft.ImportedProtection;
import dev.handoff.importer.draft.KnownServer;
import dev.handoff.importer.draft.LinkDraft;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.ui.CloudName;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds a spec with one group from the command-line options and the user's answers to prompts. */
record NewSpec(CloudName cloud, InitOptions options, Prompter prompter, IdLookup lookup) {

  static final String ADDRESS_RESOURCE_NAME = "address";
  private static final String GROUPS_KEY = "\ngroups:\n";
  private static final String NONE = "none";
  private static final String UNUSED_ROUTE_TABLE_ERROR =
      "--route-table applies only to --route, and to --address route or nat-gateway";
  private static final String OUTSIDE_CHECK_YAML =
"""
# The other nodes test this port as clients. Once that has worked, a failure moves the group.
outside-check: {tcp: PORT}
""";
  private static final String SOURCE_YAML =
      "\n# The other end of the tunnel expects the gateway's packets to come from this IP.\nsource: true";

  private static final String SOURCE_ON_AWS_NOTE =
      "The address has 'source: true', so the owner sends from it. In a public subnet, bind an Elastic IP to that private IP, or the owner's programs cannot reach the internet.";
  private static final String UDP_REPLIES_NOTE =
      "A UDP server that listens on all addresses may reply from the node's own IP, and clients reject such replies. Bind it to the floating IP, or give the address 'source: true' in cluster.yaml.";
  private static final String CONTAINER_NOTE_SUFFIX =
      " runs a container, give it an 'http' monitor in cluster.yaml. Docker and Podman hold a published port open even when nothing answers behind it, so a 'tcp' check would pass.";

  private static final String FIREWALL_NOTE =
      "If the nodes run a host firewall, allow UDP port "
          + LinkSpec.DEFAULT.port()
          + " between them.";

  Draft createDraft(String schemaComment) throws InvalidInputException, IOException {
    String defaultName = defaultClusterName();
    String cluster =
        prompter.getOrAsk(
            "--cluster",
            options.cluster,
            "What is the name of the cluster? [" + defaultName + "]",
            text ->
                text.isEmpty() ? defaultName : Prompter.requireValid(text, Formats.CLUSTER_NAME));
    String nodes = buildNodesYaml();
    long nodeCount = nodes.lines().skip(1).filter(line -> !line.startsWith("   ")).count();
    LinkDraft link = LinkDraft.forNodes(nodeCount);
    String kind = askForAddressKind();
    boolean nat = kind.equals(NatGateway.KIND);
    if (nat && (nodeCount != 2 || !options.services.isEmpty() || !options.port.isEmpty())) {
      throw new InvalidInputException("a nat-gateway has two nodes, and no --service or --port");
    }
    AddressDraft address = buildAddressDraft(nat ? publicAddressKind() : kind);
    List<String> units = nat ? List.of() : askForSystemdUnits();
    boolean hasTunnel = units.stream().anyMatch(Tunnel::isVpnUnit);
    if (!hasTunnel && !(options.tunnelChecks.isEmpty() && options.tunnelClient.isEmpty())) {
      throw new InvalidInputException(
          (options.tunnelChecks.isEmpty() ? "--tunnel-client" : "--tunnel-check")
              + " needs a --service such as wg-quick@wg0 or strongswan");
    }
    if (Database.findByUnits(units).isEmpty() && !options.electedBy.isEmpty()) {
      throw new InvalidInputException(
          "--elected-by needs a --service of Redis, Valkey, PostgreSQL, MariaDB or MySQL");
    }
    String routes = kind.equals(publicAddressKind()) ? buildExtraRoutesYaml(hasTunnel) : "";
    ServicesDraft services =
        nat
            ? new ServicesDraft(
                NatGateway.resourcesYaml(
                    lookup.resolveRouteTableIds("default", options.routeTables)),
                "",
                "",
                List.of())
            : buildServicesDraft(units, kind.equals("route") || !routes.isEmpty());
    // Add an outside check only if the other nodes know which address to test. Unless the group has
    // a floating private IP, they learn the owner's address only through the peer link.
    boolean addsOutsideCheck =
        !services.port().isEmpty() && (link.isEnabled() || kind.equals("private-ip"));
    String text =
        """
        %7$s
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
                Quoting.toYamlScalar(cluster),
                nodes,
                (address.yaml() + (hasTunnel && address.hasPrivateIp() ? SOURCE_YAML : ""))
                    .indent(8),
                (routes + services.yaml()).indent(6)
                    + (addsOutsideCheck
                        ? OUTSIDE_CHECK_YAML.replace("PORT", services.port()).indent(4)
                        : ""),
                link.toYaml(),
                services.follows().indent(4),
                schemaComment);
    List<String> notes = new ArrayList<>(link.isEnabled() ? List.of(FIREWALL_NOTE) : List.of());
    if (address.hasPrivateIp() && hasTunnel && cloud == CloudName.aws) {
      notes.add(SOURCE_ON_AWS_NOTE);
    }
    if (address.hasPrivateIp() && !hasTunnel && options.port.endsWith("/udp")) {
      notes.add(UDP_REPLIES_NOTE);
    }
    if (address.hasPrivateIp()) {
      units.stream()
          .filter(unit -> KnownServer.forUnit(unit).runsEverywhere())
          .map(NewSpec::describeBindProblem)
          .forEach(notes::add);
    }
    if (units.size() > 1) {
      notes.add(
          "%s are in one group: they start in this order, and all move if one fails. To let one move alone, give it a group and an address of its own in cluster.yaml."
              .formatted(String.join(" and ", units)));
    }
    notes.addAll(services.notes());
    Draft unprotected = Draft.parse(text, notes, true);
    Protection protection = Protection.choose(unprotected, units).orElse(null);
    if (protection == null) {
      return unprotected;
    }
    notes.add(protection.toNote());
    return Draft.parse(
        text.replace(GROUPS_KEY, "\n" + protection.toYaml() + GROUPS_KEY), notes, true);
  }

  private static String describeBindProblem(String unit) {
    return "%s also runs on the backup. If it binds to the floating IP, it cannot start there, and the cluster cannot fail over. In that case, %s. Or run it only on the owner: remove 'runs' and 'migration-threshold' from cluster.yaml, allow a 'stop-timeout' of at least %s, and add the protection that 'handoff validate' then asks for."
        .formatted(
            unit,
            KnownServer.forUnit(unit).describeBindRemedy(),
            KnownServer.MIN_EXCLUSIVE_STOP_TIMEOUT);
  }

  private String defaultClusterName() {
    Path directory = options.output.toAbsolutePath().normalize().getFileName();
    String name = directory == null ? "" : directory.toString();
    boolean taken =
        name.equals(ADDRESS_RESOURCE_NAME)
            || KnownServer.forUnit(name) != KnownServer.OTHER
            || options.services.contains(name);
    return Formats.CLUSTER_NAME.matches(name) && !taken ? name : "web";
  }

  private String buildNodesYaml() throws InvalidInputException, IOException {
    String question = "Which instances are the nodes? Separate their names with commas.";
    String pools = PlainText.line(String.join(", ", lookup.poolChoices()), 500);
    String poolOffer =
        pools.isEmpty()
            ? ""
            : "\nOr name an Auto Scaling group, whose instances then become nodes by themselves: "
                + pools;
    String poolAlternative =
        pools.isEmpty() ? "" : ", or one of these Auto Scaling groups: " + pools;
    Map<String, String> instancesByNode =
        prompter.getOrAsk(
            "--node",
            String.join(",", options.nodes),
            question + lookup.instanceChoices() + poolOffer,
            text -> {
              if (lookup.poolChoices().contains(text)) {
                return Map.of(text, "");
              }
              Prompter.requireValid(
                  text,
                  text.contains(","),
                  "at least two nodes, such as lb1,lb2" + poolAlternative);
              return NodeArguments.parse(List.of(text.split(",", -1)));
            });
    if (instancesByNode.size() == 1) {
      String group = instancesByNode.keySet().iterator().next();
      lookup.selectPool(group);
      return "pools:\n  main:\n    auto-scaling-group: " + Quoting.toYamlScalar(group) + "\n";
    }
    StringBuilder yaml = new StringBuilder();
    for (var entry : instancesByNode.entrySet()) {
      NodeSpec node = lookup.resolveNode(entry.getKey(), entry.getValue());
      yaml.append(
          "%s:\n  instance: %s\n  interface: %s\n"
              .formatted(
                  Quoting.toYamlScalar(node.name()), node.instance(), node.networkInterface()));
    }
    return "nodes:\n" + yaml.toString().indent(2);
  }

  private String publicAddressKind() {
    return cloud == CloudName.aws ? "elastic-ip" : "public-ip";
  }

  private String askForAddressKind() throws InvalidInputException, IOException {
    List<String> kinds = List.of(publicAddressKind(), "private-ip", "route", NatGateway.KIND);
    String question =
        """
        Which kind of address should move?
          %-11s  for clients on the internet, and for VPN gateways
          private-ip   for internal clients, if all nodes are in one subnet
          route        for internal clients across subnets
          nat-gateway  a public address and the default route; connections survive a failover (AWS)\
        """
            .formatted(kinds.getFirst());
    String kind =
        prompter.getOrAsk(
            "--address",
            options.address,
            question,
            text ->
                Prompter.requireValid(
                    text,
                    kinds.contains(text),
                    String.join(", ", kinds) + " on " + cloud.describe()));
    if (cloud == CloudName.oci && kind.equals(NatGateway.KIND)) {
      throw new InvalidInputException(
          "a nat-gateway is available only on AWS; nothing was written\n"
              + "On Oracle Cloud, use Oracle's NAT gateway, or move the route to your own gateways"
              + " with --address route.");
    }
    if (!kind.equals(publicAddressKind()) && !options.routes.isEmpty()) {
      throw new InvalidInputException("--route applies only to --address " + publicAddressKind());
    }
    if (kind.equals("private-ip") && !options.routeTables.isEmpty()) {
      throw new InvalidInputException(UNUSED_ROUTE_TABLE_ERROR);
    }
    return kind;
  }

  /**
   * The generated YAML for the group's floating address.
   *
   * @param hasPrivateIp whether a private IP moves between the nodes, either alone or together with
   *     a public IP that is assigned to it
   */
  private record AddressDraft(String yaml, boolean hasPrivateIp) {}

  private AddressDraft buildAddressDraft(String kind) throws InvalidInputException, IOException {
    if (kind.equals("public-ip")) {
      return buildReservedIpDraft();
    }
    String fields =
        switch (kind) {
          case "elastic-ip" ->
              "allocation: " + lookup.resolvePublicIpId(ADDRESS_RESOURCE_NAME, options.ip);
          case "private-ip" ->
              prompter.getOrAsk(
                  "--ip",
                  options.ip,
                  "Which private IP should move?",
                  text -> buildPrivateIpYaml("address", text));
          default -> buildRouteYaml();
        };
    return new AddressDraft("type: " + kind + "\n" + fields, kind.equals("private-ip"));
  }

  /**
   * Builds the YAML for a reserved public IP on Oracle Cloud. If possible, the address is put on a
   * secondary private IP, so that each node keeps its own public IP for sending heartbeats.
   */
  private AddressDraft buildReservedIpDraft() throws InvalidInputException, IOException {
    String id = lookup.resolvePublicIpId(ADDRESS_RESOURCE_NAME, options.ip);
    String carrierIp =
        options.privateIp.isEmpty() ? lookup.proposeCarrierIp(id).orElse("") : options.privateIp;
    String yaml = "type: public-ip\nid: " + id;
    String note = "\n# Its traffic arrives for this secondary IP, which moves with it.\n";
    return carrierIp.isEmpty()
        ? new AddressDraft(yaml, false)
        : new AddressDraft(yaml + note + buildPrivateIpYaml("private-ip", carrierIp), true);
  }

  private String buildPrivateIpYaml(String key, String ipOrCidr) throws InvalidInputException {
    Prompter.requireValid(
        ipOrCidr,
        ipOrCidr.matches("\\d+(\\.\\d+){3}(/\\d\\d?)?"),
        "an IP such as 10.0.0.50 or 10.0.0.50/24");
    String[] parts = ipOrCidr.split("/", -1);
    int prefix =
        parts.length == 2 ? Integer.parseInt(parts[1]) : lookup.subnetPrefixLength(parts[0]);
    return key + ": " + parts[0] + "\nprefix: " + prefix;
  }

  private String buildRouteYaml() throws InvalidInputException, IOException {
    String destination =
        prompter.getOrAsk(
            "--ip",
            options.ip,
            "What is the destination of the route? Give an IP outside your network, or a block.",
            NewSpec::parseRouteDestination);
    return "destination: %s\ntables: [%s]\n%s"
        .formatted(
            Quoting.toYamlScalar(destination),
            String.join(
                ", ", lookup.resolveRouteTableIds(ADDRESS_RESOURCE_NAME, options.routeTables)),
            destination.endsWith(singleHostCidrSuffix(destination))
                ? "loopback: true  # The nodes serve this IP themselves."
                : "");
  }

  /**
   * Returns the YAML of the route resources that move together with a public address, or an empty
   * string if there are no such routes.
   */
  private String buildExtraRoutesYaml(boolean hasTunnel) throws InvalidInputException, IOException {
    List<String> destinations =
        !hasTunnel && options.routes.isEmpty()
            ? List.of()
            : prompter.getOrAsk(
                "--route",
                String.join(",", options.routes),
                "Which networks lie behind the tunnel? Their routes move too. For example 192.168.50.0/24. [none]",
                NewSpec::parseRouteDestinations);
    if (destinations.isEmpty()) {
      if (!options.routeTables.isEmpty()) {
        throw new InvalidInputException(UNUSED_ROUTE_TABLE_ERROR);
      }
      return "";
    }
    String tables = String.join(", ", lookup.resolveRouteTableIds("route", options.routeTables));
    StringBuilder yaml = new StringBuilder();
    for (int i = 0; i < destinations.size(); i++) {
      yaml.append(
          "route%s:\n  type: route\n  destination: %s\n  tables: [%s]\n"
              .formatted(
                  i == 0 ? "" : "-" + (i + 1), Quoting.toYamlScalar(destinations.get(i)), tables));
    }
    return yaml.toString();
  }

  private static List<String> parseRouteDestinations(String text) throws InvalidInputException {
    List<String> all = new ArrayList<>();
    for (String word : Prompter.splitWords(text.equals(NONE) ? "" : text)) {
      all.add(parseRouteDestination(word));
    }
    return all;
  }

  private static String parseRouteDestination(String text) throws InvalidInputException {
    Prompter.requireValid(
        text,
        text.matches("pl-\\w+|[\\p{XDigit}.:]+(/\\d+)?"),
        "192.168.100.1, 0.0.0.0/0 or similar");
    return text.contains("/") || text.startsWith("pl-") ? text : text + singleHostCidrSuffix(text);
  }

  private static String singleHostCidrSuffix(String ip) {
    return ip.contains(":") ? "/128" : "/32";
  }

  /**
   * The generated YAML for the group's services.
   *
   * @param follows the YAML of the group's {@code follows} key, or an empty string if the address
   *     does not follow a database's primary
   * @param port the TCP port on which clients reach the services, or an empty string if it is
   *     unknown
   * @param notes advice about the services to show the user
   */
  private record ServicesDraft(String yaml, String follows, String port, List<String> notes) {}

  private List<String> askForSystemdUnits() throws InvalidInputException, IOException {
    List<String> units =
        prompter.getOrAsk(
            "--service",
            String.join(",", options.services),
            "Which systemd units serve the address? For example haproxy, or none.",
            NewSpec::parseUnitNames);
    if (units.isEmpty() && !options.port.isEmpty()) {
      throw new InvalidInputException("--port needs a --service");
    }
    return units;
  }

  private ServicesDraft buildServicesDraft(List<String> units, boolean movesRoute)
      throws InvalidInputException, IOException {
    Optional<Database> database = Database.findByUnits(units);
    Optional<Database.Election> election =
        database.isEmpty()
            ? Optional.empty()
            : database.get().chooseElection(units, options.electedBy, prompter);
    List<String> managedUnits =
        units.stream()
            .filter(unit -> election.isEmpty() || !database.orElseThrow().includesUnit(unit))
            .toList();
    StringBuilder yaml = new StringBuilder();
    String port = managedUnits.isEmpty() ? parseTcpPort(options.port, false).replace(NONE, "") : "";
    List<String> notes = new ArrayList<>(election.map(Database.Election::note).stream().toList());
    for (String unit : managedUnits) {
      String name = unit.replaceFirst("\\.service$", "").replaceAll("[^\\w-]", "-");
      KnownServer server = KnownServer.forUnit(unit);
      String answer = unit.equals(managedUnits.getLast()) ? askForTcpPort(unit, server) : "";
      port = answer.equals(NONE) ? "" : answer;
      String monitoredPort = answer.isEmpty() ? server.usualPort() : port;
      if (answer.isEmpty() && !monitoredPort.isEmpty()) {
        notes.add(
            "%s is checked on port %s of 127.0.0.1. If it does not listen there, correct its 'monitor' in cluster.yaml."
                .formatted(unit, monitoredPort));
      }
      String keys =
          server.serviceSettingsYaml(unit, monitoredPort)
              + database.map(d -> d.timeoutsYaml(unit)).orElse("");
      if (Tunnel.isVpnUnit(unit)) {
        Tunnel tunnel = Tunnel.fromOptionsOrPrompts(unit, movesRoute, options, prompter);
        keys = tunnel.yaml();
        notes.addAll(tunnel.notes());
      } else if (server.hasConnectOnlyCheck()
          && !ImportedProtection.isStorage(unit)
          && database.filter(d -> d.includesUnit(unit)).isEmpty()) {
        // Always warn that a TCP check is not enough for a container, because the unit's name does
        // not show whether it runs a container. A Podman quadlet, for example, can have any name.
        notes.add("If " + unit + CONTAINER_NOTE_SUFFIX);
      }
      yaml.append(
              "%s:\n  type: systemd\n  unit: %s\n"
                  .formatted(Quoting.toYamlScalar(name), Quoting.toYamlScalar(unit)))
          .append(keys.indent(2));
    }
    return new ServicesDraft(
        yaml.toString(), election.map(Database.Election::followsYaml).orElse(""), port, notes);
  }

  /**
   * Returns the unit's TCP port from {@code --port} or from a prompt. The result is {@link #NONE}
   * if there is no TCP port to check, or an empty string if the user gave no answer.
   */
  private String askForTcpPort(String unit, KnownServer server)
      throws InvalidInputException, IOException {
    if (Tunnel.isVpnUnit(unit)) {
      return parseTcpPort(options.port, true);
    }
    String question =
        server.needsPort()
            ? "On which TCP port of 127.0.0.1 does %s listen? With none, Handoff checks only that the unit is active. [%s]"
                .formatted(unit, server.usualPort().isEmpty() ? NONE : server.usualPort())
            : "On which TCP port do clients reach %s? The other nodes then check it as a client would. [none]"
                .formatted(unit);
    return prompter.getOrAsk("--port", options.port, question, text -> parseTcpPort(text, false));
  }

  /**
   * Parses a port such as {@code 443} or {@code 1194/udp}. Returns the number of a TCP port, {@link
   * #NONE} for a UDP port or "none", or an empty string for empty input.
   */
  private static String parseTcpPort(String text, boolean defaultsToUdp)
      throws InvalidInputException {
    if (text.isEmpty() || text.equals(NONE)) {
      return text;
    }
    String number = text.replaceFirst("/(tcp|udp)$", "");
    Prompter.requireValid(
        text,
        number.matches("[1-9]\\d{0,4}") && Integer.parseInt(number) <= 65_535,
        "a port from 1 to 65535, perhaps with /udp, or none");
    return text.endsWith("/udp") || (defaultsToUdp && !text.endsWith("/tcp")) ? NONE : number;
  }

  private static List<String> parseUnitNames(String text) throws InvalidInputException {
    List<String> units =
        Prompter.requireValid(text, Formats.ANY).equals(NONE)
            ? List.of()
            : Prompter.splitWords(text);
    for (String unit : units) {
      Prompter.requireValid(unit, Formats.UNIT);
    }
    return units;
  }
}
