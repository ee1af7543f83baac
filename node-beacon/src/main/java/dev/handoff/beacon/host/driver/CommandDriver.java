package dev.handoff.beacon.host.driver;

import dev.handoff.beacon.host.exec.AllowedCommands;
import dev.handoff.beacon.host.exec.CommandRun.Result;
import dev.handoff.beacon.host.exec.Programs;
import dev.handoff.beacon.host.exec.Refusal;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.host.state.ServiceMarks;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts, stops and checks services by running the commands that the operator has configured. */
public final class CommandDriver implements ServiceDriver {

  /** The exit code with which a monitor command reports that the service is not running. */
  private static final int NOT_RUNNING = 7;

  private final StateDirectory state;
  private final AllowedCommands commands;

  public CommandDriver(StateDirectory state, AllowedCommands commands) {
    this.state = state;
    this.commands = commands;
  }

  /**
   * Runs the monitor command. A service that a beacon has started, and has not stopped since,
   * counts as stopped only if the monitor reports "not running". After any other failure it may
   * still be starting, or hang in its shutdown.
   */
  @Override
  public InspectionResult inspect(Service service, Task task) throws InterruptedException {
    return inspect(service, state.findTimeSinceStart(service.name()).orElse(null), task);
  }

  /** Ignores the beacon's last start, because an operator may have stopped the service since. */
  @Override
  public InspectionResult recheck(Service service, Task task) throws InterruptedException {
    return inspect(service, null, task);
  }

  private InspectionResult inspect(Service service, @Nullable Duration sinceStart, Task task)
      throws InterruptedException {
    String name = service.name();
    return switch (commands.run(commandSpecOf(service).monitor(), task)) {
      case Result.Exited r when r.code() == 0 -> {
        state.runningCommands().add(name);
        yield new InspectionResult.Runs(sinceStart);
      }
      case Result.Exited r when r.code() == NOT_RUNNING -> {
        recordStopped(service);
        yield InspectionResult.IsStopped.withoutFindings();
      }
      // The server may still be shutting down. That keeps other nodes from starting the service,
      // but this node may run its start command, or it could never serve again.
      case Result.Exited _ when state.unfinishedStops().contains(name) ->
          new InspectionResult.InTransition();
      // Give no age if the monitor has passed since the start, because the start is then over.
      case Result.Exited _ when sinceStart != null ->
          new InspectionResult.Runs(state.hasPassedSinceStart(name) ? null : sinceStart);
      // Treat the other failures as stopped, because many scripts exit with 1 instead of the
      // standard 7 for "not running". A later start shows whether the service works.
      case Result.Exited _ -> {
        if (!task.isKilled()) {
          recordStopped(service);
        }
        yield InspectionResult.IsStopped.withoutFindings();
      }
      case Result.NotRun _ when isStoppedWithoutPrograms(service) ->
          InspectionResult.IsStopped.withoutFindings();
      case Result.NotRun r -> new InspectionResult.Unclear("monitor cannot be run: " + r.reason());
    };
  }

  /**
   * Returns whether the service counts as stopped although its monitor cannot say so. Its monitor
   * and its start command must both be missing, as they are on a backup if they lie on a disk that
   * only the owner mounts. A process outlives the disk that it came from, so no beacon may have
   * started the service or found it running since its last stop.
   */
  private boolean isStoppedWithoutPrograms(Service service) {
    String name = service.name();
    return !state.runningCommands().contains(name)
        && !state.unfinishedStops().contains(name)
        // A beacon of version 0.1.0 has left only this record of its start.
        && state.findStartCommandPid(name).isEmpty()
        && Programs.isKnownToBeMissing(commandSpecOf(service).monitor().getFirst())
        && Programs.isKnownToBeMissing(commandSpecOf(service).start().getFirst());
  }

  private void recordStopped(Service service) {
    state.runningCommands().remove(service.name());
    state.unfinishedStops().remove(service.name());
  }

