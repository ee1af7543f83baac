package dev.handoff.beacon.host.driver;

import dev.handoff.beacon.host.exec.AllowedCommands;
import dev.handoff.beacon.host.exec.CommandRun;
import dev.handoff.beacon.host.exec.Programs;
import dev.handoff.beacon.host.exec.Refusal;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.threads.Background;
import dev.handoff.events.spec.Service;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Finds out whether a service could be started, before a failover depends on it. */
public final class BackupChecks {

  /**
   * How long a passed backup check is cached. The time is a little less than a minute, so that the
   * inspection that is due after a minute always checks again. A failed check runs again at every
   * inspection.
   */
  private static final Duration SUCCESS_CACHE_TIME = Duration.ofSeconds(55);

  /**
   * The timeout of a backup check, which is half of the shortest timeout for inspecting a service.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** How long to wait for a timed-out check to exit after it has been killed. */
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(2);

  private static final String TIMEOUT_MESSAGE =
      "backup-check took longer than " + TIMEOUT.toSeconds() + " s";

  private record PassedCheck(Service definition, long atNanos, String warning) {}

  private final Map<String, PassedCheck> passedChecks = new ConcurrentHashMap<>();
  private final Map<String, Future<TaskResult>> runningChecks = new ConcurrentHashMap<>();
  private final Set<String> servicesInRestartCheck = ConcurrentHashMap.newKeySet();
  private final AllowedCommands commands;

  public BackupChecks(AllowedCommands commands) {
    this.commands = commands;
  }

  /**
   * Returns why starting the stopped service on this node would fail, or null if no problem is
   * known.
   *
   * @param nowNanos the current time on the monotonic clock, in nanoseconds
   * @throws InterruptedException if the thread is interrupted while it waits for a program
   */
  public @Nullable String findStartObstacle(Service service, ServiceDriver driver, long nowNanos)
      throws InterruptedException {
    PassedCheck last = passedChecks.get(service.name());
    if (last != null
        && last.definition().equals(service)
        && nowNanos - last.atNanos() < SUCCESS_CACHE_TIME.toNanos()) {
      return null;
    }
    passedChecks.remove(service.name());
    TaskResult result = checkWithTimeout(service, driver);
    if (result instanceof TaskResult.Ok(String warning)) {
      passedChecks.put(service.name(), new PassedCheck(service, nowNanos, warning));
      return null;
    }
    return result.detail();
  }

  /**
   * Runs the backup check, and returns a failure after the timeout even if the check cannot be
   * killed, for example because it is writing to a hung disk. No new check of the service starts
   * until the stuck check has exited.
   */
  private TaskResult checkWithTimeout(Service service, ServiceDriver driver)
      throws InterruptedException {
    Future<TaskResult> check =
        runningChecks.compute(
            service.name(),
            (_, earlier) ->
                earlier != null && !earlier.isDone()
                    ? earlier
                    : Background.submit(() ->
                        Task.runWithTimeout(
                            TIMEOUT, task -> checkServiceCanStart(service, driver, task))));
    try {
      return check.get(TIMEOUT.plus(KILL_TIMEOUT).toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException _) {
      return TaskResult.Failed.of(TIMEOUT_MESSAGE + ", and cannot be killed");
    } catch (ExecutionException e) {
      throw new IllegalStateException("the backup check of " + service.name(), e.getCause());
    }
  }

  private TaskResult checkServiceCanStart(Service service, ServiceDriver driver, Task task)
      throws InterruptedException {
    Optional<String> problem = findKnownProblem(service, driver, task);
    if (problem.isPresent()) {
      return TaskResult.Failed.of(problem.get());
    }
    TaskResult result =
        service.backupCheck().isEmpty() || skipReason(service) != null
            ? TaskResult.OK
            : runBackupCheckCommand(service, task);
    return result instanceof TaskResult.Ok
        ? findBootWarning(service, driver, task).<TaskResult>map(TaskResult.Ok::new).orElse(result)
        : result;
  }

  /**
   * Returns a warning if a boot of this node could check or mount the disk of an exclusive service.
   * That is no obstacle to a start, because keeping the group away would not protect the disk.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for a program
   */
  public static Optional<String> findBootWarning(Service service, ServiceDriver driver, Task task)
      throws InterruptedException {
    return service.runs() == Service.Runs.EVERYWHERE
        ? Optional.empty()
        : driver.findMount(service, task).flatMap(new Fstab(Path.of("/"))::findWarning);
  }

  /**
   * Returns why a running service could not start again, as far as the beacon can tell without the
   * service's {@code backup-check}. No new check starts while an earlier one is stuck, because a
   * thread that waits for a hung file system cannot be killed.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for a program
   */
  public Optional<String> findRestartObstacle(Service service, ServiceDriver driver, Task task)
      throws InterruptedException {
    if (!servicesInRestartCheck.add(service.name())) {
      return Optional.of("the previous check of its programs has not ended");
    }
    try {
      return findKnownProblem(service, driver, task);
    } finally {
      servicesInRestartCheck.remove(service.name());
    }
  }

  /**
   * Returns why a start of the service would fail, as far as the beacon can tell without the
   * service's {@code backup-check}. A missing program is not reported, because it may be on a file
   * system that only the group's owner mounts.
   */
  private static Optional<String> findKnownProblem(Service service, ServiceDriver driver, Task task)
      throws InterruptedException {
    return driver.findRefusal(service).orElse(null) instanceof Refusal.Forbidden(String reason)
        ? Optional.of(reason)
        : driver.findInstallationProblem(service, task);
  }

  /**
   * Returns the warning of the service's latest backup check, or null if that check did not pass or
   * had no warning.
   */
  public @Nullable String lastWarning(Service service) {
    PassedCheck last = passedChecks.get(service.name());
    return last == null || last.warning().isEmpty() ? null : last.warning();
  }

  /**
   * Returns why this machine refuses to run the service's backup check, or null if the check is
   * allowed or the service has none.
   *
   * <p>A refused check is skipped, because the refusal does not show that the service is broken. A
   * check whose program is missing is not skipped: this method returns null, and {@link
   * #findStartObstacle} reports the missing program.
   */
  public @Nullable String skipReason(Service service) {
    List<String> command = service.backupCheck();
    return command.isEmpty() || Programs.find(command.getFirst(), null).isEmpty()
        ? null
        : commands.refusalReason(command, null);
  }

  private TaskResult runBackupCheckCommand(Service service, Task task) throws InterruptedException {
    return switch (commands.run(service.backupCheck(), task)) {
      case CommandRun.Result.Exited r when r.code() == 0 -> new TaskResult.Ok(r.warning());
      case CommandRun.Result.Exited _ when task.isKilled() -> TaskResult.Failed.of(TIMEOUT_MESSAGE);
      case CommandRun.Result.Exited r -> TaskResult.Failed.of("backup-check " + r.describe());
      case CommandRun.Result.NotRun r ->
          TaskResult.Failed.of("backup-check cannot be run: " + r.reason());
    };
  }
}
