package dev.handoff.pacemaker.keepalived;

import dev.handoff.pacemaker.model.Malformed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * A line of a configuration, with the block that it opens. It remembers whether it was taken, so
 * that every line which the import has not used can be reported.
 */
public final class Directive {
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

  void add(Directive child) {
    children.add(child);
  }

  public String file() {
    return file;
  }

  /** The line, counted from one. */
  public int line() {
    return line;
  }

  /** The words without their quotes, the keyword first. */
  public List<String> words() {
    return words;
  }

  /** A word, or an empty text if there are fewer. Word 0 is the keyword. */
  public String word(int index) {
    return index < words.size() ? words.get(index) : "";
  }

  /** Takes the lines of this block that begin with these words; without words, all. */
  public List<Directive> take(String... start) {
    List<Directive> found =
        children.stream()
            .filter(child -> Collections.indexOfSubList(child.words, List.of(start)) == 0)
            .toList();
    found.forEach(child -> child.taken = true);
    return found;
  }

  /** Takes the lines within all blocks of that keyword. */
  public List<Directive> items(String keyword) {
    return take(keyword).stream().flatMap(block -> block.take().stream()).toList();
  }

  /** Takes a setting and returns its last value. */
  public String value(String keyword, String otherwise) {
    List<Directive> found = take(keyword);
    return found.isEmpty() ? otherwise : found.getLast().word(1);
  }

  /**
   * Takes a numeric setting.
   *
   * @throws Malformed if its value is not a number
   */
  public double number(String keyword, double otherwise) throws Malformed {
    List<Directive> found = take(keyword);
    return found.isEmpty() ? otherwise : found.getLast().numberAt(1);
  }

  /**
   * A word as a number.
   *
   * @throws Malformed if it is not a number of at most six digits
   */
  public double numberAt(int index) throws Malformed {
    if (!word(index).matches("[+-]?[0-9]{1,6}(\\.[0-9]+)?")) {
      throw new Malformed(file, line, 0, word(index - 1) + " needs a number");
    }
    return Double.parseDouble(word(index));
  }

  /** The lines and whole blocks below this one that were not taken. */
  public Stream<Directive> rest() {
    return children.stream().flatMap(child -> child.taken ? child.rest() : Stream.of(child));
  }
}
