package dev.handoff.beacon.host.systemd;

import dev.handoff.beacon.host.driver.Advice;
import dev.handoff.beacon.host.driver.Fstab;
import dev.handoff.beacon.host.driver.ServiceDriver;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.host.state.UnitAliases;
import dev.handoff.beacon.host.systemd.Systemctl.QueryException;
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
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Starts, stops and checks services that are systemd units, using {@code systemctl}. */
public final class SystemdDriver implements ServiceDriver {

  /** How often a unit's state is polled once its start has exceeded the start timeout. */
  private static final Duration OVERDUE_POLL_INTERVAL = Duration.ofSeconds(2);

  /**
   * A running unit, with the watch that detects when it goes down and the tracker that recognizes
   * intentional restarts.
   */
  private record RunningUnit(String unit, UnitWatch watch, PlannedRestart restart) {}

  private final Systemctl systemctl;
  private final ClusterUnits units;
  private final UnitAliases aliases;
  private final UnitMembers members;
  private final BlockedMembers blockedMembers;
  private final LongConsumer onUnitDown;
  private final LongConsumer onUnitRestarted;
  private final Map<String, RunningUnit> runningUnits = new ConcurrentHashMap<>();

  /** Orders the registrations of units, so that an older one cannot overwrite a newer one. */
  private final Object registrationLock = new Object();

  /** How the plan uses its units, by their names in the spec, or null before the first plan. */
  private volatile @Nullable Map<String, ClusterUnits.Use> managedUnits;

  /**
   * Creates a driver that watches running units.
   *
   * @param systemctl the name or path of the {@code systemctl} executable
   * @param units writes the drop-ins of the managed units
   * @param aliases remembers the units behind the aliases in the spec
   * @param onUnitDown called when a unit stops unexpectedly, with the number of the task that
   *     started the unit or found it running
   * @param onUnitRestarted called with the same number when something else has restarted a unit
   */
  public SystemdDriver(
      String systemctl,
      ClusterUnits units,
      UnitAliases aliases,
      LongConsumer onUnitDown,
      LongConsumer onUnitRestarted) {
    this.systemctl = new Systemctl(systemctl);
    this.units = units;
    this.aliases = aliases;
    this.members = new UnitMembers(this.systemctl, aliases);
    this.blockedMembers = new BlockedMembers(this.systemctl, members);
    this.onUnitDown = onUnitDown;
    this.onUnitRestarted = onUnitRestarted;
  }

  /** Updates drop-ins and returns whether anything changed. */
  private interface DropInUpdate {
    boolean apply() throws IOException;
  }

  /**
   * Replaces the set of managed units: updates their drop-ins, reloads systemd if necessary, and
   * saves the list of exclusive units for the next boot.
   *
   * @return the error, or null on success
   * @throws InterruptedException if the thread is interrupted while it waits for {@code systemctl}
   */
  public @Nullable String manageUnits(Map<String, ClusterUnits.Use> uses)
      throws InterruptedException {
    managedUnits = Map.copyOf(uses);
    return registerUnits();
  }

  /** Writes the drop-ins and the list for the next boot under the units' real names. */
  private @Nullable String registerUnits() throws InterruptedException {
    synchronized (registrationLock) {
      Map<String, ClusterUnits.Use> managed = managedUnits;
      if (managed == null) {
        return null;
      }
      Map<String, ClusterUnits.Use> uses = new TreeMap<>();
      managed.forEach((name, use) -> uses.put(aliases.resolve(name), use));
      Map<String, Set<String>> blocked = blockedMembers.find(uses);
      String failure = updateDropInsAndReload(() -> units.syncDropIns(uses, blocked));
      try {
        units.saveExclusiveUnitsForBoot(uses, blocked);
      } catch (IOException e) {
        return "the list for the next boot cannot be written: " + e.getMessage();
      }
      return failure;
    }
  }

