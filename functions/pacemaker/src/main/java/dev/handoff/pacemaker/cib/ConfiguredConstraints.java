package dev.handoff.pacemaker.cib;

import static dev.handoff.pacemaker.cib.ConfiguredSets.required;

import dev.handoff.events.spec.Rule;
import dev.handoff.pacemaker.model.ConfigurationBuilder;
import dev.handoff.pacemaker.model.ConfiguredConstraint.Colocation;
import dev.handoff.pacemaker.model.ConfiguredConstraint.Kind;
import dev.handoff.pacemaker.model.ConfiguredConstraint.Location;
import dev.handoff.pacemaker.model.ConfiguredConstraint.OfSets;
import dev.handoff.pacemaker.model.ConfiguredConstraint.Order;
import dev.handoff.pacemaker.model.ConfiguredConstraint.ResourceSet;
import dev.handoff.pacemaker.model.ConfiguredConstraint.Where;
import dev.handoff.pacemaker.model.Malformed;
import dev.handoff.pacemaker.model.RuleTerms;
import dev.handoff.pacemaker.model.Settings;
import dev.handoff.pacemaker.model.Settings.Setting;
import dev.handoff.pacemaker.model.UnsupportedFeature;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The constraints of a CIB as they were configured. */
final class ConfiguredConstraints {

  private final References references;
  private final ConfigurationBuilder builder;

  ConfiguredConstraints(References references, ConfigurationBuilder builder) {
    this.references = references;
    this.builder = builder;
  }

  void read(Element constraint) throws Malformed {
    String id = required(constraint, "id");
    builder.about(constraint.get("rsc", ""));
    if (constraint.child("lifetime") != null) {
      builder.unread(constraint.line(), id + ": <lifetime>", "obsolete in Pacemaker itself");
    }
    switch (constraint.name()) {
      case "rsc_location" -> location(constraint, id);
      case "rsc_colocation" -> {
        if (!ofSets(constraint, id, Kind.COLOCATION)) {
          String resource = required(constraint, "rsc");
          String with = required(constraint, "with-rsc");
          Settings rest = rest(constraint, Set.of("id", "rsc", "with-rsc"));
          builder.constraint(new Colocation(id, constraint.line(), resource, with, rest));
        }
      }
      case "rsc_order" -> {
        if (!ofSets(constraint, id, Kind.ORDER)) {
          String first = required(constraint, "first");
          String then = required(constraint, "then");
          Settings rest = rest(constraint, Set.of("id", "first", "then"));
          builder.constraint(new Order(id, constraint.line(), first, then, rest));
        }
      }
      case "rsc_ticket" ->
          builder.unread(
              constraint.line(), "rsc_ticket " + id, "multi-site clusters are not supported");
      default -> builder.unread(constraint.line(), constraint.name() + " " + id, "unknown element");
    }
  }

  private static Settings rest(Element element, Set<String> known) {
    Map<String, Setting> rest = new LinkedHashMap<>();
    element
        .attributes()
        .forEach((name, value) -> {
          if (!known.contains(name)) {
            rest.put(name, new Setting(value, element.line()));
          }
        });
    return new Settings(rest);
  }

  private boolean ofSets(Element constraint, String id, Kind kind) throws Malformed {
    List<ResourceSet> sets = sets(constraint);
    if (sets.isEmpty()) {
      return false;
    }
    Settings rest = rest(constraint, Set.of("id"));
    builder.constraint(new OfSets(id, constraint.line(), kind, sets, rest));
    return true;
  }

  private List<ResourceSet> sets(Element constraint) throws Malformed {
    List<ResourceSet> sets = new ArrayList<>();
    for (Element child : constraint.children("resource_set")) {
      Element set = ConfiguredSets.resolved(references, child);
      List<String> members = new ArrayList<>();
      for (Element reference : set.children("resource_ref")) {
        members.add(required(reference, "id"));
      }
      sets.add(new ResourceSet(members, rest(set, Set.of("id"))));
    }
    return sets;
  }

  /** The parts of a location other than its rule. */
  private record Target(String id, int line, String resource, Settings settings) {}

  private void location(Element constraint, String id) throws Malformed {
    if (constraint.get("rsc-pattern") != null) {
      builder.unread(
          constraint.line(),
          "location " + id,
          "name patterns are not supported: write a location for each group");
      return;
    }
    List<ResourceSet> sets = sets(constraint);
    if (sets.isEmpty()) {
      sets.add(new ResourceSet(List.of(required(constraint, "rsc")), Settings.NONE));
    }
    for (ResourceSet set : sets) {
      Settings rest = set.settings().orElse(rest(constraint, Set.of("id", "rsc", "node")));
      for (String resource : set.members()) {
        if (constraint.children("rule").isEmpty()) {
          Where where = new Where.On(required(constraint, "node"));
          builder.constraint(new Location(id, constraint.line(), resource, where, rest));
        }
        for (Element child : constraint.children("rule")) {
          byRule(new Target(id, constraint.line(), resource, rest), child);
        }
      }
    }
  }

  private void byRule(Target target, Element child) throws Malformed {
    Element rule = ConfiguredSets.resolved(references, child);
    Settings own = rest(rule, Set.of("id", "id-ref", "boolean-op"));
    try {
      builder.constraint(
          new Location(
              target.id(),
              target.line(),
              target.resource(),
              new Where.By(rule(rule)),
              own.orElse(target.settings())));
    } catch (UnsupportedFeature e) {
      builder.unread(rule.line(), "location " + target.id(), "its rule has " + e.getMessage());
    }
  }

  private Rule rule(Element rule) throws Malformed, UnsupportedFeature {
    List<Rule> tests = new ArrayList<>();
    for (Element part : rule.children()) {
      Element test = ConfiguredSets.resolved(references, part);
      switch (test.name()) {
        case "rule" -> tests.add(rule(test));
        case "expression" -> tests.add(expression(test));
        case "date_expression" -> tests.add(date(test));
        default -> throw new UnsupportedFeature("<" + test.name() + ">");
      }
    }
    return new RuleTerms(rule.line()).joined(tests, rule.get("boolean-op", "and"));
  }

  private static Rule expression(Element test) throws Malformed, UnsupportedFeature {
    RuleTerms terms = new RuleTerms(test.line());
    String attribute = required(test, "attribute");
    String operation = required(test, "operation");
    Rule presence = terms.presence(operation, attribute);
    if (presence != null) {
      return presence;
    }
    if (!test.get("value-source", "literal").equals("literal")) {
      throw new UnsupportedFeature("values from " + test.get("value-source"));
    }
    return terms.comparison(attribute, operation, test.get("type"), test.get("value", ""));
  }

  private static Rule date(Element test) throws Malformed, UnsupportedFeature {
    if (test.child("date_spec") != null || test.child("duration") != null) {
      throw new UnsupportedFeature("a recurring date or a duration");
    }
    return new RuleTerms(test.line())
        .date(test.get("operation", "in_range"), test.get("start"), test.get("end"));
  }
}
