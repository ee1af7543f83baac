package dev.handoff.pacemaker.importer;

import dev.handoff.events.spec.Score;
import dev.handoff.pacemaker.importer.Names.Named;
import dev.handoff.pacemaker.model.Configuration;
import dev.handoff.pacemaker.model.ConfiguredConstraint;
import dev.handoff.pacemaker.model.ConfiguredConstraint.Colocation;
import dev.handoff.pacemaker.model.ConfiguredConstraint.Location;
import dev.handoff.pacemaker.model.ConfiguredConstraint.OfSets;
import dev.handoff.pacemaker.model.ConfiguredConstraint.Order;
import dev.handoff.pacemaker.model.Entry;
import dev.handoff.pacemaker.model.Malformed;
import dev.handoff.pacemaker.model.Settings.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Converts the constraints whose resources are in the spec. */
final class Constraints {

  private final Names names;
  private final Remarks remarks;
  private final Locations locations;
  private final CycleDetector colocated = new CycleDetector();
  private final CycleDetector ordered = new CycleDetector();

  private final Configuration from;

  /**
   * YAML lines, sorted by resource because the tools list constraints differently. Constraints on
   * the same resources keep their order, and duplicates stay: both affect placement.
   */
  private final Map<String, List<String>> lines = new TreeMap<>();

  Constraints(Conversion conversion, Set<String> published) {
    this.from = conversion.from();
    this.names = conversion.names();
    this.remarks = conversion.findings();
    this.locations = new Locations(conversion, published);
  }

  void add(ConfiguredConstraint constraint) throws Malformed {
    remarks.about(Layout.ends(constraint).getFirst());
    switch (constraint) {
      case Location location -> {
        String line = locations.line(location);
        Named named = names.of(location.resource());
        if (line != null && named != null) {
          binding("1 " + named.group()).add(line);
        }
      }
      case Colocation colocation -> colocation(colocation);
      case Order order -> order(order);
      case OfSets _ -> throw new IllegalArgumentException("the layout has only pairs");
    }
  }

  private List<String> binding(String key) {
    return lines.computeIfAbsent(key, _ -> new ArrayList<>());
  }

  /**
   * In a spec only resources are critical, so a group's value becomes the colocation's influence.
   */
  private @Nullable Setting criticalOfGroup(String id) {
    for (Entry entry : from.resources()) {
      if (entry instanceof Entry.Group && entry.id().equals(id)) {
        return entry.meta().orElse(from.defaults().meta()).get("critical");
      }
    }
    return null;
  }

  /** Returns all locations, colocations and orders. */
  List<String> lines() {
    return lines.values().stream().flatMap(List::stream).toList();
  }

  private void colocation(Colocation c) throws Malformed {
    String what = Layout.describe(c);
    ConsumableSettings remaining = new ConsumableSettings(what, c.settings());
    Setting scoreSetting = remaining.take("score");
    Score score = scoreSetting == null ? Score.ZERO : SettingValues.score(what, scoreSetting);
    Named dependent = named(c.resource(), what, c.line());
    Named primary = dependent == null ? null : named(c.with(), what, c.line());
    boolean roles =
        primary != null && hasUnsupportedRole(remaining, what, "rsc-role", "with-rsc-role");
    Setting attribute = remaining.takeFirst("node-attribute", "rsc-instance", "with-rsc-instance");
    if (dependent == null || primary == null || roles) {
      return;
    }
    if (attribute != null) {
      remarks.leftOut(c.line(), what, "only colocation on the same node is supported");
    } else if (score.equals(Score.ZERO)) {
      remarks.notNeeded(c.line(), what, "with a score of 0 it has no effect");
    } else if (dependent.group().equals(primary.group())) {
      withinGroup(c.line(), what, score.value() > 0);
    } else if (colocated.closes(dependent.group(), primary.group())) {
      remarks.leftOut(c.line(), what, "it forms a cycle with other constraints");
    } else {
      Setting influence = remaining.take("influence");
      influence = influence == null ? criticalOfGroup(c.resource()) : influence;
      String influenceYaml =
          influence == null
              ? ""
              : ", influence: " + SettingValues.parseBoolean(what + ": influence", influence);
      remaining.reportRest(remarks, name -> "a colocation has a score and an influence only");
      binding("2 " + dependent.group() + " " + primary.group())
          .add(
              "{type: colocation, group: %s, with: %s, score: %s%s}"
                  .formatted(
                      Quoting.yaml(dependent.name()),
                      Quoting.yaml(primary.name()),
                      score,
                      influenceYaml));
    }
  }

