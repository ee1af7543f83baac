package dev.handoff.console.replay;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.handoff.cli.InvalidInputException;
import dev.handoff.config.Problems;
import dev.handoff.config.Suggestion;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.status.JournalFilter;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A journal exported by {@code handoff history --json}, one entry per line.
 *
 * @param file the path shown in messages
 * @param cluster null for older exports, which omit it
 */
public record JournalFile(Path file, @Nullable String cluster, List<Line> lines) {

  /** Exceeds any real journal and still fits in memory. */
  private static final int MAX_LINES = 100_000;

  private static final String EXPORT_HINT =
      "; export a journal with 'handoff history --json --limit 1000'";

  /**
   * One entry.
   *
   * @param number the line number, starting at 1
   */
  public record Line(int number, JournalEntry entry) {}

  public JournalFile {
    lines = List.copyOf(lines);
  }

  public List<JournalEntry> entries() {
    return lines.stream().map(Line::entry).toList();
  }

  /**
   * Reads a file.
   *
   * @throws InvalidInputException if it is unreadable, has an invalid line, mixes clusters, or
   *     records no cluster activity
   */
  public static JournalFile read(Path file) throws InvalidInputException {
    Reading reading = new Reading(file);
    try (BufferedReader in = Files.newBufferedReader(file)) {
      int number = 0;
      for (String text = in.readLine(); text != null; text = in.readLine()) {
        number++;
        if (!text.isBlank()) {
          reading.addLine(number, text);
        }
      }
    } catch (NoSuchFileException e) {
      throw new InvalidInputException(file + ": there is no such file");
    } catch (CharacterCodingException e) {
      throw new InvalidInputException(file + ": this is not UTF-8 text" + EXPORT_HINT);
    } catch (IOException e) {
      throw new InvalidInputException(file + ": it cannot be read: " + e);
    }
    return reading.end();
  }

  /** A file that is being read. */
  private static final class Reading {
    private final Path file;
    private final List<Line> lines = new ArrayList<>();
    private @Nullable String cluster;

    Reading(Path file) {
      this.file = file;
    }

    void addLine(int number, String text) throws InvalidInputException {
      if (lines.size() >= MAX_LINES) {
        throw invalid(number, "more than " + MAX_LINES + " entries");
      }
      JsonObject object = object(number, text);
      String of = text(object, "cluster");
      if (of != null && cluster != null && !of.equals(cluster)) {
        throw invalid(number, "an entry of cluster %s among those of %s".formatted(of, cluster));
      }
      cluster = of == null ? cluster : of;
      lines.add(new Line(number, entry(number, object, of == null ? "" : of)));
    }

    JournalFile end() throws InvalidInputException {
      if (lines.isEmpty()) {
        throw new InvalidInputException(file + ": it has no entries" + EXPORT_HINT);
      }
      if (lines.stream()
          .allMatch(line -> line.entry().details() instanceof ClusterEvent.ClusterDestroyed)) {
        throw new InvalidInputException(
            file + ": it records only the cluster's deletion" + EXPORT_HINT);
      }
      return new JournalFile(file, cluster, lines);
    }

    private JsonObject object(int number, String text) throws InvalidInputException {
      if (text.length() > Json.MAX_CHARS) {
        throw invalid(number, "a line of " + text.length() + " characters");
      }
      try {
        if (JsonParser.parseString(text) instanceof JsonObject object) {
          return object;
        }
      } catch (JsonParseException | StackOverflowError e) {
        // Reported below, without the library's message.
      }
      throw invalid(number, "not a JSON object" + EXPORT_HINT);
    }

    private JournalEntry entry(int number, JsonObject object, String of)
        throws InvalidInputException {
      Instant at = timestamp(number, object);
      JsonElement counted = object.get("number");
      String kind = text(object, "event");
      if (kind == null || !(counted instanceof JsonPrimitive count) || !count.isNumber()) {
        throw invalid(number, "\"event\" or \"number\" is missing" + EXPORT_HINT);
      }
      if (!JournalFilter.allKinds().contains(kind)) {
        throw invalid(
            number,
            "a journal has no event %s: %s"
                .formatted(
                    Problems.quoted(kind), Suggestion.instead(kind, JournalFilter.allKinds())));
      }
      object.addProperty("type", kind);
      try {
        return new JournalEntry(
            of, count.getAsLong(), at, Json.read(object.toString(), ClusterEvent.class));
      } catch (MalformedMessageException | NumberFormatException e) {
        throw invalid(number, "not a journal entry: " + e.getMessage());
      }
    }

    private Instant timestamp(int number, JsonObject object) throws InvalidInputException {
      String at = text(object, "at");
      if (at == null) {
        throw invalid(number, "\"at\" is missing" + EXPORT_HINT);
      }
      try {
        return Instant.parse(at);
      } catch (DateTimeParseException e) {
        throw invalid(
            number,
            "\"at\" is " + Problems.quoted(at) + ", not a timestamp such as 2026-01-31T12:00:00Z");
      }
    }

    private static @Nullable String text(JsonObject object, String member) {
      return object.get(member) instanceof JsonPrimitive value && value.isString()
          ? value.getAsString()
          : null;
    }

    private InvalidInputException invalid(int number, String what) {
      return new InvalidInputException(file + ":" + number + ": " + what);
    }
  }
}
