package dev.handoff.beacon.host;

import dev.handoff.beacon.config.BeaconConfig;
import dev.handoff.beacon.host.address.AddressDriver;
import dev.handoff.beacon.host.address.Connections;
import dev.handoff.beacon.host.address.LocalIps;
import dev.handoff.beacon.host.driver.Advice;
import dev.handoff.beacon.host.driver.BackupChecks;
import dev.handoff.beacon.host.driver.CommandDriver;
import dev.handoff.beacon.host.driver.ExternalDriver;
import dev.handoff.beacon.host.driver.ServiceDriver;
import dev.handoff.beacon.host.driver.SupervisedDriver;
import dev.handoff.beacon.host.exec.AllowedCommands;
import dev.handoff.beacon.host.exec.CommandRun;
import dev.handoff.beacon.host.exec.ProcessTree;
import dev.handoff.beacon.host.exec.Programs;
import dev.handoff.beacon.host.exec.Refusal;
import dev.handoff.beacon.host.exec.SupervisedPid;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.host.monitor.MonitorRun;
import dev.handoff.beacon.host.monitor.OwnAddress;
import dev.handoff.beacon.host.monitor.ProbeRun;
import dev.handoff.beacon.host.ocf.OcfDriver;
import dev.handoff.beacon.host.secret.KnownSecrets;
import dev.handoff.beacon.host.secret.Masking;
import dev.handoff.beacon.host.secret.SecretFiles;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.host.systemd.ClusterUnits;
import dev.handoff.beacon.host.systemd.SystemdDriver;
import dev.handoff.beacon.link.Resets;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.Measurement;
import dev.handoff.beacon.loop.message.MonitorTarget;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.threads.Background;
import dev.handoff.events.Plan;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Executes the loop's actions on this machine. Each task runs on its own thread and reports its
 * result as an event. Never blocks the loop's thread. The secrets in every text about a service, a
 * check or a probe are masked before it leaves this class.
 */
public final class Host {

  private static final Duration START_POLL_INTERVAL = Duration.ofMillis(100);

  private final StateDirectory state;
  private final Consumer<Event> events;
  private final Consumer<Throwable> faults;
  private final Map<Long, Task> tasks = new ConcurrentHashMap<>();
  private final AllowedCommands commands;
  private final SecretFiles secretFiles;
  private final BackupChecks backupChecks;
  private final SupervisedDriver supervisedDriver;
  private final CommandDriver commandDriver;
  private final SystemdDriver systemd;
  private final ExternalDriver externalDriver = new ExternalDriver();
  private final OcfDriver ocf;
  private final AddressDriver addressDriver;
  private final LocalIps localIps;
  private final ProbeRun probes = new ProbeRun(Capabilities.mayPing());

  /**
   * Creates the host, which carries out the loop's actions on this machine.
   *
   * @param config provides the allow list and the network interface for floating IPs
   * @param events receives the results, from many threads
   * @param faults receives internal errors, from many threads
   */
  public Host(
      StateDirectory state,
      BeaconConfig config,
      Consumer<Event> events,
      Consumer<Throwable> faults) {
    this(state, config, SecretFiles.SYSTEM, events, faults);
  }

  Host(
      StateDirectory state,
      BeaconConfig config,
      SecretFiles secretFiles,
      Consumer<Event> events,
      Consumer<Throwable> faults) {
    this.secretFiles = secretFiles;
    this.state = state;
    this.events = events;
    this.faults = faults;
    this.commands = new AllowedCommands(config.allowed());
    this.backupChecks = new BackupChecks(commands);
    this.supervisedDriver =
        new SupervisedDriver(state, commands, secretFiles, this::onProcessExited);
    this.commandDriver = new CommandDriver(state, commands);
    this.systemd =
        new SystemdDriver(
            "systemctl",
            new ClusterUnits(Path.of("/run"), System.getenv()),
            state.unitAliases(),
            this::onServiceDown,
            this::onServiceRestarted);
    this.ocf = new OcfDriver(state, config.allowed(), secretFiles);
    this.localIps =
        new LocalIps(config.node(), config.networkInterface(), Transports.localAddresses(config));
    this.addressDriver =
        new AddressDriver(localIps.configuredInterface(), localIps.cloud(), this::onServiceDown);
  }

  public LocalIps localIps() {
    return localIps;
  }

