package dev.handoff.importer.pacemaker;

import static dev.handoff.config.Networks.IPV4;

import dev.handoff.importer.draft.Field;
import dev.handoff.importer.draft.ImportedPrivateIps;
import dev.handoff.importer.draft.NodeInterface;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.Entry.Operation;
import dev.handoff.importer.model.Entry.Primitive;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Settings.Setting;
import inet.ipaddr.IPAddressString;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts Pacemaker's address resources, such as IPaddr2 and awseip, into the addresses of a spec.
 */
final class ImportedAddresses {

  private static final Pattern ID = Pattern.compile("[A-Za-z0-9.-]+");

  /**
   * The network from which placeholder addresses are taken. 192.0.2.0/24 is reserved for
   * documentation.
   */
  private static final String PLACEHOLDER_NETWORK = "192.0.2.";

  private static final Set<String> OCI_ADDRESS_AGENTS =
      Set.of("ocivip", "oci-vip", "ociip", "oci-privateip", "oci-private-ip");

  private final Conversion conversion;
  private final Remarks remarks;
  private final Set<String> idsOnOtherInterfaces = new HashSet<>();
  private int placeholderCount;

  ImportedAddresses(Conversion conversion) {
    this.conversion = conversion;
    this.remarks = conversion.remarks();
    reportAddressesOnOtherInterfaces();
  }

  /**
   * Reports the addresses that use a different network interface than the first address. Reads the
   * original configuration, because the resource that names the interface may since have been
   * merged into another resource.
   */
  private void reportAddressesOnOtherInterfaces() {
    NodeInterface nodeInterface = new NodeInterface();
    for (Primitive address :
        conversion.configuration().resources().stream().flatMap(Entry::primitives).toList()) {
      Settings settings = address.parameters();
      String device = settings.value("nic", settings.value("interface", "")).split(":", 2)[0];
      if (isAddress(address) && !device.isEmpty() && ImportedPrivateIps.isNetworkCard(device)) {
        String description = address.id() + " on " + Quoting.truncate(device);
        if (!nodeInterface.checkSameInterface(
            "device",
            description,
            Set.of(device),
            address.line(),
            remarks.setSubject(address.id()))) {
          idsOnOtherInterfaces.add(address.id());
        }
      }
    }
  }

  /**
   * Returns whether a Pacemaker resource uses one of the known agents that move an IP address or a
   * route.
   */
  static boolean isAddress(Primitive primitive) {
    return primitive.agent().standard().equals("ocf") && findAddressType(primitive) != null;
  }

  private static @Nullable String findAddressType(Primitive primitive) {
    String type = primitive.agent().type().toLowerCase(Locale.ROOT);
    return switch (type) {
      case "ipaddr", "ipaddr2", "ipv6addr", "awsvip" -> "private-ip";
      case "eip", "awseip" -> "elastic-ip";
      case "aws-vpc-move-ip" -> "route";
      default -> OCI_ADDRESS_AGENTS.contains(type) ? "private-ip" : null;
    };
  }

  /**
   * Returns whether a resource is an address that the owner adds to its interface. The agent {@code
   * awsvip} only assigns its address in the cloud.
   */
  static boolean isAddedByOwner(Primitive primitive) {
    return isAddress(primitive)
        && "private-ip".equals(findAddressType(primitive))
        && !primitive.agent().type().equals("awsvip");
  }

  /**
   * Returns the IP that the packets for an address carry when they reach a node, or null if the
   * resource does not name it.
   */
  static @Nullable String findIpAtWhichClientsArrive(Primitive address) {
    Setting associated =
        new ConsumableSettings(address.id(), address.parameters())
            .takeFirst("private_ip_address", "private_ip");
    return "elastic-ip".equals(findAddressType(address)) && associated != null
        ? associated.value()
        : findPrivateIp(address);
  }

  static boolean isRoute(Primitive primitive) {
    return "route".equals(findAddressType(primitive));
  }

  /**
   * Returns the private IP that a resource assigns or routes, or null if the resource is of another
   * type or specifies no IP.
   */
  static @Nullable String findPrivateIp(Primitive primitive) {
    if (!"private-ip".equals(findAddressType(primitive)) && !isRoute(primitive)) {
      return null;
    }
    for (String name : addressParameterNames(primitive)) {
      Setting setting = primitive.parameters().get(name);
      if (setting != null) {
        return ImportedPrivateIps.parse(setting.value()).orElse(setting.value());
      }
    }
    return null;
  }

