package dev.handoff.importer.pcs;

import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Texts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * A line of {@code pcs config} output, with the lines nested below it.
 *
 * @param text the trimmed line
 * @param indent the number of leading spaces
 */
record PcsLine(String text, int indent, int line, List<PcsLine> children) {

  /**
   * The maximum nesting depth of lines, which bounds the parser's recursion. Real rules are never
   * nested this deeply.
   */
  private static final int MAX_DEPTH = 24;

  /** Parses the text into a tree by indentation, and returns the top-level lines. */
  static List<PcsLine> parseTree(String text) throws MalformedConfigurationException {
    List<PcsLine> top = new ArrayList<>();
    Deque<PcsLine> ancestors = new ArrayDeque<>();
    int number = 0;
    for (String raw : text.lines().toList()) {
      number++;
      String stripped = raw.strip();
      if (stripped.isEmpty()) {
        continue;
      }
      int indent = raw.indexOf(stripped.charAt(0));
      PcsLine line = new PcsLine(stripped, indent, number, new ArrayList<>());
      while (!ancestors.isEmpty() && ancestors.element().indent >= indent) {
        ancestors.pop();
      }
      if (ancestors.size() >= MAX_DEPTH) {
        throw new MalformedConfigurationException(
            number, indent + 1, "nested too deeply for pcs output");
      }
      (ancestors.isEmpty() ? top : ancestors.element().children).add(line);
      ancestors.push(line);
    }
    return top;
  }

  /** Returns the text before the first colon, or the whole text if the line has no colon. */
  String label() {
    int colon = text.indexOf(':');
    return colon < 0 ? text : text.substring(0, colon);
  }

  /** Returns the text after the first colon, or an empty string if the line has no colon. */
  String textAfterLabel() {
    int colon = text.indexOf(':');
    return colon < 0 ? "" : text.substring(colon + 1).strip();
  }

  MalformedConfigurationException syntaxError(String expected) {
    return new MalformedConfigurationException(
        line, indent + 1, "'" + Texts.truncate(text) + "' where " + expected + " is expected");
  }
}
