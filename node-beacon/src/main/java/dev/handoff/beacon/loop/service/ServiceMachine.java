package dev.handoff.beacon.loop.service;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.FailureRecord;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.Outbox;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.loop.service.Phase.Launching.Purpose;
import dev.handoff.beacon.loop.time.Nanos;
import dev.handoff.beacon.loop.time.Pause;
import dev.handoff.events.Plan;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.Kind;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.Service;
import dev.handoff.events.text.Durations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One service on this node: its {@link Phase}, monitors and failures. It runs starts and stops and
 * tracks their results. Its {@link Group} decides when to start or stop.
 */
public final class ServiceMachine {

  /** Retry delay after an inconclusive inspection. */
  static final Duration INSPECTION_INTERVAL = Duration.ofSeconds(2);

  /** Retry delay after a failed stop. */
  static final Duration STUCK_INTERVAL = Duration.ofSeconds(5);

  private static final String SLOW_START = " (still starting? raise start-timeout)";

  private Service spec;

  /** Replaces {@link #spec} once the old definition has stopped. */
  private @Nullable Service successor;

  private Phase phase;
  private final Health health;
  private final Recheck recheck = new Recheck();

  ServiceMachine(Service spec, FailureRecord record, long nowNanos) {
    this.spec = spec;
    this.health = new Health(record);
    this.phase = new Phase.Unknown(nowNanos, false);
  }

  public Service spec() {
    return spec;
  }

  Health health() {
    return health;
  }

  FailureTracker failures() {
    return health.failures();
  }

  /** Applies a plan's settings for all services. */
  void follow(Plan plan) {
    failures().follow(plan, spec.name());
    recheck.follow(plan.beat());
  }

  boolean isEverywhere() {
    return spec.runs() == Service.Runs.EVERYWHERE;
  }

  /** Returns whether SIGKILL ends it. Any other service needs its stop action. */
  public boolean endsBySignal() {
    return spec.kind() instanceof Kind.Supervised || spec.kind() instanceof Kind.Systemd;
  }

  public boolean isDown() {
    return phase instanceof Phase.Stopped;
  }

  boolean isStuck() {
    return phase instanceof Phase.Stuck;
  }

  public boolean isRunning() {
    return phase instanceof Phase.Running;
  }

  /** Returns whether it runs and, if it is external, no monitor fails. */
  boolean isServing() {
    return isRunning() && health.isServing(spec);
  }

  private boolean isMonitored() {
    return isRunning() || phase instanceof Phase.Unhealthy;
  }

  public Phase phase() {
    return phase;
  }

  /** Returns whether it must stop before it can serve again. */
  boolean mustStop() {
    return phase instanceof Phase.Broken || phase instanceof Phase.Unresponsive || isOutdated();
  }

  /** Returns whether it is up under a definition that the plan has replaced. */
  boolean isOutdated() {
    return successor != null && !isDown();
  }

  boolean mayStart(long nowNanos) {
    return (isDown() || isRemoved() || phase instanceof Phase.InTransition)
        && failures().mayTry(nowNanos);
  }

  /** Returns whether it only needs restoring, while its dependents keep running. */
  boolean isRemoved() {
    return phase instanceof Phase.Removed;
  }

  /** Returns its report for a beat. */
  ResourceReport report() {
    return new ServiceReport(spec, phase, health, recheck).get();
  }

  /** Applies a new definition: at once, unless a different one started the running service. */
  void redefine(Service next, long nowNanos, Outbox out) {
    // A plan changes the unit of a running service. A stop under the new definition would miss the
    // old unit, which would then run for ever.
    if (!next.kind().equals(spec.kind()) && !isDown()) {
      successor = next.equals(successor) ? successor : next;
      return;
    }
    successor = null;
    if (!next.kind().equals(spec.kind())) {
      recheck.cancel(out);
    }
    boolean changed = !next.monitors().equals(spec.monitors());
    spec = next;
    if (changed && isRunning()) {
      health.monitors().replace(spec.monitors(), nowNanos, out);
    } else if (changed && phase instanceof Phase.Unhealthy) {
      health.monitors().end(out);
      health.monitors().beginWatching(spec.monitors(), nowNanos);
    } else if (changed && phase instanceof Phase.Verifying p) {
      // A wrong monitor is corrected while a start waits for it to pass.
      health.monitors().end(out);
      health.monitors().beginVerifying(spec.monitors(), nowNanos);
      phase = new Phase.Verifying(p.instance(), Nanos.after(nowNanos, spec.startTimeout()));
      runningIfAllOk(nowNanos);
    }
  }