  /**
   * Returns the names of the parameters that can hold the resource's IP, in order of preference.
   * The agent's own parameter comes first, because the resource may inherit another agent's
   * parameter from its group.
   */
  private static String[] addressParameterNames(Primitive primitive) {
    return primitive.agent().type().matches("awsvip|ocivip")
        ? new String[] {"secondary_private_ip", "ip", "private_ip", "address"}
        : new String[] {"ip", "ipv6addr", "secondary_private_ip", "private_ip", "address"};
  }

  /**
   * Returns the spec fields for an address resource, or an empty list if the address is
   * unsupported.
   */
  List<Field> convertToFields(Primitive primitive, String name) {
    ConsumableSettings settings = new ConsumableSettings(primitive.id(), primitive.parameters());
    List<Field> fields =
        switch (String.valueOf(findAddressType(primitive))) {
          case "elastic-ip" -> convertElasticIp(settings, name);
          case "route" -> convertRoute(primitive, settings, name);
          default -> convertPrivateIp(primitive, settings);
        };
    if (!fields.isEmpty()) {
      if (idsOnOtherInterfaces.contains(primitive.id())) {
        settings.takeFirst("nic", "interface");
      }
      reportUnusedParameters(settings);
      primitive
          .operations()
          .forEach(op -> remarks.reportUnneededOperation(primitive.id(), op.name()));
      reportNonDefaultOnFail(
          primitive, conversion.configuration().defaults().operations(), remarks);
    }
    return fields;
  }

  /**
   * Reports each {@code on-fail} setting of an address that differs from Pacemaker's defaults,
   * because an address in a spec has no such setting.
   */
  static void reportNonDefaultOnFail(Primitive address, Settings defaults, Remarks remarks) {
    for (Operation operation : address.operations()) {
      Setting onFail = operation.settings().withDefaults(defaults).get("on-fail");
      String defaultValuesRegex =
          operation.name().equals("stop") ? "(?i)restart|block|fence" : "(?i)restart";
      if (onFail != null && !onFail.value().matches(defaultValuesRegex)) {
        remarks.reportChanged(
            onFail.line(),
            "%s: %s on-fail=%s"
                .formatted(address.id(), operation.name(), Quoting.truncate(onFail.value())),
            "an address has no on-fail: the controller moves and checks it by itself");
      }
    }
  }

  private void reportUnusedParameters(ConsumableSettings settings) {
    settings
        .takeMatching(name -> name.matches("nic|interface|iflabel|interface_alias"))
        .reportRemainingAsNotNeeded(
            remarks,
            "the beacon finds the interface by itself; 'interface' in beacon.yaml names another");
    settings
        .takeMatching(
            name -> name.matches("awscli|ocicli|profile|region|auth_type|api_delay|curl_.*"))
        .reportRemainingAsNotNeeded(
            remarks, "the controller calls the cloud by itself, with its own permissions");
    settings
        .takeMatching(name -> name.matches("broadcast|arp_.*"))
        .reportRemainingAsNotNeeded(
            remarks, "a cloud's network learns of a move from its own API, not by ARP");
    settings.reportRemainingAsLeftOut(remarks, _ -> "an address has no such setting");
  }

  private List<Field> convertElasticIp(ConsumableSettings settings, String name) {
    Setting publicIp = settings.takeFirst("elastic_ip", "eip", "ip");
    Setting allocation = settings.take("allocation_id");
    Setting privateIp = settings.takeFirst("private_ip_address", "private_ip");
    List<Field> fields = new ArrayList<>(List.of(Field.of("type", "elastic-ip")));
    boolean hasAllocationId =
        allocation != null
            && allocation.value().startsWith("eipalloc-")
            && ID.matcher(allocation.value()).matches();
    if (hasAllocationId && allocation != null) {
      fields.add(Field.of("allocation", allocation.value()));
      if (publicIp != null) {
        remarks.reportNotNeeded(
            publicIp.line(),
            name + ": " + Quoting.truncate(publicIp.value()),
            "the allocation identifies the address");
      }
    } else {
      String addressLabel =
          publicIp == null ? "the Elastic IP" : Quoting.truncate(publicIp.value());
      fields.add(
          Field.placeholder(
              "allocation", "eipalloc-FILL-IN-" + name, "the allocation of " + addressLabel));
    }
    if (privateIp != null && IPV4.matcher(privateIp.value()).matches()) {
      fields.add(Field.of("private-ip", privateIp.value()));
    } else if (privateIp != null) {
      remarks.reportLeftOut(
          privateIp.line(), name + ": " + Quoting.truncate(privateIp.value()), "not an address");
    }
    return fields;
  }

