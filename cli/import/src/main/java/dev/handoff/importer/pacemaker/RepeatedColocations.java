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
 * Converts explicit colocations between members of the same group. Pacemaker applies such a
 * colocation in addition to the group's implicit colocations, and so counts the scores of the
 * dependent member and of all later members twice.
 */
record RepeatedColocations(Layout layout, Remarks remarks) {

  /**
   * Removes each colocation within a group that can change placement, and either replaces it with
   * doubled stickiness or reports it as left out. All other colocations stay in the layout.
   */
  void convert() throws MalformedConfigurationException {
    for (Entry entry : List.copyOf(layout.entries())) {
      if (entry instanceof Group group) {
        convertColocationsWithinGroup(group);
      }
    }
  }

  private void convertColocationsWithinGroup(Group group) throws MalformedConfigurationException {
    Set<String> ids = Layout.selfAndMemberIds(group);
    List<Colocation> repeated = new ArrayList<>();
    List<ConfiguredConstraint> competing = new ArrayList<>();
    for (ConfiguredConstraint constraint : layout.constraints()) {
      if (constraint instanceof Colocation colocation
          && ids.containsAll(colocation.resourceIds())) {
        if (colocation.score().value() > 0) {
          repeated.add(colocation);
        }
      } else if (!Collections.disjoint(ids, constraint.resourceIds())
          && (constraint instanceof Colocation
              || (constraint instanceof Location location
                  && isFiniteAndNonZero(location.score())))) {
        competing.add(constraint);
      }
    }
    boolean allCritical = true;
    for (Primitive member : group.members()) {
      allCritical &= layout.effectiveMeta(member).isCritical();
    }
    // Skip the group if no other constraint competes with the colocations and all members are
    // critical. If a member has critical=false, an explicit colocation can still matter, because it
    // can pass that member's ban from a node on to the group.
    if (competing.isEmpty() && allCritical) {
      return;
    }
    for (Colocation colocation : repeated) {
      remarks.setSubject(colocation.resource());
      if (repeated.size() == 1 && onlyDoublesStickiness(colocation, group, competing)) {
        replaceWithDoubledStickiness(colocation, group);
      } else {
        layout.constraints().remove(colocation);
        remarks.reportLeftOut(
            colocation,
            "within a group, it makes Pacemaker count stickiness, dependents and locations again: check their scores");
      }
    }
  }

  /**
   * Returns whether the colocation's only effect is that Pacemaker counts stickiness twice. This is
   * the case if it duplicates the implicit colocation of two adjacent group members, and propagates
   * no score of another constraint.
   */
  private boolean onlyDoublesStickiness(
      Colocation colocation, Group group, List<ConfiguredConstraint> competing)
      throws MalformedConfigurationException {
    for (Primitive member : group.members()) {
      if (!layout.effectiveMeta(member).isManaged()) {
        return false;
      }
    }
    List<String> members = group.primitives().map(Primitive::id).toList();
    int dependentIndex = members.indexOf(colocation.resource());
    return dependentIndex > 0
        && members.get(dependentIndex - 1).equals(colocation.primaryResource())
        && Layout.isMandatory(colocation)
        && colocation.settings().without("score").isEmpty()
        && competing.stream()
            .noneMatch(other ->
                !Collections.disjoint(
                        other.resourceIds(), members.subList(dependentIndex, members.size()))
                    || (other instanceof Colocation otherColocation
                        && otherColocation.primaryResource().equals(group.id())));
  }

  private void replaceWithDoubledStickiness(Colocation colocation, Group group)
      throws MalformedConfigurationException {
    List<Primitive> members = new ArrayList<>(group.members());
    int dependentIndex =
        group.primitives().map(Primitive::id).toList().indexOf(colocation.resource());
    for (int i = dependentIndex; i < members.size(); i++) {
      Primitive member = members.get(i);
      Score stickiness = layout.effectiveMeta(member).score("resource-stickiness");
      if (stickiness.value() > 0 && isFiniteAndNonZero(stickiness)) {
        Settings doubled =
            Settings.of(
                Map.of("resource-stickiness", Long.toString(2L * stickiness.value())),
                colocation.line());
        members.set(i, member.withMeta(doubled.withDefaults(member.meta())));
      }
    }
    if (!members.equals(group.members())) {
      layout.replaceWithGroup(group, members);
      layout.constraints().remove(colocation);
      remarks.reportChanged(
          colocation.line(),
          colocation.describe(),
          "the stickiness of %s and later members is doubled, as Pacemaker counts it twice"
              .formatted(colocation.resource()));
    }
  }

  /**
   * Returns whether the score is neither 0 nor infinite. Only such a score changes when Pacemaker
   * counts it twice.
   */
  private static boolean isFiniteAndNonZero(Score score) {
    return score.value() != 0 && Math.abs(score.value()) < Score.INFINITY.value();
  }
}
