package dev.handoff.importer.pacemaker;

import static dev.handoff.importer.draft.ImportedPrivateIps.IPV4;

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

/** Converts the agents that move addresses into spec addresses. */
final class ImportedAddresses {

  private static final Pattern ID = Pattern.compile("[A-Za-z0-9.-]+");

  /** This range is reserved for documentation. */
  private static final String PLACEHOLDER_NETWORK = "192.0.2.";

  private static final Set<String> OF_OCI =
      Set.of("ocivip", "oci-vip", "ociip", "oci-privateip", "oci-private-ip");

  private final Conversion conversion;
  private final Remarks remarks;
  private final Set<String> otherCards = new HashSet<>();
  private int placeholders;

  ImportedAddresses(Conversion conversion) {
    this.conversion = conversion;
    this.remarks = conversion.remarks();
    reportOtherCards();
  }

  /**
   * Reads the configuration as it was, because the agent that names the card may be merged away.
   */
  private void reportOtherCards() {
    NodeInterface shared = new NodeInterface();
    for (Primitive address :
        conversion.from().resources().stream().flatMap(Entry::primitives).toList()) {
      Settings settings = address.parameters();
      String card = settings.value("nic", settings.value("interface", "")).split(":", 2)[0];
      if (isAddress(address) && !card.isEmpty() && ImportedPrivateIps.isNetworkCard(card)) {
        String what = address.id() + " on " + Quoting.shortened(card);
        if (!shared.compare(
            "device", what, Set.of(card), address.line(), remarks.about(address.id()))) {
          otherCards.add(address.id());
        }
      }
    }
  }

  /** Returns whether a primitive is an address. */
  static boolean isAddress(Primitive primitive) {
    return primitive.agent().standard().equals("ocf") && kind(primitive) != null;
  }

  private static @Nullable String kind(Primitive primitive) {
    String type = primitive.agent().type().toLowerCase(Locale.ROOT);
    return switch (type) {
      case "ipaddr", "ipaddr2", "ipv6addr", "awsvip" -> "private-ip";
      case "eip", "awseip" -> "elastic-ip";
      case "aws-vpc-move-ip" -> "route";
      default -> OF_OCI.contains(type) ? "private-ip" : null;
    };
  }

  static boolean isRoute(Primitive primitive) {
    return "route".equals(kind(primitive));
  }

  /** Returns the private address that an agent moves, or null. */
  static @Nullable String movedAddress(Primitive primitive) {
    if (!"private-ip".equals(kind(primitive)) && !isRoute(primitive)) {
      return null;
    }
    for (String name : addressParameters(primitive)) {
      Setting setting = primitive.parameters().get(name);
      if (setting != null) {
        return ImportedPrivateIps.parse(setting.value()).orElse(setting.value());
      }
    }
    return null;
  }

  /** The agent's own parameter comes first, because a group may pass on that of another agent. */
  private static String[] addressParameters(Primitive primitive) {
    return primitive.agent().type().matches("awsvip|ocivip")
        ? new String[] {"secondary_private_ip", "ip", "private_ip", "address"}
        : new String[] {"ip", "ipv6addr", "secondary_private_ip", "private_ip", "address"};
  }

  /** Returns the fields of an address; empty if no cloud can move it. */
  List<Field> fields(Primitive primitive, String name) {
    ConsumableSettings settings = new ConsumableSettings(primitive.id(), primitive.parameters());
    List<Field> fields =
        switch (String.valueOf(kind(primitive))) {
          case "elastic-ip" -> elastic(settings, name);
          case "route" -> route(primitive, settings, name);
          default -> privateIp(primitive, settings);
        };
    if (!fields.isEmpty()) {
      if (otherCards.contains(primitive.id())) {
        settings.takeFirst("nic", "interface");
      }
      reportRest(settings);
      primitive.operations().forEach(op -> remarks.operationNotNeeded(primitive.id(), op.name()));
      reportOnFail(primitive, conversion.from().defaults().operations(), remarks);
    }
    return fields;
  }

  /** Names each on-fail that is not one of Pacemaker's defaults. */
  static void reportOnFail(Primitive address, Settings defaults, Remarks remarks) {
    for (Operation operation : address.operations()) {
      Setting onFail = operation.settings().orElse(defaults).get("on-fail");
      String usual = operation.name().equals("stop") ? "(?i)restart|block|fence" : "(?i)restart";
      if (onFail != null && !onFail.value().matches(usual)) {
        remarks.changed(
            onFail.line(),
            "%s: %s on-fail=%s"
                .formatted(address.id(), operation.name(), Quoting.shortened(onFail.value())),
            "an address has no on-fail: the controller moves and checks it by itself");
      }
    }
  }

  private void reportRest(ConsumableSettings settings) {
    settings
        .takeAll(name -> name.matches("nic|interface|iflabel"))
        .dismissRest(
            remarks,
            "the beacon finds the interface by itself; 'interface' in beacon.yaml names another");
    settings
        .takeAll(name -> name.matches("awscli|profile|region|auth_type|api_delay|curl_.*"))
        .dismissRest(remarks, "the controller calls the cloud by itself, with its own permissions");
    settings
        .takeAll(name -> name.matches("broadcast|arp_.*"))
        .dismissRest(remarks, "a cloud's network learns of a move from its own API, not by ARP");
    settings.reportRest(remarks, _ -> "an address has no such setting");
  }

