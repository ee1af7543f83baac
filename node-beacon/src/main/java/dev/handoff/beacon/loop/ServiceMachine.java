package dev.handoff.beacon.loop;

import dev.handoff.events.Plan;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.Service;
import dev.handoff.events.text.Durations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One service on this node: its {@link Phase}, monitors and failures. It runs starts and stops and
 * tracks their results. Its {@link Group} decides when to start or stop.
 */
final class ServiceMachine {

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

  ServiceMachine(Service spec, FailureRecord record, long now) {
    this.spec = spec;
    this.health = new Health(record);
    this.phase = new Phase.Unlearned(now, false);
  }

  Service spec() {
    return spec;
  }

  FailureTracker faults() {
    return health.faults();
  }

  /** Applies a plan's settings for all services. */
  void follow(Plan plan) {
    faults().startFailureIsFatal(plan.startFailureIsFatal());
    recheck.follow(plan.beat());
  }

  boolean isEverywhere() {
    return spec.runs() == Service.Runs.EVERYWHERE;
  }

  boolean isDown() {
    return phase instanceof Phase.Stopped;
  }

  boolean isStuck() {
    return phase instanceof Phase.Stuck;
  }

  boolean isRunning() {
    return phase instanceof Phase.Running;
  }

  /** Returns whether it runs and, if it is external, no monitor fails. */
  boolean isServing() {
    return isRunning() && health.isServing(spec);
  }

  Phase phase() {
    return phase;
  }

  /** Returns whether it must stop before it can serve again. */
  boolean mustStop() {
    return phase instanceof Phase.Broken
        || phase instanceof Phase.Unresponsive
        || (successor != null && !isDown());
  }

