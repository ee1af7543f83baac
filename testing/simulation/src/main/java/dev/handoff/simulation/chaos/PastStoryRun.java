package dev.handoff.simulation.chaos;

import static dev.handoff.simulation.chaos.PastStory.GROUP;

import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.simulation.client.Client;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.node.Machine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Simulates and judges one {@link PastStory}. internals/faults.md lists the checks. Not reusable.
 */
final class PastStoryRun {

  /** The most that clients may lose: the owner's time to recover, a schedule, and a handover. */
  private static final Duration MAX_LOST = Duration.ofMinutes(3);

  private static final Duration SETTLING = Duration.ofMinutes(3);

  /** The time between the end of the past and the fault. No failure expires so soon. */
  private static final Duration CALM = Duration.ofMinutes(2);

  /** A story ends when clients have been served for so long. */
  private static final Duration STEADY = Duration.ofMinutes(1);

  /** A story also ends when its fault has lasted for so long. */
  private static final Duration PATIENCE = Duration.ofMinutes(20);

  private static final Duration SHORT_FAULT = Duration.ofSeconds(20);
  private static final Duration LONG_FAULT = Duration.ofSeconds(40);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  private final PastStory story;
  private final StoryCluster cluster;
  private final Machine owner;
  private final Machine backup;

  private List<Client> clients = List.of();
  private Duration lostEarlier = Duration.ZERO;
  private @Nullable Instant downSince;

  /** When the address last moved. */
  private long movedNanos;

  PastStoryRun(PastStory story, Provider provider, boolean recording) {
    this.story = story;
    ClusterSpec spec = story.readSpec(provider);
    cluster = new StoryCluster(story.name(), spec, provider, recording, List.of());
    owner = cluster.machine("node-a");
    backup = cluster.machine("node-b");
    cluster.watch(this::trackMoves);
  }

  Played play() {
    cluster.play(() -> {
      clients = cluster.install(owner.name());
      cluster.pass(SETTLING);
      playPast();
      cluster.pass(CALM);
      if (isServedBy(owner, STEADY) && isPastRecorded()) {
        playFault();
      } else {
        cluster.broken("past-is-set-up", "node-a does not serve, or the record lacks the past");
      }
    });
    return Played.of(story, sumLostTime(), cluster.cloud().history());
  }

  private void playPast() {
    switch (story.past()) {
      case NONE -> {}
      case FAIL_COUNT -> crashOnBackupUntilFailover();
      case OUTSIDE_FINDING -> dropClientsOnBackupUntilFailover();
      case FAILED_PROBATION -> {
        requestMove(backup);
        passUntil(() -> isServedBy(backup, Duration.ofSeconds(2)), SETTLING);
        cluster.failOnce(FaultKind.SERVICE_CRASH, backup);
        cluster.pass(SHORT_FAULT.plus(STEADY));
      }
      case REFUSAL -> {
        cluster.disturbCloud(FaultKind.CLOUD_REFUSES, LONG_FAULT);
        requestMove(backup);
        cluster.pass(LONG_FAULT.plus(STEADY));
      }
      case PIN -> {
        requestMove(backup);
        passUntil(() -> cluster.record().isHandingOver(), SETTLING);
        cluster.disturbCloud(FaultKind.CLOUD_DOWN, LONG_FAULT);
        cluster.pass(CALM);
      }
      case MOVE_LIMIT -> {
        moveToBackupAndClear();
        for (Machine node : List.of(backup, owner, backup)) {
          injectFor(FaultKind.NODE_CRASH, node, LONG_FAULT);
          cluster.pass(LONG_FAULT);
        }
      }
      case MAINTENANCE_MOVE -> moveBackInMaintenance();
      case MANUAL_MOVE -> {
        move(backup);
        move(owner);
      }
    }
  }

  private void crashOnBackupUntilFailover() {
    moveToBackupAndClear();
    int threshold =
        cluster.spec().groups().getFirst().options("app").meta().migrationThreshold().value();
    for (int crashes = 0; crashes < threshold; crashes++) {
      cluster.failOnce(FaultKind.SERVICE_CRASH, backup);
      cluster.pass(LONG_FAULT);
    }
  }

  private void dropClientsOnBackupUntilFailover() {
    moveToBackupAndClear();
    Runnable repair = cluster.inject(FaultKind.DROPS_CLIENTS, backup);
    passUntil(() -> isServedBy(owner, SHORT_FAULT), SETTLING);
    repair.run();
  }

