package dev.handoff.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Holds node state and logs for one lab run, and is deleted on close. The next run removes the
 * leftovers of a killed lab.
 */
public final class RunDirectory implements AutoCloseable {

  private static final String PREFIX = "handoff-lab-";
  private static final Pattern NAME = Pattern.compile(PREFIX + "([0-9]{1,18})-.*");

  private final Path root;

  private RunDirectory(Path root) {
    this.root = root;
  }

  /** Creates a run directory in the system's temporary directory. */
  static RunDirectory create() throws IOException {
    return create(Path.of(System.getProperty("java.io.tmpdir")));
  }

  static RunDirectory create(Path parent) throws IOException {
    deleteStaleRunDirectories(parent);
    String prefix = PREFIX + ProcessHandle.current().pid() + "-";
    return new RunDirectory(Files.createTempDirectory(parent, prefix));
  }

  private static void deleteStaleRunDirectories(Path parent) throws IOException {
    List<Path> candidates = new ArrayList<>();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(parent, PREFIX + "*")) {
      all.forEach(candidates::add);
    }
    for (Path path : candidates) {
      Matcher name = NAME.matcher(path.getFileName().toString());
      boolean ownerIsGone =
          name.matches() && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty();
      if (ownerIsGone && Files.isWritable(path)) {
        new RunDirectory(path).close();
      }
    }
  }

  Path nodeDirectory(String name) {
    return root.resolve(name);
  }

  /** Returns the file that holds a service's injected HTTP status. */
  public Path faultFile(String node, String service) {
    return root.resolve(node).resolve("faults").resolve(service);
  }

  @Override
  public void close() {
    try (Stream<Path> all = Files.walk(root)) {
      for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(root + " could not be removed", e);
    }
  }
}
