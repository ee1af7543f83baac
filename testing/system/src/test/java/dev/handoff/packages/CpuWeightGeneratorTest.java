package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.packages.format.BuildSteps;
import dev.handoff.packages.format.Gzip;
import dev.handoff.testing.LinuxOnly;
import dev.handoff.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the package's systemd generator with the kernel's configuration in a folder of the test. */
@LinuxOnly
class CpuWeightGeneratorTest {

  private static final Path GENERATOR =
      Path.of("../../infra/release/src/main/beacon/package/handoff-beacon-generator");
  private static final String KERNEL = System.getProperty("os.version");
  private static final String HARMLESS = "# CONFIG_RT_GROUP_SCHED is not set\n";

  @TempDir Path root;

  @ParameterizedTest
  @ValueSource(strings = {"boot/config-@", "lib/modules/@/config", "lib/modules/@/build/.config"})
  void setsTheWeightOnAKernelWithoutRealTimeGroups(String file) throws IOException {
    BuildSteps.write(HARMLESS, root.resolve(file.replace("@", KERNEL)));

    assertTrue(setsTheWeight());
  }

  @Test
  void readsTheCompressedConfigurationOfTheRunningKernel() throws IOException {
    Gzip.write(HARMLESS, root.resolve("proc/config.gz"));

    assertTrue(setsTheWeight());
  }

  @Test
  void setsNoWeightWhereItWouldCostOtherServicesTheirRealTimePriority() throws IOException {
    BuildSteps.write(
        "CONFIG_RT_GROUP_SCHED=y\n# CONFIG_RT_GROUP_SCHED_DEFAULT_DISABLED is not set\n",
        root.resolve("boot/config-" + KERNEL));

    assertFalse(setsTheWeight());
  }

  @Test
  void setsNoWeightIfOnlyAnotherKernelIsKnown() throws IOException {
    BuildSteps.write(HARMLESS, root.resolve("boot/config-1.0"));

    assertFalse(setsTheWeight());
  }

  private boolean setsTheWeight() throws IOException {
    String script =
        Files.readString(GENERATOR).replaceAll("/(proc|boot|lib/modules)/", root + "$0");
    Program.of("sh", "-c", script, "generator", root.toString()).run().orFail();
    return Files.isSymbolicLink(root.resolve("handoff-beacon.service.d/50-CPUWeight.conf"));
  }
}
