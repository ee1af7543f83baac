package dev.handoff.importer.pcs;

import dev.handoff.importer.model.ConfigurationBuilder;
import dev.handoff.importer.model.IgnoredSetting.Effect;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Settings.Setting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses the {@code name=value} pairs in pcs output, and annotations in parentheses such as {@code
 * (score:50)}.
 */
final class PcsPairs {

  private static final Pattern ANNOTATION =
      Pattern.compile("\\(([a-zA-Z][a-zA-Z0-9-]*)[:=] ?([^()]*)\\)");

  private static final Pattern SCORE =
      Pattern.compile("[^ =]+ score=([+-]?(?:[0-9]{1,9}|INFINITY))");

  /**
   * A line of pcs output, split into its plain text and its annotations in parentheses, such as
   * {@code (score:50) (id:x)}.
   */
  record AnnotatedText(String text, Settings annotations) {}

  private PcsPairs() {}

  static AnnotatedText extractAnnotations(String text, int line) {
    Map<String, Setting> annotations = new LinkedHashMap<>();
    Matcher matcher = ANNOTATION.matcher(text);
    StringBuilder rest = new StringBuilder();
    while (matcher.find()) {
      annotations.putIfAbsent(matcher.group(1), new Setting(matcher.group(2).strip(), line));
      matcher.appendReplacement(rest, "");
    }
    matcher.appendTail(rest);
    return new AnnotatedText(rest.toString().strip(), new Settings(annotations));
  }

  /** Splits a text at unquoted whitespace. */
  static List<String> splitIntoWords(String text, PcsLine line)
      throws MalformedConfigurationException {
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    char quote = 0;
    boolean sawQuote = false;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean escaped = quote == '"' && c == '\\' && i + 1 < text.length();
      if (escaped) {
        word.append(text.charAt(++i));
      } else if (quote != 0 ? c == quote : isOpeningQuote(text, i)) {
        quote = quote == 0 ? c : 0;
        sawQuote = true;
      } else if (quote == 0 && Character.isWhitespace(c)) {
        if (sawQuote || !word.isEmpty()) {
          words.add(word.toString());
        }
        word.setLength(0);
        sawQuote = false;
      } else {
        word.append(c);
      }
    }
    if (quote != 0) {
      throw new MalformedConfigurationException(line.line(), line.indent() + 1, "unclosed quote");
    }
    if (sawQuote || !word.isEmpty()) {
      words.add(word.toString());
    }
    return words;
  }

  /**
   * Returns whether the character at this index is a quote that starts a word or value. A quote in
   * the middle of a value is a literal character.
   */
  private static boolean isOpeningQuote(String text, int index) {
    char c = text.charAt(index);
    if (c != '"' && c != '\'') {
      return false;
    }
    char before = index == 0 ? ' ' : text.charAt(index - 1);
    return before == '=' || Character.isWhitespace(before);
  }

  /**
   * Adds the {@code name=value} pairs of a text to the map. A word without {@code =} is appended to
   * the previous value, because older pcs versions do not quote values that contain spaces.
   */
  static void parsePairsInto(String text, PcsLine line, Map<String, Setting> result)
      throws MalformedConfigurationException {
    String previousName = "";
    for (String word : splitIntoWords(stripTrailingId(text), line)) {
      int equals = word.indexOf('=');
      Setting previousSetting = result.get(previousName);
      if (equals > 0) {
        previousName = word.substring(0, equals);
        result.putIfAbsent(previousName, new Setting(word.substring(equals + 1), line.line()));
      } else if (previousSetting != null) {
        result.put(
            previousName,
            new Setting(previousSetting.value() + " " + word, previousSetting.line()));
      } else {
        throw line.syntaxError("name=value");
      }
    }
  }

  /**
   * Returns the name/value pairs of an attribute set. The pairs are either on the heading line, as
   * in {@code Attributes: a=b c=d}, or on the lines below {@code Attributes: id}.
   *
   * @param builder the builder in which to record settings that are left out, for example because
   *     they depend on a rule
   */
  static Settings readAttributeSet(PcsLine line, ConfigurationBuilder builder)
      throws MalformedConfigurationException {
    Map<String, Setting> settings = new LinkedHashMap<>();
    if (parseAttributeSetScore(line) == null
        && (line.children().isEmpty() || line.textAfterLabel().indexOf('=') > 0)) {
      String rest = line.textAfterLabel();
      if (line.children().isEmpty() && rest.indexOf('=') < 0) {
        return Settings.NONE;
      }
      boolean startsWithSetId = rest.indexOf('=') > rest.indexOf(' ') && rest.indexOf(' ') > 0;
      parsePairsInto(startsWithSetId ? rest.substring(rest.indexOf(' ')) : rest, line, settings);
    }
    boolean conditional = false;
    for (PcsLine child : line.children()) {
      if (child.label().matches("Rule( \\(.*)?")) {
        conditional = true;
      } else if (child.label().startsWith("Secret ")) {
        builder.recordUnsupported(
            child.line(), child.label(), "they are not in the CIB: add them to the spec");
      } else {
        parsePairsInto(child.text(), child, settings);
      }
    }
    if (conditional) {
      builder.recordRuleDependentSettings(Effect.PLACEMENT, line.line(), settings.keySet());
      return Settings.NONE;
    }
    return new Settings(settings);
  }

  /**
   * Returns the text without a trailing {@code (id: …)}, which pcs prints after a name/value pair
   * since version 0.11.6.
   */
  private static String stripTrailingId(String text) {
    int id = text.lastIndexOf(" (id:");
    return id >= 0 && text.endsWith(")") ? text.substring(0, id) : text;
  }

  /**
   * Returns the lines with the attribute sets first, in order of precedence. A set with a higher
   * score comes first, or the later set if the scores are equal.
   */
  static List<PcsLine> sortByPrecedence(List<PcsLine> lines) {
    Predicate<PcsLine> isSet = line -> line.label().contains("Attr");
    return Stream.concat(
            lines.reversed().stream()
                .filter(isSet)
                .sorted(
                    Comparator.comparingLong(
                        line -> -Objects.requireNonNullElse(parseAttributeSetScore(line), 0L))),
            lines.stream().filter(isSet.negate()))
        .toList();
  }

  private static @Nullable Long parseAttributeSetScore(PcsLine heading) {
    Matcher score = SCORE.matcher(heading.textAfterLabel());
    return score.matches() ? Long.valueOf(score.group(1).replace("INFINITY", "1000000")) : null;
  }
}
