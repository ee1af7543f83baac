package dev.handoff.beacon.host.driver;

import dev.handoff.beacon.host.exec.AllowedCommands;
import dev.handoff.beacon.host.exec.CleanProcess;
import dev.handoff.beacon.host.exec.ExitStatusText;
import dev.handoff.beacon.host.exec.ProcessMark;
import dev.handoff.beacon.host.exec.ProcessTree;
import dev.handoff.beacon.host.exec.Programs;
import dev.handoff.beacon.host.exec.Refusal;
import dev.handoff.beacon.host.exec.ServiceLog;
import dev.handoff.beacon.host.exec.SupervisedPid;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.host.secret.KnownSecrets;
import dev.handoff.beacon.host.secret.SecretFiles;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.threads.Background;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.events.text.Secrets;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts and supervises services that run as child processes of the beacon. The processes keep
 * running if the beacon exits, and a restarted beacon finds them by their pid file or their {@link
 * ProcessMark}.
 */
public final class SupervisedDriver implements ServiceDriver {

  /**
   * How often to check whether a process that a previous beacon started is still alive. The process
   * is polled because only its parent is notified of its exit.
   */
  private static final Duration ADOPTED_POLL_INTERVAL = Duration.ofMillis(200);

  private static final Duration STOP_POLL_INTERVAL = Duration.ofMillis(20);

  /**
   * How long to wait for a killed process to exit. A process that still exists after this time is
   * stuck in the kernel.
   */
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The time after its start within which a program is expected to daemonize, if it does so at all.
   */
  private static final Duration DAEMONIZE_WINDOW = Duration.ofSeconds(5);

  private static final String DAEMONIZED_MESSAGE =
      "does not stay in the foreground: add its option for that, or use type systemd or command";

  /**
   * The names of the services whose process daemonized in its last run. Only for these services
   * does the next start wait to see whether the process stays in the foreground.
   */
  private final Set<String> daemonizedServices = ConcurrentHashMap.newKeySet();

  /**
   * The names of the services that an inspection has found stopped. Any later process of such a
   * service is recorded, because only the beacon starts one.
   */
  private final Set<String> inspectedServices = ConcurrentHashMap.newKeySet();

  private final StateDirectory state;
  private final AllowedCommands commands;
  private final SecretFiles secretFiles;
  private final ExitListener exitListener;

  /** Listener for process exits. The secrets in the detail are masked. */
  public interface ExitListener {
    void onExit(long taskNumber, String detail);
  }

  /**
   * What is needed to quote the output of one run. An earlier run's output is not quoted, because
   * it may hold a password that has been rotated since.
   *
   * @param logOffset the position in the service's log at which the run's output begins
   * @param secrets the contents that the secret files had at the start
   */
  private record Run(long logOffset, List<String> secrets) {
    /** A run that a previous beacon started. */
    static final Run ADOPTED = new Run(0, List.of());
  }

  public SupervisedDriver(
      StateDirectory state,
      AllowedCommands commands,
      SecretFiles secretFiles,
      ExitListener exitListener) {
    this.secretFiles = secretFiles;
    this.state = state;
    this.commands = commands;
    this.exitListener = exitListener;
  }

  @Override
  public InspectionResult inspect(Service service, Task task) {
    ProcessMark mark = state.processMark(service.name());
    Optional<SupervisedPid> knownPid = state.findServicePid(service.name());
    SupervisedPid pid = knownPid.or(mark::findOldestProcess).orElse(null);
    if (pid != null && pid.isAlive()) {
      if (knownPid.isEmpty()) {
        state.recordServicePid(service.name(), pid);
      }
      Background.run(() -> watchAdoptedProcess(pid, service, task));
      return new InspectionResult.Runs(pid.age().orElse(null));
    }
    // The main process is gone, so kill any remaining children, because they may still hold the
    // service's port.
    if (pid != null) {
      new ProcessTree(pid, mark).kill();
      state.clearServicePid(service.name());
    }
    inspectedServices.add(service.name());
    return InspectionResult.IsStopped.withoutFindings();
  }

  /**
   * Inspects the service again, but does not search for a process that is not recorded. That search
   * reads a file of every process on the machine, which is too costly to repeat on an idle backup.
   */
  @Override
  public InspectionResult recheck(Service service, Task task) {
    return inspectedServices.contains(service.name())
            && state.findServicePid(service.name()).isEmpty()
        ? InspectionResult.IsStopped.withoutFindings()
        : inspect(service, task);
  }

  @Override
  public TaskResult start(Service service, Task task) {
    // Check the program before launching it, because the setsid wrapper that launches it could
    // report a problem only as an exit code.
    Optional<Refusal> refusal = findRefusal(service);
    if (refusal.isPresent()) {
      return TaskResult.Failed.of(refusal.get().reason());
    }
    CompletableFuture<TaskResult> started = new CompletableFuture<>();
    Background.run(() -> startAndSuperviseProcess(service, task, started));
    return started.join();
  }

