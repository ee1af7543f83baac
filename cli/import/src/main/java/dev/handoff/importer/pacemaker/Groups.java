package dev.handoff.importer.pacemaker;

import dev.handoff.importer.draft.Field;
import dev.handoff.importer.draft.ImportedNames;
import dev.handoff.importer.draft.ImportedNames.Named;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.Entry.Group;
import dev.handoff.importer.model.Entry.Primitive;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Converts groups and standalone primitives into spec groups. */
final class Groups {
  private final ImportedNames names;
  private final Remarks remarks;
  private final ImportedAddresses addresses;
  private final Services services;
  private final MetaAttributes meta;
  private final Layout layout;
  private final Map<String, Converted> groups = new LinkedHashMap<>();

  private record Converted(List<Field> options, Map<String, List<Field>> resources) {}

  Groups(Conversion conversion, MetaAttributes meta, Layout layout) {
    this.names = conversion.names();
    this.remarks = conversion.remarks();
    this.addresses = new ImportedAddresses(conversion);
    this.services = new Services(conversion);
    this.meta = meta;
    this.layout = layout;
  }

  /** Returns the fields of each group by name, in configuration order. */
  Map<String, List<Field>> byName() {
    Map<String, List<Field>> byName = new LinkedHashMap<>();
    groups.forEach((name, group) -> {
      List<Field> fields = new ArrayList<>(group.options());
      fields.add(Field.of("resources", group.resources()));
      byName.put(name, fields);
    });
    return byName;
  }

  /** Makes a resource of the spec unmanaged. */
  void unmanage(Named resource) {
    Converted group = Objects.requireNonNull(groups.get(resource.group()));
    List<Field> fields = Objects.requireNonNull(group.resources().get(resource.name()));
    fields.removeIf(field -> field.key().equals("managed"));
    fields.add(Field.of("managed", "false"));
  }

  void add(Entry entry) throws MalformedConfigurationException {
    String name = names.allocate(entry.id(), entry.line());
    Map<String, List<Field>> resources = new LinkedHashMap<>();
    List<Primitive> kept = new ArrayList<>();
    for (Primitive member : entry.primitives().toList()) {
      String memberName = member.equals(entry) ? name : names.allocate(member.id(), member.line());
      List<Field> fields = fields(member, memberName);
      if (!fields.isEmpty()) {
        names.put(member.id(), new Named(memberName, name, kept.size()));
        kept.add(member);
        resources.put(memberName, fields);
      }
    }
    remarks.about(entry.id());
    if (kept.isEmpty()) {
      if (entry instanceof Group) {
        remarks.leftOut(
            entry.line(), "group " + entry.id(), "none of its members was carried over");
      }
      return;
    }
    names.put(entry.id(), new Named(name, name, -1));
    MetaAttributes.OfGroup options =
        meta.of(entry.id(), entry instanceof Group ? entry.meta() : Settings.NONE, kept);
    int place = 0;
    for (List<Field> resource : resources.values()) {
      resource.addAll(options.members().getOrDefault(kept.get(place++).id(), List.of()));
    }
    groups.put(name, new Converted(options.group(), resources));
    if (groups.size() == 1
        && layout.entries().stream()
            .flatMap(Entry::primitives)
            .noneMatch(ImportedAddresses::isAddress)) {
      remarks.note(
          0,
          "the cluster has no address",
          "if a script moves one, let the controller move it: elastic-ip, route or private-ip");
    }
  }

  /**
   * Marks each overlay address that a service on another node may connect to. Pacemaker gives it
   * only to the owner. Here every node has it, so such a connection never leaves its machine.
   */
  void reportOverlayAddresses() {
    Map<Primitive, Named> kept = new LinkedHashMap<>();
    for (Primitive member : layout.entries().stream().flatMap(Entry::primitives).toList()) {
      Named named = names.of(member.id());
      if (named != null) {
        kept.put(member, named);
      }
    }
    kept.forEach((address, home) -> {
      if (ImportedAddresses.isAddress(address) && ImportedAddresses.isRoute(address)) {
        kept.entrySet().stream()
            .filter(other -> !ImportedAddresses.isAddress(other.getKey()))
            .filter(service ->
                !service.getValue().group().equals(home.group())
                    || layout.everywhere().contains(service.getKey().id()))
            .findFirst()
            .ifPresent(service ->
                remarks
                    .about(address.id())
                    .review(
                        address.line(),
                        address.id(),
                        "every node has it on lo, so "
                            + service.getKey().id()
                            + " cannot reach it from another node: if a service must, remove 'loopback' and let a service of the group add the address"));
      }
    });
  }

  private List<Field> fields(Primitive member, String name) throws MalformedConfigurationException {
    remarks.about(member.id());
    List<Field> fields =
        new ArrayList<>(
            ImportedAddresses.isAddress(member)
                ? addresses.fields(member, name)
                : services.fields(member));
    if (!fields.isEmpty() && layout.everywhere().contains(member.id())) {
      fields.add(Field.of("runs", "everywhere"));
    }
    return fields;
  }
}
