package dev.handoff.beacon.host.systemd;

import dev.handoff.beacon.host.driver.Advice;
import dev.handoff.beacon.host.driver.ServiceDriver;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.loop.message.TaskResult.Recovery;
import dev.handoff.beacon.threads.Background;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.events.text.Durations;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Systemd units, through {@code systemctl}. */
public final class SystemdDriver implements ServiceDriver {

  /** How often the state of a unit is read while its start is overdue. */
  private static final Duration OVERDUE_POLL = Duration.ofSeconds(2);

  /** State of a running unit. */
  private record Run(String unit, UnitWatch watch, PlannedRestart restart) {}

  private final Systemctl systemctl;
  private final ClusterUnits units;
  private final UnitMembers members;
  private final LongConsumer down;
  private final Map<String, Run> runs = new ConcurrentHashMap<>();

  /** Services that were found neither running nor stopped: "inactive" does not settle that. */
  private final Set<String> unsettled = ConcurrentHashMap.newKeySet();

  /**
   * Creates a driver that watches running units.
   *
   * @param systemctl the executable
   * @param units marks the managed units
   * @param down called when a unit stops unexpectedly, with the task that started or found it
   */
  public SystemdDriver(String systemctl, ClusterUnits units, LongConsumer down) {
    this.systemctl = new Systemctl(systemctl);
    this.units = units;
    this.members = new UnitMembers(this.systemctl);
    this.down = down;
  }

  /** Updates drop-ins and returns whether anything changed. */
  private interface DropInUpdate {
    boolean change() throws IOException;
  }

  /**
   * Manages exactly these units from now on.
   *
   * @return the error, or null on success
   * @throws InterruptedException if the thread is interrupted while it waits for {@code systemctl}
   */
  public @Nullable String manageUnits(Map<String, ClusterUnits.Use> uses)
      throws InterruptedException {
    String failure = applyAndReload(() -> units.mark(uses));
    try {
      units.keepForNextBoot(uses);
    } catch (IOException e) {
      return "the list for the next boot cannot be written: " + e.getMessage();
    }
    return failure;
  }

  /** Sets the full names of the spec's units. They do not stop with the units that trigger them. */
  public void spare(Set<String> named) {
    members.spare(named);
  }

  /** Begins the shutdown. Each unit is released to systemd before it is stopped. */
  public void leave() {
    units.leave();
  }

  /**
   * Releases all remaining units.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for {@code systemctl}
   */
  public @Nullable String releaseUnits() throws InterruptedException {
    return applyAndReload(units::releaseAll);
  }

  private @Nullable String applyAndReload(DropInUpdate update) throws InterruptedException {
    try {
      if (!update.change()) {
        return null;
      }
    } catch (IOException e) {
      return e.toString();
    }
    TaskResult reloaded =
        Systemctl.outcome(systemctl.call(new Task(0), List.of(), "daemon-reload"));
    return reloaded instanceof TaskResult.Ok
        ? null
        : "systemctl daemon-reload " + reloaded.detail();
  }

  /** In the background, because a reload can take longer than a monitor may. */
  private void restoreDropIns() {
    Task.inBackground(() -> applyAndReload(units::restore));
  }

  @Override
  public InspectionResult inspect(Service service, Task task) throws InterruptedException {
    Systemctl.ShowResult shown = systemctl.show(unit(service), task);
    if (shown.error() != null) {
      return new InspectionResult.Unclear(shown.error());
    }
    if (shown.unit().isActive()) {
      units.flags().allow(unit(service));
      watch(service, task);
      return new InspectionResult.Runs();
    }
    if (shown.unit().isDown()
        && !hasLeftovers(service, shown.unit())
        && !hasBusyMember(service, shown.unit(), task)) {
      return stopped(service);
    }
    unsettled.add(service.name());
    return new InspectionResult.InTransition();
  }

  @Override
  public InspectionResult recheck(Service service, Task task) throws InterruptedException {
    restoreDropIns();
    boolean stateSuffices =
        !unsettled.contains(service.name()) && !UnitMembers.isTrigger(unit(service));
    return stateSuffices && systemctl.isDown(unit(service), task)
        ? stopped(service)
        : inspect(service, task);
  }

  @Override
  public Optional<String> missing(Service service, Task task) throws InterruptedException {
    return switch (systemctl.show(unit(service), task).unit().text("LoadState")) {
      case "not-found" -> Optional.of("unit " + unit(service) + " is not installed");
      case "masked" -> Optional.of("unit " + unit(service) + " is masked");
      case "bad-setting" -> Optional.of("unit " + unit(service) + " has a bad setting");
      default -> Optional.empty();
    };
  }