  /**
   * Records which systemd units the plan names. Stopping a timer, socket or path unit normally also
   * stops the units that it triggers. The units in the plan are exempt from that rule. Also records
   * which floating IPs the plan manages.
   */
  public void configure(Plan plan) {
    systemd.setSpecUnits(ClusterUnits.allUnitNames(plan));
    addressDriver.configure(plan.groups());
  }

  /**
   * Writes the drop-ins that put the plan's systemd units under the beacon's control, and removes
   * the beacon's drop-ins from all other units.
   *
   * @return the error, or null on success
   * @throws InterruptedException if the thread is interrupted while it waits for {@code systemctl}
   */
  public @Nullable String manageUnits(Plan plan) throws InterruptedException {
    return systemd.manageUnits(ClusterUnits.unitUses(plan));
  }

  /**
   * Returns the problems in a service's local setup, or an empty list if this machine refuses to
   * run the service. The check is killed after the service's start timeout.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for a program
   */
  public List<Advice> checkSetup(Service service) throws InterruptedException {
    return refusalReason(service) == null
        ? Task.runWithTimeout(service.startTimeout(), task -> checkSetup(service, task))
        : List.of();
  }

  private List<Advice> checkSetup(Service service, Task task) throws InterruptedException {
    ServiceDriver driver = driverFor(service);
    List<Advice> advice = new ArrayList<>(driver.checkSetup(service, task));
    BackupChecks.findBootWarning(service, driver, task).map(Advice::warning).ifPresent(advice::add);
    Masking masking = maskingFor(service);
    return advice.stream()
        .map(each -> new Advice(each.fatal(), masking.mask(each.text())))
        .toList();
  }

  /** Signals that the beacon is about to stop its services and exit. */
  public void prepareForShutdown() {
    systemd.prepareForShutdown();
  }

  /**
   * Removes the beacon's remaining drop-ins, which returns control of the units to systemd. Does
   * nothing unless the beacon is shutting down.
   *
   * @return the error, or null on success
   * @throws InterruptedException if the thread is interrupted while it waits for {@code systemctl}
   */
  public @Nullable String releaseUnits() throws InterruptedException {
    return systemd.releaseUnits();
  }

  /**
   * Returns why this machine refuses to run the service or its backup check, or null if both may
   * run.
   */
  public @Nullable String refusalReason(Service service) {
    String refusalReason =
        driverFor(service).findRefusal(service).map(Refusal::reason).orElse(null);
    if (refusalReason == null && !service.backupCheck().isEmpty()) {
      refusalReason = commands.refusalReason(service.backupCheck(), null);
    }
    return maskingFor(service).maskIfPresent(refusalReason);
  }

  /**
   * Returns why the allow list or an unusable secret file keeps the service from starting, or null
   * if neither does.
   */
  public @Nullable String findRefusedSetting(Service service) {
    return driverFor(service)
        .findRefusedSetting(service)
        .map(maskingFor(service)::mask)
        .orElse(null);
  }

  /**
   * Returns why {@link #reboot} would refuse to run the command, or null if the command can run.
   */
  public static @Nullable String rebootRefusalReason(List<String> rebootCommand) {
    try {
      Programs.resolve(rebootCommand, null);
      return null;
    } catch (IOException e) {
      return e.getMessage();
    }
  }

  public void inspect(Action.Inspect action) {
    startTask(
        action.task(),
        task -> inspectService(action, task),
        InspectionResult.Unclear::new,
        result -> new Event.Inspected(action.task(), maskingFor(action.service()).mask(result)));
  }

  private InspectionResult inspectService(Action.Inspect action, Task task)
      throws InterruptedException {
    Service service = action.service();
    ServiceDriver driver = driverFor(service);
    if (!action.recheck()) {
      awaitEarlierStart(service, task);
    }
    InspectionResult result =
        action.recheck() ? driver.recheck(service, task) : driver.inspect(service, task);
    if (result instanceof InspectionResult.IsStopped
        && hasStartCommand(service)
        && !task.isKilled()) {
      // Forget the last start, because an operator may have stopped the service in maintenance.
      state.clearStartCommandPid(service.name());
    }
    return result instanceof InspectionResult.IsStopped
        ? new InspectionResult.IsStopped(
            backupChecks.findStartObstacle(service, driver, System.nanoTime()),
            backupChecks.skipReason(service),
            backupChecks.lastWarning(service))
        : result;
  }

