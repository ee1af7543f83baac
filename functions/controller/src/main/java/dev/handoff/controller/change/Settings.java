package dev.handoff.controller.change;

import dev.handoff.events.text.Durations;
import dev.handoff.events.text.Kebab;
import dev.handoff.events.text.PlainText;
import dev.handoff.events.text.Secrets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a spec, or of one of its named parts such as a group, under their keys in {@code
 * cluster.yaml}. Each value comes with a text that holds no secret, because a preview often ends up
 * in the log of a pipeline.
 */
final class Settings {

  private static final int MAX_TEXT_LENGTH = 200;

  /**
   * Matches a word, a number, a path, or a URL without a login and a query. Anything else has room
   * for a password: an option, a list of assignments, or a user name with a colon after it.
   */
  private static final Pattern PLAIN =
      Pattern.compile("(?!-)(?:[\\w./,+-]|:(?=//|\\d++(?:[/,]|$))|\\[[\\da-f:]++])*+|[\\da-f:./]+");

  /** Matches a run of letters and digits that is long enough for a token. */
  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9]{20}");

  /**
   * The value of one setting.
   *
   * @param content what is compared, which may be a secret
   * @param text what is shown
   * @param inherited whether the value is only that of the enclosing group
   */
  record Value(Object content, String text, boolean inherited) {
    static final Value NONE = new Value(List.of(), "none", false);
  }

  private final Map<String, Value> values = new LinkedHashMap<>();
  private final Map<String, Map<String, Settings>> parts = new LinkedHashMap<>();

  /** Returns the values by key. A key that is not set is missing. */
  Map<String, Value> values() {
    return values;
  }

  /** Returns the parts by name, under the key of their mapping, such as {@code groups}. */
  Map<String, Map<String, Settings>> parts() {
    return parts;
  }

  /** Adds a named part to the mapping with the given key, and returns the part's settings. */
  Settings addPart(String key, String name) {
    Settings part = new Settings();
    parts.computeIfAbsent(key, _ -> new LinkedHashMap<>()).put(name, part);
    return part;
  }

  /** Adds a value that cannot be a secret. Null and an empty list mean that the key is not set. */
  void add(String key, @Nullable Object value) {
    if (value != null) {
      put(key, value, format(value));
    }
  }

  /** Adds an option of a resource, whose default is the value of the resource's group. */
  void addOption(String key, Object value, Object valueOfGroup) {
    values.put(key, new Value(value, format(value), value.equals(valueOfGroup)));
  }

  /**
   * Adds a text that is shown only if neither its key nor its form suggests a secret, or if it is
   * the path of a secret's file.
   */
  void addFreeText(String key, String text) {
    boolean isPlain =
        !Secrets.isSecretName(key) && PLAIN.matcher(text).matches() && !TOKEN.matcher(text).find();
    put(key, text, isPlain || text.startsWith(Secrets.FOLDER) ? format(text) : Secrets.MASK);
  }

  /** Adds each entry of a mapping as a {@linkplain #addFreeText free text}. */
  void addFreeTexts(String key, Map<String, String> entries) {
    entries.forEach((name, text) -> addFreeText(key + "." + name, text));
  }

  /** Adds a value that is never shown. */
  void addHidden(String key, String text) {
    put(key, text, Secrets.MASK);
  }

  /** Adds a command. Only its program is shown, because any argument may be a password. */
  void addCommand(String key, List<String> command) {
    put(
        key,
        command,
        format(command.size() > 1 ? List.of(command.getFirst(), Secrets.MASK) : command));
  }

  private void put(String key, Object content, String text) {
    if (!content.equals(Value.NONE.content())) {
      String shown = PlainText.line(Secrets.mask(text), MAX_TEXT_LENGTH);
      values.put(key, new Value(content, shown, false));
    }
  }

  private static String format(Object value) {
    return switch (value) {
      case Duration duration -> Durations.format(duration);
      case Enum<?> constant -> Kebab.of(constant);
      case List<?> list ->
          list.stream().map(Settings::format).collect(Collectors.joining(", ", "[", "]"));
      case String text when text.isEmpty() -> "\"\"";
      default -> value.toString();
    };
  }
}
