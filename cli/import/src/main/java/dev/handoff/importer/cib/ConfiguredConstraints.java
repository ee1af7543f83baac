package dev.handoff.importer.cib;

import dev.handoff.events.spec.Rule;
import dev.handoff.importer.model.ConfigurationBuilder;
import dev.handoff.importer.model.ConfiguredConstraint.Colocation;
import dev.handoff.importer.model.ConfiguredConstraint.Kind;
import dev.handoff.importer.model.ConfiguredConstraint.Location;
import dev.handoff.importer.model.ConfiguredConstraint.OfSets;
import dev.handoff.importer.model.ConfiguredConstraint.Order;
import dev.handoff.importer.model.ConfiguredConstraint.ResourceSet;
import dev.handoff.importer.model.ConfiguredConstraint.Where;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.RuleTerms;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.UnsupportedFeatureException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The constraints of a CIB as they were configured. */
final class ConfiguredConstraints {

  /** With {@code id-ref}, a rule can contain itself. */
  private static final int MAX_NESTED_RULES = 500;

  private final References references;
  private final ConfigurationBuilder builder;
  private final @Nullable ZoneId zone;
  private int nestedRules;

  ConfiguredConstraints(
      References references, ConfigurationBuilder builder, @Nullable ZoneId zone) {
    this.zone = zone;
    this.references = references;
    this.builder = builder;
  }

  void read(Element constraint) throws MalformedConfigurationException {
    String id = constraint.required("id");
    builder.about(constraint.get("rsc", ""));
    if (constraint.child("lifetime") != null) {
      builder.unread(constraint.line(), id + ": <lifetime>", "obsolete in Pacemaker itself");
    }
    switch (constraint.name()) {
      case "rsc_location" -> location(constraint, id);
      case "rsc_colocation" -> {
        if (!ofSets(constraint, id, Kind.COLOCATION)) {
          String resource = constraint.required("rsc");
          String with = constraint.required("with-rsc");
          Settings rest = constraint.settings().without("id", "rsc", "with-rsc");
          builder.constraint(new Colocation(id, constraint.line(), resource, with, rest));
        }
      }
      case "rsc_order" -> {
        if (!ofSets(constraint, id, Kind.ORDER)) {
          String first = constraint.required("first");
          String then = constraint.required("then");
          Settings rest = constraint.settings().without("id", "first", "then");
          builder.constraint(new Order(id, constraint.line(), first, then, rest));
        }
      }
      case "rsc_ticket" ->
          builder.unread(
              constraint.line(), "rsc_ticket " + id, "multi-site clusters are not supported");
      default -> builder.unread(constraint.line(), constraint.name() + " " + id, "unknown element");
    }
  }

  private boolean ofSets(Element constraint, String id, Kind kind)
      throws MalformedConfigurationException {
    List<ResourceSet> sets = sets(constraint);
    if (sets.isEmpty()) {
      return false;
    }
    Settings rest = constraint.settings().without("id");
    builder.constraint(new OfSets(id, constraint.line(), kind, sets, rest));
    return true;
  }

  private List<ResourceSet> sets(Element constraint) throws MalformedConfigurationException {
    List<ResourceSet> sets = new ArrayList<>();
    for (Element child : constraint.children("resource_set")) {
      Element set = references.resolve(child);
      List<String> members = new ArrayList<>();
      for (Element reference : set.children("resource_ref")) {
        members.add(reference.required("id"));
      }
      sets.add(new ResourceSet(members, set.settings().without("id")));
    }
    return sets;
  }

  private void location(Element constraint, String id) throws MalformedConfigurationException {

    List<ResourceSet> sets = sets(constraint);
    if (sets.isEmpty()) {
      String key = constraint.get("rsc-pattern") == null ? "rsc" : "rsc-pattern";
      sets.add(new ResourceSet(List.of(constraint.required(key)), Settings.NONE));
    }
    for (ResourceSet set : sets) {
      Settings rest = set.settings().orElse(constraint.settings().without("id", "rsc", "node"));
      for (String resource : set.members()) {
        if (constraint.children("rule").isEmpty()) {
          Where where = new Where.On(constraint.required("node"));
          builder.constraint(new Location(id, constraint.line(), resource, where, rest));
        }
        for (Element child : constraint.children("rule")) {
          byRule(constraint, resource, rest.without("role"), references.resolve(child));
        }
      }
    }
  }

  private void byRule(Element constraint, String resource, Settings rest, Element rule)
      throws MalformedConfigurationException {
    String id = constraint.required("id");
    nestedRules = 0;
    Settings own = rule.settings().without("id", "id-ref", "boolean-op");
    try {
      Where where = new Where.By(rule(rule));
      builder.constraint(new Location(id, constraint.line(), resource, where, own.orElse(rest)));
    } catch (UnsupportedFeatureException e) {
      builder.unread(rule.line(), "location " + id, "its rule has " + e.getMessage());
    }
  }

  private Rule rule(Element rule)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    if (++nestedRules > MAX_NESTED_RULES) {
      throw new MalformedConfigurationException(
          rule.line(), 0, "a rule contains itself, or too many other rules");
    }
    List<Rule> tests = new ArrayList<>();
    for (Element part : rule.children()) {
      Element test = references.resolve(part);
      switch (test.name()) {
        case "rule" -> tests.add(rule(test));
        case "expression" -> tests.add(expression(test));
        case "date_expression" -> tests.add(date(test));
        default -> throw new UnsupportedFeatureException("<" + test.name() + ">");
      }
    }
    return new RuleTerms(rule.line()).joined(tests, rule.get("boolean-op", "and"));
  }

  private static Rule expression(Element test)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    RuleTerms terms = new RuleTerms(test.line());
    String attribute = test.required("attribute");
    String operation = test.required("operation");
    Rule presence = terms.presence(operation, attribute);
    if (presence != null) {
      return presence;
    }
    if (!test.get("value-source", "literal").equals("literal")) {
      throw new UnsupportedFeatureException("values from " + test.get("value-source"));
    }
    return terms.comparison(attribute, operation, test.get("type"), test.get("value", ""));
  }

  private Rule date(Element test)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    if (test.child("date_spec") != null || test.child("duration") != null) {
      throw new UnsupportedFeatureException("a recurring date or a duration");
    }
    return new RuleTerms(test.line(), zone)
        .date(test.get("operation", "in_range"), test.get("start"), test.get("end"));
  }
}
