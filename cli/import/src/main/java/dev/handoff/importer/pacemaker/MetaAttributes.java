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

/** Converts meta-attributes into group fields, and into member fields where a member differs. */
final class MetaAttributes {

  private static final List<String> PLACEMENT_OPTIONS =
      List.of("resource-stickiness", "migration-threshold", "failure-timeout");
  private static final Set<String> STATES =
      Set.of("priority", "target-role", "is-managed", "maintenance");

  private final Remarks remarks;
  private final EffectiveMeta defaults;

  MetaAttributes(Conversion conversion) {
    this.remarks = conversion.remarks();
    this.defaults = new EffectiveMeta("rsc_defaults", conversion.from().defaults().meta());
  }

  /** Adds the resource defaults that Pacemaker 1 keeps in the cluster properties. */
  static Configuration withObsoleteDefaults(Configuration from) {
    Settings properties = from.defaults().properties();
    Map<String, Setting> more = new LinkedHashMap<>();
    Setting stickiness = properties.get("default-resource-stickiness");
    Setting managed = properties.get("is-managed-default");
    if (stickiness != null) {
      more.put("resource-stickiness", stickiness);
    }
    if (managed != null) {
      more.put("is-managed", managed);
    }
    Settings meta = from.defaults().meta().orElse(new Settings(more));
    return new Configuration(
        from.source(),
        from.clusterName(),
        from.nodes(),
        from.resources(),
        new Configuration.Defaults(meta, from.defaults().operations(), properties),
        from.constraints(),
        from.unread());
  }

  /**
   * Returns the fields under {@code defaults}, and reports the rest. Pacemaker's own defaults are
   * written out, because they are not Handoff's.
   */
  List<Field> defaults() throws MalformedConfigurationException {
    ConsumableSettings remaining = new ConsumableSettings("rsc_defaults", defaults.settings());
    List<Field> fields = new ArrayList<>();
    for (String name : PLACEMENT_OPTIONS) {
      remaining.take(name);
      fields.add(Field.of(name, value(name, defaults)));
    }
    fields.add(Field.of("when-all-fail", "stop"));
    STATES.forEach(remaining::take);
    remaining.take("critical");
    remaining.reportRest(remarks, MetaAttributes::why);
    return fields;
  }

  /**
   * The fields of a group and its members.
   *
   * @param members fields that differ from the group's, by primitive id
   */
  record OfGroup(List<Field> group, Map<String, List<Field>> members) {}

  /**
   * Returns the fields of a group and its members.
   *
   * @param own the group's meta-attributes; empty for a standalone primitive
   * @param members the imported members; a standalone primitive is a group of one
   */
  OfGroup of(String id, Settings own, List<Primitive> members)
      throws MalformedConfigurationException {
    List<Field> fields = new ArrayList<>();
    Map<String, List<Field>> differing = new LinkedHashMap<>();
    members.forEach(member -> differing.put(member.id(), new ArrayList<>()));
    boolean lone = members.size() == 1 && members.getFirst().id().equals(id);
    EffectiveMeta group =
        lone
            ? defaults.withChild(members.getFirst())
            : new EffectiveMeta(id, own.orElse(defaults.settings()));
    if (group.score("priority").value() != 0) {
      fields.add(Field.of("priority", Integer.toString(group.score("priority").value())));
    }
    states(group, new EffectiveMeta("", Settings.NONE), fields);
    for (String name : PLACEMENT_OPTIONS) {
      addPlacementOption(name, group, members, fields, differing);
    }
    ConsumableSettings rest = new ConsumableSettings(id, own);
    takeKnown(rest);
    rest.reportRest(remarks, MetaAttributes::why);
    for (Primitive member : members) {
      remarks.about(member.id());
      ConsumableSettings remaining = new ConsumableSettings(member.id(), member.meta());
      List<Field> ofMember = differing.getOrDefault(member.id(), List.of());
      if (!lone) {
        states(group.withChild(member), group, ofMember);
        memberScores(group.withChild(member), group, own, ofMember);
      }
      if (!group.withChild(member).isCritical()) {
        ofMember.add(Field.of("critical", "false"));
      }
      takeKnown(remaining);
      remaining.reportRest(remarks, MetaAttributes::why);
    }
    return new OfGroup(fields, differing);
  }