  /**
   * Sets the full names of the units in the spec. The driver does not stop these units when it
   * stops a timer, socket or path unit that triggers them.
   */
  public void setSpecUnits(Set<String> unitNames) {
    members.setSpecUnits(unitNames);
  }

  /**
   * Records that the beacon is shutting down. From now on, each unit's drop-in is released before
   * the unit is stopped.
   */
  public void prepareForShutdown() {
    units.prepareForShutdown();
  }

  /**
   * Removes all remaining drop-ins if the beacon is shutting down, which returns control of the
   * units to systemd.
   *
   * @return the error, or null on success
   * @throws InterruptedException if the thread is interrupted while it waits for {@code systemctl}
   */
  public @Nullable String releaseUnits() throws InterruptedException {
    return updateDropInsAndReload(units::releaseAllIfShuttingDown);
  }

  /**
   * Applies an update, and reloads systemd if it has changed anything. Synchronized, so that a stop
   * waits until systemd has loaded the start condition that keeps the unit stopped.
   */
  private synchronized @Nullable String updateDropInsAndReload(DropInUpdate update)
      throws InterruptedException {
    try {
      if (!update.apply()) {
        return null;
      }
    } catch (IOException e) {
      return e.toString();
    }
    TaskResult reloaded =
        Systemctl.toTaskResult(systemctl.call(new Task(0), List.of(), "daemon-reload"));
    return reloaded instanceof TaskResult.Ok
        ? null
        : "systemctl daemon-reload " + reloaded.detail();
  }

  /**
   * Restores any deleted drop-ins. Runs in the background, because reloading systemd can take
   * longer than a monitor's timeout.
   */
  private void restoreDropIns() {
    Task.runInBackground(() -> updateDropInsAndReload(units::restoreDropIns));
  }

  @Override
  public InspectionResult inspect(Service service, Task task) throws InterruptedException {
    return inspect(service, systemctl.show(nameInSpec(service), task), task);
  }

  @Override
  public InspectionResult recheck(Service service, Task task) throws InterruptedException {
    restoreDropIns();
    return inspect(service, systemctl.showInBatch(nameInSpec(service), task), task);
  }

  private InspectionResult inspect(Service service, Systemctl.ShowResult named, Task task)
      throws InterruptedException {
    Systemctl.ShowResult showResult = resolveAlias(service, named, task);
    if (showResult.error() != null) {
      return new InspectionResult.Unclear(showResult.error());
    }
    UnitProperties unit = showResult.unit();
    if (unit.isActive()) {
      units.flags().allowStart(unitName(service));
      startWatchingUnit(service, task);
      return new InspectionResult.Runs(unit.age(System.nanoTime()));
    }
    try {
      if (!unit.isDown()
          || hasLeftoverProcesses(service, unit)
          || hasRunningMember(service, unit, task)) {
        return new InspectionResult.InTransition();
      }
    } catch (QueryException e) {
      return new InspectionResult.Unclear(e.describe());
    }
    units.flags().blockStartUnlessRunning(unitName(service));
    return InspectionResult.IsStopped.withoutFindings();
  }

  /**
   * Records which unit the name in the spec stands for, and returns the state of that unit. The
   * unit that is already known stays the service's unit if its alias is gone. If the alias now
   * names another unit, the known one stays until it has stopped.
   *
   * @param named what systemd has answered for the name in the spec
   */
  private Systemctl.ShowResult resolveAlias(Service service, Systemctl.ShowResult named, Task task)
      throws InterruptedException {
    String id = named.unit().property("Id");
    String known = ServiceType.Systemd.fullName(unitName(service));
    if (id.isEmpty() || id.equals(known)) {
      return named;
    }
    Systemctl.ShowResult former = systemctl.show(known, task);
    boolean isAnotherUnit = !former.unit().property("Id").equals(id);
    if (named.unit().property("LoadState").equals("not-found")
        || (isAnotherUnit && !former.unit().isDown())) {
      return former;
    }
    aliases.record(nameInSpec(service), id);
    Task.runInBackground(this::registerUnits);
    return named;
  }

