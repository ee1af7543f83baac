package dev.handoff.importer.pcs;

import dev.handoff.events.spec.Rule;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.RuleTerms;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.UnsupportedFeatureException;
import dev.handoff.importer.pcs.PcsPairs.AnnotatedText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Parses a location rule as {@code pcs config} prints it: a heading with options, followed by one
 * line for each condition.
 */
final class PcsRule {

  private final PcsLine heading;
  private final Settings options;

  PcsRule(PcsLine heading) throws MalformedConfigurationException {
    this.heading = heading;
    Map<String, Setting> pairs = new LinkedHashMap<>();
    PcsPairs.parsePairsInto(
        PcsPairs.extractAnnotations(heading.textAfterLabel(), heading.line()).text(),
        heading,
        pairs);
    this.options = new Settings(pairs);
  }

  /** Returns the heading's options: score, role and boolean-op. */
  Settings options() {
    return options;
  }

  Rule read() throws MalformedConfigurationException, UnsupportedFeatureException {
    List<Rule> tests = new ArrayList<>();
    for (PcsLine child : heading.children()) {
      if (child.text().startsWith("Rule")) {
        tests.add(new PcsRule(child).read());
      } else if (child.label().equals("Expression")) {
        tests.add(parseCondition(child));
      } else {
        throw child.syntaxError("Expression:");
      }
    }
    Setting booleanOp = options.get("boolean-op");
    return new RuleTerms(heading.line())
        .combineConditions(tests, booleanOp == null ? "and" : booleanOp.value());
  }

  private static Rule parseCondition(PcsLine line)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    AnnotatedText annotated = PcsPairs.extractAnnotations(line.textAfterLabel(), line.line());
    List<String> words = PcsPairs.splitIntoWords(annotated.text(), line);
    RuleTerms terms = new RuleTerms(line.line());
    if (words.isEmpty() || words.getFirst().equals("date-spec")) {
      throw new UnsupportedFeatureException("a recurring date");
    }
    if (words.getFirst().equals("date") && words.size() > 2) {
      return parseDateCondition(terms, words);
    }
    if (words.size() == 2) {
      Rule presence = terms.parsePresenceCondition(words.get(0), words.get(1));
      if (presence != null) {
        return presence;
      }
    }
    if (words.size() < 3 || words.size() > 4) {
      throw line.syntaxError("attribute operation value");
    }
    String type = words.size() == 4 ? words.get(2) : null;
    return terms.parseComparison(words.get(0), words.get(1), type, words.getLast());
  }

  private static Rule parseDateCondition(RuleTerms terms, List<String> words)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    String operation = words.get(1);
    if (!operation.equals("in_range")) {
      String date = String.join(" ", words.subList(2, words.size()));
      return terms.parseDateCondition(operation, date, date);
    }
    int toIndex = words.indexOf("to");
    if (toIndex + 1 == words.size() || words.contains("duration")) {
      throw new UnsupportedFeatureException("a duration");
    }
    // Split the range at the word 'to', and rejoin the words on each side, because a date may
    // contain spaces. If the range has no start, pcs prints only the end date.
    String start = toIndex > 2 ? String.join(" ", words.subList(2, toIndex)) : null;
    return terms.parseDateCondition(
        "in_range", start, String.join(" ", words.subList(Math.max(2, toIndex + 1), words.size())));
  }
}
