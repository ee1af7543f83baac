package dev.handoff.tools.chaos.switchover;

import static dev.handoff.tools.chaos.switchover.RecipeSpec.GROUP;
import static dev.handoff.tools.chaos.switchover.Switchover.FORMER;
import static dev.handoff.tools.chaos.switchover.Switchover.TARGET;

import dev.handoff.commands.drill.Drill;
import dev.handoff.events.Notice;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.simulation.chaos.Played;
import dev.handoff.simulation.chaos.StoryCluster;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.tools.chaos.switchover.RecipeSpec.Preference;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The simulation of one switchover, and of the hour that follows. Not reusable. */
final class SwitchoverRun {

  private static final Duration WATCHED = Duration.ofHours(1);

  /** For a row without a rollback. It outlasts the failure-timeout, and a drill's move. */
  private static final Duration WATCHED_BRIEFLY = Duration.ofMinutes(12);

  private static final Duration BETWEEN_LOOKS = Duration.ofMinutes(1);

  /** By then the checks have seen what they can, and a failback is over. */
  private static final Duration SETTLING = Duration.ofMinutes(3);

  private static final Duration REBOOT = Duration.ofSeconds(40);
  private static final Duration SPOT_NOTICE = Duration.ofMinutes(2);

  private final Switchover row;
  private final Provider provider;
  private final StoryCluster cluster;
  private final Observer observer;
  private final Shell shell;
  private final Judge judge;

  SwitchoverRun(Switchover row, Provider provider, boolean recording) {
    this.row = row;
    this.provider = provider;
    Preference preference = row.trigger().isReturn() ? Preference.PREFERS_TARGET : Preference.NONE;
    ClusterSpec spec =
        row.trigger().isDrain() ? row.spec().readWithPool() : row.spec().read(provider, preference);
    cluster = new StoryCluster(row.name(), spec, provider, recording, List.of());
    observer = new Observer(cluster);
    shell = new Shell(cluster);
    judge = new Judge(row, observer, cluster::broken);
  }

  Played play() {
    cluster.play(this::playSwitchover);
    Duration waited = row.leavesAHealthyNode() ? observer.lost() : Duration.ZERO;
    return Played.of(row, waited, cluster.cloud().history());
  }

  private void playSwitchover() {
    if (row.trigger().isReturn()) {
      rebootThePreferredOwner();
    } else {
      installBesideTheTarget();
    }
    requireServer(FORMER);
    boolean mayRollBack = row.fault() != LatentFault.NONE && row.leavesAHealthyNode();
    Instant end = cluster.now().plus(mayRollBack ? WATCHED : WATCHED_BRIEFLY);
    trigger();
    while (cluster.now().isBefore(end)) {
      judge.checkStatus(shell.status());
      cluster.pass(Collections.min(List.of(BETWEEN_LOOKS, Duration.between(cluster.now(), end))));
    }
    judge.checkTheEnd(shell.status());
  }

  private void installBesideTheTarget() {
    cluster.install(FORMER);
    if (row.past() == Switchover.Past.WAS_BACKUP) {
      cluster.pass(SETTLING);
    }
    plantTheFault();
    cluster.pass(SETTLING);
  }

  private void rebootThePreferredOwner() {
    cluster.install(row.past() == Switchover.Past.WAS_BACKUP ? FORMER : TARGET);
    cluster.pass(SETTLING);
    requireServer(TARGET);
    Runnable boot = cluster.inject(FaultKind.NODE_LEAVE, cluster.machine(TARGET));
    cluster.pass(REBOOT);
    boot.run();
    plantTheFault();
  }

  private void plantTheFault() {
    observer.reset();
    row.fault().plant(cluster, observer);
  }

  private void requireServer(String node) {
    if (!observer.hasServed(node, Duration.ZERO)) {
      throw new IllegalStateException(node + " should serve, but " + observer.describe());
    }
  }

  private void trigger() {
    switch (row.trigger()) {
      case MOVE -> type(new OperatorCommand.Move(GROUP, TARGET, null, null, false));
      case MOVE_AWAY -> type(new OperatorCommand.Move(GROUP, null, null, null, false));
      case DRILL ->
          type(
              new OperatorCommand.Move(
                  GROUP, TARGET, Lifetime.of(Drill.MOVE_DURATION), true, false));
      case STANDBY -> type(new OperatorCommand.Standby(FORMER, false));
      case BAN -> type(new OperatorCommand.Ban(GROUP, FORMER, null, false));
      case FAILBACK -> {} // The target is booting.
      case EXPIRED_MOVE ->
          cluster.operate(
              new OperatorCommand.Move(GROUP, FORMER, Lifetime.of(SETTLING), null, false));
      case SCORE -> cluster.apply(row.spec().read(provider, Preference.PREFERS_TARGET));
      case FORBIDDEN -> cluster.apply(row.spec().read(provider, Preference.FORBIDS_FORMER));
      case REBALANCE -> notice(Notice.REBALANCE);
      case SPOT_NOTICE -> {
        notice(Notice.INTERRUPTION);
        cluster.pass(SPOT_NOTICE);
        cluster.inject(FaultKind.NODE_LEAVE, cluster.machine(FORMER));
      }
    }
  }

  private void type(OperatorCommand command) {
    Optional<String> error = shell.run(command);
    String exit =
        error.map(text -> "the command fails: " + text).orElse("the command exits with 0");
    cluster.cloud().history().emit(new Fact.CommandAnswered(StoryCluster.NAME, 0, exit));
    cluster.pass(Judge.STEADY);
    judge.checkExit(error.isEmpty(), exit);
  }

  private void notice(Notice notice) {
    cluster.cloud().history().truth(StoryCluster.NAME).recordTerminationNotice(FORMER);
    cluster.machine(FORMER).notice(notice);
  }
}
