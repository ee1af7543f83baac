package dev.handoff.simulation.invariant;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.Order;
import dev.handoff.events.Orders;
import dev.handoff.events.Role;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Isolation;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a beacon stops a working service only to hand over to a node that can serve, to
 * isolate, or because the spec or an operator says so.
 *
 * <p>Orders arrive late. So a reason permits the stop until the node is the settled owner again,
 * has confirmed the spec, and has had time to finish a stop in order that it had begun.
 */
final class NoNeedlessStop implements Invariant {
  private record Instance(String node, String service) {}

  /** Until when each instance may be stopped, in nanoseconds. */
  private final Map<Instance, Long> permitted = new HashMap<>();

  /**
   * Instances of a former definition. They stop in order, after the node has confirmed the spec.
   */
  private final Set<Instance> redefined = new HashSet<>();

  private @Nullable ClusterSpec lastSpec;
  private boolean hasIsolated;

  @Override
  public String name() {
    return "no-needless-stop";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    switch (fact) {
      case Fact.Committed commit -> note(commit, truth, violations);
      case Fact.Ordered(_, String node, Orders orders, _)
          when truth.ledger(orders.revision()) != null -> {
        Ledger ledger = Objects.requireNonNull(truth.ledger(orders.revision()));
        ledger.spec().groups().forEach(group -> permitIfDue(ledger, group, node, truth));
      }
      case Fact.ServiceChanged(_, String node, String service, boolean runs)
          when runs && lastSpec != null && truth.node(node).isStartedFromOutside(service) ->
          permit(instance(truth, node, service)); // The spec says where it may run.
      case Fact.ServiceChanged(_, String node, String service, boolean runs)
          when runs && lastSpec != null && truth.node(node).hasPlanOf(lastSpec) ->
          redefined.remove(instance(truth, node, service));
      case Fact.StopBegun stop
          when permitted.getOrDefault(instance(truth, stop.node(), stop.service()), -1L)
                  < violations.nowNanos()
              && !redefined.contains(instance(truth, stop.node(), stop.service()))
              && !hasOwnReason(stop, truth, violations.nowNanos()) ->
          violations.report(
              "%s is stopped on %s, although it works and nothing asks for that"
                  .formatted(stop.service(), stop.node()));
      default -> {}
    }
  }

  private void permit(Instance instance) {
    permitted.put(instance, Long.MAX_VALUE);
  }

  private static Instance instance(GroundTruth truth, String node, String service) {
    return new Instance(
        node, truth.node(node).definition(service).map(Service::name).orElse(service));
  }

  /** Whether the node shuts down, isolates itself, or reacts to a failure as the spec says. */
  private boolean hasOwnReason(Fact.StopBegun stop, GroundTruth truth, long nowNanos) {
    NodeGroundTruth node = truth.node(stop.node());
    Duration isolating = truth.slowestBeat().timeout().multipliedBy(2).plus(truth.longestStop());
    if (node.isLeaving()
        || node.isFailing(stop.service())
        || (hasIsolated && node.wasImpairedSince(nowNanos - isolating.toNanos()))) {
      return true;
    }
    ClusterSpec spec = lastSpec == null ? truth.spec() : lastSpec;
    String name = instance(truth, stop.node(), stop.service()).service();
    List<Service> members = spec.groupOf(name).map(GroupSpec::services).orElse(List.of());
    boolean needsAFailedOne =
        members.stream()
            .takeWhile(service -> !service.name().equals(name))
            .map(NodeGroundTruth::instance)
            .anyMatch(earlier -> !node.runs(earlier) || node.isFailing(earlier));
    return needsAFailedOne
        || members.stream()
            .filter(service -> node.wasFaulted(NodeGroundTruth.instance(service)))
            .anyMatch(service -> !spec.keepsTrying() || stopsOnFailure(service));
  }

  private static boolean stopsOnFailure(Service service) {
    return service.monitors().stream()
        .anyMatch(monitor -> monitor.onFail() == OnFail.STOP || monitor.onFail() == OnFail.STANDBY);
  }