  private List<Field> elastic(ConsumableSettings settings, String name) {
    Setting shown = settings.takeFirst("elastic_ip", "eip", "ip");
    Setting allocation = settings.take("allocation_id");
    Setting privateIp = settings.takeFirst("private_ip_address", "private_ip");
    List<Field> fields = new ArrayList<>(List.of(Field.of("type", "elastic-ip")));
    boolean known =
        allocation != null
            && allocation.value().startsWith("eipalloc-")
            && ID.matcher(allocation.value()).matches();
    if (known && allocation != null) {
      fields.add(Field.of("allocation", allocation.value()));
      if (shown != null) {
        remarks.notNeeded(
            shown.line(),
            name + ": " + Quoting.shortened(shown.value()),
            "the allocation identifies the address");
      }
    } else {
      String which = shown == null ? "the Elastic IP" : Quoting.shortened(shown.value());
      fields.add(
          Field.toFillIn("allocation", "eipalloc-FILL-IN-" + name, "the allocation of " + which));
    }
    if (privateIp != null && IPV4.matcher(privateIp.value()).matches()) {
      fields.add(Field.of("private-ip", privateIp.value()));
    } else if (privateIp != null) {
      remarks.leftOut(
          privateIp.line(), name + ": " + Quoting.shortened(privateIp.value()), "not an address");
    }
    return fields;
  }

  private List<Field> route(Primitive primitive, ConsumableSettings settings, String name) {
    Setting ip = settings.takeFirst("ip", "address");
    Setting tables = settings.take("routing_table");
    if (ip != null && !IPV4.matcher(ip.value()).matches()) {
      return none(primitive, ip, "this form of address is not read; write the route by hand");
    }
    List<Field> fields = new ArrayList<>(List.of(Field.of("type", "route")));
    fields.add(
        ip == null
            ? Field.toFillIn(
                "destination", nextPlaceholder() + "/32", "the destination of the route")
            : Field.of("destination", ip.value() + "/32"));
    List<String> ids = new ArrayList<>();
    for (String id : (tables == null ? "" : tables.value()).split("[, ]+", -1)) {
      if (id.startsWith("rtb-") && ID.matcher(id).matches()) {
        ids.add(id);
      }
    }
    fields.add(
        ids.isEmpty()
            ? Field.toFillIn(
                "tables",
                "[" + conversion.cloud().routeTable(name) + "]",
                "the tables that contain the route")
            : Field.of("tables", "[" + String.join(", ", ids) + "]"));
    fields.add(Field.of("loopback", "true"));
    remarks.changed(
        primitive.line(),
        primitive.id() + " puts the address on the active node's interface",
        "every node has it on lo, and the route points to the owner: a program on a backup that connects to it reaches its own node");
    return fields;
  }

  private List<Field> privateIp(Primitive primitive, ConsumableSettings settings) {
    Setting ip = settings.takeFirst(addressParameters(primitive));
    Setting mask = settings.takeFirst("cidr_netmask", "netmask", "prefix");
    String address = ip == null ? "" : ImportedPrivateIps.parse(ip.value()).orElse("");
    if (ip != null && address.isEmpty()) {
      return none(primitive, ip, ImportedPrivateIps.NO_ADDRESS);
    }
    List<Field> fields = new ArrayList<>(List.of(Field.of("type", "private-ip")));
    fields.add(
        ip == null
            ? Field.toFillIn("address", nextPlaceholder(), "the private address")
            : Field.of("address", ImportedPrivateIps.yaml(address)));
    settings
        .takeAll(name ->
            name.equals("nic")
                && !ImportedPrivateIps.isNetworkCard(primitive.parameters().value(name, "")))
        .reportRest(remarks, _ -> ImportedPrivateIps.OTHER_DEVICE);
    int bits = ImportedPrivateIps.bits(address);
    int prefix = mask == null ? bits : prefix(mask.value(), bits);
    if (mask != null && prefix == 0) {
      remarks.leftOut(
          mask.line(),
          primitive.id() + ": cidr_netmask=" + Quoting.shortened(mask.value()),
          "not a prefix from 1 to %1$d; the address goes on the interface as /%1$d"
              .formatted(bits));
    }
    if (!primitive.agent().type().equals("awsvip")) {
      fields.add(Field.of("prefix", Integer.toString(prefix == 0 ? bits : prefix)));
    }
    return fields;
  }

  private String nextPlaceholder() {
    return PLACEHOLDER_NETWORK + ++placeholders % 256;
  }

  private List<Field> none(Primitive primitive, Setting setting, String why) {
    remarks.leftOut(
        setting.line(),
        "%s (%s) with %s"
            .formatted(primitive.id(), primitive.agent(), Quoting.shortened(setting.value())),
        why);
    return List.of();
  }

  /** Parses {@code 24} or {@code 255.255.255.0}; returns 0 if invalid. */
  private static int prefix(String mask, int bits) {
    if (mask.matches("[0-9]{1,3}")) {
      int prefix = Integer.parseInt(mask);
      return prefix <= bits ? prefix : 0;
    }
    if (bits != 32 || !IPV4.matcher(mask).matches()) {
      return 0;
    }
    Integer prefix = new IPAddressString(mask).getAddress().getBlockMaskPrefixLength(true);
    return prefix == null ? 0 : prefix;
  }
}
