package dev.handoff.tools.chaos.switchover;

import static dev.handoff.tools.chaos.switchover.RecipeSpec.GROUP;
import static dev.handoff.tools.chaos.switchover.Switchover.FORMER;
import static dev.handoff.tools.chaos.switchover.Switchover.TARGET;

import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.simulation.chaos.Played;
import dev.handoff.simulation.chaos.StoryCluster;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.tools.chaos.switchover.SickOwner.Firewall;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Simulates and judges a move away from a sick owner. internals/faults.md lists the checks. Not
 * reusable.
 */
final class SickOwnerRun {

  /** By then the checks have seen what they can, and the operator has been paged. */
  private static final Duration SETTLING = Duration.ofMinutes(3);

  /** The move expires while the run still watches, and the group must not return then. */
  private static final Lifetime MOVE_LIFETIME = Lifetime.of(Duration.ofMinutes(5));

  private static final int WATCHED_MINUTES = 15;
  private static final Duration SERVED_BEFORE_ALL_CLEAR = Duration.ofSeconds(50);

  private final SickOwner row;
  private final StoryCluster cluster;
  private final Observer observer;
  private final Shell shell;

  /** The incidents that a pager has open. */
  private final Set<String> openPages = new HashSet<>();

  SickOwnerRun(SickOwner row, Provider provider, boolean recording) {
    this.row = row;
    ClusterSpec spec = row.spec().readWithOnFailAlert(provider);
    cluster = new StoryCluster(row.name(), spec, provider, recording, List.of());
    observer = new Observer(cluster);
    shell = new Shell(cluster);
    cluster.watch(this::trackPages);
  }

  Played play() {
    cluster.play(() -> {
      makeTheOwnerSick();
      moveAway();
      watchTheOutcome();
    });
    return Played.of(
        row, mustBeServed() ? observer.lost() : Duration.ZERO, cluster.cloud().history());
  }

  private void makeTheOwnerSick() {
    cluster.install(FORMER);
    cluster.pass(SETTLING);
    if (row.firewall() != Firewall.BETWEEN_NODES) {
      cluster.inject(FaultKind.DROPS_CLIENTS, cluster.machine(FORMER));
    }
    if (row.firewall() != Firewall.INBOUND) {
      cluster.inject(FaultKind.PORT_BLOCKED, cluster.machine(FORMER));
    }
    row.fault().plant(cluster, observer);
    cluster.pass(SETTLING);
    demand(!openPages.isEmpty(), "page-agrees", "the sick owner has not paged");
    observer.reset();
  }

  private void moveAway() {
    String target = row.trigger() == Trigger.MOVE ? TARGET : null;
    Optional<String> error =
        shell.run(new OperatorCommand.Move(GROUP, target, MOVE_LIFETIME, null, false));
    String exit = error.orElse("the command exits with 0");
    cluster.cloud().history().emit(new Fact.CommandAnswered(StoryCluster.NAME, 0, exit));
    boolean hasLeft = cluster.holder().filter(FORMER::equals).isEmpty();
    demand(hasLeft || !targetRunsTheGroup(), "leaves", exit);
    boolean isAsAsked = observer.server().filter(row.trigger()::isSatisfiedBy).isPresent();
    // If no check between the nodes passes, the command cannot confirm even a good move.
    boolean mayFail = row.fault() != LatentFault.NONE || row.firewall() != Firewall.INBOUND;
    demand(error.isEmpty() ? isAsAsked : mayFail, "exit-agrees", exit);
  }

  private void watchTheOutcome() {
    for (int minute = 0; minute < WATCHED_MINUTES; minute++) {
      cluster.pass(Duration.ofMinutes(1));
      boolean isBack = cluster.holder().filter(FORMER::equals).isPresent();
      demand(!isBack || !targetRunsTheGroup(), "leaves", "the group is back on the sick node");
      if (observer.server().isEmpty() && observer.isSteadyFor(Judge.STEADY)) {
        demand(!openPages.isEmpty(), "page-agrees", "no page is open");
        boolean saysServed = shell.status().groups().getFirst().availability().isServed();
        demand(!saysServed, "status-agrees", "status says that the group is served");
      }
    }
    if (mustBeServed()) {
      demand(observer.lost().compareTo(Judge.MOST_LOST) <= 0, "served", "a node could serve");
    }
    if (row.fault() == LatentFault.NONE && row.firewall() == Firewall.INBOUND) {
      demand(openPages.isEmpty(), "page-agrees", "the page is still open");
    }
  }

  /** Returns whether at most the outside check speaks against the target. */
  private boolean targetRunsTheGroup() {
    return row.fault() == LatentFault.NONE || row.fault() == LatentFault.CLOSED_PORT;
  }

  /** Returns whether the target is healthy, or the group must return to an owner that answers. */
  private boolean mustBeServed() {
    return row.fault() == LatentFault.NONE
        || (row.firewall() == Firewall.BETWEEN_NODES && !targetRunsTheGroup());
  }

  private void trackPages(Fact fact) {
    if (!(fact instanceof Fact.Received received)) {
      return;
    }
    Map<String, String> attributes = received.alert().attributes();
    String incident = attributes.getOrDefault("incident", "");
    if ("critical".equals(attributes.get("severity"))) {
      openPages.add(incident);
    } else if ("true".equals(attributes.get("resolves")) && openPages.remove(incident)) {
      boolean hasRecovered =
          observer.server().isPresent() && observer.isSteadyFor(SERVED_BEFORE_ALL_CLEAR);
      boolean isOfOutage = received.alert().json().contains("\"group-down\"");
      demand(hasRecovered || !isOfOutage, "page-agrees", "the all-clear is false");
    }
  }

  private void demand(boolean holds, String check, String message) {
    if (!holds) {
      cluster.broken(check, message + "; " + observer.describe());
    }
  }
}