  /**
   * Starts the service's process and waits for its exit on the same thread. The thread must stay
   * alive, because a program that requests a signal at its parent's death (prctl(2),
   * PR_SET_PDEATHSIG) gets that signal as soon as the starting thread ends.
   */
  private void startAndSuperviseProcess(
      Service service, Task task, CompletableFuture<TaskResult> startResult) {
    try {
      ServiceType.Supervised kind = (ServiceType.Supervised) service.kind();
      Map<String, String> environment = secretFiles.resolve(kind.environment());
      Path log = state.logFile(service.name());
      ProcessBuilder builder =
          createProcessBuilder(kind, environment, state.processMark(service.name()))
              .redirectOutput(ServiceLog.redirectTo(log));
      Run run =
          new Run(log.toFile().length(), KnownSecrets.givenTo(kind.environment(), environment));
      Process process = builder.start();
      state.recordServicePid(service.name(), SupervisedPid.of(process.pid()));
      long waitMillis =
          Math.min(DAEMONIZE_WINDOW.toMillis(), service.startTimeout().toMillis() / 2);
      if (daemonizedServices.remove(service.name())
          && process.waitFor(waitMillis, TimeUnit.MILLISECONDS)
          && detectDaemonization(process, service)) {
        startResult.complete(TaskResult.Failed.of(DAEMONIZED_MESSAGE));
        return;
      }
      startResult.complete(TaskResult.OK);
      awaitAndReportChildExit(process, run, service, task);
    } catch (IOException e) {
      startResult.complete(TaskResult.Failed.of(String.valueOf(e.getMessage())));
    } catch (InterruptedException | RuntimeException | LinkageError e) {
      if (!startResult.completeExceptionally(e)) {
        throw new IllegalStateException("cannot watch " + service.name(), e);
      }
    }
  }

  @Override
  public TaskResult stop(Service service, Task task) throws InterruptedException {
    ProcessMark mark = state.processMark(service.name());
    Optional<SupervisedPid> knownPid =
        state.findServicePid(service.name()).or(mark::findOldestProcess);
    if (knownPid.isEmpty()) {
      return TaskResult.OK;
    }
    ProcessTree tree = new ProcessTree(knownPid.get(), mark);
    tree.terminate();
    task.onKill(tree::kill);
    if (!awaitProcessTreeExit(tree, task)) {
      return TaskResult.Failed.of(
          "process " + knownPid.get().pid() + " does not end, even when killed");
    }
    state.clearServicePid(service.name());
    return TaskResult.OK;
  }

  @Override
  public TaskResult check(Service service, Task task) {
    return state.findServicePid(service.name()).map(SupervisedPid::isAlive).orElse(false)
        ? TaskResult.OK
        : TaskResult.Failed.of("not running");
  }

  @Override
  public @Nullable String allowListViolation(Service service) {
    return commands.allowListViolation(service.name(), (ServiceType.Supervised) service.kind());
  }

  @Override
  public Stream<Refusal> findProgramRefusals(Service service) {
    ServiceType.Supervised process = (ServiceType.Supervised) service.kind();
    return Programs.findRefusal(process.command().getFirst(), process.directory()).stream();
  }

  @Override
  public Optional<String> findSecretFileProblem(Service service) {
    return secretFiles.findProblem(((ServiceType.Supervised) service.kind()).environment());
  }

  private static ProcessBuilder createProcessBuilder(
      ServiceType.Supervised processSpec, Map<String, String> environment, ProcessMark mark)
      throws IOException {
    ProcessBuilder builder =
        CleanProcess.groupLeaderBuilder(
            mark.wrapCommand(Programs.resolve(processSpec.command(), processSpec.directory())));
    builder.environment().putAll(environment);
    if (processSpec.directory() != null) {
      builder.directory(new File(processSpec.directory()));
    }
    return builder;
  }

  private static boolean awaitProcessTreeExit(ProcessTree tree, Task task)
      throws InterruptedException {
    long killedForNanos = 0;
    while (!tree.haveAllExited()) {
      Thread.sleep(STOP_POLL_INTERVAL);
      if (task.isKilled()) {
        // Kill the process tree again, because a process may have forked while it was being killed.
        tree.kill();
        killedForNanos += STOP_POLL_INTERVAL.toNanos();
      }
      if (killedForNanos > KILL_TIMEOUT.toNanos()) {
        return false;
      }
    }
    return true;
  }

  private boolean detectDaemonization(Process exitedProcess, Service service) {
    boolean forked =
        exitedProcess.exitValue() == 0
            && !state.processMark(service.name()).findProcesses().isEmpty();
    if (forked) {
      daemonizedServices.add(service.name());
    }
    return forked;
  }

  private void awaitAndReportChildExit(Process process, Run run, Service service, Task task)
      throws InterruptedException {
    boolean forked = process.waitFor(DAEMONIZE_WINDOW) && detectDaemonization(process, service);
    int code = process.waitFor();
    exitListener.onExit(
        task.number(),
        forked ? DAEMONIZED_MESSAGE : appendLogTail(ExitStatusText.describe(code), run, service));
  }

  private void watchAdoptedProcess(SupervisedPid pid, Service service, Task task) {
    try {
      while (pid.isAlive()) {
        Thread.sleep(ADOPTED_POLL_INTERVAL);
      }
      exitListener.onExit(task.number(), appendLogTail("ended", Run.ADOPTED, service));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private String appendLogTail(String exitDescription, Run run, Service service) {
    List<String> secrets = new ArrayList<>(run.secrets());
    secrets.addAll(KnownSecrets.of(service, secretFiles));
    String lines =
        Secrets.mask(ServiceLog.lastLines(state.logFile(service.name()), run.logOffset()), secrets);
    return lines.isEmpty() ? exitDescription : exitDescription + ": " + lines;
  }
}