  /**
   * Waits until any start command that a previous beacon launched for the service has exited.
   *
   * <p>A slow start command keeps running if the beacon restarts. If the new beacon reported the
   * service as stopped, the group could move to another node, and the command would then start a
   * second instance here.
   */
  private void awaitEarlierStart(Service service, Task task) throws InterruptedException {
    SupervisedPid startProcess = state.findStartCommandPid(service.name()).orElse(null);
    while (startProcess != null && startProcess.isAlive() && !task.isKilled()) {
      Thread.sleep(START_POLL_INTERVAL);
    }
  }

  /**
   * Kills any start command of the service that is still running, and waits for the command to
   * exit. Otherwise the command could start the service again after the stop.
   */
  private void killEarlierStart(Service service, Task task) throws InterruptedException {
    SupervisedPid startProcess = state.findStartCommandPid(service.name()).orElse(null);
    if (startProcess != null && startProcess.isAlive()) {
      ProcessTree tree = new ProcessTree(startProcess);
      do {
        tree.kill();
        Thread.sleep(START_POLL_INTERVAL);
      } while (!tree.haveAllExited() && !task.isKilled());
    }
  }

  public void start(Action.Start action) {
    Service service = action.service();
    startTask(
        action.task(),
        task -> {
          task.onLaunch(pid -> state.recordStartCommandPid(service.name(), pid));
          return driverFor(service).start(service, task);
        },
        TaskResult.Unknown::new,
        result -> new Event.StartEnded(action.task(), maskingFor(service).mask(result)));
  }

  public void stop(Action.Stop action) {
    Service service = action.service();
    startTask(
        action.task(),
        task -> {
          killEarlierStart(service, task);
          TaskResult result =
              action.lingers() && service.kind() instanceof ServiceType.InterfaceAddress
                  ? addressDriver.stopWithDelayedRemoval(service, task)
                  : driverFor(service).stop(service, task);
          if (result instanceof TaskResult.Ok && hasStartCommand(service)) {
            state.clearStartCommandPid(service.name());
          }
          return result;
        },
        TaskResult.Unknown::new,
        result -> new Event.StopEnded(action.task(), maskingFor(service).mask(result)));
  }

  private static boolean hasStartCommand(Service service) {
    return service.kind() instanceof ServiceType.Command
        || service.kind() instanceof ServiceType.Ocf;
  }

  /**
   * Closes, in the background, the TCP connections of an address that has moved to another node.
   *
   * @param link sends a datagram to the named node without blocking
   * @param log receives the number of connections to close, and each failure
   */
  public void endConnections(
      Action.EndConnections action, BiConsumer<String, Resets> link, Logger log) {
    Connections connections = new Connections(localIps, systemd::socketInodes, link, log);
    startTask(
        action.task(),
        task -> {
          connections.closeAndNotifyClients(
              action, () -> addressDriver.removeIfLingering(action.address(), task), task);
          return new Event.Tick();
        },
        _ -> new Event.Tick());
  }

  public void monitor(Action.RunMonitor action) {
    startTask(
        action.task(),
        task -> runMonitor(action, task),
        TaskResult.Unknown::new,
        result -> new Event.Monitored(action.task(), maskingFor(action).mask(result)));
  }

  public void probe(Action.RunProbe action) {
    Masking masking = new Masking(() -> KnownSecrets.of(action.probe()));
    startTask(
        action.task(),
        task -> runProbe(action.probe(), task),
        Measurement.Unknown::new,
        result -> new Event.Probed(action.task(), masking.mask(result)));
  }

  private Masking maskingFor(Service service) {
    return new Masking(() -> KnownSecrets.of(service, secretFiles));
  }

  private Masking maskingFor(Action.RunMonitor action) {
    return switch (action.target()) {
      case MonitorTarget.LocalService(Service service) -> maskingFor(service);
      case MonitorTarget.BackupCheck(Service service) -> maskingFor(service);
      case MonitorTarget.Outside _ -> new Masking(() -> KnownSecrets.of(action.monitor().check()));
    };
  }

  /** Kills a task. Does nothing if it has finished. */
  public void kill(long taskNumber) {
    Task task = tasks.get(taskNumber);
    if (task != null) {
      Background.run(task::kill);
    }
  }

  /**
   * Reboots the machine.
   *
   * @return the error, or null on success
   */
  public @Nullable String reboot(List<String> rebootCommand) {
    try {
      return switch (CommandRun.run(rebootCommand, new Task(0))) {
        case CommandRun.Result.Exited r -> r.code() == 0 ? null : r.describe();
        case CommandRun.Result.NotRun r -> r.reason();
      };
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "interrupted";
    }
  }

