package dev.handoff.beacon.host.systemd;

import dev.handoff.beacon.host.exec.CommandRun;
import dev.handoff.beacon.host.exec.CommandRun.Result;
import dev.handoff.beacon.host.exec.Reason;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.TaskResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Calls of {@code systemctl} and {@code journalctl}. */
final class Systemctl {

  /** How long a request for a state waits for others that can share its call. */
  private static final Duration BATCH_WINDOW = Duration.ofMillis(50);

  private static final Duration JOURNAL_TIMEOUT = Duration.ofMillis(500);

  private record Batch(List<String> units, CompletableFuture<List<String>> states) {}

  private final String program;
  private @Nullable Batch pendingBatch;

  Systemctl(String program) {
    this.program = program;
  }

  /** Runs a verb on units. Unit names are never parsed as options. */
  Result call(Task task, List<String> units, String... args) throws InterruptedException {
    List<String> command = new ArrayList<>(List.of(program));
    command.addAll(List.of(args));
    if (!units.isEmpty()) {
      command.add("--");
      command.addAll(units);
    }
    return CommandRun.query(command, Map.of(), task);
  }

  /** Runs a verb on one unit and reports success or failure. */
  TaskResult run(Task task, String unit, String... args) throws InterruptedException {
    return toTaskResult(call(task, List.of(unit), args));
  }

  static TaskResult toTaskResult(Result result) {
    return switch (result) {
      case Result.Exited r ->
          r.code() == 0 ? TaskResult.OK : TaskResult.Failed.needingRestart(r.describe());
      case Result.NotRun r ->
          TaskResult.Failed.needingRestart("systemctl cannot be run: " + r.reason());
    };
  }

  /**
   * The answer of {@code systemctl show}.
   *
   * @param unit empty after an error
   * @param error null: systemd has answered
   */
  record ShowResult(UnitProperties unit, @Nullable String error) {}

  ShowResult show(String unit, Task task) throws InterruptedException {
    UnitProperties none = UnitProperties.parse("");
    return switch (call(task, List.of(unit), "show", UnitProperties.PROPERTY_OPTION)) {
      case Result.Exited r when r.code() == 0 && r.output().contains("ActiveState=") ->
          new ShowResult(UnitProperties.parse(r.output()), null);
      case Result.Exited r -> new ShowResult(none, "systemctl show " + r.describe());
      case Result.NotRun r -> new ShowResult(none, "systemctl cannot be run: " + r.reason());
    };
  }

  /** Returns the loaded units that match a pattern, except the failed ones, which pile up. */
  List<String> listUnits(String pattern, Task task) throws InterruptedException {
    String states = "--state=active,activating,deactivating,reloading,inactive";
    Result listed =
        call(task, List.of(pattern), "list-units", "--plain", "--no-legend", "--full", states);
    return listed instanceof Result.Exited r && r.code() == 0
        ? r.output().lines().map(line -> line.strip().split(" ", 2)[0]).toList()
        : List.of();
  }

  /** Whether the unit is known to be down. Callers at the same moment share one process. */
  boolean isDown(String unit, Task task) throws InterruptedException {
    Batch batch;
    int index;
    synchronized (this) {
      batch =
          pendingBatch == null
              ? new Batch(new ArrayList<>(), new CompletableFuture<>())
              : pendingBatch;
      pendingBatch = batch;
      index = batch.units().size();
      batch.units().add(unit);
    }
    if (index == 0) {
      queryUnitStates(batch, task);
    }
    List<String> states = batch.states().join();
    return states.size() == batch.units().size()
        && List.of("inactive", "failed").contains(states.get(index));
  }

  private void queryUnitStates(Batch batch, Task task) throws InterruptedException {
    try {
      LockSupport.parkNanos(BATCH_WINDOW.toNanos());
      synchronized (this) {
        pendingBatch = null;
      }
      if (call(task, batch.units(), "is-active") instanceof Result.Exited r) {
        batch.states().complete(r.output().lines().toList());
      }
    } finally {
      batch.states().complete(List.of());
    }
  }

  /** Returns what a unit logged before it failed; empty if unknown. */
  static String readLoggedFailureReason(UnitProperties unit) throws InterruptedException {
    String invocationId = unit.property("InvocationID");
    if (invocationId.isEmpty()
        || !List.of("exit-code", "protocol").contains(unit.property("Result"))) {
      return "";
    }
    List<String> command =
        List.of(
            "journalctl",
            "-q",
            "-b",
            "-n",
            "15",
            "-o",
            "cat",
            "_SYSTEMD_INVOCATION_ID=" + invocationId);
    Result log =
        Task.runWithTimeout(JOURNAL_TIMEOUT, task -> CommandRun.query(command, Map.of(), task));
    return log instanceof Result.Exited r && r.code() == 0 ? Reason.fromServerLog(r.output()) : "";
  }
}
