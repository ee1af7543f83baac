package dev.handoff.controller.pool;

import dev.handoff.controller.port.Pools;
import dev.handoff.controller.port.Pools.Hook;
import dev.handoff.controller.port.Pools.Instance;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Deletion;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.PoolMember;
import dev.handoff.controller.record.PoolMember.Stage;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.events.ClusterEvent.MemberChanged;
import dev.handoff.events.ClusterEvent.MemberChanged.Change;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.events.text.PlainText;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the nodes of a cluster equal to the instances of its pools. It does what an operator would:
 * it adds a new machine under a new name, and removes an old one once that is surely off.
 *
 * <p>Only the cloud's listing admits a node, never a beat. A removal clears the node as a holder,
 * so it needs the cloud's word about that very instance.
 */
public final class Membership {
  /** How long the cloud must deny knowing a member before it counts as terminated. */
  private static final Duration VANISHED_AFTER = Duration.ofMinutes(5);

  /** How long a new member may take to get ready without an alert. */
  private static final Duration READY_WITHIN = Duration.ofMinutes(5);

  /** An addition and a removal within this time count as one replacement. */
  private static final Duration PAIRED_WITHIN = Duration.ofHours(1);

  /**
   * What an evaluation has found and done.
   *
   * @param running the instances of each pool that was listed
   * @param states of the members that were looked for, by name
   * @param completed the hooks that were completed, by member
   * @param unconfirmed those members for which no hook was waiting
   * @param lacks why a member is not ready, by name
   */
  public record Findings(
      Map<PoolSpec, List<Instance>> running,
      Map<String, Pools.State> states,
      Map<String, Hook> completed,
      Set<String> unconfirmed,
      Map<String, Readiness.Lack> lacks) {}

  private final Findings findings;
  private final Instant now;
  private ClusterRecord record;

  private Membership(ClusterRecord record, Findings findings, Instant now) {
    this.record = record;
    this.findings = findings;
    this.now = now;
  }

  /** Returns the record with the findings applied. Applying them again changes nothing. */
  public static ClusterRecord update(ClusterRecord record, Findings findings, Instant now) {
    Deletion deletion = record.deletion();
    if (deletion != null && deletion.done()) {
      return record;
    }
    Membership next = new Membership(record, findings, now);
    next.forgetOld();
    record
        .members()
        .forEach((node, member) -> {
          if (member.stage() != Stage.GONE) {
            next.advance(node, member);
          }
        });
    record.spec().pools().forEach(next::admit);
    next.pair();
    return next.record;
  }

  /** Returns the listed instances, except those that a record leaves out on purpose. */
  public static Set<String> expected(ClusterRecord record, Map<PoolSpec, List<Instance>> running) {
    Findings listing = new Findings(running, Map.of(), Map.of(), Set.of(), Map.of());
    Membership next = new Membership(record, listing, Instant.EPOCH);
    record.spec().pools().forEach(next::admit);
    return running.values().stream()
        .flatMap(List::stream)
        .map(Instance::id)
        .filter(next.record.spec()::hasMachine)
        .collect(Collectors.toSet());
  }

  private void forgetOld() {
    Map<String, PoolMember> kept = new TreeMap<>(record.members());
    kept.values().removeIf(member -> member.stage() == Stage.GONE && !isRecent(member));
    record = record.withMembers(kept);
  }

  private boolean isRecent(PoolMember member) {
    return now.isBefore(member.since().plus(PAIRED_WITHIN));
  }

  private void advance(String node, PoolMember before) {
    PoolMember member =
        switch (findings.states().getOrDefault(node, Pools.State.UNKNOWN)) {
          case EXISTS -> before.withUnlistedSince(null);
          case UNLISTED ->
              before.withUnlistedSince(Objects.requireNonNullElse(before.unlistedSince(), now));
          case TERMINATED, UNKNOWN -> before;
        };
    Hook hook = findings.completed().get(node);
    Readiness.Lack lack = findings.lacks().get(node);
    boolean terminated = isTerminated(node, member);
    member = member.withRepeatUntil(repeatUntil(node, member));
    if (lack != null) {
      boolean up = lack.kind() == Readiness.Lack.Kind.JUST_UP;
      member = member.withUpSince(up ? Objects.requireNonNullElse(member.upSince(), now) : null);
    }
    if (hook == Hook.LAUNCH && member.awaitsLaunchHook()) {
      // The pool now counts on this member, so placement must accept it too. An owner's failures
      // still count towards a failover.
      record = record.isInTransit(node) ? Readiness.withoutFirstFailures(record, node) : record;
      member = member.withStage(Stage.READY).withUpSince(null);
      report(member, node, Change.READY, null);
    } else if (member.stage() == Stage.JOINING
        && (terminated || (lack != null && isUnfit(member, lack)))) {
      member = member.withStage(Stage.UNFIT);
      report(
          member,
          node,
          Change.UNFIT,
          terminated || lack == null
              ? "it was terminated before it was ready"
              : PlainText.line(lack.detail(), 400));
    }
    record = record.withMember(node, hook == Hook.TERMINATE ? member.withReleased(true) : member);
    if (terminated) {
      remove(node, member);
    }
  }

