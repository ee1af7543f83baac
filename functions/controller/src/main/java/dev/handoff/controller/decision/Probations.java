package dev.handoff.controller.decision;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.handover.PlacementDecision;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.KeptGroups;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.Probation;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.controller.selection.TargetSelection;
import dev.handoff.events.Beat;
import dev.handoff.events.Cause;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one rule: <em>a node that goes on standby is not given up before its successor has
 * served</em>. If the successor fails during its {@link Probation}, the group goes to another node,
 * or else returns. Only constraints are set here; placement and an ordinary handover do the rest.
 */
public record Probations(
    ClusterRecord record, GroupSpec group, Map<String, LivenessVerdict> verdicts, Instant now) {

  /**
   * A failure of the new owner.
   *
   * @param mark the kind of constraint that keeps the group off that node
   */
  private record Failure(Instant began, String phrase, Kind mark) {}

  /** Returns the record in which probations have begun, ended, or sent their groups away. */
  public static ClusterRecord update(
      ClusterRecord record, Map<String, LivenessVerdict> verdicts, Instant now) {
    ClusterRecord next = record;
    for (GroupSpec group : record.spec().groups()) {
      next = new Probations(next, group, verdicts, now).updated();
    }
    return next;
  }

  private ClusterRecord updated() {
    Probation probation = begun().orElse(assignment().probation());
    if (probation == null) {
      return record;
    }
    if (!record.node(probation.from()).standby()) {
      return noting(record, null);
    }
    if (probation.over()) {
      return record;
    }
    String owner = assignment().owner();
    if (owner == null || isKept() || !group.isManaged()) {
      return ended(probation);
    }
    if (owner.equals(probation.from())) {
      return beforeLeaving(probation);
    }
    if (assignment().isMovingAhead()) {
      return noting(record, probation.withUntil(null));
    }
    Optional<Failure> failure = failure(probation, owner);
    if (failure.isPresent() && !owner.equals(probation.failedOn())) {
      return afterFailure(probation, owner, failure.get());
    }
    if (assignment().phase().handoverUnderWay() != null) {
      return noting(record, probation.withUntil(null));
    }
    Instant until = probation.until();
    // A wrong clock may have written a time that is further away.
    if (until == null || until.isAfter(now.plus(Probation.LENGTH).plusSeconds(1))) {
      return noting(record, probation.withUntil(now.plus(Probation.LENGTH)));
    }
    boolean passed = hasReportedSince(owner, until) && unreachedSince(owner) == null;
    return passed || failure.isPresent() ? ended(probation) : record;
  }

  /**
   * Returns the probation of a group that is about to leave a node on standby, and has none yet. A
   * group that is left stopped gets none.
   */
  private Optional<Probation> begun() {
    String owner = assignment().owner();
    Probation known = assignment().probation();
    if (owner == null
        || !record.node(owner).standby()
        || (known != null && !known.over() && known.from().equals(owner))) {
      return Optional.empty();
    }
    return servingChoice(record)
        .filter(choice -> choice.cause() instanceof Cause.NodeStandby)
        .map(_ -> Probation.of(owner, now));
  }

  /**
   * Returns the record in which a group that has not left yet stays, if no successor remains. For
   * example, the other proxy crashes during the dry run, or while the address is on its way.
   */
  private ClusterRecord beforeLeaving(Probation probation) {
    if (serverIn(record).isPresent()) {
      return noting(record, probation);
    }
    PlacementDecision choice = TargetSelection.choose(record, verdicts, now).get(group.name());
    String reasons = String.join("; ", Objects.requireNonNull(choice).reasons());
    return returning(record, probation.withFailure("no node could take over (" + reasons + ")"));
  }

  private Optional<Failure> failure(Probation probation, String owner) {
    LivenessVerdict verdict = verdicts.get(owner);
    if (verdict instanceof LivenessVerdict.Unreachable unreachable) {
      return failed(now.minus(unreachable.unreachableFor()), owner + " became unreachable");
    }
    if (verdict == null || verdict.isOffline() || verdict.isShuttingDown()) {
      // The last beat of a shutdown comes only when the services have stopped.
      Duration took =
          Optional.ofNullable(verdict)
              .flatMap(LivenessVerdict::lastBeat)
              .map(beat -> beat.beacon().shutdownTook())
              .orElse(Duration.ZERO);
      return failed(now.minus(took), owner + " shut down");
    }
    return verdict.heard().flatMap(beat -> failure(probation, beat));
  }

  private Optional<Failure> failure(Probation probation, Beat beat) {
    String owner = beat.node();
    if (!beat.boot().equals(assignment().ownerBoot())) {
      return failed(now, owner + " rebooted");
    }
    for (Service service : group.services()) {
      NodeRecord.Failures failures = record.node(owner).failures(service.name());
      Instant last = failures.last();
      if (group.requires(service.name()) && last != null && last.isAfter(probation.since())) {
        Duration unnoticed =
            beat.resource(service.name()).map(ResourceReport::timeToNotice).orElse(Duration.ZERO);
        String detail = Objects.requireNonNullElse(failures.detail(), "no reason given");
        return failed(
            last.minus(unnoticed), "%s failed on %s: %s".formatted(service.name(), owner, detail));
      }
    }
    boolean serves = new Eligibility(record, group, beat).serves();
    Instant until = probation.until();
    boolean overdue =
        assignment().phase() instanceof Phase.Starting starting
            ? !now.isBefore(starting.deadline())
            : until != null && hasReportedSince(owner, until);
    if (overdue && !serves) {
      return failed(probation.since(), owner + " did not serve it in time");
    }
    return Optional.ofNullable(unreachedSince(owner))
        .filter(since -> !now.isBefore(since.plus(record.spec().beat().timeout())))
        .map(since -> new Failure(since, "the outside-check fails on " + owner, Kind.NOT_REACHED));
  }

  private static Optional<Failure> failed(Instant began, String phrase) {
    return Optional.of(new Failure(began, phrase, Kind.START_FAILED));
  }

  /** Returns the record in which the group leaves its owner, if there is still time and a place. */
  private ClusterRecord afterFailure(Probation before, String owner, Failure failure) {
    Probation probation = before.withFailure(failure.phrase()).withFailedOn(owner);
    Instant until = probation.until();
    if (until != null && !failure.began().isBefore(until)) {
      return ended(probation);
    }
    ClusterRecord marked = adding(record, tied().map(each -> mark(each, owner, failure.mark())));
    return serverIn(marked).filter(node -> !node.equals(owner)).isPresent()
        ? noting(marked, probation.withUntil(null))
        : returning(marked, probation);
  }

  /** Returns the record in which the node on standby keeps the group, if it can and may. */
  private ClusterRecord returning(ClusterRecord marked, Probation probation) {
    String from = probation.from();
    ClusterRecord kept =
        adding(marked, Stream.of(new RuntimeConstraint(group.name(), from, Kind.KEPT, null)));
    return !isBanned(from) && serverIn(kept).filter(from::equals).isPresent()
        ? noting(kept, probation.withUntil(null).withOver(true))
        : ended(probation);
  }

  private RuntimeConstraint mark(GroupSpec of, String node, Kind kind) {
    return kind == Kind.START_FAILED
        ? RuntimeConstraint.startFailed(of, node, now)
        : new RuntimeConstraint(of.name(), node, kind, null);
  }

  /** Returns the node on which placement would let the group serve; empty: there is none. */
  private Optional<String> serverIn(ClusterRecord other) {
    return servingChoice(other).map(PlacementDecision::node);
  }

  private Optional<PlacementDecision> servingChoice(ClusterRecord other) {
    return Optional.ofNullable(TargetSelection.choose(other, verdicts, now).get(group.name()))
        .filter(choice -> choice.node() != null)
        .filter(choice -> RequiredResources.servesWithout(group, choice.inactive()));
  }

  /**
   * Returns whether a return would go against a ban. Placement overlooks those for a kept group.
   */
  private boolean isBanned(String node) {
    List<String> groups = tied().map(GroupSpec::name).toList();
    return record.constraints().stream()
        .anyMatch(c -> c.kind() == Kind.BAN && c.isOn(node) && groups.contains(c.group()));
  }

  private Stream<GroupSpec> tied() {
    return record.spec().colocatedWith(Set.of(group.name())).stream()
        .flatMap(name -> record.spec().group(name).stream());
  }

  private boolean isKept() {
    return KeptGroups.nodes(record).containsKey(group.name());
  }

  private boolean hasReportedSince(String node, Instant time) {
    LastBeat last = record.node(node).lastBeat();
    if (last == null
        || last.since().isBefore(time)
        || !(verdicts.get(node) instanceof LivenessVerdict.Alive alive)) {
      return false;
    }
    // A newer beat alone is not stored, so the last one of a dead node looks new to each
    // evaluation. If the node's clock is behind, it must have outlived a beat timeout instead.
    BeatSpec timing = record.timingOf(node);
    return !alive.beat().sent().isBefore(time)
        || now.isAfter(time.plus(timing.timeout()).plus(timing.quietDelay()));
  }

  private @Nullable Instant unreachedSince(String node) {
    return record.node(node).fitness(group.name()).unreachedSince();
  }

  private ClusterRecord ended(Probation probation) {
    return noting(record, probation.failure() == null ? null : probation.withOver(true));
  }

  private static ClusterRecord adding(ClusterRecord to, Stream<RuntimeConstraint> marks) {
    List<RuntimeConstraint> added =
        marks
            .filter(mark ->
                to.constraints().stream()
                    .noneMatch(c ->
                        c.kind() == mark.kind()
                            && c.group().equals(mark.group())
                            && c.isOn(mark.node())))
            .toList();
    return to.withConstraints(Stream.concat(to.constraints().stream(), added.stream()).toList());
  }

  private ClusterRecord noting(ClusterRecord in, @Nullable Probation probation) {
    return in.withGroup(group.name(), assignment().withProbation(probation));
  }

  private Assignment assignment() {
    return record.group(group.name());
  }
}
