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
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;

/**
 * One service on this node. Its {@link Group} decides when it starts or stops.
 *
 * <p>This class holds the service's {@link Phase}. It passes each event that belongs to that phase
 * to one of four parts, which returns the next phase:
 *
 * <ul>
 *   <li>{@link Inspections} finds out whether the service runs;
 *   <li>{@link Starts} runs its start action;
 *   <li>{@link Monitoring} judges it while it is up;
 *   <li>{@link Stops} runs its stop action.
 * </ul>
 */
public final class ServiceMachine {

  private final Definition definition;
  private final Health health;
  private final Recheck recheck = new Recheck();
  private final RestartCheck restartCheck = new RestartCheck();
  private final Inspections inspections;
  private final Starts starts;
  private final Monitoring monitoring;
  private final Stops stops;
  private Phase phase;
  private boolean rechecksWhenBroken;

  /** The instance that its supervisor has reported down, until the monitors take over; or zero. */
  private long reportedDown;

  ServiceMachine(Service spec, FailureRecord record, Kills kills, long nowNanos) {
    definition = new Definition(spec);
    health = new Health(record);
    monitoring = new Monitoring(definition, health);
    starts = new Starts(definition, health, recheck, monitoring);
    stops = new Stops(definition, health, recheck, kills);
    inspections = new Inspections(definition, health, recheck, stops);
    phase = new Phase.Unknown(nowNanos, false);
  }

  public Service spec() {
    return definition.current();
  }

  FailureTracker failures() {
    return health.failures();
  }

  /**
   * Applies a plan's settings for all services. A service that stays unmanaged is inspected again.
   * The controller uses that to learn what runs before it ends maintenance.
   */
  void configure(Plan plan, long nowNanos, Outbox out) {
    boolean wasManaged = failures().isManaged();
    health.configure(plan, definition.newest(), nowNanos);
    recheck.configure(plan.beat());
    if (failures().isManaged()) {
      phase = inspections.resumeManagement(phase);
    } else if (!wasManaged && isControlledManually() && phase.allowsRecheck()) {
      recheck.request(nowNanos, out);
      health.monitors().repeatFailedChecks(nowNanos);
    }
  }

  /** Returns whether the service is unmanaged, and an inspection shows what a person did to it. */
  private boolean isControlledManually() {
    return !failures().isManaged()
        && !Health.isExternal(spec())
        && !(spec().kind() instanceof ServiceType.Supervised);
  }

  /** Returns whether the service is known not to run as it should, so that its dependents stop. */
  boolean isOut() {
    return phase.isOut() || (phase instanceof Phase.Unhealthy && !failures().isManaged());
  }

  private boolean needsRecheck() {
    return phase instanceof Phase.Idle
        || (phase instanceof Phase.Broken && rechecksWhenBroken)
        || (phase.allowsRecheck()
            && (recheck.isOpen() || (isControlledManually() && !isRunning())));
  }

  boolean isEverywhere() {
    return spec().runs() == Service.Runs.EVERYWHERE;
  }

