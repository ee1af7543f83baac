package dev.handoff.oci;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.installation.Policies;
import dev.handoff.oci.local.LocalInstallation;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.oci.Fault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Counts the threads of the function, which runs with the image's options. Fn allows 50 by default.
 */
@Requires(Tool.LINUX)
class FunctionThreadsIT {

  private final AtomicInteger peak = new AtomicInteger();

  @TempDir private Path folder = Path.of("");

  @Test
  void staysUnderFortyThreadsThroughManyCallsAndAFailoverOfSixGroupsInASlowCloud()
      throws Exception {
    try (var site = new LocalInstallation("web", List.of("node1", "node2"), launcher(), folder);
        var sampler = Executors.newSingleThreadScheduledExecutor()) {
      Future<?> sampling =
          sampler.scheduleWithFixedDelay(this::sample, 0, 50, TimeUnit.MILLISECONDS);
      List<String> addresses = applySixGroups(site);
      // No beacon calls yet, so one container gets all of these.
      for (int call = 0; call < 200; call++) {
        site.tick();
      }
      site.powerOn("node1");
      awaitAllAt("node1", site, addresses);
      site.powerOn("node2");
      site.awaitBeats("node2", 3);

      site.oci
          .faults()
          .always(
              call -> call.caller().contains("..function"),
              new Fault.Delay(Duration.ofMillis(700)));
      site.process("node1").losePower();
      awaitAllAt("node2", site, addresses);

      assertFalse(sampling.isDone(), "the sampling has failed");
    }
    IO.println("most threads in one container: " + peak);
    assertTrue(peak.get() > 0 && peak.get() < 40, peak + " threads");
  }

  /** Returns a program that notes its process ID, and starts the function as on a large host. */
  private Path launcher() throws IOException {
    Path script =
        Files.writeString(
            folder.resolve("start"),
            """
            #!/bin/sh
            echo $$ >>'%s'
            exec '%s/bin/java' -XX:ActiveProcessorCount=64 '@%s' -cp '%s/*' dev.handoff.oci.FnMain
            """
                .formatted(
                    Files.createFile(folder.resolve("pids")),
                    System.getProperty("java.home"),
                    Policies.root().resolve("infra/oci-image/java.options"),
                    System.getProperty("handoff.image")));
    assertTrue(script.toFile().setExecutable(true));
    return script;
  }

  /** Adds five groups to the installation's own, and returns the OCIDs of their addresses. */
  private static List<String> applySixGroups(LocalInstallation site) {
    List<String> addresses = new ArrayList<>();
    StringBuilder groups = new StringBuilder("groups:\n");
    for (int i = 1; i <= 5; i++) {
      String address = "10.0.0." + (200 + i);
      addresses.add(site.reserve(address));
      groups.append(
          "  g%d: {resource-stickiness: 100, resources: {ip%d: {type: private-ip, address: %s}}}\n"
              .formatted(i, i, address));
    }
    String spec = site.spec(100).replace("groups:\n", groups);
    site.await("the spec is applied", () -> site.apply(spec).contains("\"done\""));
    return addresses;
  }

  private static void awaitAllAt(String node, LocalInstallation site, List<String> addresses) {
    site.awaitAt(node, "no other node runs");
    site.await(
        "all addresses at " + node,
        () -> addresses.stream().map(site.vcn::vnicOf).allMatch(site.vnic(node)::equals));
  }

  private void sample() {
    try {
      for (String pid : Files.readAllLines(folder.resolve("pids"))) {
        try (Stream<Path> threads = Files.list(Path.of("/proc", pid, "task"))) {
          peak.accumulateAndGet((int) threads.count(), Math::max);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
