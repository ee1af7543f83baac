package dev.handoff.console.installation;

import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.status.ClusterView;
import dev.handoff.status.client.ClusterClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;

/** Reads many clusters with limited concurrency, using two calls each. */
final class Overview {

  /** Higher concurrency would only be throttled. */
  private static final int MAX_CONCURRENCY = 16;

  private Overview() {}

  /** Returns the clusters that still exist, in name order. */
  static List<ClusterView> of(List<String> clusters, Installation installation)
      throws ClusterClientException {
    Semaphore permits = new Semaphore(MAX_CONCURRENCY);
    List<Future<Optional<ClusterView>>> futures = new ArrayList<>();
    try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
      for (String cluster : clusters) {
        Callable<Optional<ClusterView>> fetch =
            () -> {
              permits.acquire();
              try {
                return fetch(cluster, installation);
              } finally {
                permits.release();
              }
            };
        futures.add(executor.submit(fetch));
      }
    }
    List<ClusterView> views = new ArrayList<>();
    for (Future<Optional<ClusterView>> fetch : futures) {
      views.addAll(await(fetch).stream().toList());
    }
    return views;
  }

  private static Optional<ClusterView> await(Future<Optional<ClusterView>> fetch)
      throws ClusterClientException {
    try {
      return fetch.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof ClusterClientException failure) {
        throw failure;
      }
      throw new IllegalStateException("cannot read a cluster", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClusterClientException("interrupted while reading the clusters", false);
    }
  }

  private static Optional<ClusterView> fetch(String cluster, Installation installation)
      throws ClusterClientException {
    return switch (installation.store().read(cluster)) {
      case Reading.Absent _ -> Optional.empty();
      case Reading.Unreadable unreadable ->
          throw new ClusterClientException(cluster + ": " + unreadable.detail(), false);
      case Reading.Found found -> Optional.of(view(found.record(), installation));
    };
  }

  private static ClusterView view(ClusterRecord record, Installation installation) {
    return ClusterView.of(
        record,
        installation.channel().read(record.spec()),
        List.of(),
        Map.of(),
        installation.time().now());
  }
}
