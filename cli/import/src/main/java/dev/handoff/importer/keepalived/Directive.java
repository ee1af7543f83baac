package dev.handoff.importer.keepalived;

import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.MalformedConfigurationException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A line of keepalived.conf, with the nested lines of its block. The {@code take…} methods mark the
 * lines that they read as consumed, so that the import can report all other lines.
 */
final class Directive implements Remarks.Located {
  private final String file;
  private final int line;
  private final List<String> words;
  private final List<Directive> children = new ArrayList<>();
  private boolean taken;

  Directive(String file, int line, List<String> words) {
    this.file = file;
    this.line = line;
    this.words = List.copyOf(words);
  }

  void addChild(Directive child) {
    children.add(child);
  }

  @Override
  public String file() {
    return file;
  }

  /** Returns the 1-based line number. */
  @Override
  public int line() {
    return line;
  }

  /** Returns the unquoted words, keyword first. */
  List<String> words() {
    return words;
  }

  /**
   * Returns the word at this index, or an empty string if the line has fewer words. Word 0 is the
   * keyword.
   */
  String word(int index) {
    return index < words.size() ? words.get(index) : "";
  }

  /**
   * Returns the lines of this block that start with the given words, and marks them as consumed.
   * With no words, it returns all lines of the block.
   */
  List<Directive> takeChildren(String... leadingWords) {
    List<Directive> found =
        children.stream()
            .filter(child -> Collections.indexOfSubList(child.words, List.of(leadingWords)) == 0)
            .toList();
    found.forEach(child -> child.taken = true);
    return found;
  }

  /**
   * Returns the lines inside all nested blocks that have this keyword, and marks them as consumed.
   */
  List<Directive> takeBlockItems(String keyword) {
    return takeChildren(keyword).stream().flatMap(block -> block.takeChildren().stream()).toList();
  }

  /**
   * Returns the last value of a setting in this block, or the default if the setting is absent.
   * Marks the setting as consumed.
   */
  String takeValue(String keyword, String defaultValue) {
    List<Directive> found = takeChildren(keyword);
    return found.isEmpty() ? defaultValue : found.getLast().word(1);
  }

  /**
   * Returns the keyword of the last line of this block that has one of these keywords, or an empty
   * string if there is none. Marks all such lines as consumed.
   */
  String takeLastKeyword(String... keywords) {
    return Stream.of(keywords)
        .flatMap(keyword -> takeChildren(keyword).stream())
        .max(Comparator.comparingInt(Directive::line))
        .map(child -> child.word(0))
        .orElse("");
  }

  /**
   * Returns the last value of a setting in this block, or an empty string if the setting is absent.
   * Does not mark the setting as consumed.
   */
  String peekValue(String keyword) {
    return children.stream()
        .filter(child -> child.word(0).equals(keyword))
        .map(child -> child.word(1))
        .reduce("", (_, later) -> later);
  }

  /**
   * Returns the last value of a numeric setting in this block, or the default if the setting is
   * absent. Marks the setting as consumed.
   *
   * @throws MalformedConfigurationException if its value is not a number
   */
  double takeNumber(String keyword, double defaultValue) throws MalformedConfigurationException {
    List<Directive> found = takeChildren(keyword);
    return found.isEmpty() ? defaultValue : found.getLast().parseNumberAt(1);
  }

  /**
   * Parses a word as a number.
   *
   * @throws MalformedConfigurationException if it is not a number of at most six digits
   */
  double parseNumberAt(int index) throws MalformedConfigurationException {
    if (!word(index).matches("[+-]?[0-9]{1,6}(\\.[0-9]+)?")) {
      throw new MalformedConfigurationException(file, line, 0, word(index - 1) + " needs a number");
    }
    return Double.parseDouble(word(index));
  }

  /**
   * Returns the nested lines that the import has not consumed. A block that was not consumed is
   * returned as a single directive.
   */
  Stream<Directive> unconsumedDirectives() {
    return children.stream()
        .flatMap(child -> child.taken ? child.unconsumedDirectives() : Stream.of(child));
  }
}
