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

  private final Word start;
  private final List<Word> words;
  private int next;

  /**
   * Creates a parser.
   *
   * @param start the keyword {@code rule}; errors point to it if nothing follows
   */
  CrmRule(Word start, List<Word> words) {
    this.start = start;
    this.words = words;
  }

  Rule read() throws MalformedConfigurationException, UnsupportedFeatureException {
    List<Rule> tests = new ArrayList<>(List.of(test()));
    String booleanOp = "";
    while (next < words.size()) {
      Word word = take("'and' or 'or'");
      if (!word.is("and") && !word.is("or")) {
        throw word.unexpected("'and' or 'or'");
      }
      if (!booleanOp.isEmpty() && !word.is(booleanOp)) {
        throw word.unexpected("'" + booleanOp + "' as before");
      }
      booleanOp = word.text().toLowerCase(Locale.ROOT);
      tests.add(test());
    }
    return new RuleTerms(start.line()).joined(tests, booleanOp);
  }

  private Rule test() throws MalformedConfigurationException, UnsupportedFeatureException {
    Word first = take("a test");
    RuleTerms terms = new RuleTerms(first.line());
    if (first.is("date")) {
      return date(terms);
    }
    if (first.is("defined") || first.is("not_defined")) {
      Rule presence = terms.presence(first.text(), take("an attribute").text());
      if (presence != null) {
        return presence;
      }
    }
    String[] operation = take("an operation").text().split(":", 2);
    String type = operation.length == 2 ? operation[0] : null;
    String value = take("a value").text();
    return terms.comparison(first.text(), operation[operation.length - 1], type, value);
  }

  private Rule date(RuleTerms terms)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    Word operation = take("lt, gt, in or spec");
    if (operation.is("lt")) {
      return terms.date("lt", null, take("a date").text());
    } else if (operation.is("gt")) {
      return terms.date("gt", take("a date").text(), null);
    }
    Map<String, String> options = new HashMap<>();
    while (next < words.size() && words.get(next).text().indexOf('=') > 0) {
      String[] option = words.get(next++).text().split("=", 2);
      options.put(option[0], option[1]);
    }
    boolean range = operation.is("in") || operation.is("in_range");
    if (!range || !options.keySet().stream().allMatch(o -> o.equals("start") || o.equals("end"))) {
      throw new UnsupportedFeatureException("a recurring date or a duration");
    }
    return terms.date("in_range", options.get("start"), options.get("end"));
  }

  private Word take(String expected) throws MalformedConfigurationException {
    if (next == words.size()) {
      Word last = words.isEmpty() ? start : words.getLast();
      throw new MalformedConfigurationException(
          last.line(), last.column(), "the rule ends where " + expected + " is expected");
    }
    return words.get(next++);
  }
}
