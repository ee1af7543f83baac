package dev.handoff.importer.pacemaker;

import dev.handoff.importer.draft.Field;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.Configuration;
import dev.handoff.importer.model.EffectiveMeta;
import dev.handoff.importer.model.Entry.Primitive;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.pacemaker.SettingValues.Range;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Converts Pacemaker's meta-attributes into the fields of a spec group. A member gets its own field
 * only where its value differs from the group's.
 */
final class MetaAttributes {

  private static final List<String> PLACEMENT_OPTIONS =
      List.of("resource-stickiness", "migration-threshold", "failure-timeout");
  private static final Set<String> STATE_ATTRIBUTES =
      Set.of("priority", "target-role", "is-managed", "maintenance");

  private final Remarks remarks;
  private final EffectiveMeta defaults;

  MetaAttributes(Conversion conversion) {
    this.remarks = conversion.remarks();
    this.defaults = new EffectiveMeta("rsc_defaults", conversion.configuration().defaults().meta());
  }

  /**
   * Returns a copy of the configuration whose resource defaults include those that Pacemaker 1
   * stores as cluster properties, such as {@code default-resource-stickiness}.
   */
  static Configuration withObsoleteDefaults(Configuration configuration) {
    Settings properties = configuration.defaults().properties();
    Map<String, Setting> obsoleteDefaults = new LinkedHashMap<>();
    Setting stickiness = properties.get("default-resource-stickiness");
    Setting managed = properties.get("is-managed-default");
    if (stickiness != null) {
      obsoleteDefaults.put("resource-stickiness", stickiness);
    }
    if (managed != null) {
      obsoleteDefaults.put("is-managed", managed);
    }
    Settings meta = configuration.defaults().meta().withDefaults(new Settings(obsoleteDefaults));
    return new Configuration(
        configuration.format(),
        configuration.nodes(),
        configuration.resources(),
        new Configuration.Defaults(meta, configuration.defaults().operations(), properties),
        configuration.constraints(),
        configuration.ignoredSettings());
  }

  /**
   * Returns the fields of the spec's {@code defaults} section, and reports unsupported resource
   * defaults. Pacemaker's built-in defaults are written explicitly, because they differ from
   * Handoff's.
   */
  List<Field> convertDefaults() throws MalformedConfigurationException {
    ConsumableSettings remaining = new ConsumableSettings("rsc_defaults", defaults.settings());
    List<Field> fields = new ArrayList<>();
    for (String name : PLACEMENT_OPTIONS) {
      remaining.take(name);
      fields.add(Field.of(name, formatPlacementOption(name, defaults)));
    }
    fields.add(Field.of("when-all-fail", "stop"));
    STATE_ATTRIBUTES.forEach(remaining::take);
    remaining.take("critical");
    remaining.reportRemainingAsLeftOut(remarks, MetaAttributes::unsupportedAttributeReason);
    return fields;
  }

  /**
   * The spec fields that result from the meta-attributes of a group and its members.
   *
   * @param members each member's fields that differ from the group's, by the member's ID
   */
  record GroupFields(List<Field> group, Map<String, List<Field>> members) {}

  /**
   * Converts the meta-attributes of a group and its members into spec fields.
   *
   * @param groupSettings the group's own meta-attributes, which are empty for a standalone
   *     primitive
   * @param members the group's imported members, or just the standalone primitive
   */
  GroupFields convertForGroup(String id, Settings groupSettings, List<Primitive> members)
      throws MalformedConfigurationException {
    List<Field> fields = new ArrayList<>();
    Map<String, List<Field>> fieldsByMember = new LinkedHashMap<>();
    members.forEach(member -> fieldsByMember.put(member.id(), new ArrayList<>()));
    boolean isStandalone = members.size() == 1 && members.getFirst().id().equals(id);
    EffectiveMeta group =
        isStandalone
            ? defaults.withChild(members.getFirst())
            : new EffectiveMeta(id, groupSettings.withDefaults(defaults.settings()));
    if (group.score("priority").value() != 0) {
      fields.add(Field.of("priority", Integer.toString(group.score("priority").value())));
    }
    addTargetRoleAndManagedFields(group, new EffectiveMeta("", Settings.NONE), fields);
    for (String name : PLACEMENT_OPTIONS) {
      addPlacementOption(name, group, members, fields, fieldsByMember);
    }
    ConsumableSettings rest = new ConsumableSettings(id, groupSettings);
    consumeSupportedAttributes(rest);
    rest.reportRemainingAsLeftOut(remarks, MetaAttributes::unsupportedAttributeReason);
    for (Primitive member : members) {
      remarks.setSubject(member.id());
      ConsumableSettings remaining = new ConsumableSettings(member.id(), member.meta());
      List<Field> memberFields = fieldsByMember.getOrDefault(member.id(), List.of());
      if (!isStandalone) {
        addTargetRoleAndManagedFields(group.withChild(member), group, memberFields);
        convertStickinessAndPriority(group.withChild(member), group, groupSettings, memberFields);
      }
      if (!group.withChild(member).isCritical()) {
        memberFields.add(Field.of("critical", "false"));
      }
      consumeSupportedAttributes(remaining);
      remaining.reportRemainingAsLeftOut(remarks, MetaAttributes::unsupportedAttributeReason);
    }
    return new GroupFields(fields, fieldsByMember);
  }