  @Override
  public TaskResult start(Service service, Task task) throws InterruptedException {
    // Start the service only if its stop command is allowed too. Otherwise the service could never
    // be stopped and moved to another node.
    Optional<Refusal> refusal = findRefusal(service);
    if (refusal.isPresent()) {
      return toTaskResult(new Result.NotRun(refusal.get().reason()));
    }
    state.runningCommands().add(service.name());
    return toTaskResult(
        commands.runLogged(commandSpecOf(service).start(), state.logFile(service.name()), task));
  }

  /**
   * Runs the stop command. If that fails, the monitor command decides whether the service has
   * stopped, and has the stop timeout to do so.
   *
   * <p>Any failure of the monitor is then enough, because many scripts fail to stop a server that
   * has crashed. Only after an {@linkplain StateDirectory#unfinishedStops unfinished stop} must the
   * monitor report "not running". A server whose shutdown hangs fails its monitor too, and a retry
   * of the stop may fail at once because the server has closed its port. A killed stop is
   * unfinished even if the command exits with 0, as a script may when its child is killed before
   * it.
   */
  @Override
  public TaskResult stop(Service service, Task task) throws InterruptedException {
    ServiceMarks unfinishedStops = state.unfinishedStops();
    boolean wasUnfinished = unfinishedStops.contains(service.name());
    // Mark the stop before it runs, because the beacon may not live to see its end.
    unfinishedStops.add(service.name());
    TaskResult outcome = toTaskResult(commands.run(commandSpecOf(service).stop(), task));
    boolean wasKilled = task.isKilled();
    if (wasKilled || wasUnfinished) {
      // A check that was under way when the stop began may have removed the mark.
      unfinishedStops.add(service.name());
    } else {
      unfinishedStops.remove(service.name());
    }
    if ((outcome instanceof TaskResult.Ok && !wasKilled) || monitorProvesStop(service)) {
      recordStopped(service);
      return TaskResult.OK;
    }
    return outcome instanceof TaskResult.Ok ? TaskResult.Failed.of("was killed") : outcome;
  }

  private boolean monitorProvesStop(Service service) throws InterruptedException {
    boolean mayHang = state.unfinishedStops().contains(service.name());
    return Task.runWithTimeout(
        service.stopTimeout(),
        check ->
            switch (commands.run(commandSpecOf(service).monitor(), check)) {
              case Result.Exited r ->
                  r.code() == NOT_RUNNING || (r.code() != 0 && !mayHang && !check.isKilled());
              case Result.NotRun _ -> isStoppedWithoutPrograms(service);
            });
  }

  @Override
  public TaskResult check(Service service, Task task) throws InterruptedException {
    return switch (commands.run(commandSpecOf(service).monitor(), task)) {
      case Result.Exited r when r.code() == 0 -> {
        state.unfinishedStops().remove(service.name());
        state.recordPassSinceStart(service.name());
        yield new TaskResult.Ok(r.warning());
      }
      case Result.Exited r -> TaskResult.Failed.of("monitor " + r.describe());
      case Result.NotRun r -> new TaskResult.Unknown("monitor cannot be run: " + r.reason());
    };
  }

  @Override
  public @Nullable String allowListViolation(Service service) {
    String startViolation = commands.allowListViolation(commandSpecOf(service).start(), null);
    return startViolation == null
        ? commands.allowListViolation(commandSpecOf(service).stop(), null)
        : startViolation;
  }

  @Override
  public Stream<Refusal> findProgramRefusals(Service service) {
    return Stream.of(commandSpecOf(service).start(), commandSpecOf(service).stop())
        .flatMap(command -> Programs.findRefusal(command.getFirst(), null).stream());
  }

  private static TaskResult toTaskResult(Result result) {
    return switch (result) {
      case Result.Exited r -> r.code() == 0 ? TaskResult.OK : TaskResult.Failed.of(r.describe());
      case Result.NotRun r -> TaskResult.Failed.of("cannot be run: " + r.reason());
    };
  }

  private static ServiceType.Command commandSpecOf(Service service) {
    return (ServiceType.Command) service.kind();
  }
}
