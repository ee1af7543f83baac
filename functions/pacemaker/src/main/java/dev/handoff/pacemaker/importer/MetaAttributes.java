package dev.handoff.pacemaker.importer;

import dev.handoff.events.spec.Score;
import dev.handoff.pacemaker.cib.Values;
import dev.handoff.pacemaker.importer.SettingValues.Range;
import dev.handoff.pacemaker.model.Entry.Primitive;
import dev.handoff.pacemaker.model.Malformed;
import dev.handoff.pacemaker.model.Settings;
import dev.handoff.pacemaker.model.Settings.Setting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Converts meta-attributes into group fields, and into member fields where a member differs. */
final class MetaAttributes {

  private static final List<String> PLACEMENT_OPTIONS =
      List.of("resource-stickiness", "migration-threshold", "failure-timeout");
  private static final Set<String> STATES =
      Set.of("priority", "target-role", "is-managed", "maintenance");

  private final Remarks remarks;
  private final Settings defaults;

  MetaAttributes(Conversion conversion) {
    this.remarks = conversion.findings();
    this.defaults = withObsolete(conversion.from().defaults().meta(), conversion);
  }

  /** Adds the resource defaults that Pacemaker 1 keeps in the cluster properties. */
  private static Settings withObsolete(Settings meta, Conversion conversion) {
    Settings properties = conversion.from().defaults().properties();
    Map<String, Setting> more = new LinkedHashMap<>();
    Setting stickiness = properties.get("default-resource-stickiness");
    Setting managed = properties.get("is-managed-default");
    if (stickiness != null) {
      more.put("resource-stickiness", stickiness);
    }
    if (managed != null) {
      more.put("is-managed", managed);
    }
    return meta.orElse(new Settings(more));
  }