  private void note(Fact.Committed commit, GroundTruth truth, Violations violations) {
    Ledger ledger = truth.ledger();
    if (ledger == null || ledger.announced().hold() instanceof Hold.RecordBehind) {
      return; // Such a record orders nothing.
    }
    ClusterSpec spec = ledger.spec();
    hasIsolated |= spec.isolation().action() != Isolation.Action.IGNORE;
    for (GroupSpec group : spec.groups()) {
      for (NodeSpec node : spec.nodes()) {
        endIfSettled(ledger, group, node.name(), truth);
        permitIfDue(ledger, group, node.name(), truth);
      }
    }
    for (ClusterEvent event : commit.events()) {
      if (event instanceof ClusterEvent.HandoverBegun begun) {
        spec.group(begun.group()).ifPresent(g -> begun(ledger, g, begun, truth, violations));
      }
    }
    if (lastSpec != null && !lastSpec.equals(spec)) {
      specChanged(lastSpec, spec);
    }
    lastSpec = spec;
  }

  private void permitIfDue(Ledger ledger, GroupSpec group, String name, GroundTruth truth) {
    NodeGroundTruth node = truth.node(name);
    Announced.Group now = ledger.announced().group(group.name());
    Optional<Order> order = node.order(group.name());
    // In a planned move the old owner keeps its start order until the addresses have arrived.
    boolean toStop = order.filter(its -> its.role() == Role.ACTIVE).isEmpty();
    boolean handsOver = now.owner() != null && !name.equals(now.owner()) && toStop;
    // A start order holds for one boot. The next one may have to wait until the node is heard.
    boolean hasRebooted = name.equals(now.owner()) && !node.lastBoot().equals(now.boot());
    for (Service service : group.exclusiveServices()) {
      boolean unplaced =
          (now.owner() == null && now.stage() != Announced.Stage.NEW)
              || order.filter(its -> its.stopped().contains(service.name())).isPresent();
      if (handsOver || hasRebooted || (unplaced && isRuledOut(ledger, group, name, truth))) {
        permit(new Instance(name, service.name()));
      }
    }
  }

  private void endIfSettled(Ledger ledger, GroupSpec group, String node, GroundTruth truth) {
    if (ledger.announced().group(group.name()).isServedBy(node)
        && truth.node(node).hasPlanOf(ledger.spec())
        && !hasRunElsewhere(group, node, truth, ledger.atNanos())) {
      long stoppedByNanos = ledger.atNanos() + truth.longestStop().toNanos();
      for (Service service : group.exclusiveServices()) {
        permitted.computeIfPresent(
            new Instance(node, service.name()), (_, until) -> Math.min(until, stoppedByNanos));
      }
    }
  }

  private static boolean hasRunElsewhere(
      GroupSpec group, String node, GroundTruth truth, long sinceNanos) {
    return truth.machines().stream()
        .anyMatch(other -> !other.equals(node) && truth.node(other).hasRun(group, sinceNanos));
  }

  private void begun(
      Ledger ledger,
      GroupSpec group,
      ClusterEvent.HandoverBegun begun,
      GroundTruth truth,
      Violations violations) {
    String to = begun.to();
    if (to == null || begun.cause().movesOnlyAddresses()) {
      return;
    }
    // After a failed move, the group returns even to a node that is on standby or banned.
    boolean returns =
        begun.cause() instanceof Cause.MoveFailed
            && ledger.announced().staysOrReturns(group.name(), to)
            && ledger.announced().presence(to) == Announced.Presence.ONLINE;
    if (begun.from() != null && !returns) {
      ledger
          .bar(group.name(), to, truth, violations.nowNanos())
          .ifPresent(why -> violations.report(begun + ", but " + why));
    }
    // The next owner may be withdrawn before the order for an unreachable one has been stored.
    if (begun.cause() instanceof Cause.NodeSilent(String silent)) {
      group.exclusiveServices().forEach(s -> permit(new Instance(silent, s.name())));
    }
    // The owner waits until no other node can run the group, or until it is known where it runs.
    long recentNanos = violations.nowNanos() - GroundTruth.CONFIRMATION.toNanos();
    boolean isolates =
        hasRunElsewhere(group, to, truth, recentNanos)
            || truth.machines().stream()
                .anyMatch(
                    other -> !other.equals(to) && truth.node(other).wasImpairedSince(recentNanos));
    if (isolates
        || begun.cause() instanceof Cause.NodeRebooted
        || begun.cause() instanceof Cause.Follows) {
      group.exclusiveServices().forEach(s -> permit(new Instance(to, s.name())));
    }
  }