  /** Failures up to this counter no longer count. */
  void forgive(long upTo) {
    if (health.forgive(spec, upTo)) {
      broken();
    }
  }

  /** Clears the current problem, because the group is not wanted here. */
  void clearProblem() {
    if (isDown()) {
      failures().settled();
    }
  }

  /** Starts it. Requires {@link #mayStart}. */
  void start(long nowNanos, Outbox out) {
    recheck.cancel(out);
    long task = out.nextTask();
    Purpose purpose = isRemoved() ? Purpose.RESTORE : Purpose.START;
    phase = Phase.Launching.begin(task, purpose, spec, nowNanos);
    out.add(new Action.Start(task, spec));
  }

  /** Takes the next step towards stopped. Does nothing while a step is running. */
  void stop(long nowNanos, Outbox out) {
    switch (phase) {
      case Phase.Launching p -> kill(p.task(), nowNanos, out);
      case Phase.Unknown p -> {
        // The inspection of a broken agent never gives an answer. Waiting for one would keep a
        // service running that the node must give up.
        if (p.tried()) {
          beginStop(nowNanos, out);
        }
      }
      case Phase.Stuck p -> {
        if (nowNanos >= p.retryAtNanos()) {
          beginStop(nowNanos, out);
        }
      }
      case Phase.Inspecting p -> {
        // An inspection may take as long as a start. The next owner cannot wait for minutes.
        if (p.isSlow(spec, nowNanos)) {
          out.add(new Action.Abandon(p.task()));
          beginStop(nowNanos, out);
        }
      }
      case Phase.Unhealthy _, Phase.Broken _, Phase.InTransition _, Phase.Unresponsive _ ->
          beginStop(nowNanos, out);
      case Phase.Verifying _, Phase.Running _, Phase.Removed _ -> {
        failures().settled();
        beginStop(nowNanos, out);
      }
      case Phase.Stopped _, Phase.Aborting _, Phase.Stopping _ -> {}
    }
  }

  /**
   * Notes that its processes are killed because the lease has ended. Their exit is no failure of
   * the service, or an outage of the store could ban it from the node. A stop in order still
   * follows.
   */
  public void killedAtLeaseEnd(long nowNanos, Outbox out) {
    if (phase instanceof Phase.Launching) {
      stop(nowNanos, out);
    } else if (phase instanceof Phase.Verifying || isMonitored()) {
      broken(out);
    }
  }

  /** Inspects it again, because it is wanted after a failed stop. */
  void reinspect(long nowNanos) {
    phase = new Phase.Unknown(nowNanos, false);
  }

  private void beginStop(long nowNanos, Outbox out) {
    recheck.cancel(out);
    health.monitors().end(out);
    long task = out.nextTask();
    phase = new Phase.Stopping(task, Nanos.after(nowNanos, spec.stopTimeout()), null);
    out.add(new Action.Stop(task, spec));
  }

  private void kill(long launch, long nowNanos, Outbox out) {
    out.add(new Action.Kill(launch, spec));
    phase = new Phase.Aborting(launch, Nanos.after(nowNanos, Phase.KILL_LIMIT));
  }

  public void inspected(long task, InspectionResult finding, long nowNanos, Outbox out) {
    if (phase instanceof Phase.Inspecting p && p.task() == task) {
      recheck.note(finding);
      adoptFinding(task, finding, nowNanos);
    } else if (recheck.accept(task) && !(finding instanceof InspectionResult.Unclear)) {
      recheck.note(finding);
      // A package script or a socket starts the service on a standby. The finding makes it run
      // again for its group, which then stops it.
      if (!isDown()) {
        adoptFinding(task, finding, nowNanos);
      } else if (!(finding instanceof InspectionResult.IsStopped)) {
        recheck.foundStarted(spec, nowNanos, out);
        adoptFinding(task, finding, nowNanos);
      }
    }
  }

