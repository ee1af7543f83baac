package dev.handoff.tools.simulate;

import dev.handoff.events.spec.Meta;
import dev.handoff.importer.cib.Element;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.UnsupportedFeatureException;
import dev.handoff.importer.model.Values;
import dev.handoff.placement.Candidate;
import dev.handoff.placement.Candidate.Availability;
import dev.handoff.placement.Member;
import dev.handoff.placement.Member.FailCount;
import dev.handoff.placement.Member.Failure;
import dev.handoff.placement.Member.Observed;
import dev.handoff.placement.Member.Reaction;
import dev.handoff.placement.Unit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Joins the configured resources with their state from the status section. */
final class Observations {

  private final Cib cib;
  private final CibNodes nodes;
  private final Resources resources;
  private final FailCounts failCounts;

  Observations(Cib cib, CibNodes nodes, Resources resources)
      throws MalformedConfigurationException {
    this.cib = cib;
    this.nodes = nodes;
    this.resources = resources;
    this.failCounts = new FailCounts(cib, nodes);
    cib.attempt(this::refuseOrphans);
  }

  List<Unit> units() throws MalformedConfigurationException {
    List<Unit> units = new ArrayList<>();
    for (Resources.Root root : resources.roots()) {
      cib.attempt(() -> units.add(unit(root)));
    }
    return units;
  }

  private Unit unit(Resources.Root root)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    List<Member> members = new ArrayList<>();
    for (CibResource resource : root.members()) {
      members.add(member(resource));
    }
    return new Unit(root.id(), root.priority(), members, root.group());
  }

  /** Returns a resource with its history. */
  private Member member(CibResource resource)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    Member.Settings settings = resource.settings();
    Duration timeout = settings.meta().failureTimeout();
    List<FailCount> counts = new ArrayList<>(failCounts.of(resource.id()));
    List<String> activeOn = new ArrayList<>();
    List<Failure> failures = new ArrayList<>();
    boolean managed = settings.managed();
    for (Candidate node : nodes.candidates()) {
      List<Element> operations = operations(node.name(), resource.id());
      if (operations.isEmpty() || isSafelyDown(node, managed)) {
        continue;
      }
      OperationHistory history =
          new OperationHistory(cib, resource, timeout, failCounts.on(counts, node.name()), managed);
      history.replay(operations);
      timeout = history.failureTimeout();
      if (history.isActive() && node.availability() == Availability.OFFLINE) {
        throw new UnsupportedFeatureException(
            "node %s would have to be fenced".formatted(node.name()));
      }
      if (history.isActive()) {
        activeOn.add(node.name());
      }
      if (history.isFailCountCleared()) {
        counts.removeIf(count -> count.node().equals(node.name()));
      }
      failures.addAll(failures(resource, node, history, managed));
    }
    if (activeOn.size() > 1) {
      throw new UnsupportedFeatureException(
          "resource %s is active on several nodes: %s".formatted(resource.id(), activeOn));
    }
    if (timeout.isZero() || isBlockedByFailure(resource, counts)) {
      settings = withoutTimeout(settings);
    }
    return new Member(resource.id(), settings, new Observed(activeOn, counts, failures));
  }

  private static Member.Settings withoutTimeout(Member.Settings settings) {
    Meta meta = settings.meta();
    return new Member.Settings(
        new Meta(
            meta.priority(), meta.resourceStickiness(), meta.migrationThreshold(), Duration.ZERO),
        settings.managed(),
        settings.targetRole(),
        settings.critical(),
        settings.stay());
  }

  /** Returns whether an operation with on-fail=block has failed on a node with a fail-count. */
  private boolean isBlockedByFailure(CibResource resource, List<FailCount> counts)
      throws MalformedConfigurationException {
    if (!resource.settings().meta().failureTimeout().isPositive()) {
      return false;
    }
    for (FailCount count : counts) {
      if (count.count() > 0) {
        for (Element operation : operations(count.node(), resource.id())) {
          if (OnFail.blocks(resource, operation)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private boolean isOtherAgent(CibResource resource, Candidate node) {
    return entries(node.name()).stream()
        .anyMatch(e -> resource.id().equals(e.get("id")) && !resource.hasAgentOf(e));
  }

  private List<Element> operations(String node, String resource) {
    for (Element entry : entries(node)) {
      if (resource.equals(entry.get("id"))) {
        return entry.children("lrm_rsc_op");
      }
    }
    return List.of();
  }

  private List<Element> entries(String node) {
    Element state = nodes.state(node);
    Element lrm = state == null ? null : state.findChild("lrm");
    Element list = lrm == null ? null : lrm.findChild("lrm_resources");
    return list == null ? List.of() : list.children("lrm_resource");
  }

  /**
   * Orphans (running but no longer configured) are stopped without side effects. If left running,
   * they would count as load.
   */
  private void refuseOrphans() throws MalformedConfigurationException, UnsupportedFeatureException {
    boolean stopped = cib.isOn("stop-removed-resources");
    for (Candidate node : nodes.candidates()) {
      for (Element entry : entries(node.name())) {
        String id = entry.get("id", "");
        String name = id.replaceFirst(":[0-9]+$", "");
        boolean orphan = cib.primitives().noneMatch(p -> p.id().equals(id) || p.id().equals(name));
        if (orphan && !entry.children("lrm_rsc_op").isEmpty()) {
          if (!stopped || (cib.fencing() && isFailed(entry))) {
            throw new UnsupportedFeatureException(
                "resource %s has a history but is not configured".formatted(id));
          }
        }
      }
    }
  }

  private static boolean isFailed(Element entry) throws MalformedConfigurationException {
    for (Element operation : entry.children("lrm_rsc_op")) {
      if (Operation.targetRc(operation) != Operation.rc(operation)) {
        return true;
      }
    }
    return false;
  }

  private List<Failure> failures(
      CibResource resource, Candidate node, OperationHistory history, boolean managed)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    List<Failure> failures = new ArrayList<>();
    if (history.isActive() && (history.needsRestart() || isOtherAgent(resource, node))) {
      throw new UnsupportedFeatureException(
          "resource %s has changed, and must be restarted".formatted(resource.id()));
    }
    // A failed resource is recovered when maintenance ends, and resources ordered after it wait.
    // They do not wait for a permanently unmanaged one.
    if (history.needsRecovery() && (managed || resource.maintenance())) {
      failures.add(new Failure(node.name(), Reaction.RECOVER));
    }
    for (Reaction reaction : history.reactions()) {
      failures.add(new Failure(node.name(), reaction));
    }
    return failures;
  }

  private boolean isSafelyDown(Candidate node, boolean managed) {
    return node.availability() == Availability.OFFLINE
        && (!cib.fencing()
            || (managed
                && cib.fencesLostNodes()
                && !Values.isTrue(node.attributes().get("maintenance"))));
  }
}
