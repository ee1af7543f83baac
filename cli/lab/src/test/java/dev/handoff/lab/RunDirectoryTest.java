package dev.handoff.lab;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunDirectoryTest {

  /** No system gives out process ids as high as this. */
  private static final String UNUSED_PID = "999999999999";

  @TempDir private Path parent = Path.of("");

  @Test
  void closeDeletesAllContents() throws IOException {
    RunDirectory directory = RunDirectory.create(parent);
    Path node = Files.createDirectories(directory.nodeDirectory("node-a"));
    Files.writeString(node.resolve("beacon.log"), "hello");

    directory.close();

    assertFalse(Files.exists(node.getParent()));
  }

  @Test
  void removesLeftoversOfAKilledLab() throws IOException {
    Path left = Files.createDirectories(parent.resolve("handoff-lab-" + UNUSED_PID + "-x/node-a"));

    RunDirectory.create(parent).close();

    assertFalse(Files.exists(left.getParent()));
  }

  @Test
  void leavesOtherLabsAndOtherFilesAlone() throws IOException {
    Path foreign = Files.createDirectories(parent.resolve("handoff-lab-notes"));
    try (RunDirectory other = RunDirectory.create(parent)) {
      Path node = Files.createDirectories(other.nodeDirectory("node-a"));

      RunDirectory.create(parent).close();

      assertTrue(Files.exists(node));
      assertTrue(Files.exists(foreign));
    }
  }
}
