package dev.handoff.controller.selection;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.eligibility.Obstacle;
import dev.handoff.controller.eligibility.SwitchoverGate;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.Liveness;
import dev.handoff.controller.liveness.Primaries;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.events.Beat;
import dev.handoff.events.Notice;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one rule: <em>whatever interrupts a group that serves needs evidence first</em>. Such a
 * group moves only to a node that has passed its {@link SwitchoverGate}, and never to make room for
 * the drain of another node. It is not stopped so that another group can move.
 *
 * <p>Placement runs again with the gated moves forbidden. That result counts only if nothing has to
 * stop for it. So a group that may not stay where it is still goes to any node that may have it.
 */
record SwitchoverTargets(ClusterRecord record, ClusterLiveness liveness, Instant now) {

  /** Returns what may be done now of the placement that the scores ask for. */
  Placed restrict(Placed wanted) {
    return withEvidence(sparingOthers(wanted));
  }

  /**
   * Returns a placement without the voluntary moves that would stop another group. A relay must run
   * with a proxy, and only in one zone. A drain or a failback of the proxy would leave it nowhere
   * to run.
   */
  Placed sparingOthers(Placed wanted) {
    long stopped = stopped(wanted);
    if (stopped == 0) {
      return wanted;
    }
    List<GroupSpec> leaving =
        interrupted(wanted).stream().filter(g -> wanted.node(g) != null && !isAsked(g)).toList();
    return Stream.concat(leaving.stream().map(List::of), Stream.of(leaving))
        .filter(groups -> !groups.isEmpty())
        .distinct()
        .map(groups -> banning(wanted, groups.stream().flatMap(group -> bans(group, _ -> true))))
        .filter(other -> stopped(other) < stopped && stopsNothing(wanted, other))
        .findFirst()
        .map(this::sparingOthers)
        .orElse(wanted);
  }

  /** Returns how many groups that serve lose a resource that they require. */
  private long stopped(Placed placed) {
    return record.spec().groups().stream()
        .filter(group ->
            placed.unit(group).members().stream()
                .anyMatch(m -> m.node() == null && group.requires(m.member())))
        .filter(this::serves)
        .count();
  }

  private Placed withEvidence(Placed wanted) {
    List<GroupSpec> waiting = waiting(wanted);
    if (waiting.isEmpty()) {
      return wanted;
    }
    // A group may move only because another one pushes or pulls it. Then that one has to wait.
    // Without stickiness, any other group may go in its place to balance the load. Then all wait.
    List<GroupSpec> leaving = interrupted(wanted);
    Stream<List<GroupSpec>> attempts =
        Stream.concat(
            Stream.concat(Stream.of(waiting), leaving.stream().map(List::of)),
            Stream.of(serving()));
    return attempts
        .distinct()
        .map(groups -> forbidding(wanted, groups))
        .filter(other -> waiting(other).size() < waiting.size() && stopsNothing(wanted, other))
        .findFirst()
        .map(this::withEvidence)
        .orElse(wanted);
  }

  /** Returns why a group does not go yet where the scores want it; empty: it does. */
  Optional<String> awaited(Placed wanted, GroupSpec group) {
    String to = wanted.node(group);
    return to == null
            || !owner(group).equals(restrict(wanted).node(group))
            || to.equals(owner(group))
        ? Optional.empty()
        : missing(group, to).or(() -> Optional.of("the move would interrupt another group"));
  }

  /** Returns the groups that serve, and that a placement interrupts without evidence. */
  private List<GroupSpec> waiting(Placed placed) {
    List<GroupSpec> interrupted = interrupted(placed);
    boolean drains = interrupted.stream().anyMatch(group -> notice(group) != null);
    return interrupted.stream()
        .filter(group -> {
          String to = placed.node(group);
          return (drains && notice(group) == null)
              || (to != null && missing(group, to).isPresent());
        })
        .toList();
  }

  private List<GroupSpec> interrupted(Placed placed) {
    return serving().stream().filter(group -> !owner(group).equals(placed.node(group))).toList();
  }

  private List<GroupSpec> serving() {
    return record.spec().groups().stream().filter(this::serves).toList();
  }