  /** Returns whether SIGKILL ends the service. Any other service needs its stop action. */
  public boolean endsBySignal() {
    return Health.hasProcess(spec());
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

  /**
   * Returns whether the group has what it needs of the service: it runs and {@linkplain
   * Health#isServing serves}. Of an added service that has only failed, the group needs nothing.
   */
  boolean isServing() {
    return (isRunning() && health.isServing(spec())) || failures().hasNeverPassed();
  }

  /** Returns whether the service was inspected since the beacon started. */
  public boolean isInspected() {
    return phase.isInspected();
  }

  Phase phase() {
    return phase;
  }

  /** Returns whether the service must stop before it can serve again. */
  boolean mustStop() {
    return phase instanceof Phase.Broken || phase instanceof Phase.Unresponsive || isOutdated();
  }

  /** Returns whether the service is up under a definition that the plan has replaced. */
  boolean isOutdated() {
    return definition.hasSuccessor() && !isDown();
  }

  boolean mayStart(long nowNanos) {
    return (isDown() || isRemoved() || phase instanceof Phase.InTransition)
        && failures().mayTry(nowNanos);
  }

  /** Returns whether the service only needs restoring, while its dependents keep running. */
  boolean isRemoved() {
    return phase instanceof Phase.Removed;
  }

  /** Returns the service's report for a beat. */
  ResourceReport report() {
    return new ServiceReport(definition, phase, health, recheck, restartCheck).get();
  }

  /** Applies a new definition, as {@link ServiceType#changeTo} says. */
  void redefine(Service next, long nowNanos, Outbox out) {
    ServiceType.Change change = spec().kind().changeTo(next.kind());
    // A stop that has begun is finished under the definition that knows what to stop.
    if ((change == ServiceType.Change.RESTART && !isDown())
        || (change == ServiceType.Change.LET_GO && phase.isOnItsWayDown())) {
      definition.replaceOnceStopped(next);
      return;
    }
    boolean otherMonitors = !next.monitors().equals(spec().monitors());
    definition.replace(next);
    if (change == ServiceType.Change.NONE) {
      if (otherMonitors && phase instanceof Phase.Monitored p) {
        reportedDown = health.monitors().isConfirmingDown() ? p.instance() : reportedDown;
        phase = monitoring.replaceMonitors(p, nowNanos, out);
      }
      return;
    }
    recheck.cancel(out);
    health.gone();
    failures().settled();
    if (change == ServiceType.Change.TAKE_OVER) {
      health.monitors().end(out);
      reinspect(nowNanos, out);
    } else if (change == ServiceType.Change.LET_GO) {
      phase = letGo(nowNanos, out);
    }
  }

  private Phase letGo(long nowNanos, Outbox out) {
    return switch (phase) {
      case Phase.Launching _, Phase.Stopped _ -> phase;
      // Its owner may restart the process from now on. Under a new task, that exit is ignored.
      default -> monitoring.watch(out.nextTask(), nowNanos, out);
    };
  }

  /** Failures up to this counter no longer count. */
  void forgive(long upTo) {
    if (health.forgive(spec(), upTo)) {
      phase = new Phase.Broken();
    }
  }

  /** Clears the current problem, because the group is not wanted here. */
  void clearProblem() {
    if (isDown()) {
      failures().settled();
    }
  }

  /** Starts the service. Requires {@link #mayStart}. */
  void start(long nowNanos, Outbox out) {
    phase = starts.begin(isRemoved() ? Purpose.RESTORE : Purpose.START, nowNanos, out);
  }

  /**
   * Takes the next step towards stopped. Does nothing while a step is running.
   *
   * @param lingers see {@link Action.Stop}
   */
  void stop(boolean lingers, long nowNanos, Outbox out) {
    phase =
        switch (phase) {
          case Phase.Launching p -> starts.abort(p, nowNanos, out);
          // The inspection of a broken agent never gives an answer. Waiting for one would keep a
          // service running that the node must give up.
          case Phase.Unknown p -> p.tried() ? stops.begin(nowNanos, out) : p;
          // An inspection may take as long as a start. The next owner cannot wait for minutes.
          case Phase.Inspecting p when p.isSlow(spec(), nowNanos) -> {
            out.add(new Action.Abandon(p.task()));
            yield stops.begin(nowNanos, out);
          }
          case Phase.Stuck p -> nowNanos >= p.retryAtNanos() ? stops.begin(nowNanos, out) : p;
          case Phase.Unhealthy _, Phase.Broken _, Phase.InTransition _, Phase.Unresponsive _ ->
              stops.begin(nowNanos, out);
          case Phase.Verifying _, Phase.Running _, Phase.Removed _ -> {
            failures().settled();
            yield stops.begin(lingers, nowNanos, out);
          }
          case Phase.Inspecting _, Phase.Stopped _, Phase.Aborting _, Phase.Stopping _ -> phase;
        };
  }

  /**
   * Notes that the service's processes are killed because the lease has ended. Their exit is no
   * failure of the service, or an outage of the store could ban it from the node. A stop in order
   * still follows.
   */
  public void killedAtLeaseEnd(long nowNanos, Outbox out) {
    if (phase instanceof Phase.Launching p) {
      phase = starts.abort(p, nowNanos, out);
    } else if (phase instanceof Phase.Monitored) {
      phase = monitoring.broken(out);
    }
  }

  /**
   * Sets whether a failed service that is left alone is inspected until it is found stopped. A
   * failed check does not show whether a person has stopped it, or it still runs.
   */
  void recheckWhenBroken(boolean on) {
    rechecksWhenBroken = on;
  }

  /** Inspects the service again, because it is wanted after a failed stop. */
  void reinspect(long nowNanos, Outbox out) {
    recheck.cancel(out);
    phase = new Phase.Unknown(nowNanos, false);
  }

  public void inspected(long task, InspectionResult finding, long nowNanos, Outbox out) {
    phase =
        phase instanceof Phase.Inspecting p && p.task() == task
            ? inspections.answered(p, finding, nowNanos)
            : inspections.rechecked(phase, task, finding, nowNanos, out);
  }

  public void startEnded(long task, TaskResult outcome, long nowNanos, Outbox out) {
    if (phase instanceof Phase.Launching p && p.task() == task) {
      phase = starts.ended(p, outcome, nowNanos, out);
    } else if (phase instanceof Phase.Aborting p && p.task() == task) {
      // A start succeeds just as it is killed. Parts of it may be dead, so it is stopped first.
      phase = new Phase.Broken();
    }
  }

  public void stopEnded(long task, TaskResult outcome, long nowNanos, Outbox out) {
    if (phase instanceof Phase.Stopping p && p.task() == task) {
      phase = stops.ended(p, outcome, nowNanos, out);
    }
  }

  public void monitored(long task, TaskResult outcome, long nowNanos, Outbox out) {
    restartCheck.finished(task, outcome, nowNanos);
    phase = monitoring.finished(phase, task, outcome, nowNanos, out);
  }

  public void processExited(long task, String detail, long nowNanos, Outbox out) {
    phase =
        switch (phase) {
          case Phase.Launching p -> p.task() == task ? starts.exited(detail, nowNanos, out) : p;
          case Phase.Verifying p -> p.instance() == task ? starts.exited(detail, nowNanos, out) : p;
          case Phase.Running p ->
              p.instance() == task ? monitoring.exited(p, detail, nowNanos, out) : p;
          case Phase.Unhealthy p -> p.instance() == task ? monitoring.broken(out) : p;
          // The process exits while the answer "it runs" is still on its way. Believing that answer
          // would leave a dead service up, because no second exit follows.
          case Phase.Inspecting p -> p.task() == task ? new Phase.Unknown(nowNanos, false) : p;
          case Phase.Unknown _, Phase.Idle _, Phase.Removed _, Phase.Broken _ -> phase;
          case Phase.Aborting _, Phase.Stopping _, Phase.Stuck _ -> phase;
        };
  }

  /**
   * Notes that the supervisor reports an instance as down. The report comes only once, and may
   * overtake the result of the start, so it is kept until the monitors can confirm it.
   */
  public void wentDown(long task) {
    boolean isCurrent =
        switch (phase) {
          case Phase.Monitored p -> p.instance() == task;
          case Phase.Launching p -> p.task() == task;
          case Phase.Inspecting p -> p.task() == task;
          default -> false;
        };
    if (isCurrent) {
      reportedDown = task;
    }
  }

  /** Runs due work and handles timeouts. */
  void advance(long nowNanos, Outbox out) {
    if (phase instanceof Phase.Monitored p && p.instance() == reportedDown) {
      reportedDown = 0;
      health.monitors().confirmDown(nowNanos);
    }
    switch (phase) {
      case Phase.Unknown p ->
          phase = nowNanos >= p.tryAtNanos() ? inspections.begin(nowNanos, out) : p;
      case Phase.Monitored p -> phase = monitoring.advance(p, nowNanos, out);

      case Phase.Inspecting _, Phase.Launching _, Phase.Aborting _, Phase.Stopping _ -> {}
      case Phase.Idle _, Phase.Removed _, Phase.Broken _, Phase.Stuck _ -> {}
    }
    if (needsRecheck()) {
      recheck.advance(spec(), nowNanos, out);
    }
    if (phase instanceof Phase.Timed late && nowNanos >= late.deadlineNanos()) {
      phase =
          switch (late) {
            case Phase.Inspecting p -> inspections.timedOut(p, nowNanos, out);
            case Phase.Launching p -> starts.timedOut(p, nowNanos, out);
            case Phase.Aborting _ -> new Phase.Broken();
            case Phase.Verifying p -> monitoring.timedOut(p, nowNanos, out);
            case Phase.Stopping p -> stops.timedOut(p, nowNanos, out);
          };
    }
    restartCheck.advance(spec(), isRunning(), nowNanos, out);
  }

  /** Excludes a pause from start, stop and monitor timeouts. */
  void onPause(Pause pause) {
    // The machine is paused for longer than a timeout. The service had no time to start or to stop,
    // and must not be blamed. The end of the lease is not moved by this.
    if (phase instanceof Phase.Timed p && pause.matters(p.limit(spec()))) {
      phase = p.without(pause, spec());
    }
    health.monitors().onPause(pause);
  }

  /** Repeats the checks after a long pause, and allows time for them. */
  public void resume(long nowNanos, Outbox out) {
    health.monitors().reset(nowNanos, out);
    // The pause comes at the end of a slow start. Its first checks were just discarded, and the new
    // ones would not fit into the rest of the timeout.
    if (phase instanceof Phase.Verifying p) {
      phase = new Phase.Verifying(p.instance(), Nanos.after(nowNanos, spec().startTimeout()));
    }
  }

  /** Returns when the service next needs {@link #advance}, {@link #start} or {@link #stop}. */
  long nextWakeNanos(long nowNanos) {
    return Math.min(
        nextWakeOfPhaseNanos(nowNanos), needsRecheck() ? recheck.nextWakeNanos() : Nanos.NEVER);
  }

  private long nextWakeOfPhaseNanos(long nowNanos) {
    return switch (phase) {
      case Phase.Unknown p -> p.tryAtNanos();
      case Phase.Idle _, Phase.Removed _ -> failures().nextTryNanos(nowNanos);
      case Phase.Verifying p ->
          Math.min(p.nextPollNanos(spec(), nowNanos), health.monitors().nextWakeNanos());
      case Phase.Running _ ->
          Math.min(health.monitors().nextWakeNanos(), restartCheck.nextWakeNanos());
      case Phase.Unhealthy _ ->
          Math.min(
              Math.max(nowNanos, failures().restartAtNanos()), health.monitors().nextWakeNanos());
      case Phase.Broken _ -> Nanos.NEVER;
      case Phase.Timed p -> p.nextPollNanos(spec(), nowNanos);
      case Phase.Stuck p -> p.retryAtNanos() > nowNanos ? p.retryAtNanos() : Nanos.NEVER;
    };
  }
}
