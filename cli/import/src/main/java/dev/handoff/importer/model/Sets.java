package dev.handoff.importer.model;

import dev.handoff.importer.model.ConfiguredConstraint.Colocation;
import dev.handoff.importer.model.ConfiguredConstraint.Kind;
import dev.handoff.importer.model.ConfiguredConstraint.OfSets;
import dev.handoff.importer.model.ConfiguredConstraint.Order;
import dev.handoff.importer.model.ConfiguredConstraint.ResourceSet;
import dev.handoff.importer.model.Settings.Setting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Expands a set constraint into pairs, as Pacemaker does. */
final class Sets {

  private static final int MAX_PAIRS = 2_000;

  private final OfSets constraint;

  private final List<ConfiguredConstraint> pairs = new ArrayList<>();

  Sets(OfSets constraint) {
    this.constraint = constraint;
  }

  List<ConfiguredConstraint> pairs()
      throws MalformedConfigurationException, UnsupportedFeatureException {
    ResourceSet last = null;
    for (ResourceSet set : constraint.sets()) {
      if (constraint.kind() == Kind.ORDER
          && !set.settings().bool("require-all", true)
          && set.members().size() > 1) {
        throw new UnsupportedFeatureException(
            "waiting for one of several is not supported (require-all=false)");
      }
      if (set.settings().bool("sequential", true)) {
        for (int i = 1; i < set.members().size(); i++) {
          within(set, set.members().subList(0, i), set.members().get(i));
        }
      }
      if (last != null) {
        between(last, set);
      }
      last = set;
    }
    return pairs;
  }

  /** With a negative score, a member avoids all earlier members, not only the last. */
  private void within(ResourceSet set, List<String> before, String member)
      throws MalformedConfigurationException {
    if (constraint.kind() == Kind.COLOCATION
        && set.settings().orElse(constraint.settings()).value("score", "").startsWith("-")) {
      for (String other : before) {
        add(member, other, set, set);
      }
    } else if (constraint.kind() == Kind.ORDER
        || !set.settings().value("ordering", "group").equals("group")) {
      add(before.getLast(), member, set, set);
    } else {
      add(member, before.getLast(), set, set);
    }
  }

  /** One member represents a sequential set. */
  private void between(ResourceSet earlier, ResourceSet later)
      throws MalformedConfigurationException {
    if (earlier.members().isEmpty() || later.members().isEmpty()) {
      return;
    }
    boolean order = constraint.kind() == Kind.ORDER;
    List<String> from = earlier.members();
    List<String> to = later.members();
    // An order applies to all members of a set, unless the set is explicitly sequential.
    if (earlier.settings().bool("sequential", !order)) {
      from = List.of(order ? from.getLast() : from.getFirst());
    }
    if (later.settings().bool("sequential", !order)) {
      to = List.of(order ? to.getFirst() : to.getLast());
    }
    for (String one : from) {
      for (String other : to) {
        add(one, other, earlier, later);
      }
    }
  }

  private void add(String one, String other, ResourceSet ofOne, ResourceSet ofOther)
      throws MalformedConfigurationException {
    if (pairs.size() == MAX_PAIRS) {
      throw new MalformedConfigurationException(
          constraint.line(), 0, "a constraint of more than " + MAX_PAIRS + " pairs");
    }
    Map<String, Setting> settings = new LinkedHashMap<>(constraint.settings().byName());
    boolean order = constraint.kind() == Kind.ORDER;
    if (ofOne.equals(ofOther)) {
      for (String name : order ? List.of("kind", "symmetrical") : List.of("score")) {
        put(settings, name, ofOne.settings().get(name));
      }
    }
    String ofSet = order ? "action" : "role";
    put(settings, order ? "first-action" : "rsc-role", ofOne.settings().get(ofSet));
    put(settings, order ? "then-action" : "with-rsc-role", ofOther.settings().get(ofSet));
    Settings own = new Settings(settings);
    pairs.add(
        order
            ? new Order(constraint.id(), constraint.line(), one, other, own)
            : new Colocation(constraint.id(), constraint.line(), one, other, own));
  }

  private static void put(Map<String, Setting> settings, String name, @Nullable Setting setting) {
    if (setting != null) {
      settings.put(name, setting);
    }
  }
}