  private Placed forbidding(Placed placed, List<GroupSpec> groups) {
    return banning(
        placed,
        groups.stream()
            .flatMap(group ->
                bans(
                    group,
                    node -> node.equals(placed.node(group)) || missing(group, node).isPresent())));
  }

  /** Returns a ban for each such node, except the owner. */
  private Stream<RuntimeConstraint> bans(GroupSpec group, Predicate<String> nodes) {
    return record.spec().nodes().stream()
        .map(NodeSpec::name)
        .filter(node -> !node.equals(owner(group)) && nodes.test(node))
        .map(node -> RuntimeConstraint.withoutRequester(group.name(), node, Kind.BAN, null));
  }

  private Placed banning(Placed placed, Stream<RuntimeConstraint> bans) {
    return Placed.of(RuntimeConstraints.add(placed.asked(), bans), liveness, now);
  }

  private boolean stopsNothing(Placed before, Placed after) {
    return record.spec().groups().stream().allMatch(g -> after.running(g) >= before.running(g));
  }

  /**
   * Whether the owner runs the whole group, and neither an operator nor a failure sends it away.
   */
  private boolean serves(GroupSpec group) {
    Assignment assignment = record.group(group.name());
    Phase.Handover handover = assignment.phase().handoverUnderWay();
    Beat beat = liveness.heartbeatOf(assignment.owner()).orElse(null);
    if (beat == null
        || !group.isManaged()
        || record.failedProbation(group.name(), beat.node()).isPresent()
        || !(handover == null
            || assignment.isMovingAhead()
            || handover.cause().movesOnlyAddresses())) {
      return false;
    }
    var owner = new Eligibility(record, group, beat);
    boolean mayStay =
        owner.obstacles().stream()
            .allMatch(o -> o.kind() == Obstacle.Kind.FAILED && owner.missingProof(now).isEmpty());
    boolean isDeposed =
        Primaries.of(record, group, liveness)
            .flatMap(found -> found.against(beat.node()))
            .isPresent();
    return mayStay
        && !isDeposed
        && !new ProbeBans(record.spec(), group).excludes(beat)
        && owner.serves();
  }

  private Optional<String> missing(GroupSpec group, String node) {
    return liveness
        .heartbeatOf(node)
        .filter(beat -> !mayBothBeLost(group, beat))
        .map(beat -> demanded(group, beat).missing(new Eligibility(record, group, beat), now))
        .orElse(Optional.of(node + " does not report"));
  }

  /**
   * Returns whether a failback would rest on old beats alone. For example, both nodes lose power,
   * so neither reports the other, and the delay runs out before the next schedule.
   */
  private boolean mayBothBeLost(GroupSpec group, Beat target) {
    return Liveness.looksOld(record, target, now)
        && liveness
            .heartbeatOf(owner(group))
            .filter(owner -> Liveness.looksOld(record, owner, now))
            .isPresent()
        && demanded(group, target) == SwitchoverGate.STEADY;
  }

  private SwitchoverGate demanded(GroupSpec group, Beat target) {
    Notice notice = notice(group);
    boolean failsOver =
        liveness
            .heartbeatOf(owner(group))
            .flatMap(owner -> new ProbeBans(record.spec(), group).failedProbe(owner, target))
            .isPresent();
    if (isAsked(group) || failsOver || Moves.ranksLast(record, group.name(), owner(group))) {
      return SwitchoverGate.INSPECTED;
    }
    return notice != null && notice.isFinal() ? SwitchoverGate.NOT_FAILED : SwitchoverGate.STEADY;
  }

  /** Returns whether an operator moves the group, or one with which it is colocated. */
  private boolean isAsked(GroupSpec group) {
    return Moves.released(record).contains(group.name())
        || record.constraints().stream()
            .anyMatch(c -> c.kind() == Kind.AWAY && c.isOn(owner(group)));
  }

  private @Nullable Notice notice(GroupSpec group) {
    return record.noticeOf(owner(group));
  }

  /** Returns the owner's name; empty if there is none. */
  private String owner(GroupSpec group) {
    return Objects.requireNonNullElse(record.group(group.name()).owner(), "");
  }
}
