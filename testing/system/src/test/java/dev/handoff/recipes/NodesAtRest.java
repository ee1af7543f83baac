package dev.handoff.recipes;

import static java.util.function.Predicate.not;

import dev.handoff.testbed.Build;
import dev.handoff.testbed.LambdaService;
import dev.handoff.testbed.StoredCluster;
import dev.handoff.testbed.VirtualMachine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Measures what the nodes of a recipe need while nothing happens. The builds run side by side, so
 * other load on the machine meets them alike. {@code benchmarks/at-rest} starts it.
 */
public final class NodesAtRest {

  /** The beacon's JVM compiles code in its first minutes. */
  private static final Duration WARM_UP = Duration.ofMinutes(4);

  private static final Duration WINDOW = Duration.ofMinutes(1);

  /** No item is written twice in this time while nothing happens. */
  private static final Duration BETWEEN_READS = Duration.ofMillis(500);

  /** Prints the CPU time of all services, with conntrackd or HAProxy, and that of the beacon. */
  private static final String MICROSECONDS =
      "cd /sys/fs/cgroup/system.slice; sed -n 's/^usage_usec //p' cpu.stat handoff-beacon.service/cpu.stat";

  private NodesAtRest() {}

  /** Takes the name of a recipe, and checkouts that were built with {@code -Prelease}. */
  public static void main(String[] arguments) throws Exception {
    Recipe recipe = Recipe.valueOf(arguments[0].toUpperCase(Locale.ROOT).replace('-', '_'));
    List<String> checkouts = List.of(arguments).subList(1, arguments.length);
    List<Trial> trials = new ArrayList<>();
    try {
      List<VirtualMachine> nodes = new ArrayList<>();
      List<StoredCluster> stores = new ArrayList<>();
      for (String checkout : checkouts) {
        Trial trial =
            Trial.withHandoff(
                new RecipeFiles(recipe, new Build(Path.of(checkout))), LambdaService.Start.COLD);
        trials.add(trial);
        nodes.addAll(List.of(trial.owner(), trial.bed.peerOf(trial.owner())));
        stores.add(trial.bed.stored(new RecipeFiles(recipe).spec().cluster()));
      }
      Thread.sleep(WARM_UP);
      List<long[]> before = used(nodes);
      long began = System.nanoTime();
      long[] writes = writesInWindow(stores);
      List<long[]> after = used(nodes);
      double onePercent = (System.nanoTime() - began) / 1000.0 / 100;
      System.out.println(
          "| Build | Node | CPU of one core | The beacon's | The cluster's writes |");
      System.out.println("| --- | --- | --- | --- | --- |");
      for (int i = 0; i < nodes.size(); i++) {
        System.out.printf(
            Locale.ROOT,
            "| %s | %s | %.2f %% | %.2f %% | %d a minute |%n",
            checkouts.get(i / 2),
            i % 2 == 0 ? "owner" : "backup",
            (after.get(i)[0] - before.get(i)[0]) / onePercent,
            (after.get(i)[1] - before.get(i)[1]) / onePercent,
            writes[i / 2] / WINDOW.toMinutes());
      }
    } finally {
      for (Trial trial : trials) {
        trial.close();
      }
    }
    System.exit(0);
  }

  /** Returns, for each store, how often an item appears or changes. */
  private static long[] writesInWindow(List<StoredCluster> stores) throws InterruptedException {
    long[] writes = new long[stores.size()];
    var items = stores.stream().map(StoredCluster::items).toList();
    for (long end = System.nanoTime() + WINDOW.toNanos(); System.nanoTime() - end < 0; ) {
      Thread.sleep(BETWEEN_READS);
      var earlier = items;
      items = stores.stream().map(StoredCluster::items).toList();
      for (int i = 0; i < writes.length; i++) {
        writes[i] += items.get(i).stream().filter(not(earlier.get(i)::contains)).count();
      }
    }
    return writes;
  }

  private static List<long[]> used(List<VirtualMachine> nodes) throws Exception {
    List<long[]> used = new ArrayList<>();
    for (VirtualMachine node : nodes) {
      used.add(node.sh(MICROSECONDS).lines().mapToLong(Long::parseLong).toArray());
    }
    return used;
  }
}