  private List<Field> convertRoute(Primitive primitive, ConsumableSettings settings, String name) {
    Setting ip = settings.takeFirst("ip", "address");
    Setting tables = settings.take("routing_table");
    if (ip != null && !IPV4.matcher(ip.value()).matches()) {
      return rejectAddress(
          primitive, ip, "this form of address is not read; write the route by hand");
    }
    List<Field> fields = new ArrayList<>(List.of(Field.of("type", "route")));
    fields.add(
        ip == null
            ? Field.placeholder(
                "destination", nextPlaceholderIp() + "/32", "the destination of the route")
            : Field.of("destination", ip.value() + "/32"));
    List<String> ids = new ArrayList<>();
    for (String id : (tables == null ? "" : tables.value()).split("[, ]+", -1)) {
      if (id.startsWith("rtb-") && ID.matcher(id).matches()) {
        ids.add(id);
      }
    }
    fields.add(
        ids.isEmpty()
            ? Field.placeholder(
                "tables",
                "[" + conversion.cloud().routeTableIdPlaceholder(name) + "]",
                "the tables that contain the route")
            : Field.of("tables", "[" + String.join(", ", ids) + "]"));
    fields.add(Field.of("loopback", "true"));
    remarks.reportChanged(
        primitive.line(),
        primitive.id() + " puts the address on the active node's interface",
        "every node has it on lo, and the route points to the owner: a program on a backup that connects to it reaches its own node");
    return fields;
  }

  private List<Field> convertPrivateIp(Primitive primitive, ConsumableSettings settings) {
    Setting ip = settings.takeFirst(addressParameterNames(primitive));
    Setting mask = settings.takeFirst("cidr_netmask", "netmask", "prefix");
    String address = ip == null ? "" : ImportedPrivateIps.parse(ip.value()).orElse("");
    if (ip != null && address.isEmpty()) {
      return rejectAddress(primitive, ip, ImportedPrivateIps.UNSUPPORTED_ADDRESS_REASON);
    }
    List<Field> fields = new ArrayList<>(List.of(Field.of("type", "private-ip")));
    fields.add(
        ip == null
            ? Field.placeholder("address", nextPlaceholderIp(), "the private address")
            : Field.of("address", ImportedPrivateIps.toYaml(address)));
    settings
        .takeMatching(name ->
            name.equals("nic")
                && !ImportedPrivateIps.isNetworkCard(primitive.parameters().value(name, "")))
        .reportRemainingAsLeftOut(remarks, _ -> ImportedPrivateIps.UNSUPPORTED_DEVICE_REASON);
    int bits = ImportedPrivateIps.bitLength(address);
    int prefix = mask == null ? bits : parsePrefixLength(mask.value(), bits);
    if (mask != null && prefix == 0) {
      remarks.reportLeftOut(
          mask.line(),
          primitive.id() + ": cidr_netmask=" + Quoting.truncate(mask.value()),
          "not a prefix from 1 to %1$d; the address goes on the interface as /%1$d"
              .formatted(bits));
    }
    String length = Integer.toString(prefix == 0 ? bits : prefix);
    fields.add(Field.of("prefix", isAddedByOwner(primitive) ? length : "none"));
    return fields;
  }

  private String nextPlaceholderIp() {
    return PLACEHOLDER_NETWORK + ++placeholderCount % 256;
  }

  /** Reports that an address is left out of the spec, and returns an empty list of fields. */
  private List<Field> rejectAddress(Primitive primitive, Setting setting, String reason) {
    remarks.reportLeftOut(
        setting.line(),
        "%s (%s) with %s"
            .formatted(primitive.id(), primitive.agent(), Quoting.truncate(setting.value())),
        reason);
    return List.of();
  }

  /**
   * Returns the prefix length of a netmask such as {@code 24} or {@code 255.255.255.0}, or 0 if the
   * netmask is invalid.
   */
  private static int parsePrefixLength(String mask, int addressBits) {
    if (mask.matches("[0-9]{1,3}")) {
      int prefix = Integer.parseInt(mask);
      return prefix <= addressBits ? prefix : 0;
    }
    if (addressBits != 32 || !IPV4.matcher(mask).matches()) {
      return 0;
    }
    Integer prefix = new IPAddressString(mask).getAddress().getBlockMaskPrefixLength(true);
    return prefix == null ? 0 : prefix;
  }
}
