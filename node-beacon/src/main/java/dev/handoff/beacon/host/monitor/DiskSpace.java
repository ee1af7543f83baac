package dev.handoff.beacon.host.monitor;

import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.Measurement;
import dev.handoff.beacon.threads.Background;
import java.io.File;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;

/**
 * Measures free disk space. A hung file server blocks its caller and cannot be interrupted. So each
 * query gets its own thread, and a path is not queried again before it has answered.
 */
final class DiskSpace {

  private final Set<String> unanswered = ConcurrentHashMap.newKeySet();

  /** Measures a path. The wait can be interrupted. */
  Measurement measure(String path, Task task) throws InterruptedException {
    if (!unanswered.add(path)) {
      return new Measurement.Unknown(path + " has not answered the previous query yet");
    }
    CompletableFuture<Measurement> answer = new CompletableFuture<>();
    task.onKill(() -> answer.complete(new Measurement.Unknown("no answer from " + path)));
    Background.run(() -> {
      Measurement found = query(new File(path));
      unanswered.remove(path);
      answer.complete(found);
    });
    try {
      return answer.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("the future never completes exceptionally", e);
    }
  }

  private static Measurement query(File path) {
    long all = path.getTotalSpace();
    if (all <= 0) {
      return new Measurement.Unknown(
          path.exists() ? path + " is on no file system that has a size" : "there is no " + path);
    }
    return level(all, path.getFreeSpace(), path.getUsableSpace());
  }

  /**
   * Computes the level like {@code df}: space reserved for root is neither free nor used.
   *
   * @param all bytes of the file system
   * @param free bytes that root may fill
   * @param usable bytes that others may fill
   */
  static Measurement.Level level(long all, long free, long usable) {
    long forAll = all - free + usable;
    return new Measurement.Level(forAll <= 0 ? 0 : Math.clamp(100.0 * usable / forAll, 0, 100));
  }
}
