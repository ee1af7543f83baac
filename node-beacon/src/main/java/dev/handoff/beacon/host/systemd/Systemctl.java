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

/** Runs {@code systemctl} and {@code journalctl}. */
final class Systemctl {

  /**
   * How long a query for a unit's state waits for other queries, so that they can share one {@code
   * systemctl} call.
   */
  private static final Duration BATCH_WINDOW = Duration.ofMillis(50);

  private static final Duration JOURNAL_TIMEOUT = Duration.ofMillis(500);

  /**
   * How long a query that must not fail is repeated. systemd refuses connections for a moment while
   * it re-executes itself, as it does in its own upgrade.
   */
  private static final Duration RETRY_TIME = Duration.ofSeconds(5);

  private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);

  private record Batch(List<String> units, CompletableFuture<List<String>> outputs) {}

  /** systemd has not answered a query, so the state of a unit is unknown. */
  static final class QueryException extends Exception {
    private static final long serialVersionUID = 1;

    QueryException(String message) {
      super(message);
    }

    String describe() {
      return String.valueOf(getMessage());
    }
  }

  private final String program;
  private @Nullable Batch pendingBatch;

  Systemctl(String program) {
    this.program = program;
  }

  /**
   * Runs {@code systemctl} with the given arguments on the units, and returns its exit code and
   * output. Unit names are never parsed as options.
   */
  Result call(Task task, List<String> units, String... args) throws InterruptedException {
    List<String> command = new ArrayList<>(List.of(program));
    command.addAll(List.of(args));
    if (!units.isEmpty()) {
      command.add("--");
      command.addAll(units);
    }
    return CommandRun.query(command, Map.of(), task);
  }

  /**
   * Runs {@code systemctl} with the given arguments on one unit, and returns success or failure.
   */
  TaskResult run(Task task, String unit, String... args) throws InterruptedException {
    return toTaskResult(call(task, List.of(unit), args));
  }

  static TaskResult toTaskResult(Result result) {
    return switch (result) {
      case Result.Exited r -> r.code() == 0 ? TaskResult.OK : TaskResult.Failed.of(r.describe());
      case Result.NotRun r -> TaskResult.Failed.of("systemctl cannot be run: " + r.reason());
    };
  }

  /**
   * The result of {@code systemctl show}.
   *
   * @param unit the unit's properties, which are empty after an error
   * @param error the error message, or null on success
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

  /**
   * Like {@link #show}, but concurrent callers share one {@code systemctl} process. A backup asks
   * for all its units at the same moment, and starting processes is most of its work.
   */
  ShowResult showInBatch(String unit, Task task) throws InterruptedException {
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
      runBatch(batch, task);
    }
    List<String> outputs = batch.outputs().join();
    return outputs.size() == batch.units().size() && outputs.get(index).contains("ActiveState=")
        ? new ShowResult(UnitProperties.parse(outputs.get(index)), null)
        : show(unit, task);
  }

  private void runBatch(Batch batch, Task task) throws InterruptedException {
    try {
      LockSupport.parkNanos(BATCH_WINDOW.toNanos());
      synchronized (this) {
        pendingBatch = null;
      }
      if (call(task, batch.units(), "show", UnitProperties.PROPERTY_OPTION)
              instanceof Result.Exited r
          && r.code() == 0) {
        // systemctl keeps the order of the units, and separates them with an empty line.
        batch.outputs().complete(List.of(r.output().split("\n\n", -1)));
      }
    } finally {
      batch.outputs().complete(List.of());
    }
  }

  /**
   * Returns the properties of a unit, for a caller that must not mistake an error for an answer.
   *
   * @throws QueryException if systemd has not answered within {@link #RETRY_TIME}
   */
  UnitProperties requireProperties(String unit, Task task)
      throws QueryException, InterruptedException {
    return UnitProperties.parse(query(task, unit, "show", UnitProperties.PROPERTY_OPTION));
  }

  /**
   * Returns the names of the loaded units that match a pattern. Omits failed units, because they
   * accumulate over time.
   *
   * @throws QueryException if systemd has not answered within {@link #RETRY_TIME}
   */
  List<String> listUnits(String pattern, Task task) throws QueryException, InterruptedException {
    String states = "--state=active,activating,deactivating,reloading,inactive";
    return query(task, pattern, "list-units", "--plain", "--no-legend", "--full", states)
        .lines()
        .map(line -> line.strip().split(" ", 2)[0])
        .toList();
  }

  private String query(Task task, String unit, String... args)
      throws QueryException, InterruptedException {
    long deadlineNanos = System.nanoTime() + RETRY_TIME.toNanos();
    while (true) {
      switch (call(task, List.of(unit), args)) {
        case Result.Exited r when r.code() == 0 -> {
          return r.output();
        }
        case Result.Exited _ when !task.isKilled() && System.nanoTime() - deadlineNanos < 0 ->
            Thread.sleep(RETRY_INTERVAL);
        case Result.Exited r ->
            throw new QueryException("systemctl " + args[0] + " " + r.describe());
        case Result.NotRun r -> throw new QueryException("systemctl cannot be run: " + r.reason());
      }
    }
  }

  /**
   * Returns the error that a failed unit wrote to the systemd journal in its last run, or an empty
   * string if none is found.
   */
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