  /**
   * {@inheritDoc} Also updates the block of the unit's members, because this check runs once a
   * minute on the owner as well as on a backup.
   */
  @Override
  public Optional<String> findInstallationProblem(Service service, Task task)
      throws InterruptedException {
    Systemctl.ShowResult shown = systemctl.show(unitName(service), task);
    if (blockedMembers.update(unitName(service), shown, task)) {
      Task.runInBackground(this::registerUnits);
    }
    return switch (shown.unit().property("LoadState")) {
      case "not-found" -> Optional.of("unit " + unitName(service) + " is not installed");
      case "masked" -> Optional.of("unit " + unitName(service) + " is masked");
      case "bad-setting" -> Optional.of("unit " + unitName(service) + " has a bad setting");
      default -> Optional.empty();
    };
  }

  @Override
  public Optional<Fstab.Mount> findMount(Service service, Task task) throws InterruptedException {
    if (!unitName(service).endsWith(".mount")) {
      return Optional.empty();
    }
    UnitProperties unit = systemctl.show(unitName(service), task).unit();
    // An active bind mount names the device below its source, which is not the service's own disk.
    String device = unit.isDown() ? unit.property("What") : "";
    return Optional.of(new Fstab.Mount(device, unit.property("Where"), true))
        .filter(mount -> !mount.directory().isEmpty());
  }

  @Override
  public TaskResult start(Service service, Task task) throws InterruptedException {
    // Resolve the name again, because a deployment may have pointed an alias to another unit.
    UnitProperties properties =
        resolveAlias(service, systemctl.show(nameInSpec(service), task), task).unit();
    String unit = unitName(service);
    // Wait for new drop-ins, because a unit that was a member until now has another unit's flag.
    updateDropInsAndReload(units::restoreDropIns);
    units.flags().allowStart(unit);
    restartFailedTriggerUnits(unit, properties.triggeredBy(), task);
    restartFailedTriggersOfMembers(properties, task);
    TaskResult started = runStartJob(service, task);
    if (started instanceof TaskResult.Ok) {
      startWatchingUnit(service, task);
      return started;
    }
    String reason = Systemctl.readLoggedFailureReason(systemctl.show(unit, task).unit());
    return reason.isEmpty() ? started : TaskResult.Failed.of("did not start: " + reason);
  }

  /**
   * Runs {@code systemctl start}, which also waits for a start that is already in progress.
   *
   * <p>Once the start timeout has passed, returns a failure if the unit is stopping, for example
   * because systemd's own timeout has aborted the start. That stop may hang, and {@code systemctl
   * start} would keep waiting for it.
   */
  private TaskResult runStartJob(Service service, Task task) throws InterruptedException {
    Task job = new Task(0);
    task.onKill(job::kill);
    CountDownLatch ended = new CountDownLatch(1);
    Task.runInBackground(() -> {
      Duration pause = service.startTimeout();
      while (!ended.await(pause.toNanos(), TimeUnit.NANOSECONDS)) {
        if (systemctl.show(unitName(service), new Task(0)).unit().isDeactivating()) {
          job.kill();
        }
        pause = OVERDUE_POLL_INTERVAL;
      }
    });
    try {
      TaskResult result = systemctl.run(job, unitName(service), "start");
      while (result instanceof TaskResult.Failed
          && !job.isKilled()
          && isStillStarting(service, job)) {
        Thread.sleep(UnitWatch.POLL_INTERVAL);
        result = systemctl.run(job, unitName(service), "start");
      }
      return job.isKilled() && !task.isKilled()
          ? TaskResult.Failed.of(
              "did not start within its start-timeout of %s, and systemd is stopping it"
                  .formatted(Durations.format(service.startTimeout())))
          : result;
    } finally {
      ended.countDown();
    }
  }

