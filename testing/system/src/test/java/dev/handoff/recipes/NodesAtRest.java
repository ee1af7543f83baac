package dev.handoff.recipes;

import dev.handoff.testbed.Build;
import dev.handoff.testbed.LambdaService;
import dev.handoff.testbed.VirtualMachine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Measures what the nodes of the NAT recipe need while nothing happens. The builds run side by
 * side, so other load on the machine meets them alike. {@code nat-takeover --at-rest} starts it.
 */
public final class NodesAtRest {

  /** The beacon's JVM compiles code in its first minutes. */
  private static final Duration WARM_UP = Duration.ofMinutes(4);

  private static final Duration WINDOW = Duration.ofMinutes(1);

  /** The beacon, its checks, conntrackd and the NAT's own programs are all in this slice. */
  private static final String MICROSECONDS =
      "sed -n 's/^usage_usec //p' /sys/fs/cgroup/system.slice/cpu.stat";

  private NodesAtRest() {}

  /** Takes checkouts that were built with {@code -Prelease}. */
  public static void main(String[] checkouts) throws Exception {
    List<Trial> trials = new ArrayList<>();
    try {
      List<VirtualMachine> nodes = new ArrayList<>();
      for (String checkout : checkouts) {
        Trial trial =
            Trial.withHandoff(Recipe.NAT, new Build(Path.of(checkout)), LambdaService.Start.COLD);
        trials.add(trial);
        nodes.addAll(List.of(trial.owner(), trial.bed.peerOf(trial.owner())));
      }
      Thread.sleep(WARM_UP);
      List<Long> before = used(nodes);
      Thread.sleep(WINDOW);
      List<Long> after = used(nodes);
      System.out.println("| Build | Node | CPU of one core |\n| --- | --- | --- |");
      for (int i = 0; i < nodes.size(); i++) {
        double percent = (after.get(i) - before.get(i)) / 10.0 / WINDOW.toMillis();
        System.out.printf(
            Locale.ROOT,
            "| %s | %s | %.2f %% |%n",
            checkouts[i / 2],
            i % 2 == 0 ? "owner" : "backup",
            percent);
      }
    } finally {
      for (Trial trial : trials) {
        trial.close();
      }
    }
    System.exit(0);
  }

  private static List<Long> used(List<VirtualMachine> nodes) throws Exception {
    List<Long> used = new ArrayList<>();
    for (VirtualMachine node : nodes) {
      used.add(Long.parseLong(node.sh(MICROSECONDS)));
    }
    return used;
  }
}
