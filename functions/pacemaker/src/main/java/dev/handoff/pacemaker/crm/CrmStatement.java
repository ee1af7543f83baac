package dev.handoff.pacemaker.crm;

import dev.handoff.pacemaker.crm.CrmLexer.Word;
import dev.handoff.pacemaker.model.ConfigurationBuilder;
import dev.handoff.pacemaker.model.Entry.Operation;
import dev.handoff.pacemaker.model.Malformed;
import dev.handoff.pacemaker.model.Settings;
import dev.handoff.pacemaker.model.Settings.Setting;
import dev.handoff.pacemaker.model.Texts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * A statement of crm: its head, and the sections ({@code params}, {@code meta}, {@code op} …) that
 * follow.
 */
final class CrmStatement {

  private static final Set<String> SECTIONS =
      Set.of("params", "meta", "utilization", "attributes", "operations", "op");

  private final List<Word> words;
  private final ConfigurationBuilder draft;
  private final List<Word> head = new ArrayList<>();
  private final Deque<PairSet> sets = new ArrayDeque<>();
  private final List<Operation> operations = new ArrayList<>();

  /** One set of pairs. The set with the higher score wins, among equals the later one. */
  private record PairSet(String section, long score, Map<String, Setting> pairs) {}

  CrmStatement(List<Word> words, ConfigurationBuilder draft) throws Malformed {
    this.words = words;
    this.draft = draft;
    Map<String, Setting> parameters = new LinkedHashMap<>();
    int at = 0;
    while (at < words.size() && (at == 0 || !begins(words.get(at)))) {
      Word word = words.get(at++);
      if (word.text().indexOf('=') <= 0) {
        head.add(word);
      } else if (word.text().startsWith("description=")) {
        draft.notNeeded(
            word.line(), words.getFirst().text() + ": its description", "write it as a comment");
      } else if (!isLabel(word)) {
        // crm allows parameters right after the agent, without the keyword.
        addTo(parameters, word);
      }
    }
    sets.add(new PairSet("params", 0, parameters));
    while (at < words.size()) {
      at = section(at);
    }
  }

  private static boolean begins(Word word) {
    return !word.quoted() && SECTIONS.contains(word.text().toLowerCase(Locale.ROOT));
  }

  private int section(int start) throws Malformed {
    String name = words.get(start).text().toLowerCase(Locale.ROOT);
    if (name.equals("op")) {
      return operation(start + 1);
    }
    int end = start + 1;
    while (end < words.size() && !begins(words.get(end))) {
      end++;
    }
    List<Word> body = words.subList(start + 1, end);
    long score =
        body.stream()
            .limit(2)
            .map(Word::text)
            .filter(word -> word.matches("-?[0-9]{1,9}:"))
            .mapToLong(word -> Long.parseLong(word.replace(":", "")))
            .sum();
    sets.addFirst(new PairSet(name, score, pairs(body, draft)));
    return end;
  }

  /**
   * Reads one set of pairs. Labels and names without a value set nothing. A set with a rule is
   * reported and gives no pairs.
   */
  static Map<String, Setting> pairs(List<Word> body, ConfigurationBuilder draft) throws Malformed {
    Map<String, Setting> pairs = new LinkedHashMap<>();
    boolean conditional = body.stream().anyMatch(word -> word.is("rule"));
    for (Word word : body) {
      String text = word.text();
      if (text.startsWith("$id-ref=") || text.startsWith("@")) {
        draft.unread(
            word.line(),
            "reference " + Texts.shortened(text),
            "import the output of 'cibadmin --query'");
      } else if (text.indexOf('=') > 0 && !isLabel(word)) {
        addTo(pairs, word);
      } else if (!conditional && !isLabel(word) && !text.endsWith(":")) {
        draft.notNeeded(word.line(), Texts.shortened(text), "a name without a value sets nothing");
      }
    }
    if (conditional) {
      draft.conditional(body.getFirst().line(), pairs.keySet());
      return Map.of();
    }
    return pairs;
  }

  private int operation(int start) throws Malformed {
    if (start == words.size()) {
      throw words.getLast().misplaced("an operation");
    }
    Word name = words.get(start);
    Map<String, Setting> settings = new LinkedHashMap<>();
    int at = start + 1;
    while (at < words.size() && !begins(words.get(at))) {
      Word word = words.get(at++);
      if (!isLabel(word) && !word.is("op_params") && !word.is("op_meta")) {
        addTo(settings, word);
      }
    }
    operations.add(new Operation(name.text(), name.line(), new Settings(settings)));
    return at;
  }

  /** Ids of parts of the CIB, of which nothing depends. */
  private static boolean isLabel(Word word) {
    return word.text().startsWith("$id=");
  }

  private static void addTo(Map<String, Setting> settings, Word word) throws Malformed {
    int equals = word.text().indexOf('=');
    if (equals <= 0) {
      throw word.misplaced("name=value");
    }
    settings.putIfAbsent(
        word.text().substring(0, equals).replaceFirst("^\\$[^:]*:", ""),
        new Setting(word.text().substring(equals + 1), word.line()));
  }

  /** The words before the first section, without the keyword. */
  List<Word> head() {
    return head;
  }

  Settings settings(String section) {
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