  /**
   * Returns whether a unit's start is going on or has succeeded, although {@code systemctl start}
   * has failed. That happens when systemd re-executes itself, as it does in its own upgrade. The
   * failure flag reveals a start that has really failed, and that a socket has begun again.
   */
  private boolean isStillStarting(Service service, Task task) throws InterruptedException {
    try {
      UnitProperties unit = systemctl.requireProperties(unitName(service), task);
      return (unit.isActivating() || unit.isActive() || (unit.isDown() && unit.hasJob()))
          && !units.flags().hasFailed(unitName(service));
    } catch (QueryException _) {
      return false;
    }
  }

  /**
   * Restarts any failed socket, timer or path units that trigger the given unit. A socket unit
   * fails when it cannot start its service, as happens on a backup node, but is needed again when
   * the node becomes the owner.
   */
  private void restartFailedTriggerUnits(String unit, List<String> triggers, Task task)
      throws InterruptedException {
    for (String trigger : triggers) {
      if (systemctl.run(task, trigger, "is-failed") instanceof TaskResult.Ok) {
        systemctl.call(task, List.of(unit, trigger), "reset-failed");
        systemctl.run(task, trigger, "start");
      }
    }
  }

  private void restartFailedTriggersOfMembers(UnitProperties unit, Task task)
      throws InterruptedException {
    try {
      for (var member : members.findUnlistedMembers(unit, task).entrySet()) {
        restartFailedTriggerUnits(member.getKey(), member.getValue().triggeredBy(), task);
      }
    } catch (QueryException _) {
      // Try the start anyway. It reports the error if systemd still does not answer.
    }
  }

  @Override
  public TaskResult stop(Service service, Task task) throws InterruptedException {
    String unit = unitName(service);
    stopWatchingUnit(runningUnits.remove(service.name()));
    units.flags().blockStart(unit);
    // Stop the unit even if this fails, as a reload does while /run is nearly full. If the
    // drop-in's ordering then delays the stop, forceStopIfShuttingDown overrides it.
    String releaseError = updateDropInsAndReload(() -> units.releaseIfShuttingDown(unit));

    // If the task is killed, kill the unit's processes instead of systemctl. This completes the
    // stop job, so systemctl returns too.
    task.onKill(() -> Task.runInBackground(() -> killUnitAndDependents(unit)));
    Runnable cancelTimer =
        Task.runAfterDelay(service.stopTimeout().dividedBy(2), () -> forceStopIfShuttingDown(unit));
    try {
      TaskResult stopped = runStopJob(unit, task);
      cancelTimer.run();
      stopped = stopped instanceof TaskResult.Ok ? stopDependentUnits(service, task) : stopped;
      return stopped instanceof TaskResult.Ok && releaseError != null
          ? new TaskResult.Ok("stopped, but its drop-in could not be updated: " + releaseError)
          : stopped;
    } catch (QueryException e) {
      cancelTimer.run();
      return TaskResult.Failed.of(e.describe());
    }
  }

  /**
   * Runs {@code systemctl stop}. If that fails, the unit's state decides, because {@code systemctl}
   * also fails when it loses its connection to systemd.
   */
  private TaskResult runStopJob(String unit, Task task)
      throws QueryException, InterruptedException {
    while (true) {
      TaskResult stopped = systemctl.run(new Task(0), unit, "stop");
      if (stopped instanceof TaskResult.Ok) {
        return stopped;
      }
      UnitProperties state = systemctl.requireProperties(unit, new Task(0));
      if (!state.isDeactivating() || task.isKilled()) {
        return state.isDown() ? TaskResult.OK : stopped;
      }
      Thread.sleep(UnitWatch.POLL_INTERVAL);
    }
  }

