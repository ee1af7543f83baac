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
 * Measures free disk space. A query to a hung file server blocks and cannot be interrupted. Each
 * query therefore runs on its own thread, and a path is not queried again until its previous query
 * has returned.
 */
final class DiskSpace {

  private final Set<String> pendingPaths = ConcurrentHashMap.newKeySet();

  /**
   * Returns the percentage of free space on the path's file system. Killing the task ends the wait
   * with an unknown result.
   */
  Measurement measure(String path, Task task) throws InterruptedException {
    if (!pendingPaths.add(path)) {
      return new Measurement.Unknown(path + " has not answered the previous query yet");
    }
    CompletableFuture<Measurement> answer = new CompletableFuture<>();
    task.onKill(() -> answer.complete(new Measurement.Unknown("no answer from " + path)));
    Background.run(() -> {
      Measurement found = queryFreeSpace(new File(path));
      pendingPaths.remove(path);
      answer.complete(found);
    });
    try {
      return answer.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("the future never completes exceptionally", e);
    }
  }

  private static Measurement queryFreeSpace(File path) {
    long totalBytes = path.getTotalSpace();
    if (totalBytes <= 0) {
      return new Measurement.Unknown(
          path.exists() ? path + " is on no file system that has a size" : "there is no " + path);
    }
    return percentFree(totalBytes, path.getFreeSpace(), path.getUsableSpace());
  }

  /**
   * Returns the percentage of free space. As in {@code df}, space reserved for root is neither free
   * nor used.
   *
   * @param totalBytes the size of the file system
   * @param freeBytes the free space that root may use
   * @param usableBytes the free space that other users may use
   */
  static Measurement.Level percentFree(long totalBytes, long freeBytes, long usableBytes) {
    long unreservedBytes = totalBytes - freeBytes + usableBytes;
    return new Measurement.Level(
        unreservedBytes <= 0 ? 0 : Math.clamp(100.0 * usableBytes / unreservedBytes, 0, 100));
  }
}
