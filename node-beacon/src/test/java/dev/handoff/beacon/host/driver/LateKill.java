package dev.handoff.beacon.host.driver;

import static org.awaitility.Awaitility.await;

import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.TaskResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/**
 * Kills a stop whose script exits with 0 before the signal reaches it. Debian's pg_ctlcluster 248
 * does that if its pg_ctl is killed first, although PostgreSQL still runs; see {@code
 * internals/findings/pg-ctlcluster-stop-succeeds-when-pg-ctl-is-killed.sh}.
 */
public record LateKill(Path folder) {

  public String stopScript() {
    return "cd %s; touch begun; until [ -e killed ]; do sleep 0.02; done; exit 0".formatted(folder);
  }

  /** Runs a stop that uses {@link #stopScript}, kills it, and returns its result. */
  public TaskResult run(Task.Work<TaskResult> stop) throws InterruptedException {
    Task task = new Task(1);
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    // This handler comes first, so it holds back the one that sends the signal.
    task.onKill(() -> {
      if (folder.resolve("killed").toFile().mkdir()) {
        ended.join();
      }
    });
    Task.runInBackground(() -> {
      await().until(() -> Files.exists(folder.resolve("begun")));
      task.kill();
    });
    try {
      return stop.run(task);
    } finally {
      ended.complete(true);
    }
  }
}
