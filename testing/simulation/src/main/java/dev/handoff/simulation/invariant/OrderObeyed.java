package dev.handoff.simulation.invariant;

import dev.handoff.events.Beat;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks invariant 16: a mandatory {@code order} constraint is obeyed. The group {@code then} may
 * start only after the group {@code first} has come up. If the order is symmetrical, {@code first}
 * may stop only after {@code then} has stopped.
 *
 * <p>A node may carry out a start order long after it was given, and {@code first} may have died in
 * between. The checker therefore does not require that {@code first} is running at the moment of
 * the start. If {@code first} was handed over before or together with {@code then}, it requires
 * only that {@code first} has been up at some moment since that handover.
 *
 * <p>A start is excused if the order is not symmetrical and a part of {@code then} already runs on
 * the node, because waiting would stop that part.
 *
 * <p>A node restarts failed services without asking the controller, so such a restart is not
 * ordered. This matters if a node gets a group that it already runs, for example by adoption. The
 * services that ran there may start again at any time, until the node is ordered to stop the group.
 *
 * <p>A stop is excused if either node has had a recent fault, because a node then acts without
 * waiting for the controller. Violations are printed as {@code order-obeyed}.
 */
final class OrderObeyed implements Invariant {

  private static final Pattern ORDER_LOG_LINE = Pattern.compile("(\\S+): (\\w+), epoch (\\d+).*");

  /**
   * How long after a fault a node's stops are not checked. The controller may regard the node as
   * lost for this long, because an evaluation can be paused between its read and its commit.
   */
  private static final long FAULT_AFTEREFFECT_NANOS = Duration.ofMinutes(4).toNanos();

  /**
   * A handover of a group, as the journal announced it.
   *
   * @param to the new owner, or null if the group is being stopped
   * @param completesPartialStart whether a part of the group already runs on the new owner
   */
  private record Handover(
      long epoch, @Nullable String to, long atNanos, boolean completesPartialStart) {}

  private record GroupOnNode(String group, String node) {}

  private record LoggedOrder(boolean isBackupOrder, long epoch) {}

  private final Map<String, List<Handover>> handoversByGroup = new HashMap<>();
  private final Map<GroupOnNode, LoggedOrder> lastLoggedOrders = new HashMap<>();

  /**
   * The services that a node already ran when it got a group, and has not been ordered to stop
   * since, by their names on the machine.
   */
  private final Map<GroupOnNode, List<String>> servicesKeptRunning = new HashMap<>();

  @Override
  public String name() {
    return "order-obeyed";
  }

  @Override
  public void observe(Fact fact, GroundTruth truth, Violations violations) {
    switch (fact) {
      case Fact.RecordChanged change -> recordHandovers(change, truth, violations.nowNanos());
      case Fact.MachineLogged(_, String node, String message) when !handoversByGroup.isEmpty() -> {
        Matcher order = ORDER_LOG_LINE.matcher(message);
        if (order.matches()) {
          GroupOnNode groupOnNode = new GroupOnNode(order.group(1), node);
          boolean isBackupOrder = order.group(2).equals("backup");
          lastLoggedOrders.put(
              groupOnNode, new LoggedOrder(isBackupOrder, Long.parseLong(order.group(3))));
          if (isBackupOrder) {
            servicesKeptRunning.remove(groupOnNode);
          }
        }
      }
      case Fact.ServiceChanged(_, String node, String service, boolean runs)
          when runs && !truth.node(node).isStartedFromOutside(service) ->
          mandatoryOrderConstraints(truth)
              .forEach(order -> checkStart(order, node, service, truth, violations));
      case Fact.StopBegun(_, String node, String service) ->
          mandatoryOrderConstraints(truth)
              .filter(Constraint.Order::isSymmetrical)
              .forEach(order -> checkStop(order, node, service, truth, violations));
      default -> {}
    }
  }

  /**
   * Records the handovers that a commit begins. A new spec or a restored record discards all
   * earlier handovers, because only those that began under the current constraints can be judged.
   */
  private void recordHandovers(Fact.RecordChanged change, GroundTruth truth, long nowNanos) {
    Ledger before = truth.previousLedger();
    Ledger after = truth.ledger();
    if (before == null
        || after == null
        || !(change instanceof Fact.Committed commit)
        || !before.spec().withoutMembers().equals(after.spec().withoutMembers())) {
      handoversByGroup.clear();
      lastLoggedOrders.clear();
      servicesKeptRunning.clear();
      return;
    }
    for (JournalEntry entry : commit.entries()) {
      if (entry.details() instanceof ClusterEvent.HandoverBegun begun
          && !begun.cause().movesOnlyAddresses()) {
        JournalState.GroupState previous = before.journal().group(begun.group());
        boolean completesPartialStart =
            previous.stage() == JournalState.Stage.PARTLY_SERVED
                && Objects.equals(previous.owner(), begun.to());
        handoversByGroup
            .computeIfAbsent(begun.group(), _ -> new ArrayList<>())
            .add(new Handover(begun.epoch(), begun.to(), nowNanos, completesPartialStart));
        Optional.ofNullable(begun.to())
            .flatMap(commit.view()::beat)
            .ifPresent(beat ->
                servicesKeptRunning.put(
                    new GroupOnNode(begun.group(), beat.node()),
                    servicesReportedAsRunning(beat, after.spec())));
      }
    }
  }

