package dev.handoff.simulation.invariant;

import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.ClusterOption;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks that a group which serves, and may stay where it is, moves only with evidence: its target
 * has been up for the failback delay, has not just failed to start it, and gets the addresses
 * before the owner is told to stop. It goes by the real boots and by the journal, and does not read
 * what the controller has noted about the nodes.
 */
final class ProofBeforeMove implements Invariant {
  private record Boot(String node, String id) {}

  private record Attempt(String group, Boot boot) {}

  /** A function may be paused for so long between its decision and its commit. */
  private static final long PAUSE_NANOS = Duration.ofMinutes(4).toNanos();

  private final Map<Boot, Long> bootedNanos = new HashMap<>();
  private final Map<Attempt, Long> failedNanos = new HashMap<>();

  @Override
  public String name() {
    return "proof-before-move";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    if (fact instanceof Fact.MachineLogged(_, String node, _)) {
      bootedNanos.putIfAbsent(new Boot(node, truth.node(node).lastBoot()), violations.nowNanos());
    }
    if (!(fact instanceof Fact.Committed commit)) {
      return;
    }
    ClusterRecord before = commit.before();
    ClusterRecord after = commit.after();
    if (before == null || after == null || commit.isRestore()) {
      failedNanos.clear(); // Another record does not know these failures.
      return;
    }
    for (JournalEntry entry : commit.entries()) {
      if (entry.details() instanceof ClusterEvent.HandoverBegun begun) {
        lack(begun, before, after, truth, violations.nowNanos())
            .ifPresent(why -> violations.report(begun + ", but " + why));
      }
      note(entry.details(), after, violations.nowNanos());
    }
  }

  private void note(ClusterEvent event, ClusterRecord record, long nowNanos) {
    switch (event) {
      case ClusterEvent.HandoverBegun(String group, _, _, _, Cause.StartFailed(String node)) ->
          failedNanos.putIfAbsent(new Attempt(group, boot(record, node)), nowNanos);
      case ClusterEvent.HandoverBegun(String group, _, _, _, Cause.ServiceFailed failed)
          when failed.failCount() >= ResourceReport.FATAL && isExclusive(record, group, failed) ->
          failedNanos.putIfAbsent(new Attempt(group, boot(record, failed.node())), nowNanos);
      case ClusterEvent.OwnerChanged served ->
          failedNanos.remove(new Attempt(served.group(), boot(record, served.to())));
      case ClusterEvent.OperatorActed(OperatorCommand.Cleanup _, _), ClusterEvent.SpecApplied _ ->
          failedNanos.clear();
      default -> {}
    }
  }

  private static boolean isExclusive(ClusterRecord record, String group, Cause.ServiceFailed of) {
    return record.spec().group(group).stream()
        .flatMap(spec -> spec.exclusiveServices().stream())
        .anyMatch(service -> service.name().equals(of.resource()));
  }

  /** Returns the boot that the controller takes the node to be in. It may have ended just now. */
  private static Boot boot(ClusterRecord record, String node) {
    var last = record.node(node).lastBeat();
    return new Boot(node, last == null ? "" : last.boot());
  }

  private Optional<String> lack(
      ClusterEvent.HandoverBegun begun,
      ClusterRecord before,
      ClusterRecord after,
      GroundTruth truth,
      long nowNanos) {
    ClusterSpec spec = after.spec();
    GroupSpec group = spec.group(begun.group()).orElse(null);
    String to = begun.to();
    boolean unasked =
        begun.cause() instanceof Cause.BetterNode
            || (begun.cause() instanceof Cause.NodeDraining drain && !drain.notice().isFinal());
    if (!unasked
        || group == null
        || to == null
        || !servesAndMayStay(group, before, after, truth, nowNanos)
        || truth.wasAClockWrongSince(to, 0)) {
      return Optional.empty();
    }
    Boot boot = boot(after, to);
    Long booted = bootedNanos.get(boot);
    if (booted != null && nowNanos - booted < spec.limits().failbackDelay().toNanos()) {
      return Optional.of(to + " has been up for only " + Duration.ofNanos(nowNanos - booted));
    }
    Long failed = failedNanos.get(new Attempt(group.name(), boot));
    if (failed != null && nowNanos - failed < spec.limits().window().toNanos() - PAUSE_NANOS) {
      return Optional.of(
          "it failed to start there " + Duration.ofNanos(nowNanos - failed) + " ago");
    }
    boolean stopsFirst =
        to.equals(after.group(group.name()).owner())
            && !group.controlledServices().isEmpty()
            && !after.group(group.name()).addresses(group).isEmpty()
            && !spec.options().contains(ClusterOption.STOP_FIRST);
    return stopsFirst
        ? Optional.of("its owner is told to stop before the addresses have moved")
        : Optional.empty();
  }

  /** Whether the owner really runs the group, has long been well, and nothing may send it away. */
  private static boolean servesAndMayStay(
      GroupSpec group,
      ClusterRecord before,
      ClusterRecord after,
      GroundTruth truth,
      long nowNanos) {
    String owner = before.group(group.name()).owner();
    if (owner == null || after.spec().node(owner).isEmpty()) {
      return false;
    }
    NodeGroundTruth node = truth.node(owner);
    long sinceNanos = nowNanos - PAUSE_NANOS;
    return before.group(group.name()).phase() instanceof Phase.Settled
        && after.group(group.name()).holders().keySet().equals(Set.of(owner))
        && after.deletion() == null
        && after.spec().symmetric()
        && after.constraints().stream().noneMatch(c -> c.kind().isMove())
        && after.spec().constraints().stream().noneMatch(c -> mayForce(c, group, after.spec()))
        && after.node(owner).failures().values().stream().allMatch(f -> f.count() == 0)
        && !node.wasImpairedSince(sinceNanos)
        && node.hasRunItsBeaconSince(sinceNanos)
        && !truth.specChangedBetween(sinceNanos, nowNanos)
        && group.services().stream()
            .map(NodeGroundTruth::instance)
            .allMatch(service -> node.runs(service) && !node.wasFaulted(service));
  }

  private static boolean mayForce(Constraint constraint, GroupSpec group, ClusterSpec spec) {
    Stream<String> named =
        switch (constraint) {
          case Constraint.OnNode on -> on.score().value() < 0 ? Stream.of(on.group()) : Stream.of();
          case Constraint.ByRule by -> by.score().value() < 0 ? Stream.of(by.group()) : Stream.of();
          case Constraint.Colocation pair -> Stream.of(pair.group(), pair.with());
          case Constraint.Order order -> Stream.of(order.first(), order.then());
        };
    return named.flatMap(name -> spec.groupOf(name).stream()).anyMatch(group::equals);
  }
}
