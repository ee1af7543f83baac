package dev.handoff.controller.decision;

import dev.handoff.controller.handover.PlacementDecision;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.PinnedGroups;
import dev.handoff.controller.record.Probation;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.controller.record.TakeoverReadiness;
import dev.handoff.controller.selection.TargetSelection;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Notice;
import dev.handoff.events.spec.GroupSpec;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Watches the new owner after a planned move: <em>every switchover is verified, or rolled
 * back</em>. If the {@link NewOwnerHealth} fails during its {@link Probation}, the group goes to
 * another ready node, or else returns once. This class only marks the failed node and withdraws the
 * request. Placement and an ordinary handover do the rest, so a rollback obeys bans, the spec and
 * fencing like any other move.
 */
public record SwitchoverProbation(
    ClusterRecord record, GroupSpec group, ClusterLiveness liveness, Instant now) {

  /** Returns the record in which probations have ended, or have sent their groups away. */
  public static ClusterRecord update(ClusterRecord record, ClusterLiveness liveness, Instant now) {
    ClusterRecord next = record;
    for (GroupSpec group : record.spec().groups()) {
      Probation probation = next.group(group.name()).probation();
      if (probation != null && !probation.over()) {
        next = new SwitchoverProbation(next, group, liveness, now).updated(probation);
      }
    }
    return next;
  }

  /**
   * Returns the record with the probation of a group that is to leave its owner. A group that
   * follows a primary gets none, because the database chooses its node.
   */
  public static ClusterRecord begin(ClusterRecord record, String group, String from, Instant now) {
    return record.deletion() != null || record.spec().followedBy(group).isPresent()
        ? record
        : record.withGroup(group, record.group(group).withProbation(Probation.of(from, now)));
  }

  /**
   * Returns the record with a probation, if an event of a group's step begins a switchover.
   *
   * @param before the group before that step
   */
  static ClusterRecord after(
      ClusterEvent event,
      Assignment before,
      Map<String, PlacementDecision> choices,
      ClusterRecord record,
      Instant now) {
    String from = before.owner();
    if (!(event instanceof ClusterEvent.HandoverBegun(String group, _, String to, _, Cause cause))
        || !cause.isSwitchover()
        || from == null
        || to == null
        || from.equals(to)) {
      return record;
    }
    // A second command sends the group on. The way back still leads to the node that has served.
    if (before.isOnProbation() && !before.mayRollBackTo(to)) {
      return record;
    }
    boolean joinsAFailover =
        record.spec().colocatedWith(Set.of(group)).stream()
            .flatMap(tied -> Stream.ofNullable(choices.get(tied)))
            .anyMatch(choice -> choice.node() != null && choice.cause().isFailure());
    return joinsAFailover ? record : begin(record, group, from, now);
  }

  private ClusterRecord updated(Probation probation) {
    Assignment assignment = record.group(group.name());
    String from = probation.from();
    // While the addresses of a rollback go ahead, the node that has failed is still the owner.
    String node =
        from.equals(assignment.destination()) ? assignment.owner() : assignment.destination();
    if (node == null
        || !group.isManaged()
        || PinnedGroups.nodes(record).containsKey(group.name())) {
      return ended(probation);
    }
    var owner = new NewOwnerHealth(record, group, node, probation, liveness, now);
    Optional<NewOwnerHealth.Failure> failure =
        node.equals(from) ? Optional.empty() : owner.failure();
    if (failure.isPresent()) {
      Probation failed = probation.withFailure(failure.get().phrase()).withFailedOn(node);
      boolean isMarked =
          node.equals(probation.failedOn())
              && failure.get().source() != NewOwnerHealth.Source.NEW_BOOT;
      return owner.hadPassedBefore(failure.get())
          ? ended(failed)
          : leaving(node, isMarked ? record : marked(node, failure.get()), failed);
    }
    Optional<String> chosen = serverIn(record);
    // The only successor has died before the handover began, or a probe bars it since it serves.
    if (chosen.isEmpty()) {
      String reasons = String.join("; ", choice(record).reasons());
      return leaving(
          node, record, probation.withFailure("no node could take over (" + reasons + ")"));
    }
    if (node.equals(from)) {
      return chosen.get().equals(from) || probation.failure() != null ? ended(probation) : record;
    }
    if (assignment.phase().handoverUnderWay() != null) {
      return noting(record, probation.withUntil(null));
    }
    Instant until = probation.until();
    // A wrong clock may have written a time that is further away.
    if (until == null || until.isAfter(now.plus(Probation.LENGTH).plusSeconds(1))) {
      return noting(record, probation.withUntil(now.plus(Probation.LENGTH)));
    }
    return owner.hasPassed() ? ended(probation) : record;
  }

  /** Returns the record in which the group avoids a failed node, and no move leads there. */
  private ClusterRecord marked(String node, NewOwnerHealth.Failure failure) {
    ClusterRecord next = withoutMovesOn(record, node);
    if (record.spec().node(node).isEmpty()) {
      return next;
    }
    var failedTakeover = new TakeoverReadiness.FailedTakeover(now, failure.phrase(), true);
    return switch (failure.source()) {
      // A finding keeps the group away by itself, until a pass of the check clears it.
      case OUTSIDE_CHECK -> next;
      // If the node had been missed, its new boot would have cleared the mark. So this mark only
      // lasts long enough to begin the rollback.
      case NEW_BOOT -> barNode(next, node, now.plusSeconds(1));
      case OTHER ->
          barNode(
              next.withReadiness(
                  node, group.name(), readiness -> readiness.withFailedTakeover(failedTakeover)),
              node,
              RuntimeConstraint.startFailed(group, node, now).until());
    };
  }

  private ClusterRecord barNode(ClusterRecord in, String node, @Nullable Instant until) {
    return RuntimeConstraints.add(
        in,
        tied().stream()
            .map(each ->
                RuntimeConstraint.withoutRequester(
                    each, node, RuntimeConstraint.Kind.START_FAILED, until)));
  }

  /** Returns the record in which the group leaves a failed node, if it has anywhere to go. */
  private ClusterRecord leaving(String failed, ClusterRecord marked, Probation probation) {
    String from = probation.from();
    ClusterRecord onwards = noting(marked, probation.withUntil(null));
    Optional<String> other = serverIn(onwards).filter(n -> !n.equals(failed) && !n.equals(from));
    if (other.filter(this::hasNotFailed).isPresent()) {
      return onwards;
    }
    ClusterRecord back = FailedSwitchovers.withoutStandby(withoutMovesOn(onwards, from), from, now);
    Notice notice = record.noticeOf(from);
    if ((notice == null || !notice.isFinal()) && serverIn(back).filter(from::equals).isPresent()) {
      return back;
    }
    if (other.isPresent()) {
      return onwards;
    }
    // One failed read of the former owner's beat must not cost the rollback.
    return liveness.isUnreadable(from) ? record : ended(probation);
  }

  private boolean hasNotFailed(String node) {
    TakeoverReadiness readiness = record.node(node).readiness(group.name());
    return readiness.failedTakeover() == null && readiness.finding().isEmpty();
  }

  private ClusterRecord withoutMovesOn(ClusterRecord in, String node) {
    return RuntimeConstraints.remove(
        in, c -> c.kind().isMove() && c.isOn(node) && tied().contains(c.group()));
  }

  /** Returns the node on which placement would let the group serve; empty: there is none. */
  private Optional<String> serverIn(ClusterRecord other) {
    return Optional.of(choice(other))
        .filter(choice -> RequiredResources.servesWithout(group, choice.inactive()))
        .map(PlacementDecision::node);
  }

  private PlacementDecision choice(ClusterRecord other) {
    return Objects.requireNonNull(TargetSelection.choose(other, liveness, now).get(group.name()));
  }

  private Set<String> tied() {
    return record.spec().colocatedWith(Set.of(group.name()));
  }

  private ClusterRecord ended(Probation probation) {
    return noting(record, probation.failure() == null ? null : probation.withOver(true));
  }

  private ClusterRecord noting(ClusterRecord in, @Nullable Probation probation) {
    return in.withGroup(group.name(), in.group(group.name()).withProbation(probation));
  }
}
