package dev.handoff.importer.crm;

import dev.handoff.importer.crm.CrmLexer.Word;
import dev.handoff.importer.model.ConfigurationBuilder;
import dev.handoff.importer.model.Entry.Operation;
import dev.handoff.importer.model.IgnoredSetting.Effect;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.Texts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * A parsed crm statement. It consists of leading words such as the resource's name and agent (the
 * head), followed by sections such as {@code params}, {@code meta} and {@code op}.
 */
final class CrmStatement {

  private static final Set<String> SECTIONS =
      Set.of("params", "meta", "utilization", "attributes", "operations", "op");

  private final List<Word> words;
  private final ConfigurationBuilder builder;
  private final List<Word> head = new ArrayList<>();
  private final Deque<PairSet> sets = new ArrayDeque<>();
  private final List<Operation> operations = new ArrayList<>();

  /**
   * The name/value pairs of one section. If several sections of the same kind define a name, the
   * section with the higher score wins, or the later section if the scores are equal.
   */
  private record PairSet(String section, long score, Map<String, Setting> pairs) {}

  /** Which value applies if one section sets a name twice. */
  enum Repeated {
    /** crm stores both values of a resource or a node, and Pacemaker uses the first. */
    FIRST_WINS,
    /** crm replaces the value of a cluster-wide setting or of an operation's attribute. */
    LAST_WINS
  }

  CrmStatement(List<Word> words, ConfigurationBuilder builder)
      throws MalformedConfigurationException {
    this.words = words;
    this.builder = builder;
    Map<String, Setting> parameters = new LinkedHashMap<>();
    int index = 0;
    while (index < words.size() && (index == 0 || !isSectionKeyword(words.get(index)))) {
      Word word = words.get(index++);
      if (word.text().indexOf('=') <= 0) {
        head.add(word);
      } else if (word.text().startsWith("description=")) {
        builder.recordNotNeeded(
            word.line(), words.getFirst().text() + ": its description", "write it as a comment");
      } else if (!isElementId(word)) {
        // Treat the name=value pair as a parameter, because crm allows parameters directly after
        // the agent, without the keyword 'params'.
        parseSettingInto(parameters, word, Repeated.FIRST_WINS);
      }
    }
    sets.add(new PairSet("params", 0, parameters));
    while (index < words.size()) {
      index = readSection(index);
    }
  }

  private static boolean isSectionKeyword(Word word) {
    return !word.quoted() && SECTIONS.contains(word.text().toLowerCase(Locale.ROOT));
  }

  /** Reads one section, and returns the index of the first word after the section. */
  private int readSection(int startIndex) throws MalformedConfigurationException {
    String name = words.get(startIndex).text().toLowerCase(Locale.ROOT);
    if (name.equals("op")) {
      return readOperation(startIndex + 1);
    }
    int end = startIndex + 1;
    while (end < words.size() && !isSectionKeyword(words.get(end))) {
      end++;
    }
    List<Word> body = words.subList(startIndex + 1, end);
    long score =
        body.stream()
            .limit(2)
            .map(Word::text)
            .filter(word -> word.matches("-?[0-9]{1,9}:"))
            .mapToLong(word -> Long.parseLong(word.replace(":", "")))
            .sum();
    sets.addFirst(
        new PairSet(name, score, parseNameValuePairs(body, Repeated.FIRST_WINS, builder)));
    return end;
  }

  /**
   * Returns the name/value pairs of one section, ignoring element IDs and names without a value. If
   * the section depends on a rule, reports the section and returns an empty map.
   */
  static Map<String, Setting> parseNameValuePairs(
      List<Word> body, Repeated repeated, ConfigurationBuilder builder)
      throws MalformedConfigurationException {
    Map<String, Setting> pairs = new LinkedHashMap<>();
    boolean conditional = body.stream().anyMatch(word -> word.isKeyword("rule"));
    boolean awaitsValue = false;
    for (Word word : body) {
      String text = word.text();
      if (!conditional && (text.startsWith("=") || (awaitsValue && !text.contains("=")))) {
        // Do not quote the word, because it may be a password.
        throw new MalformedConfigurationException(
            word.line(), word.column(), "write name=value, without spaces around '='");
      }
      awaitsValue = !text.isEmpty() && text.indexOf('=') == text.length() - 1;
      if (text.startsWith("$id-ref=") || text.startsWith("@")) {
        builder.recordCibNeeded(
            word.line(), "reference " + Texts.truncate(text), "it refers to another setting");
      } else if (text.indexOf('=') > 0 && !isElementId(word)) {
        parseSettingInto(pairs, word, repeated);
      } else if (!conditional && !isElementId(word) && !text.endsWith(":")) {
        builder.recordNotNeeded(
            word.line(), Texts.truncate(text), "a name without a value sets nothing");
      }
    }
    if (conditional) {
      builder.recordRuleDependentSettings(Effect.PLACEMENT, body.getFirst().line(), pairs.keySet());
      return Map.of();
    }
    return Collections.unmodifiableMap(pairs);
  }

  /** Reads one {@code op} section, and returns the index of the first word after the section. */
  private int readOperation(int startIndex) throws MalformedConfigurationException {
    if (startIndex == words.size()) {
      throw words.getLast().syntaxError("an operation");
    }
    Word name = words.get(startIndex);
    Map<String, Setting> settings = new LinkedHashMap<>();
    int index = startIndex + 1;
    while (index < words.size() && !isSectionKeyword(words.get(index))) {
      Word word = words.get(index++);
      if (!isElementId(word) && !word.isKeyword("op_params") && !word.isKeyword("op_meta")) {
        parseSettingInto(settings, word, Repeated.LAST_WINS);
      }
    }
    operations.add(Operation.withoutParameters(name.text(), name.line(), new Settings(settings)));
    return index;
  }

  /**
   * Returns whether the word only sets the ID of a CIB element ({@code $id=…}), which has no effect
   * on the cluster.
   */
  private static boolean isElementId(Word word) {
    return word.text().startsWith("$id=");
  }

  private static void parseSettingInto(Map<String, Setting> settings, Word word, Repeated repeated)
      throws MalformedConfigurationException {
    int equals = word.text().indexOf('=');
    if (equals <= 0) {
      throw word.syntaxError("name=value");
    }
    settings.merge(
        word.text().substring(0, equals).replaceFirst("^\\$[^:]*:", ""),
        new Setting(word.text().substring(equals + 1), word.line()),
        (first, last) -> repeated == Repeated.LAST_WINS ? last : first);
  }

  /** Returns the words between the keyword and the first section. */
  List<Word> head() {
    return head;
  }

  Settings mergedSettings(String section) {
    Map<String, Setting> all = new LinkedHashMap<>();
    sets.stream()
        .filter(set -> set.section().equals(section))
        .sorted(Comparator.comparingLong(set -> -set.score()))
        .forEach(set -> set.pairs().forEach(all::putIfAbsent));
    return new Settings(all);
  }

  List<Operation> operations() {
    return operations;
  }
}