  boolean mayStart(long now) {
    return (isDown() || isRemoved() || phase instanceof Phase.InTransition) && faults().mayTry(now);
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
  void redefine(Service next, long now, Outbox out) {
    if (!next.kind().equals(spec.kind()) && !isDown()) {
      successor = next.equals(successor) ? successor : next;
      return;
    }
    successor = null;
    if (!next.kind().equals(spec.kind())) {
      recheck.cancel(out);
    }
    boolean restartMonitors = !next.monitors().equals(spec.monitors()) && isRunning();
    spec = next;
    if (restartMonitors) {
      health.monitors().end(out);
      health.monitors().beginWatching(spec.monitors(), now);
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
      faults().settled();
    }
  }

  /** Starts it. Requires {@link #mayStart}. */
  void start(long now, Outbox out) {
    recheck.cancel(out);
    long task = out.nextTask();
    Duration limit = isRemoved() ? Phase.PUT_BACK_LIMIT : spec.startTimeout();
    phase = new Phase.Launching(task, Nanos.after(now, limit), false, false, isRemoved());
    out.add(new Action.Start(task, spec));
  }

  /** Takes the next step towards stopped. Does nothing while a step is running. */
  void stop(long now, Outbox out) {
    switch (phase) {
      case Phase.Launching p -> {
        if (!p.killed()) {
          kill(p.task(), now, out);
        }
      }
      case Phase.Unlearned p -> {
        if (p.tried()) {
          beginStop(now, out);
        }
      }
      case Phase.Stuck p -> {
        if (now >= p.retryAt()) {
          beginStop(now, out);
        }
      }
      case Phase.Inspecting p -> {
        if (p.isSlow(spec, now)) {
          out.add(new Action.Abandon(p.task()));
          beginStop(now, out);
        }
      }
      case Phase.Broken _, Phase.InTransition _, Phase.Unresponsive _ -> beginStop(now, out);
      case Phase.Proving _, Phase.Running _, Phase.Removed _ -> {
        faults().settled();
        beginStop(now, out);
      }
      case Phase.Stopped _, Phase.Stopping _ -> {}
    }
  }

  /** Inspects it again, because it is wanted after a failed stop. */
  void reinspect(long now) {
    phase = new Phase.Unlearned(now, false);
  }

  private void beginStop(long now, Outbox out) {
    recheck.cancel(out);
    health.monitors().end(out);
    long task = out.nextTask();
    phase = new Phase.Stopping(task, Nanos.after(now, spec.stopTimeout()), null);
    out.add(new Action.Stop(task, spec));
  }

  private void kill(long launch, long now, Outbox out) {
    out.add(new Action.Kill(launch, spec));
    phase = new Phase.Launching(launch, Nanos.after(now, Phase.KILL_LIMIT), true, false, false);
  }

  void inspected(long task, InspectionResult finding, long now, Outbox out) {
    if (phase instanceof Phase.Inspecting p && p.task() == task) {
      recheck.note(finding);
      learn(task, finding, now);
    } else if (recheck.accept(task) && !(finding instanceof InspectionResult.Unclear)) {
      recheck.note(finding);
      if (!isDown()) {
        learn(task, finding, now);
      } else if (!(finding instanceof InspectionResult.IsStopped)) {
        recheck.foundStarted(spec, now, out);
        learn(task, finding, now);
      }
    }
  }

  private void learn(long task, InspectionResult finding, long now) {
    switch (finding) {
      case InspectionResult.Runs _ -> {
        phase = new Phase.Running(task, now);
        health.recovered();
        health.monitors().beginWatching(spec.monitors(), now);
      }
      case InspectionResult.IsStopped _ -> {
        down();
        health.recovered();
      }
      case InspectionResult.InTransition _ -> phase = new Phase.InTransition();
      case InspectionResult.Unclear f -> unclear(f.detail(), now);
    }
  }

  void startEnded(long task, TaskResult outcome, long now, Outbox out) {
    if (!(phase instanceof Phase.Launching p) || p.task() != task) {
      return;
    }
    if (p.killed()) {
      broken();
    } else if (outcome instanceof TaskResult.Ok) {
      phase = new Phase.Proving(task, p.deadline());
      health.monitors().beginProving(spec.monitors(), now);
      proveIfAllOk(now);
    } else if (p.disturbed() && faults().excuse()) {
      out.warn(
          "%s did not start (%s), but the machine was paused meanwhile: retrying"
              .formatted(spec.name(), outcome.detail()));
      broken();
    } else {
      launchFailed(p, outcome.detail(), now, out);
    }
  }

  void stopEnded(long task, TaskResult outcome, long now, Outbox out) {
    if (!(phase instanceof Phase.Stopping p) || p.task() != task) {
      return;
    }
    if (outcome instanceof TaskResult.Ok) {
      down();
    } else {
      notStopped(p, outcome.detail(), now, out);
    }
  }

  void monitored(long task, TaskResult outcome, long now, Outbox out) {
    String known = health.monitors().warning();
    MonitorSet.Verdict verdict = health.monitors().finished(task, outcome, now);
    String warning = health.monitors().warning();
    if (warning != null && !warning.equals(known)) {
      out.warn(spec.name() + ": " + warning);
    }
    if (verdict != null) {
      applyVerdict(verdict, now, out);
    }
  }

  void processExited(long task, String detail, long now, Outbox out) {
    switch (phase) {
      case Phase.Launching p -> {
        if (p.task() == task && !p.killed()) {
          startFailed(detail + " while it started", now, out);
        }
      }
      case Phase.Proving p -> {
        if (p.instance() == task) {
          startFailed(detail + " while it started", now, out);
        }
      }
      case Phase.Running p -> {
        if (p.instance() == task && health.exited(spec, detail, now - p.since(), now)) {
          health.monitors().end(out);
          broken();
        }
      }
      case Phase.Inspecting p -> {
        if (p.task() == task) {
          // The process exited before the inspection reported it.
          phase = new Phase.Unlearned(now, false);
        }
      }
      case Phase.Unlearned _, Phase.Idle _, Phase.Removed _, Phase.Broken _ -> {}
      case Phase.Stopping _, Phase.Stuck _ -> {}
    }
  }

  /** Runs the monitors to confirm that it is down, as its supervisor reports. */
  void wentDown(long task, long now) {
    if (phase.isInstance(task)) {
      health.monitors().runNow(now);
    }
  }

  /** Runs due work and handles timeouts. */
  void advance(long now, Outbox out) {
    switch (phase) {
      case Phase.Unlearned p -> {
        if (now >= p.tryAt()) {
          long task = out.nextTask();
          phase = new Phase.Inspecting(task, Nanos.after(now, Phase.inspectionLimit(spec)));
          out.add(new Action.Inspect(task, spec, false));
        }
      }
      case Phase.Proving _, Phase.Running _ -> advanceMonitors(now, out);
      case Phase.Inspecting _, Phase.Launching _, Phase.Stopping _ -> {}
      case Phase.Idle _ -> recheck.advance(spec, now, out);
      case Phase.Removed _, Phase.Broken _, Phase.Stuck _ -> {}
    }
    if (phase instanceof Phase.Timed p && now >= p.deadline()) {
      timedOut(p, now, out);
    }
  }

  private void timedOut(Phase.Timed late, long now, Outbox out) {
    String limit = Durations.format(late.limit(spec));
    switch (late) {
      case Phase.Inspecting p -> {
        out.add(new Action.Abandon(p.task()));
        unclear("no answer within " + limit, now);
        if (Health.mayStopOnFailure(spec)) {
          phase = new Phase.Unresponsive();
        }
      }
      case Phase.Launching p when p.killed() -> broken();
      case Phase.Launching p -> {
        launchFailed(p, "did not start within " + limit + SLOW_START, now, out);
        kill(p.task(), now, out);
      }
      case Phase.Proving _ -> provingTimedOut(limit, now, out);
      case Phase.Stopping(_, _, String failure) when failure != null -> stuck(failure, now);
      case Phase.Stopping p -> notStopped(p, "did not stop within " + limit, now, out);
    }
  }

  /** Excludes a pause from start, stop and monitor timeouts. */
  void onPause(Pause pause) {
    if (phase instanceof Phase.Timed p && pause.matters(p.limit(spec))) {
      phase = p.without(pause, spec);
    }
    health.monitors().onPause(pause);
  }

  /** Repeats the checks after a long pause, and allows time for them. */
  void resume(long now, Outbox out) {
    health.monitors().reset(now, out);
    if (phase instanceof Phase.Proving p) {
      phase = new Phase.Proving(p.instance(), Nanos.after(now, spec.startTimeout()));
    }
  }

  /** When it next needs {@link #advance}, {@link #start} or {@link #stop}. */
  long nextWake(long now) {
    return switch (phase) {
      case Phase.Unlearned p -> p.tryAt();
      case Phase.Idle _ -> Math.min(faults().nextTry(now), recheck.nextWake());
      case Phase.Removed _ -> faults().nextTry(now);
      case Phase.Proving p -> Math.min(p.nextPoll(spec, now), health.monitors().nextWake());
      case Phase.Running _ -> health.monitors().nextWake();
      case Phase.Broken _ -> Nanos.NEVER;
      case Phase.Timed p -> p.nextPoll(spec, now);
      case Phase.Stuck p -> p.retryAt() > now ? p.retryAt() : Nanos.NEVER;
    };
  }

  private void advanceMonitors(long now, Outbox out) {
    for (MonitorSet.Verdict late : health.monitors().advance(spec, now, out)) {
      applyVerdict(late, now, out);
    }
  }

  private void applyVerdict(MonitorSet.Verdict verdict, long now, Outbox out) {
    if (phase instanceof Phase.Proving) {
      proveIfAllOk(now);
    } else if (phase instanceof Phase.Running p
        && verdict.outcome() instanceof TaskResult.Failed failed) {
      long ranFor = now - p.since();
      if (failed.removed() && faults().removed(failed.detail(), ranFor)) {
        out.warn("%s: %s, and is put back".formatted(spec.name(), failed.detail()));
        health.monitors().end(out);
        phase = new Phase.Removed();
      } else if (health.failed(spec, verdict.monitor().onFail(), failed.detail(), ranFor, now)) {
        health.monitors().end(out);
        broken();
      }
    }
  }

  private void proveIfAllOk(long now) {
    if (health.monitors().allOk()) {
      proven(now);
    }
  }

  private void proven(long now) {
    if (phase instanceof Phase.Proving p) {
      phase = new Phase.Running(p.instance(), now);
      health.recovered();
      health.monitors().proven();
    }
  }

  private void provingTimedOut(String limit, long now, Outbox out) {
    if (health.monitors().noneFailed()) {
      // A check cannot run. This is not a failure: the service counts as up and shows as
      // unknown.
      proven(now);
      return;
    }
    String detail = "not up within " + limit + SLOW_START + ": " + health.whyNotUp();
    if (Health.isExternal(spec)) {
      proven(now);
      faults().counted(detail);
    } else {
      startFailed(detail, now, out);
    }
  }

  private void unclear(String detail, long now) {
    faults().setProblem(detail);
    phase = new Phase.Unlearned(Nanos.after(now, INSPECTION_INTERVAL), true);
  }

  /** Counts a failed restore as one normal failure: a start after a stop may still work. */
  private void launchFailed(Phase.Launching p, String detail, long now, Outbox out) {
    if (p.putBack()) {
      health.failed(spec, OnFail.RESTART, detail, 0, now);
      broken();
    } else {
      startFailed(detail, now, out);
    }
  }

  private void startFailed(String detail, long now, Outbox out) {
    health.startFailed(detail, now, out);
    broken();
  }

  private void broken() {
    phase = new Phase.Broken();
  }

  private void notStopped(Phase.Stopping p, String detail, long now, Outbox out) {
    if (p.failure() != null) {
      stuck(p.failure() + ": " + detail, now);
    } else {
      out.add(new Action.Kill(p.task(), spec));
      phase = new Phase.Stopping(p.task(), Nanos.after(now, Phase.KILL_LIMIT), detail);
    }
  }

  private void stuck(String detail, long now) {
    faults().setProblem(detail);
    phase = new Phase.Stuck(Nanos.after(now, STUCK_INTERVAL));
  }

  private void down() {
    phase = new Phase.Stopped();
    health.gone();
    if (successor != null) {
      spec = successor;
      successor = null;
      faults().settled();
    }
  }
}