  /**
   * Stops the units that are part of the service's unit or triggered by it, and waits for leftover
   * processes. Otherwise the next owner could start the service while those units still run here.
   *
   * <p>For example, a target, or {@code postgresql.service} on Debian, has its processes in units
   * with {@code PartOf=}, and is inactive while those units are still stopping. A timer is inactive
   * while the job that it started keeps running.
   *
   * <p>The service's own unit must be stopped first, or it could trigger a unit again. Inactive
   * units are stopped too, because a unit whose start is waiting for another unit is still
   * inactive.
   */
  private TaskResult stopDependentUnits(Service service, Task task)
      throws QueryException, InterruptedException {
    UnitProperties parentUnit = systemctl.requireProperties(unitName(service), new Task(0));
    List<String> names = List.copyOf(members.findMembers(parentUnit, new Task(0)).keySet());
    if (!names.isEmpty()) {
      // Queue all stop jobs first, so that the units stop in parallel and Restart= cannot restart a
      // unit that we kill.
      systemctl.call(new Task(0), names, "stop", "--no-block");
    }
    for (String member : names) {
      task.onKill(() -> Task.runInBackground(() -> killUnit(member)));
      TaskResult stopped = runStopJob(member, task);
      if (!(stopped instanceof TaskResult.Ok)) {
        return stopped;
      }
      awaitLeftoverProcesses(service, systemctl.requireProperties(member, new Task(0)));
    }
    awaitLeftoverProcesses(service, parentUnit);
    return TaskResult.OK;
  }

  /**
   * Returns whether a member of an inactive, exclusive unit runs or is about to run. A blocked unit
   * stays inactive when someone starts it, but systemd still starts the members that it wants.
   *
   * <p>A member may serve without a process, as a mount or a WireGuard interface does. A socket,
   * timer or path unit that only waits does not count, because the service needs it after a move.
   */
  private boolean hasRunningMember(Service service, UnitProperties unit, Task task)
      throws QueryException, InterruptedException {
    return service.runs() != Service.Runs.EVERYWHERE
        && members.findUnsharedMembers(unit, task).values().stream()
            .anyMatch(member ->
                member.hasProcesses()
                    || !(member.isIdle() || UnitMembers.isTriggerUnit(member.property("Id"))));
  }

  /**
   * Waits until a stopped unit of an exclusive service has no processes left.
   *
   * <p>With {@code KillMode=process}, as in Debian's cron.service, a unit is inactive while its
   * child processes keep running. They may run until the stop times out, which kills the task and
   * with it the unit's processes. Until then the service is reported as stopping, so no other node
   * starts it and the kill timer still covers it.
   */
  private static void awaitLeftoverProcesses(Service service, UnitProperties unit)
      throws InterruptedException {
    while (hasLeftoverProcesses(service, unit)) {
      Thread.sleep(UnitWatch.POLL_INTERVAL);
    }
  }

  /**
   * Returns whether a unit of an exclusive service still has processes. Returns false for a service
   * that runs on every node, because its leftover processes do not conflict with another node.
   */
  private static boolean hasLeftoverProcesses(Service service, UnitProperties unit) {
    return service.runs() != Service.Runs.EVERYWHERE && unit.hasProcesses();
  }

  /**
   * Sends SIGKILL to the unit and to the units that are part of it or triggered by it. Killing only
   * a socket unit would not be enough, because its stop waits for the stop of a service that
   * requires the socket, which may hang.
   */
  private void killUnitAndDependents(String unit) throws InterruptedException {
    killUnit(unit);
    Task task = new Task(0);
    try {
      for (String member :
          members.findMembers(systemctl.requireProperties(unit, task), task).keySet()) {
        killUnit(member);
      }
    } catch (QueryException _) {
      // The stop does not succeed without its own search for the members, and kills them itself.
    }
  }

  private void killUnit(String unit) throws InterruptedException {
    systemctl.run(new Task(0), unit, "kill", "--signal=SIGKILL");
  }

  /**
   * Stops the unit regardless of its dependencies if the beacon is shutting down. This breaks a
   * deadlock at system shutdown, in which systemd stops a mount unit only after the beacon has
   * exited, while the beacon waits for the mount unit to stop.
   */
  private void forceStopIfShuttingDown(String unit) throws InterruptedException {
    if (units.isShuttingDown()) {
      systemctl.run(new Task(0), unit, "stop", "--no-block", "--job-mode=ignore-dependencies");
    }
  }

