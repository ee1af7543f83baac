package dev.handoff.tools.simulate;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.handoff.placement.Placement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * {@code handoff simulate --cib}: places the resources of CIBs as the controller would, one line
 * for each file.
 */
public final class Simulate {

  private final Instant now;
  private final boolean json;
  private boolean invalid;

  /**
   * Creates a run of the command.
   *
   * @param now the time to use if a CIB has none
   * @param json whether the lines are JSON objects
   */
  public Simulate(Instant now, boolean json) {
    this.now = now;
    this.json = json;
  }

  /** Returns one line per file. A folder expands to all its {@code .xml} files, sorted by name. */
  public List<String> lines(List<Path> paths) {
    List<String> lines = new ArrayList<>();
    for (Path path : paths) {
      if (Files.isDirectory(path)) {
        for (Path file : xmlFiles(path, lines)) {
          lines.add(line(file));
        }
      } else {
        lines.add(line(path));
      }
    }
    return lines;
  }

  /** Returns 2 if a file was invalid, otherwise 0. An unsupported CIB is not an error. */
  public int exitCode() {
    return invalid ? 2 : 0;
  }

  private List<Path> xmlFiles(Path folder, List<String> lines) {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.toString().endsWith(".xml")).sorted().toList();
    } catch (IOException e) {
      invalid = true;
      lines.add(formatLine(folder, "invalid", new JsonPrimitive("cannot be listed: " + e)));
      return List.of();
    }
  }

  private String line(Path file) {
    return switch (CibReader.read(file, now)) {
      case Reading.Understood r ->
          Placement.findComplexityProblem(r.problem())
              .map(why -> formatLine(file, "unsupported", new JsonPrimitive(why)))
              .orElseGet(() -> formatLine(file, r));
      case Reading.Unsupported u -> formatLine(file, "unsupported", new JsonPrimitive(u.why()));
      case Reading.Invalid i -> {
        invalid = true;
        yield formatLine(file, "invalid", new JsonPrimitive(i.why()));
      }
    };
  }

  private String formatLine(Path file, Reading.Understood cib) {
    List<String> unknown = cib.unknownProperties();
    if (json) {
      JsonObject placement = new JsonObject();
      cib.place().forEach(member -> placement.addProperty(member.member(), member.node()));
      JsonObject line = object(file, "placement", placement);
      if (!unknown.isEmpty()) {
        JsonArray names = new JsonArray();
        unknown.forEach(names::add);
        line.add("unknownProperties", names);
      }
      return line.toString();
    }
    StringJoiner summary = new StringJoiner(", ").setEmptyValue("no resources");
    cib.place()
        .forEach(
            m -> summary.add(m.member() + (m.node() == null ? " stopped" : " on " + m.node())));
    return file
        + ": "
        + summary
        + (unknown.isEmpty() ? "" : "; unknown properties, ignored: " + String.join(", ", unknown));
  }

  private String formatLine(Path file, String kind, JsonElement value) {
    if (!json) {
      return "%s: %s: %s".formatted(file, kind, value.getAsString());
    }
    return object(file, kind, value).toString();
  }

  private static JsonObject object(Path file, String kind, JsonElement value) {
    JsonObject object = new JsonObject();
    object.addProperty("file", file.toString());
    object.add(kind, value);
    return object;
  }
}
