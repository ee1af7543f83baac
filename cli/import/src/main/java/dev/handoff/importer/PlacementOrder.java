package dev.handoff.importer;

import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.Score;
import dev.handoff.importer.model.ConfiguredConstraint;
import dev.handoff.importer.model.ConfiguredConstraint.Colocation;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.placement.Member;
import dev.handoff.placement.Placement;
import dev.handoff.placement.PlacementConstraint;
import dev.handoff.placement.PlacementProblem;
import dev.handoff.placement.Policy;
import dev.handoff.placement.Unit;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The order in which primitives choose their nodes. It does not depend on the cluster's state. */
final class PlacementOrder {
  private PlacementOrder() {}

  /** Returns the ids of the layout's primitives. Those of a clone appear once. */
  static List<String> of(Layout layout) throws MalformedConfigurationException {
    List<Unit> units = new ArrayList<>();
    List<PlacementConstraint> constraints = new ArrayList<>();
    for (Entry entry : layout.entries()) {
      int priority = layout.meta(entry).score("priority").value();
      Entry unit = entry;
      if (entry instanceof Entry.Clone clone) {
        units.add(Unit.lone(member(clone.id(), priority)));
        constraints.add(new PlacementConstraint.Clone(clone.id(), 1, 1, 0, false, false, Set.of()));
        unit = clone.of();
      }
      List<Member> members = unit.primitives().map(p -> member(p.id(), priority)).toList();
      units.add(
          members.isEmpty()
              ? Unit.lone(member(unit.id(), priority))
              : new Unit(unit.id(), priority, members, unit instanceof Entry.Group));
    }
    for (ConfiguredConstraint constraint : layout.constraints()) {
      if (constraint instanceof Colocation c) {
        constraints.add(
            new PlacementConstraint.Colocation(c.id(), c.resource(), c.with(), c.score()));
      }
    }
    return Placement.order(
        new PlacementProblem(Instant.EPOCH, Policy.NORMAL, List.of(), units, constraints));
  }

  private static Member member(String id, int priority) {
    Meta meta = new Meta(priority, Score.ZERO, Score.INFINITY, Duration.ZERO);
    return new Member(id, Member.Settings.DEFAULT.with(meta), Member.Observed.STOPPED);
  }
}
