package dev.handoff.packages;

import dev.handoff.beacon.Plans;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Role;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.testbed.Built;
import dev.handoff.testing.OutsideInput;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Compares the CPU time of a backup with three stopped units between this build and the package
 * that {@code -Dhandoff.baseline=FILE.deb} names. It counts the beacon, the programs that it runs,
 * and systemd, which answers them.
 */
@OutsideInput
class BackupAtRestBenchmarkTest extends SingleNodeCase {

  private static final int ROUNDS = 3;
  private static final Duration WARM_UP = Duration.ofSeconds(20);
  private static final Duration WINDOW = Duration.ofSeconds(60);

  @Test
  void printsTheCpuTimeOfBothBuilds() throws Exception {
    Path baseline =
        Path.of(
            Objects.requireNonNull(System.getProperty("handoff.baseline"), "set handoff.baseline"));
    install("");
    for (String name : List.of("a", "b", "c")) {
      node.write(
          "/etc/systemd/system/" + name + ".service", "[Service]\nExecStart=sleep infinity\n");
    }
    var group = Plans.group("front", 3, unit("a"), unit("b"), unit("c"));
    cloud.plan(Plans.of("1", BeatSpec.DEFAULT, SelfFencing.IGNORE, List.of(group)));

    List<Double> ratios = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      long before = measureMillis(baseline);
      long now = measureMillis(Built.only("deb"));
      ratios.add((double) now / before);
      System.out.printf(
          "CPU time in %d s: baseline %d ms, this build %d ms%n", WINDOW.toSeconds(), before, now);
    }
    System.out.printf("median ratio: %.2f%n", ratios.stream().sorted().toList().get(ROUNDS / 2));
  }

  private long measureMillis(Path deb) throws Exception {
    node.sh("systemctl stop handoff-beacon");
    node.install(deb);
    join(Role.BACKUP);
    await(Progress.BACKUP);
    Thread.sleep(WARM_UP);
    long startMillis = readCpuMillis();
    Thread.sleep(WINDOW);
    return readCpuMillis() - startMillis;
  }

  private long readCpuMillis() throws Exception {
    return Long.parseLong(
        node.sh(
            """
            cd /sys/fs/cgroup
            awk '/^usage_usec/ { sum += $2 } END { printf "%d", sum / 1000 }' \\
              init.scope/cpu.stat system.slice/handoff-beacon.service/cpu.stat
            """));
  }
}
