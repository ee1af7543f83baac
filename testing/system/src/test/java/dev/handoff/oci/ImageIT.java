package dev.handoff.oci;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.oci.local.LocalInstallation;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.oci.LocalImage;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds the function's image from its Dockerfile with buildah, and fails over with it within Fn's
 * default limits on threads and files.
 */
@Requires({Tool.BUILDAH, Tool.ROOT, Tool.GCC})
class ImageIT {

  @TempDir Path build;
  @TempDir Path directory;

  @Test
  void theEntryPointOfTheBuiltImageMovesAnAddress() throws Exception {
    Path start = LocalImage.build(build, Path.of("../.."));
    LocalInstallation site =
        new LocalInstallation("vip-failover-test", List.of("node1", "node2"), start, directory);
    try {
      String answer = site.apply(0);
      assertTrue(answer.contains("\"done\""), answer);
      site.powerOn("node1");
      site.awaitAt("node1", "the first start");
      site.powerOn("node2");
      site.awaitBeats("node2", 1);

      site.process("node1").losePower();

      site.awaitAt("node2", "node1 lost its power");
      String logs = site.logs();
      assertFalse(
          logs.matches("(?s).*(Failed to start thread|native thread|Too many open files).*"), logs);
    } finally {
      site.close();
    }
  }
}