  private void adoptFinding(long task, InspectionResult finding, long nowNanos) {
    switch (finding) {
      case InspectionResult.Runs _ -> {
        phase = new Phase.Running(task, nowNanos);
        health.foundRunning(spec, nowNanos);
      }
      case InspectionResult.IsStopped _ -> {
        down();
        health.recovered();
      }
      case InspectionResult.InTransition _ -> phase = new Phase.InTransition();
      case InspectionResult.Unclear f -> unclear(f.detail(), nowNanos);
    }
  }

  public void startEnded(long task, TaskResult outcome, long nowNanos, Outbox out) {
    // A start succeeds just as it is killed. Parts of it may be dead, so it is stopped first.
    if (phase instanceof Phase.Aborting killed && killed.task() == task) {
      broken();
    }
    if (!(phase instanceof Phase.Launching p) || p.task() != task) {
      return;
    }
    if (outcome instanceof TaskResult.Ok) {
      phase = new Phase.Verifying(task, p.deadlineNanos());
      health.monitors().beginVerifying(spec.monitors(), nowNanos);
      runningIfAllOk(nowNanos);
    } else if (p.disturbed() && failures().excuse()) {
      // The machine is paused during a start, and systemd's own timeout ends it. A failed start
      // would ban a healthy service from this node.

      out.warn(
          "%s did not start (%s), but the machine was paused meanwhile: retrying"
              .formatted(spec.name(), outcome.detail()));
      broken();
    } else {
      launchFailed(p, outcome.detail(), nowNanos, out);
    }
  }

  public void stopEnded(long task, TaskResult outcome, long nowNanos, Outbox out) {
    if (!(phase instanceof Phase.Stopping p) || p.task() != task) {
      return;
    }
    if (outcome instanceof TaskResult.Ok) {
      down();
    } else {
      notStopped(p, outcome.detail(), nowNanos, out);
    }
  }

  public void monitored(long task, TaskResult outcome, long nowNanos, Outbox out) {
    String known = health.monitors().warning();
    MonitorSet.Verdict verdict = health.monitors().finished(task, outcome, nowNanos);
    String warning = health.monitors().warning();
    if (warning != null && !warning.equals(known)) {
      out.warn(spec.name() + ": " + warning);
    }
    if (verdict != null) {
      applyVerdict(verdict, nowNanos, out);
    }
  }

  public void processExited(long task, String detail, long nowNanos, Outbox out) {
    switch (phase) {
      case Phase.Launching p -> {
        if (p.task() == task) {
          startFailed(detail + " while it started", nowNanos, out);
        }
      }
      case Phase.Verifying p -> {
        if (p.instance() == task) {
          startFailed(detail + " while it started", nowNanos, out);
        }
      }
      case Phase.Running p -> {
        if (p.instance() == task
            && health.exited(spec, detail, nowNanos - p.sinceNanos(), nowNanos)) {
          broken(out);
        }
      }
      case Phase.Unhealthy p -> {
        if (p.instance() == task) {
          broken(out);
        }
      }
      case Phase.Inspecting p -> {
        if (p.task() == task) {
          // The process exits while the answer "it runs" is still on its way. Believing that answer
          // would leave a dead service up, because no second exit follows.
          phase = new Phase.Unknown(nowNanos, false);
        }
      }
      case Phase.Unknown _, Phase.Idle _, Phase.Removed _, Phase.Broken _ -> {}
      case Phase.Aborting _, Phase.Stopping _, Phase.Stuck _ -> {}
    }
  }

  /** Runs the monitors to confirm that it is down, as its supervisor reports. */
  public void wentDown(long task, long nowNanos) {
    if (phase.isInstance(task)) {
      health.monitors().runNow(nowNanos);
    }
  }

