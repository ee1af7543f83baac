package dev.handoff.pacemaker.importer;

import dev.handoff.events.rule.RuleText;
import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import dev.handoff.pacemaker.importer.Names.Named;
import dev.handoff.pacemaker.model.Configuration;
import dev.handoff.pacemaker.model.ConfiguredConstraint.Location;
import dev.handoff.pacemaker.model.ConfiguredConstraint.Where;
import dev.handoff.pacemaker.model.Malformed;
import dev.handoff.pacemaker.model.Settings.Setting;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts locations, and reports those left by a manual move or ban. */
final class Locations {

  private static final List<String> OF_OPERATORS =
      List.of("cli-ban-", "cli-prefer-", "cli-standby-");

  private final Names names;
  private final Remarks remarks;

  private final boolean fromPcs;
  private final Set<String> attributes = new HashSet<>(Set.of("#uname"));

  Locations(Conversion conversion, Set<String> published) {
    fromPcs = conversion.from().source().equals(Configuration.PCS);
    attributes.addAll(published);
    conversion
        .from()
        .nodes()
        .forEach(node -> attributes.addAll(node.attributes().byName().keySet()));
    this.names = conversion.names();
    this.remarks = conversion.findings();
  }

  /** Returns one line of YAML, or null if the location is left out. */
  @Nullable String line(Location location) throws Malformed {
    String what = Layout.describe(location);
    Named group = names.of(location.resource());
    if (OF_OPERATORS.stream().anyMatch(location.id()::startsWith)) {
      reportManual(location, what, group);
      return null;
    }
    if (group == null) {
      String why = "the spec has no group or service '" + location.resource() + "'";
      remarks.leftOut(location.line(), what, why);
      return null;
    }
    ConsumableSettings remaining = new ConsumableSettings(what, location.settings());
    Setting scoreSetting = remaining.take("score");
    Score score = scoreSetting == null ? Score.ZERO : SettingValues.score(what, scoreSetting);
    Setting role = remaining.take("role");
    Setting byAttribute = remaining.takeFirst("score-attribute", "score-attribute-mangled");
    if (role != null && !role.value().equalsIgnoreCase("Started")) {
      remarks.leftOut(
          location.line(), what, "there are no roles: " + Quoting.shortened(role.value()));
      return null;
    }
    if (byAttribute != null) {
      remarks.leftOut(
          location.line(),
          what,
          "score-attribute: a score is a number; write one rule for each value of the attribute");
      return null;
    }
    remaining.reportRest(remarks, name -> "a location has a node or a rule, and a score");
    String where = where(location, what);
    return where == null
        ? null
        : "{type: location, group: %s, %s, score: %s}"
            .formatted(Quoting.yaml(group.name()), where, score);
  }

  private @Nullable String where(Location location, String what) {
    return switch (location.where()) {
      case Where.On on -> {
        String node = names.node(on.node());
        if (node == null) {
          String why = "unknown node " + Quoting.shortened(on.node());
          remarks.leftOut(location.line(), what, why);
        }
        yield node == null ? null : "node: " + Quoting.yaml(node);
      }
      case Where.By by -> {
        String rule = written(by.rule());
        tests(by.rule()).forEach(test -> checkAttribute(test, location));
        if (rule == null) {
          remarks.leftOut(location.line(), what, "its rule cannot be written in a spec");
        }
        yield rule == null ? null : "rule: " + Quoting.quoted(rule);
      }
    };
  }

  /** Returns the text of a rule, or null if it does not round-trip. */
  private static @Nullable String written(Rule rule) {
    String text;
    try {
      text = RuleText.write(rule);
    } catch (IllegalArgumentException e) {
      return null; // the syntax cannot express an attribute or value; the caller reports it
    }
    return RuleText.read(text) instanceof RuleText.Read(Rule again) && again.equals(rule)
        ? text
        : null;
  }

  private void reportManual(Location location, String what, @Nullable Named group) {
    String node =
        switch (location.where()) {
          case Where.On on -> on.node();
          case Where.By by -> nodeOf(by.rule());
        };
    String verb = location.id().startsWith("cli-prefer-") ? "move" : "ban";
    String command =
        "handoff %s %s %s"
            .formatted(verb, group == null ? location.resource() : group.group(), node)
            .strip();
    remarks.leftOut(
        location.line(), what, "left by a manual move or ban; to keep it, run: " + command);
  }

  /** Returns the node of a rule written by {@code crm_resource --lifetime}; empty if none. */
  private static String nodeOf(Rule rule) {
    return switch (rule) {
      case Rule.Compare(var attribute, var operator, var value, var type)
          when attribute.equals("#uname") ->
          value;
      case Rule.All all ->
          all.rules().stream()
              .map(Locations::nodeOf)
              .filter(n -> !n.isEmpty())
              .findFirst()
              .orElse("");
      default -> "";
    };
  }

  /** Returns the leaf tests of a rule. */
  static Stream<Rule> tests(Rule rule) {
    return switch (rule) {
      case Rule.All all -> all.rules().stream().flatMap(Locations::tests);
      case Rule.Any any -> any.rules().stream().flatMap(Locations::tests);
      default -> Stream.of(rule);
    };
  }

  /** Reports, once per attribute, that a rule tests it but nothing in the spec sets it. */
  private void checkAttribute(Rule test, Location location) {
    String attribute =
        switch (test) {
          case Rule.Compare c -> c.attribute();
          case Rule.Defined d -> d.attribute();
          case Rule.NotDefined d -> d.attribute();
          default -> "#uname";
        };
    if (attributes.add(attribute)) {
      remarks.leftOut(
          location.line(),
          "node attribute " + attribute,
          fromPcs
              ? "'pcs config' does not print node attributes, 'pcs cluster cib' does"
              : "a rule tests it, but no node and no probe sets it");
    }
  }
}