  /** Returns the fields under {@code defaults} and reports the rest. */
  List<Field> defaults() throws Malformed {
    ConsumableSettings remaining = new ConsumableSettings("rsc_defaults", defaults);
    List<Field> fields = new ArrayList<>();
    for (String name : PLACEMENT_OPTIONS) {
      Setting setting = remaining.take(name);
      if (setting != null && !Values.isDefault(setting.value())) {
        fields.add(Field.of(name, value(name, "rsc_defaults", setting)));
      }
    }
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
  OfGroup of(String id, Settings own, List<Primitive> members) throws Malformed {
    List<Field> fields = new ArrayList<>();
    Map<String, List<Field>> differing = new LinkedHashMap<>();
    members.forEach(member -> differing.put(member.id(), new ArrayList<>()));
    boolean lone = members.size() == 1 && members.getFirst().id().equals(id);
    Settings group = lone ? members.getFirst().meta() : own;
    states(id, group, fields);
    for (String name : PLACEMENT_OPTIONS) {
      addPlacementOption(name, id, group, members, fields, differing);
    }
    ConsumableSettings rest = new ConsumableSettings(id, own);
    takeKnown(rest);
    rest.reportRest(remarks, MetaAttributes::why);
    for (Primitive member : members) {
      remarks.about(member.id());
      ConsumableSettings remaining = new ConsumableSettings(member.id(), member.meta());
      List<Field> ofMember = differing.getOrDefault(member.id(), List.of());
      if (!lone) {
        memberStates(id, member, group, ofMember);
      }
      if (isFalse(member.id() + ": critical", effective("critical", member.meta(), group))) {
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
      case "requires" -> "'fence' and 'isolation' decide what is waited for";
      case "remote-node", "container-attribute-target" -> "every node runs a beacon of its own";
      default -> "there is no such meta-attribute";
    };
  }

  private @Nullable Setting effective(String name, Settings... nearest) {
    for (Settings settings : nearest) {
      Setting setting = settings.get(name);
      if (setting != null) {
        return setting;
      }
    }
    return defaults.get(name);
  }

  private void states(String id, Settings group, List<Field> fields) throws Malformed {
    Setting priority = effective("priority", group);
    if (priority != null && !Values.isDefault(priority.value())) {
      int value = SettingValues.score(id + ": priority", priority).value();
      if (value != 0) {
        fields.add(Field.of("priority", Integer.toString(value)));
      }
    }
    if (isStopped(id, effective("target-role", group))) {
      fields.add(Field.of("target-role", "stopped"));
    }
    if (!isManaged(id, group)) {
      fields.add(Field.of("managed", "false"));
    }
  }

  private boolean isManaged(String id, Settings... nearest) throws Malformed {
    Setting managed = effective("is-managed", nearest);
    Setting maintenance = effective("maintenance", nearest);
    boolean wanted =
        managed == null
            || Values.isDefault(managed.value())
            || SettingValues.parseBoolean(id + ": is-managed", managed);
    return wanted
        && (maintenance == null || !SettingValues.parseBoolean(id + ": maintenance", maintenance));
  }

  private boolean isStopped(String id, @Nullable Setting role) throws Malformed {
    if (role == null) {
      return false;
    }
    return switch (role.value().toLowerCase(Locale.ROOT)) {
      case "stopped" -> true;
      case "started", "#default", "default" -> false;
      case "promoted", "unpromoted", "master", "slave" -> {
        remarks.leftOut(role.line(), id + ": target-role=" + role.value(), "there are no roles");
        yield false;
      }
      default ->
          throw new Malformed(
              role.line(), 0, id + ": unknown target-role " + Quoting.shortened(role.value()));
    };
  }

  /** Adds the states in which a member differs from its group. */
  private void memberStates(String id, Primitive member, Settings group, List<Field> fields)
      throws Malformed {
    boolean stopped = isStopped(member.id(), effective("target-role", member.meta(), group));
    if (stopped != isStopped(id, effective("target-role", group))) {
      fields.add(Field.of("target-role", stopped ? "stopped" : "started"));
    }
    boolean managed = isManaged(member.id(), member.meta(), group);
    if (managed != isManaged(id, group)) {
      fields.add(Field.of("managed", Boolean.toString(managed)));
      if (managed && (group.get("is-managed") != null || group.isTrue("maintenance"))) {
        // Pacemaker pins an unmanaged group to its node, including the members that are managed.
        fields.removeIf(field -> field.key().equals("resource-stickiness"));
        fields.add(Field.of("resource-stickiness", "INFINITY"));
      }
    }
    Setting priority = member.meta().get("priority");
    if (priority != null
        && SettingValues.score(member.id() + ": priority", priority).value() != 0
        && !priority.value().equals(group.value("priority", ""))) {
      remarks.leftOut(
          priority.line(),
          member.id() + ": priority=" + priority.value(),
          "only groups have priorities");
    }
  }

  private static boolean isFalse(String what, @Nullable Setting setting) throws Malformed {
    return setting != null
        && !Values.isDefault(setting.value())
        && !SettingValues.parseBoolean(what, setting);
  }

  /** Sets a value on the group if all members share it, otherwise on those that differ. */
  private void addPlacementOption(
      String name,
      String id,
      Settings group,
      List<Primitive> members,
      List<Field> fields,
      Map<String, List<Field>> differing)
      throws Malformed {
    // Addresses have no fail-count, because the controller retries them.
    boolean countsFailures = !name.equals("resource-stickiness");
    List<Primitive> counted =
        members.stream().filter(m -> !(countsFailures && Addresses.isAddress(m))).toList();
    List<Primitive> relevant = counted.isEmpty() ? members : counted;
    Set<String> values = new LinkedHashSet<>();
    for (Primitive member : relevant) {
      values.add(value(name, member.id(), effective(name, member.meta(), group)));
    }
    String ofGroup =
        values.size() == 1 ? values.iterator().next() : value(name, id, effective(name, group));
    if (!ofGroup.equals(value(name, "rsc_defaults", defaults.get(name)))) {
      fields.add(Field.of(name, ofGroup));
    }
    for (Primitive member : members) {
      Setting own = member.meta().get(name);
      String ofMember = value(name, member.id(), effective(name, member.meta(), group));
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

  /** Formats a value for the spec. Uses Pacemaker's default if it is not set. */
  private String value(String name, String owner, @Nullable Setting setting) throws Malformed {
    boolean absent = setting == null || Values.isDefault(setting.value());
    String what = owner + ": " + name;
    return switch (name) {
      case "resource-stickiness" ->
          absent || setting == null ? "0" : SettingValues.score(what, setting).toString();
      case "migration-threshold" -> {
        Score threshold =
            absent || setting == null ? Score.INFINITY : SettingValues.score(what, setting);
        yield (threshold.value() < 0 ? new Score(1) : threshold).toString();
      }
      default ->
          absent || setting == null
              ? "0s"
              : SettingValues.within(Range.OF_FORGIVING, what, setting, remarks);
    };
  }
}
