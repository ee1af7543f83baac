package dev.handoff.beacon.host.driver;

import dev.handoff.beacon.host.exec.AllowedCommands;
import dev.handoff.beacon.host.exec.CleanProcess;
import dev.handoff.beacon.host.exec.ExitStatusText;
import dev.handoff.beacon.host.exec.ProcessMark;
import dev.handoff.beacon.host.exec.ProcessTree;
import dev.handoff.beacon.host.exec.Programs;
import dev.handoff.beacon.host.exec.ServiceLog;
import dev.handoff.beacon.host.exec.SupervisedPid;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.threads.Background;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Processes that the beacon starts and supervises. They outlive it: the next beacon finds them by
 * their pid file or their {@link ProcessMark}.
 */
public final class SupervisedDriver implements ServiceDriver {

  /** Adopted processes are polled, because only the parent is notified of an exit. */
  private static final Duration ADOPTED_POLL = Duration.ofMillis(200);

  private static final Duration STOP_POLL = Duration.ofMillis(20);

  /** A killed process that still exists after this time is stuck in the kernel. */
  private static final Duration KILLED_LIMIT = Duration.ofSeconds(5);

  /** A program that puts itself into the background does so within this time. */
  private static final Duration FORKS_WITHIN = Duration.ofSeconds(5);

  private static final String IN_BACKGROUND =
      "does not stay in the foreground: add its option for that, or use type systemd or command";

  /** Services whose last run went into the background. Only their next start waits for that. */
  private final Set<String> forking = ConcurrentHashMap.newKeySet();

  private final StateDirectory state;
  private final AllowedCommands commands;
  private final Exits exits;

  /** Listener for process exits. */
  public interface Exits {
    void exited(long task, String detail);
  }

  public SupervisedDriver(StateDirectory state, AllowedCommands commands, Exits exits) {
    this.state = state;
    this.commands = commands;
    this.exits = exits;
  }

  @Override
  public InspectionResult inspect(Service service, Task task) {
    ProcessMark mark = state.mark(service.name());
    Optional<SupervisedPid> known = state.running(service.name());
    SupervisedPid pid = known.or(mark::leader).orElse(null);
    if (pid != null && pid.isAlive()) {
      if (known.isEmpty()) {
        state.running(service.name(), pid);
      }
      Background.run(() -> watchAdopted(pid, service, task));
      return new InspectionResult.Runs();
    }
    // The leader is gone, but its children may still hold its port.
    if (pid != null) {
      new ProcessTree(pid, mark).kill();
      state.notRunning(service.name());
    }
    return InspectionResult.IsStopped.withoutFindings();
  }

  @Override
  public TaskResult start(Service service, Task task) {
    // Checked up front, because the process group leader could only report an exit code.
    String refused = refusal(service);
    if (refused != null) {
      return TaskResult.Failed.needingRestart(refused);
    }
    CompletableFuture<TaskResult> started = new CompletableFuture<>();
    Background.run(() -> supervise(service, task, started));
    return started.join();
  }

  /**
   * Starts the process and waits for its exit, on one thread. A program that asks for a signal when
   * its parent dies (prctl(2), PR_SET_PDEATHSIG) gets it when the thread that started it ends.
   */
  private void supervise(Service service, Task task, CompletableFuture<TaskResult> started) {
    try {
      Process process =
          builder((ServiceType.Supervised) service.kind(), state.mark(service.name()))
              .redirectOutput(ServiceLog.open(state.log(service.name())))
              .start();
      state.running(service.name(), SupervisedPid.of(process.pid()));
      long waitMillis = Math.min(FORKS_WITHIN.toMillis(), service.startTimeout().toMillis() / 2);
      if (forking.remove(service.name())
          && process.waitFor(waitMillis, TimeUnit.MILLISECONDS)
          && wentIntoBackground(process, service)) {
        started.complete(TaskResult.Failed.needingRestart(IN_BACKGROUND));
        return;
      }
      started.complete(TaskResult.OK);
      watchChild(process, service, task);
    } catch (IOException e) {
      started.complete(TaskResult.Failed.needingRestart(String.valueOf(e.getMessage())));
    } catch (InterruptedException | RuntimeException | LinkageError e) {
      if (!started.completeExceptionally(e)) {
        throw new IllegalStateException("cannot watch " + service.name(), e);
      }
    }
  }

  @Override
  public TaskResult stop(Service service, Task task) throws InterruptedException {
    ProcessMark mark = state.mark(service.name());
    Optional<SupervisedPid> known = state.running(service.name()).or(mark::leader);
    if (known.isEmpty()) {
      return TaskResult.OK;
    }
    ProcessTree tree = new ProcessTree(known.get(), mark);
    tree.terminate();
    task.onKill(tree::kill);
    if (!waitUntilGone(tree, task)) {
      return TaskResult.Failed.needingRestart(
          "process " + known.get().pid() + " does not end, even when killed");
    }
    state.notRunning(service.name());
    return TaskResult.OK;
  }

  @Override
  public TaskResult check(Service service, Task task) {
    return state.running(service.name()).map(SupervisedPid::isAlive).orElse(false)
        ? TaskResult.OK
        : TaskResult.Failed.needingRestart("not running");
  }

  @Override
  public @Nullable String forbidden(Service service) {
    return commands.forbidden(service.name(), (ServiceType.Supervised) service.kind());
  }

  @Override
  public @Nullable String refusal(Service service) {
    return commands.refusal(service.name(), (ServiceType.Supervised) service.kind());
  }

  private static ProcessBuilder builder(ServiceType.Supervised kind, ProcessMark mark)
      throws IOException {
    ProcessBuilder builder =
        CleanProcess.leader(mark.apply(Programs.resolve(kind.command(), kind.directory())));
    builder.environment().putAll(kind.environment());
    if (kind.directory() != null) {
      builder.directory(new File(kind.directory()));
    }
    return builder;
  }

  private static boolean waitUntilGone(ProcessTree tree, Task task) throws InterruptedException {
    long killedForNanos = 0;
    while (!tree.isGone()) {
      Thread.sleep(STOP_POLL);
      if (task.isKilled()) {
        // Repeat, because a member may have forked while it was being killed.
        tree.kill();
        killedForNanos += STOP_POLL.toNanos();
      }
      if (killedForNanos > KILLED_LIMIT.toNanos()) {
        return false;
      }
    }
    return true;
  }

  private boolean wentIntoBackground(Process ended, Service service) {
    boolean forked = ended.exitValue() == 0 && !state.mark(service.name()).processes().isEmpty();
    if (forked) {
      forking.add(service.name());
    }
    return forked;
  }

  private void watchChild(Process process, Service service, Task task) throws InterruptedException {
    boolean forked = process.waitFor(FORKS_WITHIN) && wentIntoBackground(process, service);
    int code = process.waitFor();
    exits.exited(
        task.number(), forked ? IN_BACKGROUND : withLogTail(ExitStatusText.of(code), service));
  }

  private void watchAdopted(SupervisedPid pid, Service service, Task task) {
    try {
      while (pid.isAlive()) {
        Thread.sleep(ADOPTED_POLL);
      }
      exits.exited(task.number(), withLogTail("ended", service));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private String withLogTail(String end, Service service) {
    String lines = ServiceLog.lastLines(state.log(service.name()));
    return lines.isEmpty() ? end : end + ": " + lines;
  }
}
