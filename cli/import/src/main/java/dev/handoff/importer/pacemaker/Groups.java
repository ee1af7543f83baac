package dev.handoff.importer.pacemaker;

import dev.handoff.importer.draft.Field;
import dev.handoff.importer.draft.ImportedNames;
import dev.handoff.importer.draft.ImportedNames.SpecName;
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
  private final Monitors monitors;
  private final Services services;
  private final MetaAttributes meta;
  private final Layout layout;
  private final Map<String, ConvertedGroup> groups = new LinkedHashMap<>();

  private record ConvertedGroup(List<Field> options, Map<String, List<Field>> resources) {}

  Groups(Conversion conversion, MetaAttributes meta, Layout layout) {
    this.names = conversion.names();
    this.remarks = conversion.remarks();
    this.addresses = new ImportedAddresses(conversion);
    this.monitors = new Monitors(conversion);
    this.services = new Services(conversion, monitors);
    this.meta = meta;
    this.layout = layout;
  }

  /** Returns the fields of each group by name, in configuration order. */
  Map<String, List<Field>> fieldsByGroupName() {
    Map<String, List<Field>> byName = new LinkedHashMap<>();
    groups.forEach((name, group) -> {
      List<Field> fields = new ArrayList<>(group.options());
      fields.add(Field.of("resources", group.resources()));
      byName.put(name, fields);
    });
    return byName;
  }

  /**
   * Sets {@code managed: false} on a converted resource, so that Handoff neither starts nor stops
   * it.
   */
  void markUnmanaged(SpecName resource) {
    ConvertedGroup group = Objects.requireNonNull(groups.get(resource.group()));
    List<Field> fields = Objects.requireNonNull(group.resources().get(resource.name()));
    fields.removeIf(field -> field.key().equals("managed"));
    fields.add(Field.of("managed", "false"));
  }

  void convertToGroup(Entry entry) throws MalformedConfigurationException {
    String name = names.allocateNameForId(entry.id(), entry.line());
    Map<String, List<Field>> resources = new LinkedHashMap<>();
    List<Primitive> importedMembers = new ArrayList<>();
    for (Primitive member : entry.primitives().toList()) {
      String memberName =
          member.equals(entry) ? name : names.allocateNameForId(member.id(), member.line());
      List<Field> fields = convertMemberToFields(member, memberName);
      if (!fields.isEmpty()) {
        names.register(member.id(), new SpecName(memberName, name, importedMembers.size()));
        importedMembers.add(monitors.withThresholdOfMonitors(member));
        resources.put(memberName, fields);
      }
    }
    remarks.setSubject(entry.id());
    if (importedMembers.isEmpty()) {
      if (entry instanceof Group) {
        remarks.reportLeftOut(
            entry.line(), "group " + entry.id(), "none of its members was carried over");
      }
      return;
    }
    names.register(entry.id(), new SpecName(name, name, -1));
    MetaAttributes.GroupFields options =
        meta.convertForGroup(
            entry.id(), entry instanceof Group ? entry.meta() : Settings.NONE, importedMembers);
    int index = 0;
    for (List<Field> resource : resources.values()) {
      resource.addAll(options.members().getOrDefault(importedMembers.get(index++).id(), List.of()));
    }
    groups.put(name, new ConvertedGroup(options.group(), resources));
    if (groups.size() == 1
        && layout.entries().stream()
            .flatMap(Entry::primitives)
            .noneMatch(ImportedAddresses::isAddress)) {
      remarks.addNote(
          0,
          "the cluster has no address",
          "if a script moves one, let the controller move it: elastic-ip, route or private-ip");
    }
  }

  /**
   * Asks the operator to review each overlay (routed) address to which a service on another node
   * might connect. Pacemaker configures the address only on the owner. The imported spec puts it on
   * every node's loopback interface, so such a connection would never leave its own node.
   */
  void reportOverlayAddresses() {
    Map<Primitive, SpecName> importedMembers = new LinkedHashMap<>();
    for (Primitive member : layout.entries().stream().flatMap(Entry::primitives).toList()) {
      SpecName specName = names.find(member.id());
      if (specName != null) {
        importedMembers.put(member, specName);
      }
    }
    importedMembers.forEach((address, addressName) -> {
      if (ImportedAddresses.isAddress(address) && ImportedAddresses.isRoute(address)) {
        importedMembers.entrySet().stream()
            .filter(other -> !ImportedAddresses.isAddress(other.getKey()))
            .filter(service ->
                !service.getValue().group().equals(addressName.group())
                    || layout.runsEverywhereIds().contains(service.getKey().id()))
            .findFirst()
            .ifPresent(service ->
                remarks
                    .setSubject(address.id())
                    .reportForReview(
                        address.line(),
                        address.id(),
                        "every node has it on lo, so "
                            + service.getKey().id()
                            + " cannot reach it from another node: if a service must, remove 'loopback' and let a service of the group add the address"));
      }
    });
  }

  private List<Field> convertMemberToFields(Primitive member, String name)
      throws MalformedConfigurationException {
    remarks.setSubject(member.id());
    List<Field> fields =
        new ArrayList<>(
            ImportedAddresses.isAddress(member)
                ? addresses.convertToFields(member, name)
                : services.convertToFields(member));
    if (!fields.isEmpty() && layout.runsEverywhereIds().contains(member.id())) {
      fields.add(Field.of("runs", "everywhere"));
    }
    return fields;
  }
}