  /** Runs due work and handles timeouts. */
  void advance(long nowNanos, Outbox out) {
    switch (phase) {
      case Phase.Unknown p -> {
        if (nowNanos >= p.tryAtNanos()) {
          long task = out.nextTask();
          phase = new Phase.Inspecting(task, Nanos.after(nowNanos, Phase.inspectionLimit(spec)));
          out.add(new Action.Inspect(task, spec, false));
        }
      }
      case Phase.Verifying _, Phase.Running _ -> advanceMonitors(nowNanos, out);
      case Phase.Unhealthy _ -> {
        if (failures().mayTry(nowNanos)) {
          broken(out);
        } else {
          advanceMonitors(nowNanos, out);
        }
      }
      case Phase.Inspecting _, Phase.Launching _, Phase.Aborting _, Phase.Stopping _ -> {}
      case Phase.Idle _ -> recheck.advance(spec, nowNanos, out);
      case Phase.Removed _, Phase.Broken _, Phase.Stuck _ -> {}
    }
    if (phase instanceof Phase.Timed p && nowNanos >= p.deadlineNanos()) {
      timedOut(p, nowNanos, out);
    }
  }

  private void timedOut(Phase.Timed late, long nowNanos, Outbox out) {
    String limit = Durations.format(late.limit(spec));
    switch (late) {
      case Phase.Inspecting p -> {
        out.add(new Action.Abandon(p.task()));
        unclear("no answer within " + limit, nowNanos);
        // A restarted beacon finds a service so hung that its check never ends. Inspecting it again
        // and again would never recover it.
        if (Health.mayStopOnFailure(spec)) {
          phase = new Phase.Unresponsive();
        }
      }
      case Phase.Aborting _ -> broken();
      case Phase.Launching p -> {
        launchFailed(p, "did not start within " + limit + SLOW_START, nowNanos, out);
        kill(p.task(), nowNanos, out);
      }
      case Phase.Verifying p -> verifyingTimedOut(p, limit, nowNanos, out);
      case Phase.Stopping(_, _, String failure) when failure != null -> stuck(failure, nowNanos);
      case Phase.Stopping p -> notStopped(p, "did not stop within " + limit, nowNanos, out);
    }
  }

  /** Excludes a pause from start, stop and monitor timeouts. */
  void onPause(Pause pause) {
    // The machine is paused for longer than a timeout. The service had no time to start or to stop,
    // and must not be blamed. The end of the lease is not moved by this.
    if (phase instanceof Phase.Timed p && pause.matters(p.limit(spec))) {
      phase = p.without(pause, spec);
    }
    health.monitors().onPause(pause);
  }

  /** Repeats the checks after a long pause, and allows time for them. */
  public void resume(long nowNanos, Outbox out) {
    health.monitors().reset(nowNanos, out);
    // The pause comes at the end of a slow start. Its first checks were just discarded, and the new
    // ones would not fit into the rest of the timeout.
    if (phase instanceof Phase.Verifying p) {
      phase = new Phase.Verifying(p.instance(), Nanos.after(nowNanos, spec.startTimeout()));
    }
  }

  /** When it next needs {@link #advance}, {@link #start} or {@link #stop}. */
  long nextWakeNanos(long nowNanos) {
    return switch (phase) {
      case Phase.Unknown p -> p.tryAtNanos();
      case Phase.Idle _ -> Math.min(failures().nextTryNanos(nowNanos), recheck.nextWakeNanos());
      case Phase.Removed _ -> failures().nextTryNanos(nowNanos);
      case Phase.Verifying p ->
          Math.min(p.nextPollNanos(spec, nowNanos), health.monitors().nextWakeNanos());
      case Phase.Running _ -> health.monitors().nextWakeNanos();
      case Phase.Unhealthy _ ->
          Math.min(failures().nextTryNanos(nowNanos), health.monitors().nextWakeNanos());
      case Phase.Broken _ -> Nanos.NEVER;
      case Phase.Timed p -> p.nextPollNanos(spec, nowNanos);
      case Phase.Stuck p -> p.retryAtNanos() > nowNanos ? p.retryAtNanos() : Nanos.NEVER;
    };
  }

  private void advanceMonitors(long nowNanos, Outbox out) {
    for (MonitorSet.Verdict late : health.monitors().advance(spec, nowNanos, out)) {
      applyVerdict(late, nowNanos, out);
    }
  }