  private InspectionResult stopped(Service service) {
    unsettled.remove(service.name());
    units.flags().foundStopped(unit(service));
    return InspectionResult.IsStopped.withoutFindings();
  }

  @Override
  public TaskResult start(Service service, Task task) throws InterruptedException {
    String unit = unit(service);
    units.flags().allow(unit);
    restoreTriggers(unit, task);
    TaskResult started = runStartJob(service, task);
    if (started instanceof TaskResult.Ok) {
      watch(service, task);
      return started;
    }
    String reason = Systemctl.loggedReason(systemctl.show(unit, task).unit());
    return reason.isEmpty()
        ? started
        : TaskResult.Failed.needingRestart("did not start: " + reason);
  }

  /**
   * Runs {@code systemctl start}, which waits for a start that is already under way. After the
   * start timeout it gives up on a unit that is stopping, for example because systemd's own limit
   * has ended the start. Such a stop may hang, and would keep the job open.
   */
  private TaskResult runStartJob(Service service, Task task) throws InterruptedException {
    Task job = new Task(0);
    task.onKill(job::kill);
    CountDownLatch ended = new CountDownLatch(1);
    Task.inBackground(() -> {
      Duration pause = service.startTimeout();
      while (!ended.await(pause.toNanos(), TimeUnit.NANOSECONDS)) {
        if (systemctl.show(unit(service), new Task(0)).unit().isDeactivating()) {
          job.kill();
        }
        pause = OVERDUE_POLL;
      }
    });
    try {
      TaskResult result = systemctl.run(job, unit(service), "start");
      return job.isKilled() && !task.isKilled()
          ? TaskResult.Failed.needingRestart(
              "did not start within its start-timeout of %s, and systemd is stopping it"
                  .formatted(Durations.format(service.startTimeout())))
          : result;
    } finally {
      ended.countDown();
    }
  }

  /**
   * Restores the units that trigger this one. A socket fails when it cannot start its unit, as on a
   * backup. The owner needs it again.
   */
  private void restoreTriggers(String unit, Task task) throws InterruptedException {
    for (String trigger : systemctl.show(unit, task).unit().triggers()) {
      if (systemctl.run(task, trigger, "is-failed") instanceof TaskResult.Ok) {
        systemctl.call(task, List.of(unit, trigger), "reset-failed");
        systemctl.run(task, trigger, "start");
      }
    }
  }

  @Override
  public TaskResult stop(Service service, Task task) throws InterruptedException {
    String unit = unit(service);
    endWatch(runs.remove(service.name()));
    units.flags().block(unit);
    String releaseError = applyAndReload(() -> units.release(unit));
    if (releaseError != null) {
      return TaskResult.Failed.needingRestart("cannot be given back to systemd: " + releaseError);
    }
    // Killing the unit ends the job that systemctl waits for.
    task.onKill(() -> Task.inBackground(() -> killWithMembers(unit)));
    Runnable cancelTimer =
        Task.after(service.stopTimeout().dividedBy(2), () -> stopOutOfOrder(unit));
    TaskResult stopped = systemctl.run(new Task(0), unit, "stop");
    cancelTimer.run();
    return stopped instanceof TaskResult.Ok || systemctl.isDown(unit, new Task(0))
        ? stopMembers(service, task)
        : stopped;
  }

  /**
   * A target, or {@code postgresql.service} on Debian, has its processes in units with {@code
   * PartOf=}. It is down at once, while they still stop. A timer is down while its job runs on. The
   * next owner would start beside them.
   *
   * <p>The whole has stopped first, or a trigger could start its unit again. Each member is stopped
   * whatever its state, because one whose start waits for another unit is still inactive.
   */
  private TaskResult stopMembers(Service service, Task task) throws InterruptedException {
    UnitProperties whole = systemctl.show(unit(service), new Task(0)).unit();
    List<String> names = List.copyOf(members.of(whole, new Task(0)).keySet());
    if (!names.isEmpty()) {
      // All stop at the same time, and Restart= does not undo a kill.
      systemctl.call(new Task(0), names, "stop", "--no-block");
    }
    for (String member : names) {
      task.onKill(() -> Task.inBackground(() -> kill(member)));
      TaskResult stopped = systemctl.run(new Task(0), member, "stop");
      if (!(stopped instanceof TaskResult.Ok) && !systemctl.isDown(member, new Task(0))) {
        return stopped;
      }
      awaitLeftovers(service, systemctl.show(member, new Task(0)).unit());
    }
    awaitLeftovers(service, whole);
    return TaskResult.OK;
  }

