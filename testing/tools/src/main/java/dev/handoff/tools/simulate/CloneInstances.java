package dev.handoff.tools.simulate;

import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.Score;
import dev.handoff.importer.cib.Element;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.UnsupportedFeatureException;
import dev.handoff.placement.Candidate;
import dev.handoff.placement.Member;
import dev.handoff.placement.PlacementConstraint;
import dev.handoff.placement.Unit;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Builds the units of a clone: one for the clone, then one per instance. */
record CloneInstances(
    Observations observations, Resources.Root root, PlacementConstraint.Clone options) {
  List<Unit> units(CibNodes nodes)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    Meta meta = new Meta(root.priority(), Score.ZERO, Score.INFINITY, Duration.ZERO);
    List<Unit> units = new ArrayList<>();
    units.add(
        Unit.ofSingleResource(
            new Member(
                root.id(), Member.Settings.DEFAULT.withMeta(meta), Member.Observed.STOPPED)));
    Deque<Candidate> unseen = new ArrayDeque<>(nodes.inOrderOfStatus());
    for (int i = 0; i < options.instances(); i++) {
      units.add(options.unique() ? observations.unit(root, ":" + i) : anonymous(":" + i, unseen));
    }
    return units;
  }

  /** An anonymous instance takes the history of the next nodes, up to one where the clone runs. */
  private Unit anonymous(String suffix, Deque<Candidate> unseen)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    List<Member> members = new ArrayList<>();
    for (CibResource resource : root.members()) {
      Member stopped = observations.member(resource, List.of());
      members.add(new Member(resource.id() + suffix, stopped.settings(), stopped.observed()));
    }
    while (!unseen.isEmpty() && members.stream().allMatch(m -> m.observed().activeOn().isEmpty())) {
      Candidate node = unseen.pop();
      for (int i = 0; i < members.size(); i++) {
        members.set(i, withHistory(members.get(i), root.members().get(i), node));
      }
    }
    return new Unit(root.id() + suffix, root.priority(), members, root.group());
  }

  private Member withHistory(Member member, CibResource resource, Candidate node)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    List<String> activeOn = List.of();
    List<Member.Failure> failures = new ArrayList<>(member.observed().failures());
    for (Element entry : observations.entries(node.name())) {
      if (activeOn.isEmpty()
          && CloneIndex.withoutNumber(entry.requireAttribute("id")).equals(resource.id())) {
        Member.Observed seen =
            observations
                .member(resource.withName(entry.requireAttribute("id")), List.of(node))
                .observed();
        activeOn = seen.activeOn();
        failures.addAll(seen.failures());
      }
    }
    return new Member(
        member.name(),
        member.settings(),
        new Member.Observed(activeOn, member.observed().failCounts(), failures));
  }
}