  private void order(Order o) throws Malformed {
    String what = Layout.describe(o);
    ConsumableSettings remaining = new ConsumableSettings(what, o.settings());
    Kind kind = kind(what, remaining);
    Named first = named(o.first(), what, o.line());
    Named then = first == null ? null : named(o.then(), what, o.line());
    Setting action = remaining.takeFirst("first-action");
    Setting thenAction = remaining.takeFirst("then-action");
    if (first == null || then == null) {
      return;
    }
    if (isUnsupportedAction(action) || isUnsupportedAction(thenAction)) {
      remarks.leftOut(o.line(), what, "only starts can be ordered; stops run in reverse order");
    } else if (kind == Kind.SERIALIZE) {
      remarks.leftOut(o.line(), what, "there is no 'Serialize': use an order, or none");
    } else if (first.group().equals(then.group())) {
      boolean forward = first.place() <= then.place() || first.place() < 0 || then.place() < 0;
      withinGroup(o.line(), what, forward);
    } else if (ordered.closes(first.group(), then.group())) {
      remarks.leftOut(o.line(), what, "it forms a cycle with other constraints");
    } else {
      Setting symmetrical = remaining.take("symmetrical");
      boolean oneWay =
          symmetrical != null && !SettingValues.parseBoolean(what + ": symmetrical", symmetrical);
      remaining.reportRest(remarks, name -> "an order has no such setting");
      String mandatory = kind == Kind.OPTIONAL ? ", mandatory: false" : "";
      List<String> same = binding("3 " + first.name() + " " + then.name());
      noteIfCancelled(o, what, kind, same);
      same.add(
          "{type: order, first: %s, then: %s%s%s}"
              .formatted(
                  Quoting.yaml(first.name()),
                  Quoting.yaml(then.name()),
                  mandatory,
                  oneWay ? ", symmetrical: false" : ""));
    }
  }

  private enum Kind {
    MANDATORY,
    OPTIONAL,
    SERIALIZE
  }

  private static Kind kind(String what, ConsumableSettings remaining) throws Malformed {
    Setting kind = remaining.take("kind");
    Setting score = remaining.take("score");
    if (kind != null) {
      return switch (kind.value().toLowerCase(Locale.ROOT)) {
        case "optional" -> Kind.OPTIONAL;
        case "serialize" -> Kind.SERIALIZE;
        case "mandatory" -> Kind.MANDATORY;
        default ->
            throw new Malformed(
                kind.line(), 0, what + ": unknown kind " + Quoting.shortened(kind.value()));
      };
    }
    boolean zero = score != null && SettingValues.score(what, score).equals(Score.ZERO);
    return zero ? Kind.OPTIONAL : Kind.MANDATORY;
  }

  private static boolean isUnsupportedAction(@Nullable Setting action) {
    return action != null && !action.value().equalsIgnoreCase("start");
  }

  private boolean hasUnsupportedRole(ConsumableSettings remaining, String what, String... keys) {
    for (String key : keys) {
      Setting role = remaining.take(key);
      if (role != null && !role.value().equalsIgnoreCase("Started")) {
        remarks.leftOut(
            role.line(), what, "there are no roles: " + Quoting.shortened(role.value()));
        return true;
      }
    }
    return false;
  }

  private void withinGroup(int line, String what, boolean agrees) {
    if (agrees) {
      remarks.notNeeded(line, what, "the resources of a group run together and in order");
    } else {
      remarks.leftOut(line, what, "it contradicts the group that both belong to");
    }
  }

  private @Nullable Named named(String id, String what, int line) {
    Named named = names.of(id);
    if (named == null) {
      remarks.leftOut(line, what, "the spec has no group or service '" + id + "'");
    }
    return named;
  }

  private void noteIfCancelled(Order o, String what, Kind kind, List<String> same) {
    if (kind == Kind.MANDATORY
        && same.stream().anyMatch(line -> line.contains("mandatory: false"))) {
      remarks.note(
          o.line(),
          what,
          "as in Pacemaker, the optional order before it cancels it: remove that one");
    }
  }
}
