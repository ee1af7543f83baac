package dev.handoff.importer.cib;

import dev.handoff.events.spec.Rule;
import dev.handoff.importer.model.ConfigurationBuilder;
import dev.handoff.importer.model.ConfiguredConstraint.Colocation;
import dev.handoff.importer.model.ConfiguredConstraint.Kind;
import dev.handoff.importer.model.ConfiguredConstraint.Location;
import dev.handoff.importer.model.ConfiguredConstraint.NodeSelector;
import dev.handoff.importer.model.ConfiguredConstraint.Order;
import dev.handoff.importer.model.ConfiguredConstraint.ResourceSet;
import dev.handoff.importer.model.ConfiguredConstraint.SetConstraint;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.RuleTerms;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.UnsupportedFeatureException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the location, colocation and order constraints of a CIB into a {@link
 * ConfigurationBuilder}.
 */
final class ConfiguredConstraints {

  /**
   * The maximum number of rules in one tree of nested rules. The limit ends the recursion if a rule
   * includes itself through {@code id-ref}.
   */
  private static final int MAX_NESTED_RULES = 500;

  private final References references;
  private final ConfigurationBuilder builder;
  private final @Nullable ZoneId zone;
  private int nestedRuleCount;

  ConfiguredConstraints(
      References references, ConfigurationBuilder builder, @Nullable ZoneId zone) {
    this.zone = zone;
    this.references = references;
    this.builder = builder;
  }

  void read(Element constraint) throws MalformedConfigurationException {
    String id = constraint.requireAttribute("id");
    builder.setSubject(constraint.get("rsc", ""));
    if (constraint.findChild("lifetime") != null) {
      builder.recordUnsupported(
          constraint.line(), id + ": <lifetime>", "obsolete in Pacemaker itself");
    }
    switch (constraint.name()) {
      case "rsc_location" -> readLocation(constraint, id);
      case "rsc_colocation" -> {
        if (!tryReadSetConstraint(constraint, id, Kind.COLOCATION)) {
          String resource = constraint.requireAttribute("rsc");
          String with = constraint.requireAttribute("with-rsc");
          Settings otherSettings = constraint.settings().without("id", "rsc", "with-rsc");
          builder.addConstraint(
              new Colocation(id, constraint.line(), resource, with, otherSettings));
        }
      }
      case "rsc_order" -> {
        if (!tryReadSetConstraint(constraint, id, Kind.ORDER)) {
          String first = constraint.requireAttribute("first");
          String then = constraint.requireAttribute("then");
          Settings otherSettings = constraint.settings().without("id", "first", "then");
          builder.addConstraint(new Order(id, constraint.line(), first, then, otherSettings));
        }
      }
      case "rsc_ticket" ->
          builder.recordUnsupported(
              constraint.line(), "rsc_ticket " + id, "multi-site clusters are not supported");
      default ->
          builder.recordUnsupported(
              constraint.line(), constraint.name() + " " + id, "unknown element");
    }
  }

  private boolean tryReadSetConstraint(Element constraint, String id, Kind kind)
      throws MalformedConfigurationException {
    List<ResourceSet> sets = readResourceSets(constraint);
    if (sets.isEmpty()) {
      return false;
    }
    Settings otherSettings = constraint.settings().without("id");
    builder.addConstraint(new SetConstraint(id, constraint.line(), kind, sets, otherSettings));
    return true;
  }

  private List<ResourceSet> readResourceSets(Element constraint)
      throws MalformedConfigurationException {
    List<ResourceSet> sets = new ArrayList<>();
    for (Element child : constraint.children("resource_set")) {
      Element set = references.resolveIdRef(child);
      List<String> members = new ArrayList<>();
      for (Element reference : set.children("resource_ref")) {
        members.add(reference.requireAttribute("id"));
      }
      sets.add(new ResourceSet(members, set.settings().without("id")));
    }
    return sets;
  }

  private void readLocation(Element constraint, String id) throws MalformedConfigurationException {

    List<ResourceSet> sets = readResourceSets(constraint);
    if (sets.isEmpty()) {
      String key = constraint.get("rsc-pattern") == null ? "rsc" : "rsc-pattern";
      sets.add(new ResourceSet(List.of(constraint.requireAttribute(key)), Settings.NONE));
    }
    for (ResourceSet set : sets) {
      Settings otherSettings =
          set.settings().withDefaults(constraint.settings().without("id", "rsc", "node"));
      for (String resource : set.members()) {
        if (constraint.children("rule").isEmpty()) {
          NodeSelector where = new NodeSelector.OnNode(constraint.requireAttribute("node"));
          builder.addConstraint(
              new Location(id, constraint.line(), resource, where, otherSettings));
        }
        for (Element child : constraint.children("rule")) {
          readRuleBasedLocation(
              constraint, resource, otherSettings.without("role"), references.resolveIdRef(child));
        }
      }
    }
  }

  private void readRuleBasedLocation(
      Element constraint, String resource, Settings otherSettings, Element rule)
      throws MalformedConfigurationException {
    String id = constraint.requireAttribute("id");
    nestedRuleCount = 0;
    Settings ruleSettings = rule.settings().without("id", "id-ref", "boolean-op");
    try {
      NodeSelector where = new NodeSelector.ByRule(parseRule(rule));
      builder.addConstraint(
          new Location(
              id, constraint.line(), resource, where, ruleSettings.withDefaults(otherSettings)));
    } catch (UnsupportedFeatureException e) {
      builder.recordUnsupported(rule.line(), "location " + id, "its rule has " + e.getMessage());
    }
  }

  private Rule parseRule(Element rule)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    if (++nestedRuleCount > MAX_NESTED_RULES) {
      throw new MalformedConfigurationException(
          rule.line(), 0, "a rule contains itself, or too many other rules");
    }
    List<Rule> tests = new ArrayList<>();
    for (Element part : rule.children()) {
      Element test = references.resolveIdRef(part);
      switch (test.name()) {
        case "rule" -> tests.add(parseRule(test));
        case "expression" -> tests.add(parseAttributeExpression(test));
        case "date_expression" -> tests.add(parseDateExpression(test));
        default -> throw new UnsupportedFeatureException("<" + test.name() + ">");
      }
    }
    return new RuleTerms(rule.line()).combineConditions(tests, rule.get("boolean-op", "and"));
  }

  private static Rule parseAttributeExpression(Element expression)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    RuleTerms terms = new RuleTerms(expression.line());
    String attribute = expression.requireAttribute("attribute");
    String operation = expression.requireAttribute("operation");
    Rule presence = terms.parsePresenceCondition(operation, attribute);
    if (presence != null) {
      return presence;
    }
    if (!expression.get("value-source", "literal").equals("literal")) {
      throw new UnsupportedFeatureException("values from " + expression.get("value-source"));
    }
    return terms.parseComparison(
        attribute, operation, expression.get("type"), expression.get("value", ""));
  }

  private Rule parseDateExpression(Element expression)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    if (expression.findChild("date_spec") != null || expression.findChild("duration") != null) {
      throw new UnsupportedFeatureException("a recurring date or a duration");
    }
    return new RuleTerms(expression.line(), zone)
        .parseDateCondition(
            expression.get("operation", "in_range"),
            expression.get("start"),
            expression.get("end"));
  }
}
