package dev.handoff.events.requests;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;

/**
 * A file of JSON lines below the module's {@code target/requests}, one for each distinct request.
 * Lines are only added, so that a run of a few tests keeps what others have recorded; {@code mvnw
 * clean} removes what no test sends any more.
 */
final class RequestLog {

  private final Path file;
  private final Set<String> lines = new HashSet<>();

  /**
   * Opens a module's file.
   *
   * @param cloud names the file
   */
  RequestLog(String cloud) {
    // Surefire names the module's folder, whatever folder Maven was started in.
    Path module = Path.of(System.getProperty("basedir", ""));
    file = module.resolve("target/requests").resolve(cloud + ".jsonl");
    try {
      Files.createDirectories(file.getParent());
      if (Files.exists(file)) {
        lines.addAll(Files.readAllLines(file));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the recorded requests cannot be read", e);
    }
  }

  /** Adds a request, unless the file has it. */
  synchronized void add(JsonObject request) {
    String line = request.toString();
    if (lines.add(line)) {
      try {
        Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      } catch (IOException e) {
        throw new UncheckedIOException("a request cannot be recorded", e);
      }
    }
  }
}
