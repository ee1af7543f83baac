package dev.handoff.ui;

import dev.handoff.config.Place;
import dev.handoff.config.Problems;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Values of {@code --set name=value}. Every <code>{{name}}</code> in a scenario or its spec is
 * replaced before the YAML is parsed, except in comment lines.
 */
public record Variables(Map<String, String> values) {

  private static final Pattern REFERENCE = Pattern.compile("\\{\\{\\s*([A-Za-z0-9_.-]+)\\s*}}");

  /** Matches what a Go template, as Docker takes it, has in the place of a variable's name. */
  private static final Pattern TEMPLATE_WORD = Pattern.compile("[.-].*|end|else|break|continue");

  public Variables {
    values = Map.copyOf(values);
  }

  /** Replaces all variables. An unset variable is reported and left unchanged. */
  public String substitute(String text, Problems problems) {
    String[] lines = text.split("\n", -1);
    for (int i = 0; i < lines.length; i++) {
      if (!lines[i].stripLeading().startsWith("#")) {
        lines[i] = substituteLine(lines[i], i + 1, problems);
      }
    }
    return String.join("\n", lines);
  }

  private String substituteLine(String line, int lineNumber, Problems problems) {
    Matcher matcher = REFERENCE.matcher(line);
    StringBuilder result = new StringBuilder();
    while (matcher.find()) {
      String name = String.valueOf(matcher.group(1));
      String value = values.get(name);
      if (value == null && !TEMPLATE_WORD.matcher(name).matches()) {
        problems.add(
            new Place(lineNumber, matcher.start() + 1),
            "variable '" + name + "' is not set",
            "--set " + name + "=VALUE" + describeDefinedVariables());
      }
      matcher.appendReplacement(
          result, Matcher.quoteReplacement(value == null ? matcher.group() : value));
    }
    return matcher.appendTail(result).toString();
  }

  private String describeDefinedVariables() {
    return values.isEmpty()
        ? ""
        : " (set: " + String.join(", ", new TreeMap<>(values).keySet()) + ")";
  }
}
