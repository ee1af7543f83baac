package dev.handoff.installation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads the requests that tests have sent to a cloud. They are in {@code target/requests} of each
 * module. The workflow's last job puts those of the other jobs into folders below that.
 */
public final class Recordings {

  private Recordings() {}

  /**
   * Returns all recorded lines. There may be none, if only some shards have run.
   *
   * @param cloud {@code aws} or {@code oci}
   */
  public static List<String> of(String cloud) {
    return Stream.concat(otherModules(cloud).stream(), Stream.of("testing/system"))
        .flatMap(module -> lines(module, cloud).stream())
        .toList();
  }

  /** Returns the modules besides this one whose tests call a cloud. */
  static List<String> otherModules(String cloud) {
    return List.of("node-beacon", "functions/" + cloud, "cli/commands");
  }

  /** Returns the lines that one module has recorded. */
  static List<String> lines(String module, String cloud) {
    Path folder = Policies.root().resolve(module).resolve("target/requests");
    List<String> lines = new ArrayList<>();
    try (Stream<Path> files = Files.exists(folder) ? Files.walk(folder) : Stream.empty()) {
      for (Path file : files.filter(each -> each.endsWith(cloud + ".jsonl")).toList()) {
        lines.addAll(Files.readAllLines(file));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return lines;
  }
}
