package dev.handoff.importer.crm;

import dev.handoff.events.spec.Rule;
import dev.handoff.importer.crm.CrmLexer.Word;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.RuleTerms;
import dev.handoff.importer.model.UnsupportedFeatureException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Parses a rule expression in crm syntax. */
final class CrmRule {

  private final Word ruleKeyword;
  private final List<Word> words;
  private int nextIndex;

  /**
   * Creates a parser for the words of one rule expression.
   *
   * @param ruleKeyword the word {@code rule}, whose position an error reports if the expression is
   *     empty
   */
  CrmRule(Word ruleKeyword, List<Word> words) {
    this.ruleKeyword = ruleKeyword;
    this.words = words;
  }

  Rule read() throws MalformedConfigurationException, UnsupportedFeatureException {
    List<Rule> tests = new ArrayList<>(List.of(parseCondition()));
    String booleanOp = "";
    while (nextIndex < words.size()) {
      Word word = requireNextWord("'and' or 'or'");
      if (!word.isKeyword("and") && !word.isKeyword("or")) {
        throw word.syntaxError("'and' or 'or'");
      }
      if (!booleanOp.isEmpty() && !word.isKeyword(booleanOp)) {
        throw word.syntaxError("'" + booleanOp + "' as before");
      }
      booleanOp = word.text().toLowerCase(Locale.ROOT);
      tests.add(parseCondition());
    }
    return new RuleTerms(ruleKeyword.line()).combineConditions(tests, booleanOp);
  }

  private Rule parseCondition()
      throws MalformedConfigurationException, UnsupportedFeatureException {
    Word first = requireNextWord("a test");
    RuleTerms terms = new RuleTerms(first.line());
    if (first.isKeyword("date")) {
      return parseDateCondition(terms);
    }
    if (first.isKeyword("defined") || first.isKeyword("not_defined")) {
      Rule presence =
          terms.parsePresenceCondition(first.text(), requireNextWord("an attribute").text());
      if (presence != null) {
        return presence;
      }
    }
    String[] operation = requireNextWord("an operation").text().split(":", 2);
    String type = operation.length == 2 ? operation[0] : null;
    String value = requireNextWord("a value").text();
    return terms.parseComparison(first.text(), operation[operation.length - 1], type, value);
  }

  private Rule parseDateCondition(RuleTerms terms)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    Word operation = requireNextWord("lt, gt, in or spec");
    if (operation.isKeyword("lt")) {
      return terms.parseDateCondition("lt", null, requireNextWord("a date").text());
    } else if (operation.isKeyword("gt")) {
      return terms.parseDateCondition("gt", requireNextWord("a date").text(), null);
    }
    Map<String, String> options = new HashMap<>();
    while (nextIndex < words.size() && words.get(nextIndex).text().indexOf('=') > 0) {
      String[] option = words.get(nextIndex++).text().split("=", 2);
      options.put(option[0], option[1]);
    }
    boolean range = operation.isKeyword("in") || operation.isKeyword("in_range");
    if (!range || !options.keySet().stream().allMatch(o -> o.equals("start") || o.equals("end"))) {
      throw new UnsupportedFeatureException("a recurring date or a duration");
    }
    return terms.parseDateCondition("in_range", options.get("start"), options.get("end"));
  }

  private Word requireNextWord(String expectedDescription) throws MalformedConfigurationException {
    if (nextIndex == words.size()) {
      Word last = words.isEmpty() ? ruleKeyword : words.getLast();
      throw new MalformedConfigurationException(
          last.line(),
          last.column(),
          "the rule ends where " + expectedDescription + " is expected");
    }
    return words.get(nextIndex++);
  }
}
