package dev.handoff.tools.acceptance.terraform;

import static dev.handoff.dispatch.EventJson.text;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses Terraform's {@code -json} output.
 *
 * @see <a href="https://developer.hashicorp.com/terraform/internals/machine-readable-ui">the
 *     format</a>
 */
final class TerraformLog {

  /** A summary, an empty line, and the first paragraph of the details. */
  private static final Pattern PLAIN_ERROR =
      Pattern.compile("^Error: .+(?:\\R\\R(?:.++\\R?)++)?", Pattern.MULTILINE);

  private final Path file;

  TerraformLog(Path file) {
    this.file = file;
  }

  /**
   * Returns resources whose creation started but has no logged end. Terraform was killed, so they
   * may exist outside its state.
   *
   * @param finishedToo include created resources, because the latest state was lost
   */
  Set<String> unfinished(boolean finishedToo) {
    Set<String> begun = new LinkedHashSet<>();
    events(0)
        .filter(event -> event.get("hook") instanceof JsonObject)
        .forEach(event -> {
          JsonObject hook = event.getAsJsonObject("hook");
          String address = text(hook.getAsJsonObject("resource"), "addr");
          switch (text(event, "type")) {
            case "apply_start" -> {
              if (text(hook, "action").equals("create")) {
                begun.add(address);
              } else {
                begun.remove(address);
              }
            }
            case "apply_complete", "apply_errored" -> {
              if (!finishedToo) {
                begun.remove(address);
              }
            }
            default -> {
              // Progress and refresh events do not mark an end.
            }
          }
        });
    return begun;
  }

  /** Describes the progress. */
  String progress() {
    List<String> types = events(0).map(event -> text(event, "type")).toList();
    int begun = types.lastIndexOf("version");
    long done =
        types.subList(Math.max(begun, 0), types.size()).stream()
            .filter("apply_complete"::equals)
            .count();
    return done == 0 ? "getting ready" : done + " steps done";
  }

  /**
   * Returns the error messages. {@code init} writes them as plain text.
   *
   * @param from the start offset in bytes
   */
  String errors(long from) {
    Set<String> messages = new LinkedHashSet<>();
    events(from)
        .filter(event -> text(event, "@level").equals("error"))
        .forEach(event -> messages.add((text(event, "@message") + " " + detail(event)).strip()));
    PLAIN_ERROR
        .matcher(read(from))
        .results()
        .forEach(error -> messages.add(error.group().strip().replaceAll("\\s+", " ")));
    return messages.isEmpty() ? "it gave no reason" : String.join("; ", messages);
  }

  /** Returns the first paragraph of an error's details, possibly empty. */
  private static String detail(JsonObject event) {
    String detail =
        event.get("diagnostic") instanceof JsonObject diagnostic ? text(diagnostic, "detail") : "";
    return detail.split("\n\n", 2)[0].replace('\n', ' ');
  }

  /** Returns the JSON lines. Skips plain text and a truncated last line. */
  private Stream<JsonObject> events(long from) {
    return read(from).lines().flatMap(TerraformLog::event);
  }

  private String read(long from) {
    if (!Files.exists(file)) {
      return "";
    }
    try {
      byte[] all = Files.readAllBytes(file);
      int begin = (int) Math.min(from, all.length);
      return new String(Arrays.copyOfRange(all, begin, all.length), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(file + " cannot be read", e);
    }
  }

  private static Stream<JsonObject> event(String line) {
    if (!line.startsWith("{")) {
      return Stream.empty();
    }
    try {
      return JsonParser.parseString(line) instanceof JsonObject object
          ? Stream.of(object)
          : Stream.empty();
    } catch (JsonParseException e) {
      return Stream.empty();
    }
  }
}