  /** Whether the spec or an operator may keep a group, or a part of it, off this node. */
  private static boolean isRuledOut(
      Ledger ledger, GroupSpec group, String name, GroundTruth truth) {
    ClusterSpec spec = ledger.spec();
    NodeGroundTruth node = truth.node(name);
    long sinceNanos = ledger.atNanos() - GroundTruth.CONFIRMATION.toNanos();
    boolean isolates =
        spec.isolation().action() != Isolation.Action.IGNORE || spec.fence() != Fencing.NONE;
    boolean hasFailed =
        ledger.mayHaveFailedToStart(group, name, truth, sinceNanos)
            || group.services().stream()
                .anyMatch(service -> node.hasFailCount(service, sinceNanos));
    return ledger.intent().destroyed()
        || spec.stopsAll()
        || ledger.intent().mayBar(group.name(), name)
        || (ledger.mayBeOffline(name, truth, ledger.atNanos())
            && (isolates || node.leftNanos() >= 0))
        || group.resources().stream().anyMatch(resource -> !group.requires(resource.name()))
        || spec.constraints().stream().anyMatch(c -> mayRuleOut(c, spec, group, name))
        || (hasFailed && !spec.keepsTrying())
        || node.isEmptied(spec, sinceNanos)
        || spec.nodes().stream()
            .map(any -> truth.node(any.name()))
            .anyMatch(any ->
                group.services().stream()
                    .anyMatch(s ->
                        any.demands(s, sinceNanos, OnFail.STOP, OnFail.BLOCK, OnFail.STANDBY)));
  }

  /** Whether a constraint of this very group may keep it off the node. */
  private static boolean mayRuleOut(
      Constraint constraint, ClusterSpec spec, GroupSpec group, String node) {
    Predicate<String> isOfGroup = name -> spec.groupOf(name).equals(Optional.of(group));
    return switch (constraint) {
      case Constraint.OnNode on ->
          isOfGroup.test(on.group()) && on.node().equals(node) && on.score().value() < 0;
      case Constraint.ByRule by -> isOfGroup.test(by.group()) && by.score().value() < 0;
      case Constraint.Colocation with ->
          isOfGroup.test(with.group())
              && (with.score().isInfinity() || with.score().isMinusInfinity());
      case Constraint.Order order -> isOfGroup.test(order.then()) && order.mandatory();
    };
  }

  /**
   * A service restarts if it is dropped, redefined or given to another group, or if one before it
   * in its group is.
   */
  private void specChanged(ClusterSpec before, ClusterSpec after) {
    for (GroupSpec group : before.groups()) {
      for (Service service : group.services()) {
        boolean changed = !upTo(before, service.name()).equals(upTo(after, service.name()));
        before.nodes().stream()
            .map(NodeSpec::name)
            .filter(node -> changed || after.node(node).isEmpty())
            .map(node -> new Instance(node, service.name()))
            .forEach(instance -> {
              permit(instance);
              redefined.add(instance);
            });
      }
    }
  }

  /** Returns what defines a service and those before it; empty: the spec does not have it. */
  private static List<List<Object>> upTo(ClusterSpec spec, String name) {
    List<Service> members = spec.groupOf(name).map(GroupSpec::services).orElse(List.of());
    int count = members.stream().map(Service::name).toList().indexOf(name) + 1;
    return members.stream()
        .limit(count)
        .map(service ->
            List.<Object>of(
                spec.groupOf(name).orElseThrow().name(),
                service.name(),
                service.kind(),
                service.runs()))
        .toList();
  }
}