  @Override
  public TaskResult check(Service service, Task task) throws InterruptedException {
    Systemctl.ShowResult showResult = systemctl.show(unitName(service), task);
    if (showResult.error() != null) {
      return new TaskResult.Unknown(showResult.error());
    }
    UnitProperties unit = showResult.unit();
    boolean planned = isPlannedRestart(service, unit);
    if (!unit.isDown()
        && hasCrashMaskedByRestart(service, unit)
        && units.flags().consumeFailureFlag(unitName(service))) {
      String restartedBy =
          unit.hasRestartPolicy() ? "Restart=" : String.join(", ", unit.triggeredBy());
      return new TaskResult.Failed(
          "unit crashed, and " + restartedBy + " starts it again", recoveryActionFor(unit));
    }
    if (unit.isActive()) {
      Optional.ofNullable(runningUnits.get(service.name()))
          .ifPresent(running -> running.watch().resume());
      return new TaskResult.Ok(UnitAdvice.warningForRunningUnit(service, unit));
    }
    if (planned) {
      return TaskResult.RESTARTING;
    }
    String reason = Systemctl.readLoggedFailureReason(unit);
    return new TaskResult.Failed(
        "unit is "
            + unit.property("ActiveState")
            + (reason.isEmpty() ? "" : ": " + reason)
            + unit.describeLastExit(),
        recoveryActionFor(unit));
  }

  private static Recovery recoveryActionFor(UnitProperties unit) {
    return unit.isActivating() ? Recovery.AWAIT_START : Recovery.RESTART;
  }

  /**
   * Runs a monitor's health check for a systemd unit. During an intentional restart of the unit, a
   * failure or timeout gives an unknown result, until the check has passed once against the new
   * process.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for a program
   */
  public TaskResult runMonitor(
      Service service, Monitor monitor, Task.Work<TaskResult> check, Task task)
      throws InterruptedException {
    long startNanos = System.nanoTime();
    TaskResult outcome = runCheckWithTimeout(monitor.timeout(), check, task);
    restoreDropIns();
    RunningUnit running = runningUnits.get(service.name());
    if (running != null && outcome instanceof TaskResult.Ok) {
      running.restart().recordPassedCheck(monitor.check(), startNanos);
    }
    if (running == null || !(outcome instanceof TaskResult.Failed)) {
      return outcome;
    }
    if (!(monitor.check() instanceof Monitor.Check.Own)) {
      UnitProperties unit = systemctl.show(unitName(service), task).unit();
      if (isPlannedRestart(service, unit)
          && !running.restart().hasPassedSinceRestart(monitor.check(), unit)) {
        return TaskResult.RESTARTING;
      }
      outcome = new TaskResult.Failed(outcome.detail(), recoveryActionFor(unit));
    }
    return runningUnits.size() > 1 ? ignoreFailureCausedByBindsTo(service, outcome, task) : outcome;
  }