  /** Returns whether a unit that this trigger starts is running, or is about to. */
  private boolean hasBusyMember(Service service, UnitProperties unit, Task task)
      throws InterruptedException {
    return UnitMembers.isTrigger(unit(service))
        && service.runs() != Service.Runs.EVERYWHERE
        && members.of(unit, task).values().stream()
            .anyMatch(member -> !member.isDown() || member.hasJob() || member.hasProcesses());
  }

  /**
   * With {@code KillMode=process}, as in Debian's cron.service, a unit is inactive while its jobs
   * run on. They may finish until the stop times out, which kills the task and so the unit. Until
   * then the service is stopping, so no other node starts it and the kill timer still covers it.
   */
  private static void awaitLeftovers(Service service, UnitProperties unit)
      throws InterruptedException {
    while (hasLeftovers(service, unit)) {
      Thread.sleep(UnitWatch.POLL);
    }
  }

  /** What a service that runs everywhere leaves behind is in no other node's way. */
  private static boolean hasLeftovers(Service service, UnitProperties unit) {
    return service.runs() != Service.Runs.EVERYWHERE && unit.hasProcesses();
  }

  /** The stop of a socket waits for that of a service that requires it, which may hang. */
  private void killWithMembers(String unit) throws InterruptedException {
    kill(unit);
    Task task = new Task(0);
    for (String member : members.of(systemctl.show(unit, task).unit(), task).keySet()) {
      kill(member);
    }
  }

  private void kill(String unit) throws InterruptedException {
    systemctl.run(new Task(0), unit, "kill", "--signal=SIGKILL");
  }

  /** In a shutdown, the stop of a mount unit waits for the beacon, which waits for that stop. */
  private void stopOutOfOrder(String unit) throws InterruptedException {
    if (units.isLeaving()) {
      systemctl.run(new Task(0), unit, "stop", "--no-block", "--job-mode=ignore-dependencies");
    }
  }

  @Override
  public TaskResult check(Service service, Task task) throws InterruptedException {
    Systemctl.ShowResult shown = systemctl.show(unit(service), task);
    if (shown.error() != null) {
      return new TaskResult.Unknown(shown.error());
    }
    UnitProperties unit = shown.unit();
    boolean planned = isPlannedRestart(service, unit);
    if (!unit.isDown() && hidesCrash(service, unit) && units.flags().takeFailure(unit(service))) {
      String by = unit.hasRestartPolicy() ? "Restart=" : String.join(", ", unit.triggers());
      return new TaskResult.Failed(
          "unit crashed, and " + by + " starts it again", recoveryOf(unit));
    }
    if (unit.isActive()) {
      Optional.ofNullable(runs.get(service.name())).ifPresent(run -> run.watch().resume());
      return new TaskResult.Ok(UnitAdvice.whileRunning(service, unit));
    }
    if (planned) {
      return TaskResult.RESTARTING;
    }
    String reason = Systemctl.loggedReason(unit);
    return new TaskResult.Failed(
        "unit is "
            + unit.text("ActiveState")
            + (reason.isEmpty() ? "" : ": " + reason)
            + unit.lastRun(),
        recoveryOf(unit));
  }

  private static Recovery recoveryOf(UnitProperties unit) {
    return unit.isActivating() ? Recovery.AWAIT_START : Recovery.RESTART;
  }

  /**
   * Runs the check of a unit's monitor. During a planned restart, a check that fails or times out
   * has an unknown result, until it has passed on the new process.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for a program
   */
  public TaskResult monitor(
      Service service, Monitor monitor, Task.Work<TaskResult> check, Task task)
      throws InterruptedException {
    long beganNanos = System.nanoTime();
    TaskResult outcome = runWithin(monitor.timeout(), check, task);
    restoreDropIns();
    Run run = runs.get(service.name());
    if (run != null && outcome instanceof TaskResult.Ok) {
      run.restart().notePass(monitor.check(), beganNanos);
    }
    if (run == null || !(outcome instanceof TaskResult.Failed)) {
      return outcome;
    }
    if (!(monitor.check() instanceof Monitor.Check.Own)) {
      UnitProperties unit = systemctl.show(unit(service), task).unit();
      if (isPlannedRestart(service, unit) && !run.restart().hasPassed(monitor.check(), unit)) {
        return TaskResult.RESTARTING;
      }
      outcome = new TaskResult.Failed(outcome.detail(), recoveryOf(unit));
    }
    return runs.size() > 1 ? unlessBoundToAFailure(service, outcome, task) : outcome;
  }