  private void moveBackInMaintenance() {
    moveToBackupAndClear();
    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));
    cluster.pass(SHORT_FAULT);
    cluster.failOnce(FaultKind.SERVICE_CRASH, backup);
    cluster.assignByHand(owner.name());
    cluster.pass(SHORT_FAULT);
    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(false));
  }

  private void moveToBackupAndClear() {
    move(backup);
    cluster.operate(new OperatorCommand.Clear(GROUP, null));
    cluster.pass(Duration.ofSeconds(1));
  }

  /** Moves the group, and waits until its probation is over. */
  private void move(Machine target) {
    requestMove(target);
    passUntil(() -> isServedBy(target, SHORT_FAULT), SETTLING);
  }

  private void requestMove(Machine target) {
    cluster.operate(new OperatorCommand.Move(GROUP, target.name(), null, null, false));
  }

  private void injectFor(FaultKind kind, Machine node, Duration time) {
    Runnable repair = cluster.inject(cluster.fault(kind, time), node);
    cluster.pass(time);
    repair.run();
  }

  /** Returns whether the past has left its mark. Otherwise the story would prove nothing. */
  private boolean isPastRecorded() {
    ClusterRecord record = cluster.record();
    GroupSpec group = record.spec().groups().getFirst();
    NodeRecord node = record.node(backup.name());
    return switch (story.past()) {
      case NONE -> record.constraints().isEmpty();
      case FAIL_COUNT -> group.options("app").meta().isAtThreshold(node.failures("app").count());
      case FAILED_PROBATION -> hasConstraint(Kind.START_FAILED, backup);
      case REFUSAL -> hasConstraint(Kind.ADDRESS_REFUSED, backup);
      case PIN -> hasConstraint(Kind.PINNED, owner);
      case OUTSIDE_FINDING -> hasConstraint(Kind.OUTSIDE_CHECK_FAILED, backup);
      case MOVE_LIMIT -> record.group(GROUP).moves().size() >= record.spec().limits().maxMoves();
      case MAINTENANCE_MOVE -> node.readiness(GROUP).awaitsCleanup();
      case MANUAL_MOVE -> hasConstraint(Kind.PREFER, owner);
    };
  }

  private boolean hasConstraint(Kind kind, Machine node) {
    return cluster.record().constraints().stream()
        .anyMatch(constraint -> constraint.matches(kind, GROUP, node.name()));
  }

  private void playFault() {
    cluster.watch(this::trackOutages);
    cluster.inject(story.fault().kind(), owner);
    passUntil(() -> isServedBy(backup, STEADY), PATIENCE);
    if (story.isHeldByOperator()) {
      if (!holdsAddress(owner)) {
        cluster.broken("move-is-kept", "the group has left the node that the operator asked for");
      }
    } else if (!isServedBy(backup, STEADY) || sumLostTime().compareTo(MAX_LOST) >= 0) {
      cluster.broken(
          "backup-takes-over", "clients have lost %d s".formatted(sumLostTime().toSeconds()));
    }
  }

  private void trackMoves(Fact fact) {
    if (fact instanceof Fact.Led) {
      movedNanos = cluster.cloud().queue().nowNanos();
    }
  }

  private void trackOutages(Fact fact) {
    if (fact instanceof Fact.OutageBegan) {
      downSince = cluster.now();
    } else if (fact instanceof Fact.OutageEnded) {
      lostEarlier = sumLostTime();
      downSince = null;
    }
  }

  private Duration sumLostTime() {
    return downSince == null
        ? lostEarlier
        : lostEarlier.plus(Duration.between(downSince, cluster.now()));
  }

  private void passUntil(BooleanSupplier condition, Duration limit) {
    Instant end = cluster.now().plus(limit);
    while (!condition.getAsBoolean() && cluster.now().isBefore(end)) {
      cluster.pass(POLL_INTERVAL);
    }
  }

  /** Returns whether a node has had the address, and answered every request, for so long. */
  private boolean isServedBy(Machine node, Duration time) {
    long sinceNanos = cluster.cloud().queue().nowNanos() - time.toNanos();
    return movedNanos <= sinceNanos
        && clients.getFirst().isServedSince(sinceNanos)
        && holdsAddress(node);
  }

  private boolean holdsAddress(Machine node) {
    return cluster.holder().filter(node.name()::equals).isPresent();
  }
}