  /**
   * Runs a check, and returns a failure when the timeout expires, even if killing the check does
   * not end it.
   */
  private static TaskResult runCheckWithTimeout(
      Duration timeout, Task.Work<TaskResult> check, Task task) throws InterruptedException {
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

  /**
   * Returns the given failure, or an unknown result if systemd has just stopped the unit because
   * another managed unit in its {@code BindsTo=} went down. Only the unit that caused the stop
   * should be counted as failed.
   */
  private TaskResult ignoreFailureCausedByBindsTo(Service service, TaskResult failure, Task task)
      throws InterruptedException {
    UnitProperties unit = systemctl.show(unitName(service), task).unit();
    RunningUnit thisUnit = runningUnits.get(service.name());
    // Ignore a stop caused by BindsTo= only until the stop timeout has passed. Otherwise, if
    // nothing restarted the units, this unit would stay down and never be reported as failed.
    boolean justStopped =
        unit.property("Result").equals("success")
            && thisUnit != null
            && thisUnit.restart().hasJustStopped(service, System.nanoTime());
    String bindsTo = justStopped ? unit.property("BindsTo") : "";
    for (RunningUnit running : bindsTo.isEmpty() ? List.<RunningUnit>of() : runningUnits.values()) {
      UnitProperties other = systemctl.show(running.unit(), task).unit();
      if (!other.isActive() && List.of(bindsTo.split(" ", -1)).contains(other.property("Id"))) {
        return new TaskResult.Unknown("was stopped together with " + running.unit());
      }
    }
    return failure;
  }

  /**
   * Returns the inodes of the sockets that are open in the given units, or in units that are {@code
   * PartOf=} them.
   *
   * @throws IOException if their processes cannot be listed
   * @throws InterruptedException if the thread is interrupted while it waits for {@code systemctl}
   */
  public Set<Long> socketInodes(List<String> unitNames, Task task)
      throws IOException, InterruptedException {
    Set<Long> inodes = new HashSet<>();
    for (String name : unitNames) {
      UnitProperties parentUnit = systemctl.show(aliases.resolve(name), task).unit();
      inodes.addAll(UnitSockets.socketInodes(parentUnit));
      for (String part : parentUnit.parts()) {
        inodes.addAll(UnitSockets.socketInodes(systemctl.show(part, task).unit()));
      }
    }
    return inodes;
  }

  @Override
  public List<Advice> checkSetup(Service service, Task task) throws InterruptedException {
    Systemctl.ShowResult named = systemctl.show(nameInSpec(service), task);
    return UnitAdvice.checkSettings(
        service, nameInSpec(service), resolveAlias(service, named, task).unit());
  }

  private boolean isPlannedRestart(Service service, UnitProperties unit) {
    RunningUnit running = runningUnits.get(service.name());
    return running != null
        && running
            .restart()
            .updateAndDetectRestart(
                service, unit, hasCrashMaskedByRestart(service, unit), System.nanoTime());
  }

  private boolean hasCrashMaskedByRestart(Service service, UnitProperties unit) {
    RunningUnit running = runningUnits.get(service.name());
    if (running != null && running.restart().shouldIgnoreFailedStarts(service, System.nanoTime())) {
      units.flags().consumeFailureFlag(unitName(service));
      return false;
    }
    return unit.canRestartAutomatically() && units.flags().hasFailed(unitName(service));
  }

  private void startWatchingUnit(Service service, Task task) {
    Runnable reportDown = () -> onUnitDown.accept(task.number());
    UnitWatch watch =
        new UnitWatch(
            () -> queryUnitStateForWatch(service, reportDown),
            reportDown,
            () -> onUnitRestarted.accept(task.number()));
    PlannedRestart restart = new PlannedRestart(System.nanoTime(), PackageManager::isRunning);
    stopWatchingUnit(
        runningUnits.put(service.name(), new RunningUnit(unitName(service), watch, restart)));
    Background.run(watch);
  }

  private static void stopWatchingUnit(@Nullable RunningUnit running) {
    if (running != null) {
      running.watch().stop();
    }
  }

  /**
   * Returns the unit's current properties for a {@link UnitWatch}. Returns null if the unit is down
   * for an intentional restart, or if the query was interrupted. The watch then asks again.
   *
   * <p>Also runs {@code reportDown} if the unit has crashed and systemd is already restarting it.
   */
  private @Nullable UnitProperties queryUnitStateForWatch(Service service, Runnable reportDown) {
    try {
      UnitProperties unit = systemctl.show(unitName(service), new Task(0)).unit();
      if (!unit.isDown() && hasCrashMaskedByRestart(service, unit)) {
        reportDown.run();
      }
      return isPlannedRestart(service, unit) && unit.isDown() ? null : unit;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    }
  }

  /** Returns the name of the service's unit. An alias is resolved once it has been inspected. */
  private String unitName(Service service) {
    return aliases.resolve(nameInSpec(service));
  }

  private static String nameInSpec(Service service) {
    return ((ServiceType.Systemd) service.kind()).unit();
  }
}