  private static void takeKnown(ConsumableSettings remaining) {
    PLACEMENT_OPTIONS.forEach(remaining::take);
    STATES.forEach(remaining::take);
    remaining.takeIf("ordered", "true");
    remaining.takeIf("collocated", "true");
    remaining.take("critical");
    remaining.takeIf("allow-migrate", "false");
  }

  private static String why(String name) {
    return switch (name) {
      case "ordered", "collocated" -> "the resources of a group run together and in order";
      case "allow-migrate" -> "live migration is not supported";
      case "multiple-active" -> "there cannot be two owners: orders carry an epoch";
      case "requires" -> "'fence' and 'self-fencing' decide what is waited for";
      case "remote-node", "container-attribute-target" -> "every node runs a beacon of its own";
      default -> "there is no such meta-attribute";
    };
  }

  /** Sets a value on the group if all members share it, otherwise on those that differ. */
  private void addPlacementOption(
      String name,
      EffectiveMeta group,
      List<Primitive> members,
      List<Field> fields,
      Map<String, List<Field>> differing)
      throws MalformedConfigurationException {
    // Addresses have no fail-count, because the controller retries them.
    boolean countsFailures = !name.equals("resource-stickiness");
    List<Primitive> counted =
        members.stream().filter(m -> !(countsFailures && ImportedAddresses.isAddress(m))).toList();
    List<Primitive> relevant = counted.isEmpty() ? members : counted;
    Set<String> values = new LinkedHashSet<>();
    for (Primitive member : relevant) {
      values.add(value(name, group.withChild(member)));
    }
    String ofGroup = values.size() == 1 ? values.iterator().next() : value(name, group);
    if (!ofGroup.equals(value(name, defaults))) {
      fields.add(Field.of(name, ofGroup));
    }
    for (Primitive member : members) {
      Setting own = member.meta().get(name);
      String ofMember = value(name, group.withChild(member));
      if (ofMember.equals(ofGroup)) {
        continue;
      }
      if (counted.contains(member)) {
        differing.getOrDefault(member.id(), new ArrayList<>()).add(Field.of(name, ofMember));
      } else if (own != null) {
        remarks.leftOut(
            own.line(),
            "%s: %s=%s".formatted(member.id(), name, Quoting.shortened(own.value())),
            "an address does not fail: the controller retries until it is moved");
      }
    }
  }

  /** Adds the states that differ from those that the spec would inherit. */
  private void states(EffectiveMeta meta, EffectiveMeta inherited, List<Field> fields)
      throws MalformedConfigurationException {
    Setting role = meta.get("target-role");
    if (meta.hasCloneRole() && role != null) {
      remarks.leftOut(
          role.line(), meta.id() + ": target-role=" + role.value(), "there are no roles");
    }
    if (meta.isStopped() != inherited.isStopped()) {
      fields.add(Field.of("target-role", meta.isStopped() ? "stopped" : "started"));
    }
    if (meta.isManaged() != inherited.isManaged()) {
      fields.add(Field.of("managed", Boolean.toString(meta.isManaged())));
    }
  }

  private void memberScores(
      EffectiveMeta member, EffectiveMeta group, Settings own, List<Field> fields)
      throws MalformedConfigurationException {
    if (member.isManaged() && !new EffectiveMeta(group.id(), own).isManaged()) {
      // Pacemaker pins an unmanaged group to its node, including the members that are managed.
      fields.removeIf(field -> field.key().equals("resource-stickiness"));
      fields.add(Field.of("resource-stickiness", "INFINITY"));
    }
    if (member.isManaged() && !group.isManaged()) {
      remarks.leftOut(
          0,
          member.id() + " is managed, but its group is not",
          "Pacemaker 2.1 may fail to start or stop such a member; Handoff does both");
    }
    Setting priority = member.get("priority");
    if (priority != null
        && member.score("priority").value() != 0
        && !member.score("priority").equals(group.score("priority"))) {
      remarks.leftOut(
          priority.line(),
          member.id() + ": priority=" + priority.value(),
          "only groups have priorities");
    }
  }

  /** Formats a value for the spec. Uses Pacemaker's default if it is not set. */
  private String value(String name, EffectiveMeta meta) throws MalformedConfigurationException {
    Setting setting = meta.get(name);
    return switch (name) {
      case "resource-stickiness" -> meta.score(name).toString();
      case "migration-threshold" -> meta.threshold().toString();
      default ->
          setting != null
              ? SettingValues.within(
                  Range.OF_FAILURE_TIMEOUT, meta.id() + ": " + name, setting, remarks)
              : "0s";
    };
  }
}