  private TaskResult runMonitor(Action.RunMonitor action, Task task) throws InterruptedException {
    Monitor monitor = action.monitor();
    if (action.target() instanceof MonitorTarget.BackupCheck(Service service)) {
      Optional<String> problem =
          backupChecks.findRestartObstacle(service, driverFor(service), task);
      if (problem.isPresent()) {
        return TaskResult.Failed.of(problem.get());
      }
    }
    String refusalReason = commands.refusalReason(monitor.check());
    if (refusalReason != null) {
      return new TaskResult.Unknown("cannot be run: " + refusalReason);
    }
    return switch (action.target()) {
      case MonitorTarget.LocalService local -> monitorService(local.service(), monitor, task);
      // Unless the monitor has a command, the beacon's own check above was the only one.
      case MonitorTarget.BackupCheck _ -> MonitorRun.run(monitor, _ -> TaskResult.OK, task);
      case MonitorTarget.Outside _ -> {
        Optional<TaskResult> ownAddressRefusal = OwnAddress.rejectIfTargetIsLocal(monitor);
        yield ownAddressRefusal.isPresent()
            ? ownAddressRefusal.get()
            : MonitorRun.runOutsideCheck(monitor, task);
      }
    };
  }

  private TaskResult monitorService(Service service, Monitor monitor, Task task)
      throws InterruptedException {
    Task.Work<TaskResult> check =
        attempt ->
            MonitorRun.run(
                monitor, checkTask -> driverFor(service).check(service, checkTask), attempt);
    return service.kind() instanceof ServiceType.Systemd
        ? systemd.runMonitor(service, monitor, check, task)
        : check.run(task);
  }

  private Measurement runProbe(Probe probe, Task task) throws InterruptedException {
    String refusalReason =
        switch (probe) {
          case Probe.Command check -> commands.refusalReason(check.command(), null);
          case Probe.Primary primary -> commands.refusalReason(primary.check());
          case Probe.Ping _, Probe.Tcp _, Probe.Disk _, Probe.Load _ -> null;
        };
    return refusalReason == null
        ? probes.run(probe, task)
        : new Measurement.Unknown("cannot be run: " + refusalReason);
  }

  /**
   * Runs work in the background, and reports its result.
   *
   * @param onError returns the result that stands for an internal error
   * @param toEvent returns the event for either result, with its secrets masked
   */
  private <R> void startTask(
      long taskNumber, Task.Work<R> work, Function<String, R> onError, Function<R, Event> toEvent) {
    startTask(taskNumber, task -> toEvent.apply(work.run(task)), onError.andThen(toEvent));
  }

  private void startTask(long taskNumber, Task.Work<Event> work, Function<String, Event> onError) {
    Task task = new Task(taskNumber);
    tasks.put(taskNumber, task);
    Background.run(() -> runTaskAndReportResult(task, work, onError));
  }

  private void runTaskAndReportResult(
      Task task, Task.Work<Event> work, Function<String, Event> onError) {
    try {
      events.accept(work.run(task));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | LinkageError e) {
      // Do not report an exception from a killed task as an internal error. For example, killing a
      // timed-out HTTP check closes its connection from another thread, and the JDK may then throw
      // any exception.
      if (task.isKilled()) {
        events.accept(onError.apply("was cancelled"));
        return;
      }
      // Report the internal error, and also send a result event, because the loop is waiting for
      // the task's result.
      faults.accept(e);
      events.accept(onError.apply("internal beacon error: " + e));
    } finally {
      tasks.remove(task.number());
    }
  }

  private void onProcessExited(long taskNumber, String detail) {
    events.accept(new Event.ProcessExited(taskNumber, detail));
  }

  private void onServiceDown(long taskNumber) {
    events.accept(new Event.WentDown(taskNumber));
  }

  private void onServiceRestarted(long taskNumber) {
    events.accept(new Event.Restarted(taskNumber));
  }

  private ServiceDriver driverFor(Service service) {
    return switch (service.kind()) {
      case ServiceType.Supervised _ -> supervisedDriver;
      case ServiceType.Systemd _ -> systemd;
      case ServiceType.Command _ -> commandDriver;
      case ServiceType.External _ -> externalDriver;
      case ServiceType.Ocf _ -> ocf;
      case ServiceType.InterfaceAddress _ -> addressDriver;
    };
  }
}
