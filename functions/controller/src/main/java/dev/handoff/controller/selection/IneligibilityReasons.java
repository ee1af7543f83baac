package dev.handoff.controller.selection;

import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord.Failures;
import dev.handoff.controller.record.OutsideResult;
import dev.handoff.controller.record.Page;
import dev.handoff.controller.record.TakeoverReadiness;
import dev.handoff.events.Cause;
import dev.handoff.events.WarningKind;
import dev.handoff.placement.Candidate.Availability;
import dev.handoff.placement.Explanation;
import dev.handoff.placement.Explanation.MemberExplanation;
import dev.handoff.placement.Explanation.NodeScore;
import dev.handoff.placement.PlacementConstraint;
import dev.handoff.placement.Term;
import dev.handoff.placement.UnitPlacement;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes what keeps a group off a node, and the commands that fix it. */
public final class IneligibilityReasons {

  /** Addresses, ports and process ids, which differ between nodes that fail in the same way. */
  private static final Pattern NODE_SPECIFIC =
      Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}(:\\d+)?|\\d{4,}");

  private IneligibilityReasons() {}

  /**
   * One reason that keeps a group off a node.
   *
   * @param remedy the command line that fixes it; null: there is none
   */
  record Reason(String message, @Nullable String remedy) {

    String describe() {
      return remedy == null ? message : message + " (fix: " + remedy + ")";
    }
  }

  /** Returns why each node may not run the whole group, one line each; or the general reason. */
  static List<String> lines(
      ClusterRecord record,
      ClusterLiveness liveness,
      Explanation explanation,
      @Nullable String exceptNode) {
    MemberExplanation whole = explanation.whole();
    boolean nodesDecide =
        switch (whole.outcome()) {
          case UnitPlacement.Runs _, UnitPlacement.NoEligibleNode _ -> true;
          case UnitPlacement.WantedStopped _,
              UnitPlacement.NotManaged _,
              UnitPlacement.Blocked _,
              UnitPlacement.NoQuorum _,
              UnitPlacement.Waits _,
              UnitPlacement.Stalled _ ->
              false;
        };
    if (!nodesDecide) {
      return List.of(whole.member() + " " + whole.outcome().describe());
    }
    Stream<String> nodes =
        whole.nodes().stream()
            .filter(score -> !score.node().equals(exceptNode))
            .map(score ->
                score.node() + ": " + describe(of(record, explanation, score.node(), liveness)));
    return Stream.concat(
            nodes,
            explanation.members().stream()
                .flatMap(member -> sharedFailures(record, member.member())))
        .toList();
  }

  /** Equal failures on several nodes point to a cause outside these nodes. */
  private static Stream<String> sharedFailures(ClusterRecord record, String service) {
    Map<String, List<String>> nodes = new TreeMap<>();
    record
        .nodes()
        .forEach((name, node) -> {
          Failures failures = node.failures(service);
          if (failures.count() > 0 && failures.detail() != null) {
            String common = NODE_SPECIFIC.matcher(failures.detail()).replaceAll("*");
            nodes.computeIfAbsent(common, _ -> new ArrayList<>()).add(name);
          }
        });
    return nodes.entrySet().stream()
        .filter(same -> same.getValue().size() > 1)
        .map(same ->
            "%s fails in the same way on %s, so check what they share: %s"
                .formatted(service, String.join(" and ", same.getValue()), same.getKey()));
  }

  private static String describe(List<Reason> obstacles) {
    return String.join("; ", obstacles.stream().map(Reason::describe).toList());
  }

  /**
   * Returns all that keeps a group off a node: the reasons of each member on its own. If there are
   * none, returns placement's verdict on the node.
   */
  static List<Reason> of(
      ClusterRecord record, Explanation group, String node, ClusterLiveness liveness) {
    Optional<String> absence = absence(liveness.verdictOf(node));
    if (absence.isPresent()) {
      return List.of(new Reason(absence.get(), null));
    }
    Optional<Cause.OnFailAction> standby = TargetSelection.standby(record, node);
    if (standby.isPresent()) {
      String failed = standby.get().resource();
      return List.of(
          new Reason("on standby, because " + failed + " failed there", cleanup(failed, node)));
    }
    Set<Reason> obstacles = new LinkedHashSet<>();
    TakeoverReadiness readiness = record.node(node).readiness(group.unit());
    Optional<String> unreached = readiness.finding().map(OutsideResult.Finding::describe);
    // While the check goes on, it notices a repair by itself.
    String remedy = readiness.failingSince().isPresent() ? null : cleanup(group.unit(), node);
    unreached.ifPresent(finding -> obstacles.add(new Reason(finding, remedy)));
    for (MemberExplanation member : group.members()) {
      for (Term term : score(member, node).terms()) {
        boolean isSaid =
            unreached.isPresent()
                && term instanceof Term.Location at
                && at.constraint().origin() == PlacementConstraint.Origin.OUTSIDE_CHECK_FAILED;
        if (term.score().isMinusInfinity() && !isWithin(group, term) && !isSaid) {
          obstacles.add(reasonFor(term, record, group.unit(), node));
        }
      }
    }
    return obstacles.isEmpty()
        ? List.of(new Reason(score(group.whole(), node).verdict().describe(), null))
        : List.copyOf(obstacles);
  }

  /**
   * Returns the reason for one term. While a service fails on every node, a cleanup is no remedy:
   * it would only bring more failovers.
   */
  private static Reason reasonFor(Term term, ClusterRecord record, String group, String node) {
    String remedy = remedy(group, node, term);
    return cleanup(group, node).equals(remedy)
            && Page.find(record, WarningKind.FAILS_EVERYWHERE, group).isPresent()
        ? new Reason("%s (only after the fix: %s)".formatted(term.describe(), remedy), null)
        : new Reason(term.describe(), remedy);
  }

  private static NodeScore score(MemberExplanation member, String node) {
    return member.nodes().stream()
        .filter(candidate -> candidate.node().equals(node))
        .findFirst()
        .orElseThrow();
  }

  /** Whether a term only comes from the colocation between the group's own members. */
  static boolean isWithin(Explanation group, Term term) {
    return switch (term) {
      case Term.Pulled pulled -> isMember(group, pulled.dependent());
      case Term.Follows follows -> isMember(group, follows.primary());
      default -> false;
    };
  }

  private static boolean isMember(Explanation group, String name) {
    return group.members().stream().anyMatch(member -> member.member().equals(name));
  }

  private static @Nullable String remedy(String group, String node, Term term) {
    return switch (term) {
      case Term.Location at ->
          switch (at.constraint().origin()) {
            case BAN, AWAY -> "handoff clear " + group + " " + node;
            case START_FAILED, ADDRESS_REFUSED, OUTSIDE_CHECK_FAILED -> cleanup(group, node);
            case CONFIGURED, PREFER, DRAINING, NOT_READY -> null;
          };
      case Term.Failed _, Term.CannotRun _ -> cleanup(group, node);
      case Term.Unavailable gone ->
          gone.availability() == Availability.STANDBY ? "handoff online " + node : null;
      case Term.RuleHolds _,
          Term.Stickiness _,
          Term.Stays _,
          Term.NotManaged _,
          Term.Follows _,
          Term.Pulled _,
          Term.TargetRole _,
          Term.NotNamed _ ->
          null;
    };
  }

  private static String cleanup(String group, String node) {
    return "handoff cleanup " + group + " " + node;
  }

  /** Returns why a node is unavailable. Placement only knows that it is. */
  public static Optional<String> absence(@Nullable LivenessVerdict verdict) {
    return switch (verdict) {
      case LivenessVerdict.NeverHeard _ -> Optional.of("has never sent a heartbeat");
      case LivenessVerdict.Unreachable _ -> Optional.of("unreachable");
      case LivenessVerdict.ShutDown _ -> Optional.of("shut down");
      case LivenessVerdict heard when heard.isShuttingDown() -> Optional.of("is shutting down");
      case LivenessVerdict.Unreadable unreadable ->
          Optional.of("its heartbeat is unreadable (" + unreadable.detail() + ")");
      case LivenessVerdict.Alive _, LivenessVerdict.Suspect _ -> Optional.empty();
      case null -> Optional.empty();
    };
  }
}