  /**
   * Returns whether a member has lacked something for so long that an alert is due. A member whose
   * service came up late gets its minute without an alert.
   */
  private boolean isUnfit(PoolMember member, Readiness.Lack lack) {
    return switch (lack.kind()) {
      case LASTING -> true;
      case PASSING -> !now.isBefore(member.since().plus(READY_WITHIN));
      case JUST_UP -> !now.isBefore(member.since().plus(READY_WITHIN).plusSeconds(120));
    };
  }

  /**
   * A member can be ready before Auto Scaling has begun to wait for it. The answer to that early
   * call looks like that of a pool without hooks, so the call is repeated for as long as a hook
   * waits. Otherwise a healthy member would be abandoned.
   */
  private @Nullable Instant repeatUntil(String node, PoolMember member) {
    Hook hook = findings.completed().get(node);
    if (hook != null && !findings.unconfirmed().contains(node)) {
      return null;
    }
    if (hook != null && (hook == Hook.LAUNCH ? member.awaitsLaunchHook() : !member.released())) {
      return now.plus(hook.timeout());
    }
    Instant until = member.repeatUntil();
    return until != null && now.isBefore(until) ? until : null;
  }

  private boolean isTerminated(String node, PoolMember member) {
    Pools.State state = findings.states().get(node);
    Instant unlisted = member.unlistedSince();
    return state == Pools.State.TERMINATED
        || (state == Pools.State.UNLISTED
            && unlisted != null
            && !now.isBefore(unlisted.plus(VANISHED_AFTER)));
  }

  private void remove(String node, PoolMember member) {
    report(
        member, node, Change.REMOVED, null); // It ends the node's incident, which needs the node.
    Map<String, NodeRecord> known = new TreeMap<>(record.nodes());
    known.remove(node);
    setNodes(record.spec().nodes().stream().filter(other -> !other.name().equals(node)));
    record =
        RuntimeConstraints.remove(record, c -> c.isOn(node))
            .withNodes(known)
            .withMember(node, member.withRemoval(now));
  }

  private void admit(PoolSpec pool) {
    // The members that a pool begins with replace nobody.
    boolean established =
        record.members().values().stream()
            .anyMatch(member -> member.pool().equals(pool.name()) && !member.awaitsLaunchHook());
    for (Instance instance : findings.running().getOrDefault(pool, List.of())) {
      // An outdated listing may still show a member that is gone.
      boolean known =
          record.members().containsKey(instance.id()) || record.spec().hasMachine(instance.id());
      if (!known && record.spec().nodes().size() < LinkSpec.MAX_NODES) {
        NodeSpec node =
            pool.member(instance.id(), instance.networkInterface(), instance.zone(), instance.ip());
        PoolMember member = PoolMember.joining(pool.name(), now, established);
        setNodes(Stream.concat(record.spec().nodes().stream(), Stream.of(node)));
        record = record.withMember(node.name(), member);
        report(member, node.name(), Change.ADDED, null);
      }
    }
  }

  /** Names the successor of each member that is gone. Either of the two may come first. */
  private void pair() {
    for (String old : unpaired(Stage.GONE).toList()) {
      PoolMember gone = member(old);
      unpaired(Stage.READY)
          .filter(node -> member(node).pool().equals(gone.pool()))
          .findFirst()
          .ifPresent(node -> {
            record =
                record
                    .withMember(old, gone.withPairing(null))
                    .withMember(node, member(node).withPairing(old));
            report(gone, node, Change.REPLACES, old);
          });
    }
  }

  /** Returns the names, oldest first. */
  private Stream<String> unpaired(Stage stage) {
    return record.members().keySet().stream()
        .filter(node ->
            member(node).stage() == stage && member(node).unpaired() && isRecent(member(node)))
        .sorted(Comparator.comparing(node -> member(node).since()));
  }

  private PoolMember member(String node) {
    return Objects.requireNonNull(record.members().get(node));
  }

  private void setNodes(Stream<NodeSpec> nodes) {
    record = record.withSpec(record.spec().with(nodes.toList(), record.spec().groups()));
  }

  private void report(PoolMember member, String node, Change change, @Nullable String detail) {
    record = record.withEvent(now, new MemberChanged(member.pool(), node, change, detail));
  }
}