  private void applyVerdict(MonitorSet.Verdict verdict, long nowNanos, Outbox out) {
    if (phase instanceof Phase.Verifying || phase instanceof Phase.Unhealthy) {
      runningIfAllOk(nowNanos);
    } else if (phase instanceof Phase.Running p
        && verdict.outcome() instanceof TaskResult.Failed failed) {
      long ranForNanos = nowNanos - p.sinceNanos();
      // A network manager removes the address from the interface. Restarting the whole group would
      // cause a longer outage than adding the address again.
      if (failed.removed() && failures().removed(failed.detail(), ranForNanos)) {
        out.warn("%s: %s, and is put back".formatted(spec.name(), failed.detail()));
        health.monitors().end(out);
        phase = new Phase.Removed();
      } else if (health.failed(
          spec, verdict.monitor().onFail(), failed.detail(), ranForNanos, nowNanos)) {
        awaitRestart(p.instance(), nowNanos, out);
      }
    }
  }

  /**
   * The backends of a proxy are away for a minute. If the proxy were stopped for the time of the
   * backoff, clients would wait for that long after the backends are back.
   */
  private void awaitRestart(long instance, long nowNanos, Outbox out) {
    if (failures().awaitsRetry(nowNanos)) {
      phase = new Phase.Unhealthy(instance);
      health.monitors().awaitRecovery(nowNanos);
    } else {
      broken(out);
    }
  }

  private void runningIfAllOk(long nowNanos) {
    if (health.monitors().allOk()) {
      verified(nowNanos);
    }
  }

  private void verified(long nowNanos) {
    if (phase instanceof Phase.Verifying p) {
      phase = new Phase.Running(p.instance(), nowNanos);
    } else if (phase instanceof Phase.Unhealthy p) {
      phase = new Phase.Running(p.instance(), nowNanos);
    }
    health.recovered();
    health.monitors().verified();
  }

  private void verifyingTimedOut(Phase.Verifying p, String limit, long nowNanos, Outbox out) {
    if (health.monitors().noneFailed()) {
      // A check cannot run, for example because its program is missing. It would be missing on the
      // next node too, so a failover would only take a working service down.
      verified(nowNanos);
      return;
    }
    String detail = "not up within " + limit + SLOW_START + ": " + health.whyNotUp();
    // Nobody here can restart an external service, so a failed start would never be retried. Its
    // monitors go on, and show when it is back.
    if (Health.isExternal(spec)) {
      verified(nowNanos);
      failures().counted(detail);
    } else {
      failures().startFailed(detail, nowNanos);
      awaitRestart(p.instance(), nowNanos, out);
    }
  }

  private void unclear(String detail, long nowNanos) {
    failures().setProblem(detail);
    phase = new Phase.Unknown(Nanos.after(nowNanos, INSPECTION_INTERVAL), true);
  }

  /** Counts a failed restore as one normal failure: a start after a stop may still work. */
  private void launchFailed(Phase.Launching p, String detail, long nowNanos, Outbox out) {
    if (p.purpose() == Purpose.RESTORE) {
      health.failed(spec, OnFail.RESTART, detail, 0, nowNanos);
      broken();
    } else {
      startFailed(detail, nowNanos, out);
    }
  }

  private void startFailed(String detail, long nowNanos, Outbox out) {
    health.startFailed(detail, nowNanos, out);
    broken();
  }

  private void broken(Outbox out) {
    health.monitors().end(out);
    broken();
  }

  private void broken() {
    phase = new Phase.Broken();
  }

  private void notStopped(Phase.Stopping p, String detail, long nowNanos, Outbox out) {
    // A failed stop is followed by one kill. If that fails too, the beat must say so, because only
    // fencing or a person can free the group.
    if (p.failure() != null) {
      stuck(p.failure() + ": " + detail, nowNanos);
    } else {
      out.add(new Action.Kill(p.task(), spec));
      phase = new Phase.Stopping(p.task(), Nanos.after(nowNanos, Phase.KILL_LIMIT), detail);
    }
  }

  private void stuck(String detail, long nowNanos) {
    failures().setProblem(detail);
    phase = new Phase.Stuck(Nanos.after(nowNanos, STUCK_INTERVAL));
  }

  private void down() {
    phase = new Phase.Stopped();
    health.gone();
    if (successor != null) {
      spec = successor;
      successor = null;
      failures().settled();
    }
  }
}