  /** Returns the services that run according to a heartbeat, by their names on the machine. */
  private static List<String> servicesReportedAsRunning(Beat beat, ClusterSpec spec) {
    return spec.groups().stream()
        .flatMap(group -> group.controlledServices().stream())
        .filter(service ->
            beat.resource(service.name())
                .filter(report ->
                    report.state() == ResourceReport.State.RUNNING || report.neverPassed() != null)
                .isPresent())
        .map(NodeGroundTruth::nameOnMachine)
        .toList();
  }

  private static Stream<Constraint.Order> mandatoryOrderConstraints(GroundTruth truth) {
    return Optional.ofNullable(truth.intent()).stream()
        .flatMap(intent -> intent.spec().constraints().stream())
        .flatMap(constraint ->
            constraint instanceof Constraint.Order order ? Stream.of(order) : Stream.empty())
        .filter(Constraint.Order::mandatory);
  }

  private void checkStart(
      Constraint.Order order,
      String node,
      String service,
      GroundTruth truth,
      Violations violations) {
    Handover orderingHandover = findHandoverBehindLastOrder(order.then(), node);
    if (orderingHandover == null
        || (orderingHandover.completesPartialStart() && !order.isSymmetrical())
        || !controlledServicesOf(order.then(), truth).contains(service)
        || servicesKeptRunning
            .getOrDefault(new GroupOnNode(order.then(), node), List.of())
            .contains(service)) {
      return;
    }
    List<Handover> handoversOfFirst = handoversByGroup.getOrDefault(order.first(), List.of());
    int latestIndex =
        (int)
                handoversOfFirst.stream()
                    .filter(other -> other.atNanos() <= orderingHandover.atNanos())
                    .count()
            - 1;
    List<String> neededServices = servicesNeededByDependents(order.first(), truth);
    if (latestIndex >= 0
        && !neededServices.isEmpty()
        && handoversOfFirst.stream()
            .skip(latestIndex)
            .noneMatch(handover -> cameUpAfter(handover, neededServices, truth))) {
      violations.report("%s starts on %s before %s runs".formatted(service, node, order.first()));
    }
  }

  private static boolean cameUpAfter(Handover handover, List<String> services, GroundTruth truth) {
    String node = handover.to();
    return node != null
        && services.stream()
            .allMatch(service ->
                truth.node(node).fullyStarted(service).wasTrueAnytimeSince(handover.atNanos()));
  }

  private void checkStop(
      Constraint.Order order,
      String node,
      String service,
      GroundTruth truth,
      Violations violations) {
    Handover orderingHandover = findHandoverBehindLastOrder(order.first(), node);
    long sinceNanos = violations.nowNanos() - FAULT_AFTEREFFECT_NANOS;
    if (orderingHandover == null
        || !Objects.requireNonNull(lastLoggedOrders.get(new GroupOnNode(order.first(), node)))
            .isBackupOrder()
        || !controlledServicesOf(order.first(), truth).contains(service)
        || !actsOnlyOnOrders(truth.node(node), service, sinceNanos)) {
      return;
    }
    for (String other : truth.machines()) {
      for (String dependentService : controlledServicesOf(order.then(), truth)) {
        if (truth.node(other).runs(dependentService)
            && actsOnlyOnOrders(truth.node(other), dependentService, sinceNanos)) {
          violations.report(
              "%s is stopped on %s while %s runs on %s"
                  .formatted(service, node, dependentService, other));
        }
      }
    }
  }

  /**
   * Returns whether the node has no reason to act on the service without an order. A node acts by
   * itself when the service fails, when it shuts down, or when it loses the state store.
   */
  private static boolean actsOnlyOnOrders(NodeGroundTruth node, String service, long sinceNanos) {
    return !node.anyFault().wasTrueAnytimeSince(sinceNanos)
        && !node.wasOutOfContactSince(sinceNanos)
        && !node.wasFalselyReportedLostSince(sinceNanos)
        && !node.isShuttingDown()
        && !node.isFailing(service)
        && !node.isStartedFromOutside(service);
  }

  /**
   * Returns the handover behind the order that the node last logged for the group, or null if that
   * handover did not begin under the current spec.
   */
  private @Nullable Handover findHandoverBehindLastOrder(String group, String node) {
    LoggedOrder order = lastLoggedOrders.get(new GroupOnNode(group, node));
    return handoversByGroup.getOrDefault(group, List.of()).stream()
        .filter(handover -> order != null && handover.epoch() == order.epoch())
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the services of a group that must be up before a group that is ordered after it may
   * start.
   */
  private static List<String> servicesNeededByDependents(String group, GroundTruth truth) {
    return Objects.requireNonNull(truth.intent()).spec().group(group).stream()
        .map(spec -> spec.withResources(spec.resourcesNeededByClients()))
        .flatMap(spec -> spec.controlledServices().stream())
        .map(NodeGroundTruth::nameOnMachine)
        .toList();
  }

  /** Returns the services that a group's owner starts and stops, by their names on the machine. */
  private static List<String> controlledServicesOf(String group, GroundTruth truth) {
    return Objects.requireNonNull(truth.intent()).spec().group(group).stream()
        .flatMap(spec -> spec.controlledServices().stream())
        .map(NodeGroundTruth::nameOnMachine)
        .toList();
  }
}
