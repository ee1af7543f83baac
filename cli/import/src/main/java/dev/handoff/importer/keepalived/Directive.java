package dev.handoff.importer.keepalived;

import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.MalformedConfigurationException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * A configuration line and the block it opens. It tracks whether it was taken, so that unused lines
 * can be reported.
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

  /** Returns a word, or "" if it is missing. Word 0 is the keyword. */
  String word(int index) {
    return index < words.size() ? words.get(index) : "";
  }

  /** Takes the lines of this block that begin with these words, or all if none is given. */
  List<Directive> takeChildren(String... leadingWords) {
    List<Directive> found =
        children.stream()
            .filter(child -> Collections.indexOfSubList(child.words, List.of(leadingWords)) == 0)
            .toList();
    found.forEach(child -> child.taken = true);
    return found;
  }

  /** Takes the lines within all blocks of that keyword. */
  List<Directive> takeBlockItems(String keyword) {
    return takeChildren(keyword).stream().flatMap(block -> block.takeChildren().stream()).toList();
  }

  /** Takes a setting and returns its last value. */
  String takeValue(String keyword, String defaultValue) {
    List<Directive> found = takeChildren(keyword);
    return found.isEmpty() ? defaultValue : found.getLast().word(1);
  }

  /** Returns the last value of a setting, or "", without taking it. */
  String peekValue(String keyword) {
    return children.stream()
        .filter(child -> child.word(0).equals(keyword))
        .map(child -> child.word(1))
        .reduce("", (_, later) -> later);
  }

  /**
   * Takes a numeric setting.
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

  /** Returns the nested lines and whole blocks that were not taken. */
  Stream<Directive> unconsumedDirectives() {
    return children.stream()
        .flatMap(child -> child.taken ? child.unconsumedDirectives() : Stream.of(child));
  }
}
