package dev.handoff.importer.pacemaker;

import dev.handoff.events.spec.Score;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.ConfiguredConstraint;
import dev.handoff.importer.model.ConfiguredConstraint.Colocation;
import dev.handoff.importer.model.ConfiguredConstraint.Location;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.Entry.Group;
import dev.handoff.importer.model.Entry.Primitive;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Converts colocations between members of one group. Pacemaker applies them in addition to the
 * group's own, so it counts the scores of the dependent and of all later members again.
 */
record RepeatedColocations(Layout layout, Remarks remarks) {

  /** Replaces or marks the colocations that can change placement. The others stay in the layout. */
  void convert() throws MalformedConfigurationException {
    for (Entry entry : List.copyOf(layout.entries())) {
      if (entry instanceof Group group) {
        convert(group);
      }
    }
  }

  private void convert(Group group) throws MalformedConfigurationException {
    Set<String> ids = Layout.ids(group);
    List<Colocation> repeated = new ArrayList<>();
    List<ConfiguredConstraint> competing = new ArrayList<>();
    for (ConfiguredConstraint constraint : layout.constraints()) {
      if (constraint instanceof Colocation c && ids.containsAll(c.ends())) {
        if (c.score().value() > 0) {
          repeated.add(c);
        }
      } else if (!Collections.disjoint(ids, constraint.ends())
          && (constraint instanceof Colocation
              || (constraint instanceof Location l && isFinite(l.score())))) {
        competing.add(constraint);
      }
    }
    boolean critical = true;
    for (Primitive member : group.members()) {
      critical &= layout.meta(member).isCritical();
    }
    // A second colocation can pass on a ban that a member with critical=false would not.
    if (competing.isEmpty() && critical) {
      return;
    }
    for (Colocation c : repeated) {
      remarks.about(c.resource());
      if (repeated.size() == 1 && repeatsOnlyStickiness(c, group, competing)) {
        doubleStickiness(c, group);
      } else {
        layout.constraints().remove(c);
        remarks.leftOut(
            c,
            "within a group, it makes Pacemaker count stickiness, dependents and locations again: check their scores");
      }
    }
  }

  /**
   * Returns whether a colocation equals one of the group's own, and no other score passes through
   * it.
   */
  private boolean repeatsOnlyStickiness(
      Colocation c, Group group, List<ConfiguredConstraint> competing)
      throws MalformedConfigurationException {
    for (Primitive member : group.members()) {
      if (!layout.meta(member).isManaged()) {
        return false;
      }
    }
    List<String> members = group.primitives().map(Primitive::id).toList();
    int at = members.indexOf(c.resource());
    return at > 0
        && members.get(at - 1).equals(c.with())
        && Layout.isMandatory(c)
        && c.settings().without("score").isEmpty()
        && competing.stream()
            .noneMatch(other ->
                !Collections.disjoint(other.ends(), members.subList(at, members.size()))
                    || (other instanceof Colocation o && o.with().equals(group.id())));
  }

  private void doubleStickiness(Colocation c, Group group) throws MalformedConfigurationException {
    List<Primitive> members = new ArrayList<>(group.members());
    int at = group.primitives().map(Primitive::id).toList().indexOf(c.resource());
    for (int i = at; i < members.size(); i++) {
      Primitive member = members.get(i);
      Score once = layout.meta(member).score("resource-stickiness");
      if (once.value() > 0 && isFinite(once)) {
        Settings twice =
            Settings.of(Map.of("resource-stickiness", Long.toString(2L * once.value())), c.line());
        members.set(i, member.withMeta(twice.orElse(member.meta())));
      }
    }
    if (!members.equals(group.members())) {
      layout.regroup(group, members);
      layout.constraints().remove(c);
      remarks.changed(
          c.line(),
          c.describe(),
          "the stickiness of %s and later members is doubled, as Pacemaker counts it twice"
              .formatted(c.resource()));
    }
  }

  /** Returns whether the score is neither 0 nor infinite, so that counting it again changes it. */
  private static boolean isFinite(Score score) {
    return score.value() != 0 && Math.abs(score.value()) < Score.INFINITY.value();
  }
}