  /** Runs a check, and fails it at the timeout even if it does not end when it is killed. */
  private static TaskResult runWithin(Duration timeout, Task.Work<TaskResult> check, Task task)
      throws InterruptedException {
    Task attempt = new Task(0);
    task.onKill(attempt::kill);
    FutureTask<TaskResult> result = new FutureTask<>(() -> check.run(attempt));
    Background.run(result);
    try {
      return result.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException _) {
      attempt.kill();
      return TaskResult.timedOut(timeout);
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
  }

  /** With {@code BindsTo=}, systemd stops a unit when another one fails. Only that one counts. */
  private TaskResult unlessBoundToAFailure(Service service, TaskResult failure, Task task)
      throws InterruptedException {
    UnitProperties unit = systemctl.show(unit(service), task).unit();
    Run own = runs.get(service.name());
    // The limit matters where the other unit's failure restarts nothing.
    boolean justStopped =
        unit.text("Result").equals("success")
            && own != null
            && own.restart().hasJustStopped(service, System.nanoTime());
    String bindsTo = justStopped ? unit.text("BindsTo") : "";
    for (Run run : bindsTo.isEmpty() ? List.<Run>of() : runs.values()) {
      UnitProperties other = systemctl.show(run.unit(), task).unit();
      if (!other.isActive() && List.of(bindsTo.split(" ", -1)).contains(other.text("Id"))) {
        return new TaskResult.Unknown("was stopped together with " + run.unit());
      }
    }
    return failure;
  }

  /**
   * Returns the inodes of the sockets that these units and their parts have open.
   *
   * @throws IOException if their processes cannot be listed
   * @throws InterruptedException if the thread is interrupted while it waits for {@code systemctl}
   */
  public Set<Long> sockets(List<String> names, Task task) throws IOException, InterruptedException {
    Set<Long> inodes = new HashSet<>();
    for (String name : names) {
      UnitProperties whole = systemctl.show(name, task).unit();
      inodes.addAll(UnitSockets.of(whole));
      for (String part : whole.parts()) {
        inodes.addAll(UnitSockets.of(systemctl.show(part, task).unit()));
      }
    }
    return inodes;
  }

  @Override
  public List<Advice> advice(Service service, Task task) throws InterruptedException {
    return UnitAdvice.of(service, unit(service), systemctl.show(unit(service), task).unit());
  }

  private boolean isPlannedRestart(Service service, UnitProperties unit) {
    Run run = runs.get(service.name());
    return run != null
        && run.restart().observe(service, unit, hidesCrash(service, unit), System.nanoTime());
  }

  private boolean hidesCrash(Service service, UnitProperties unit) {
    Run run = runs.get(service.name());
    if (run != null && run.restart().excusesFailedStarts(service, System.nanoTime())) {
      units.flags().takeFailure(unit(service));
      return false;
    }
    return unit.restartsByItself() && units.flags().hasFailed(unit(service));
  }

  private void watch(Service service, Task task) {
    Runnable alarm = () -> down.accept(task.number());
    UnitWatch watch = new UnitWatch(() -> watched(service, alarm), alarm);
    PlannedRestart restart = new PlannedRestart(System.nanoTime(), PackageManager::isRunning);
    endWatch(runs.put(service.name(), new Run(unit(service), watch, restart)));
    Background.run(watch);
  }

  private static void endWatch(@Nullable Run run) {
    if (run != null) {
      run.watch().end();
    }
  }

  /** Returns the state for a {@link UnitWatch}; null: retry. */
  private @Nullable UnitProperties watched(Service service, Runnable alarm) {
    try {
      UnitProperties unit = systemctl.show(unit(service), new Task(0)).unit();
      if (!unit.isDown() && hidesCrash(service, unit)) {
        alarm.run();
      }
      return isPlannedRestart(service, unit) && unit.isDown() ? null : unit;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    }
  }

  private static String unit(Service service) {
    return ((ServiceType.Systemd) service.kind()).unit();
  }
}
