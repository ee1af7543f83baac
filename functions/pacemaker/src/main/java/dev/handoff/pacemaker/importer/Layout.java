package dev.handoff.pacemaker.importer;

import dev.handoff.pacemaker.model.Configuration;
import dev.handoff.pacemaker.model.ConfiguredConstraint;
import dev.handoff.pacemaker.model.ConfiguredConstraint.Colocation;
import dev.handoff.pacemaker.model.ConfiguredConstraint.Location;
import dev.handoff.pacemaker.model.ConfiguredConstraint.OfSets;
import dev.handoff.pacemaker.model.ConfiguredConstraint.Order;
import dev.handoff.pacemaker.model.Entry;
import dev.handoff.pacemaker.model.Entry.Clone;
import dev.handoff.pacemaker.model.Entry.Group;
import dev.handoff.pacemaker.model.Entry.Primitive;
import dev.handoff.pacemaker.model.Malformed;
import dev.handoff.pacemaker.model.Settings;
import dev.handoff.pacemaker.model.Settings.Setting;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The resources and constraints during regrouping. Sets are expanded into pairs. */
final class Layout {
  /** A few sets can expand into millions of pairs. */
  private static final int MAX_PAIRS = 10_000;

  private final List<Entry> entries;
  private final List<ConfiguredConstraint> constraints = new ArrayList<>();
  private final Set<String> everywhere = new HashSet<>();
  private final Set<String> replaced = new HashSet<>();

  Layout(Configuration from, Remarks remarks) throws Malformed {
    entries = new ArrayList<>(from.resources());
    for (ConfiguredConstraint constraint : from.constraints()) {
      constraints.addAll(
          constraint instanceof OfSets sets
              ? new Sets(sets, remarks).pairs()
              : List.of(constraint));
      if (constraints.size() > MAX_PAIRS) {
        throw new Malformed(
            constraint.line(), 0, "constraints that bind more than " + MAX_PAIRS + " pairs");
      }
    }
  }

  /** Returns the mutable list of top-level resources, in placement order. */
  List<Entry> entries() {
    return entries;
  }

  /** Returns the mutable list of constraints. */
  List<ConfiguredConstraint> constraints() {
    return constraints;
  }

  /** Returns the ids of primitives that run on every node. */
  Set<String> everywhere() {
    return everywhere;
  }

  /** Returns the ids that something else replaces in the spec. */
  Set<String> replaced() {
    return replaced;
  }

  /** Returns the top-level resource that is or contains the id, or null. */
  @Nullable Entry rootOf(String id) {
    return entries.stream().filter(entry -> ids(entry).contains(id)).findFirst().orElse(null);
  }

  /** Returns the ids of an entry and its members. */
  static Set<String> ids(Entry entry) {
    Set<String> ids = new HashSet<>(Set.of(entry.id()));
    if (entry instanceof Clone clone) {
      ids.add(clone.of().id());
    }
    TargetCloud.primitives(entry).forEach(member -> ids.add(member.id()));
    return ids;
  }

  /** Returns the resources of a constraint, the dependent one first. */
  static List<String> ends(ConfiguredConstraint constraint) {
    return switch (constraint) {
      case Location l -> List.of(l.resource());
      case Colocation c -> List.of(c.resource(), c.with());
      case Order o -> List.of(o.then(), o.first());
      case OfSets s -> s.sets().stream().flatMap(set -> set.members().stream()).toList();
    };
  }

  /** Returns whether the first of its {@link #ends} cannot run without the second. */
  static boolean isMandatory(ConfiguredConstraint constraint) {
    Settings settings = constraint.settings();
    String score = settings.value("score", "");
    return switch (constraint) {
      case Colocation _ -> score.matches("(?i)\\+?(INFINITY|[1-9][0-9]{6,})");
      case Order _ ->
          settings
                  .value("kind", score.equals("0") ? "Optional" : "Mandatory")
                  .equalsIgnoreCase("Mandatory")
              && !settings.value("first-action", "start").matches("stop|demote");
      case Location _, OfSets _ -> false;
    };
  }

  /** Describes a constraint for messages. */
  static String describe(ConfiguredConstraint constraint) {
    String what =
        switch (constraint) {
          case Location l -> "location of " + l.resource();
          case Colocation c -> "colocation of " + c.resource() + " with " + c.with();
          case Order o -> "order of " + o.first() + " then " + o.then();
          case OfSets _ -> "constraint of sets";
        };
    return constraint.id().isEmpty() ? what : what + " (" + constraint.id() + ")";
  }

  /** Replaces one resource with another in all constraints. */
  void redirect(String from, String to) {
    UnaryOperator<String> id = name -> name.equals(from) ? to : name;
    constraints.replaceAll(constraint ->
        switch (constraint) {
          case Location l ->
              new Location(l.id(), l.line(), id.apply(l.resource()), l.where(), l.settings());
          case Colocation c ->
              new Colocation(
                  c.id(), c.line(), id.apply(c.resource()), id.apply(c.with()), c.settings());
          case Order o ->
              new Order(o.id(), o.line(), id.apply(o.first()), id.apply(o.then()), o.settings());
          case OfSets s -> s;
        });
  }

  /**
   * Replaces a top-level resource's members. A standalone primitive becomes the group {@code
   * ID-group}.
   */
  Group regroup(Entry host, List<Primitive> members) {
    String id = host.id();
    Settings meta = host.meta();
    if (host instanceof Primitive) {
      while (rootOf(id) != null) {
        id += "-group";
      }
      Setting priority = meta.get("priority");
      meta = priority == null ? Settings.NONE : new Settings(Map.of("priority", priority));
      redirect(host.id(), id);
    }
    Group group = new Group(id, host.line(), meta, members);
    entries.set(entries.indexOf(host), group);
    return group;
  }
}
