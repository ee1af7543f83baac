package dev.handoff.pacemaker.importer;

import dev.handoff.pacemaker.cib.Values;
import dev.handoff.pacemaker.model.ConfiguredConstraint;
import dev.handoff.pacemaker.model.ConfiguredConstraint.Colocation;
import dev.handoff.pacemaker.model.ConfiguredConstraint.Kind;
import dev.handoff.pacemaker.model.ConfiguredConstraint.OfSets;
import dev.handoff.pacemaker.model.ConfiguredConstraint.Order;
import dev.handoff.pacemaker.model.ConfiguredConstraint.ResourceSet;
import dev.handoff.pacemaker.model.Malformed;
import dev.handoff.pacemaker.model.Settings;
import dev.handoff.pacemaker.model.Settings.Setting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Expands a set constraint into pairs, as Pacemaker does. */
final class Sets {

  private static final int MAX_PAIRS = 2_000;

  private final OfSets constraint;
  private final Remarks remarks;
  private final List<ConfiguredConstraint> pairs = new ArrayList<>();

  Sets(OfSets constraint, Remarks remarks) {
    this.constraint = constraint;
    this.remarks = remarks;
  }

  List<ConfiguredConstraint> pairs() throws Malformed {
    String what = constraint.kind() == Kind.ORDER ? "order" : "colocation";
    for (ResourceSet set : constraint.sets()) {
      boolean allNeeded = set.get("require-all") == null || isTrue(set, "require-all");
      if (!allNeeded && set.members().size() > 1) {
        remarks
            .about(Layout.ends(constraint).getLast())
            .leftOut(
                constraint.line(),
                what + " of sets " + constraint.id(),
                "waiting for one of several is not supported (require-all=false)");
        return List.of();
      }
    }
    ResourceSet last = null;
    for (ResourceSet set : constraint.sets()) {
      if (isSequential(set)) {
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

  private static boolean isTrue(ResourceSet set, String name) {
    return Values.isTrue(set.get(name));
  }

  private static boolean isSequential(ResourceSet set) {
    return set.get("sequential") == null || isTrue(set, "sequential");
  }

  /** With a negative score, a member avoids all earlier members, not only the last. */
  private void within(ResourceSet set, List<String> before, String member) throws Malformed {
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
  private void between(ResourceSet earlier, ResourceSet later) throws Malformed {
    if (earlier.members().isEmpty() || later.members().isEmpty()) {
      return;
    }
    boolean order = constraint.kind() == Kind.ORDER;
    List<String> from = earlier.members();
    List<String> to = later.members();
    // An order applies to all members of a set, unless the set is explicitly sequential.
    if (order ? isTrue(earlier, "sequential") : isSequential(earlier)) {
      from = List.of(order ? from.getLast() : from.getFirst());
    }
    if (order ? isTrue(later, "sequential") : isSequential(later)) {
      to = List.of(order ? to.getFirst() : to.getLast());
    }
    for (String one : from) {
      for (String other : to) {
        add(one, other, earlier, later);
      }
    }
  }

  private void add(String one, String other, ResourceSet ofOne, ResourceSet ofOther)
      throws Malformed {
    if (pairs.size() == MAX_PAIRS) {
      throw new Malformed(
          constraint.line(), 0, "a constraint of more than " + MAX_PAIRS + " pairs");
    }
    Map<String, Setting> settings = new LinkedHashMap<>(constraint.settings().byName());
    ofOne
        .settings()
        .byName()
        .forEach((name, setting) -> {
          if (name.matches("score|kind|symmetrical") && ofOne.equals(ofOther)) {
            settings.put(name, setting);
          }
        });
    boolean order = constraint.kind() == Kind.ORDER;
    put(
        settings,
        order ? "first-action" : "rsc-role",
        ofOne.settings().get(order ? "action" : "role"));
    put(
        settings,
        order ? "then-action" : "with-rsc-role",
        ofOther.settings().get(order ? "action" : "role"));
    Settings own = new Settings(settings);
    pairs.add(
        order
            ? new Order(constraint.id(), constraint.line(), one, other, own)
            : new Colocation(constraint.id(), constraint.line(), one, other, own));
  }

  private static void put(
      Map<String, Setting> settings,
      String name,
      @org.jspecify.annotations.Nullable Setting setting) {
    if (setting != null) {
      settings.put(name, setting);
    }
  }
}