  private static void consumeSupportedAttributes(ConsumableSettings remaining) {
    PLACEMENT_OPTIONS.forEach(remaining::take);
    STATE_ATTRIBUTES.forEach(remaining::take);
    remaining.discardIfEquals("ordered", "true");
    remaining.discardIfEquals("collocated", "true");
    remaining.take("critical");
    remaining.discardIfEquals("allow-migrate", "false");
  }

  private static String unsupportedAttributeReason(String name) {
    return switch (name) {
      case "ordered", "collocated" -> "the resources of a group run together and in order";
      case "allow-migrate" -> "live migration is not supported";
      case "multiple-active" -> "there cannot be two owners: orders carry an epoch";
      case "requires" -> "'fence' and 'self-fencing' decide what is waited for";
      case "remote-node", "container-attribute-target" -> "every node runs a beacon of its own";
      default -> "there is no such meta-attribute";
    };
  }

  /**
   * Adds an option such as {@code resource-stickiness} to the group's fields if all members have
   * the same value. Otherwise, each member whose value differs from the group's gets its own field.
   */
  private void addPlacementOption(
      String optionName,
      EffectiveMeta group,
      List<Primitive> members,
      List<Field> groupFields,
      Map<String, List<Field>> fieldsByMember)
      throws MalformedConfigurationException {
    // Ignore addresses for migration-threshold and failure-timeout. An address has no fail count,
    // because the controller retries until the address has moved.
    boolean isFailureOption = !optionName.equals("resource-stickiness");
    List<Primitive> applicableMembers =
        members.stream().filter(m -> !(isFailureOption && ImportedAddresses.isAddress(m))).toList();
    List<Primitive> relevant = applicableMembers.isEmpty() ? members : applicableMembers;
    Set<String> values = new LinkedHashSet<>();
    for (Primitive member : relevant) {
      values.add(formatPlacementOption(optionName, group.withChild(member)));
    }
    String groupValue =
        values.size() == 1 ? values.iterator().next() : formatPlacementOption(optionName, group);
    if (!groupValue.equals(formatPlacementOption(optionName, defaults))) {
      groupFields.add(Field.of(optionName, groupValue));
    }
    for (Primitive member : members) {
      Setting memberSetting = member.meta().get(optionName);
      String memberValue = formatPlacementOption(optionName, group.withChild(member));
      if (memberValue.equals(groupValue)) {
        continue;
      }
      if (applicableMembers.contains(member)) {
        fieldsByMember
            .getOrDefault(member.id(), new ArrayList<>())
            .add(Field.of(optionName, memberValue));
      } else if (memberSetting != null) {
        remarks.reportLeftOut(
            memberSetting.line(),
            "%s: %s=%s".formatted(member.id(), optionName, Quoting.truncate(memberSetting.value())),
            "an address does not fail: the controller retries until it is moved");
      }
    }
  }

  /**
   * Adds the {@code target-role} and {@code managed} fields, where their values differ from the
   * inherited values.
   */
  private void addTargetRoleAndManagedFields(
      EffectiveMeta meta, EffectiveMeta inherited, List<Field> fields)
      throws MalformedConfigurationException {
    Setting role = meta.get("target-role");
    if (meta.hasCloneRole() && role != null) {
      remarks.reportLeftOut(
          role.line(), meta.id() + ": target-role=" + role.value(), "there are no roles");
    }
    if (meta.isStopped() != inherited.isStopped()) {
      fields.add(Field.of("target-role", meta.isStopped() ? "stopped" : "started"));
    }
    if (meta.isManaged() != inherited.isManaged()) {
      fields.add(Field.of("managed", Boolean.toString(meta.isManaged())));
    }
  }

  private void convertStickinessAndPriority(
      EffectiveMeta member, EffectiveMeta group, Settings groupSettings, List<Field> memberFields)
      throws MalformedConfigurationException {
    if (member.isManaged() && !new EffectiveMeta(group.id(), groupSettings).isManaged()) {
      // Give a managed member of an unmanaged group infinite stickiness, because Pacemaker pins the
      // whole unmanaged group to its node, including its managed members.
      memberFields.removeIf(field -> field.key().equals("resource-stickiness"));
      memberFields.add(Field.of("resource-stickiness", "INFINITY"));
    }
    if (member.isManaged() && !group.isManaged()) {
      remarks.reportLeftOut(
          0,
          member.id() + " is managed, but its group is not",
          "Pacemaker 2.1 may fail to start or stop such a member; Handoff does both");
    }
    Setting priority = member.get("priority");
    if (priority != null
        && member.score("priority").value() != 0
        && !member.score("priority").equals(group.score("priority"))) {
      remarks.reportLeftOut(
          priority.line(),
          member.id() + ": priority=" + priority.value(),
          "only groups have priorities");
    }
  }

  /**
   * Returns the value of a placement option in the spec's syntax, or Pacemaker's default if the
   * option is not set.
   */
  private String formatPlacementOption(String name, EffectiveMeta meta)
      throws MalformedConfigurationException {
    Setting setting = meta.get(name);
    return switch (name) {
      case "resource-stickiness" -> meta.score(name).toString();
      case "migration-threshold" -> meta.migrationThreshold().toString();
      default ->
          setting != null
              ? SettingValues.formatClampedInterval(
                  Range.FAILURE_TIMEOUT_RANGE, meta.id() + ": " + name, setting, remarks)
              : "0s";
    };
  }
}
