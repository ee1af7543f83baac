package dev.handoff.pacemaker.keepalived;

import dev.handoff.pacemaker.model.Malformed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the syntax of keepalived.conf(5): blocks, comments, {@code include} and {@code $NAME=}. */
public final class ConfReader {
  private static final int MAX_DEPTH = 16;
  private static final int MAX_LINES = 20_000;
  private static final int MAX_LENGTH = 4_096;
  private static final Pattern SIGNATURE =
      Pattern.compile(
          "(?m)^["
              + " \\t]*+(vrrp_instance|vrrp_script|vrrp_sync_group|global_defs|virtual_server|include)\\b");
  private static final Pattern WORD =
      Pattern.compile("([\"'])(.*?)\\1|[#!].*|[{}]|[^\\s{}\"#!]+|\"");
  private static final Pattern DEFINITION = Pattern.compile("\\$(\\w+)\\s*=(.*)");
  private static final Pattern USE = Pattern.compile("\\$\\{(\\w+)}|\\$(\\w+)");

  private final Source.Finder finder;
  private final Deque<Directive> open = new ArrayDeque<>();
  private final Map<String, String> definitions = new HashMap<>();
  private @Nullable Directive last;
  private int lines;
  private int includeDepth;

  private ConfReader(Source.Finder finder) {
    this.finder = finder;
  }

  /** Returns whether a text resembles a keepalived.conf. */
  public static boolean recognizes(String text) {
    return SIGNATURE.matcher(text).find();
  }

  /**
   * Reads a file as one block. An {@code include} whose files are not found stays in it as a line.
   *
   * @throws Malformed if braces or quotes do not match, or if it is too large
   */
  public static Directive read(Source source, Source.Finder finder) throws Malformed {
    ConfReader reader = new ConfReader(finder);
    reader.open.push(new Directive(source.name(), 0, List.of()));
    reader.file(source);
    Directive block = reader.open.pop();
    if (!reader.open.isEmpty()) {
      throw new Malformed(block.file(), block.line(), 0, "this block is not closed: add '}'");
    }
    return block;
  }

  private void file(Source source) throws Malformed {
    int number = 0;
    for (String raw : source.text().lines().toList()) {
      number++;
      String line =
          raw.length() > MAX_LENGTH
              ? raw
              : USE.matcher(raw)
                  .replaceAll(use ->
                      Matcher.quoteReplacement(
                          definitions.getOrDefault(
                              use.group(use.group(1) == null ? 2 : 1), use.group())));
      if (++lines > MAX_LINES
          || line.length() > MAX_LENGTH
          || open.size() + includeDepth > MAX_DEPTH) {
        throw new Malformed(
            source.name(), number, 0, "too long or nested too deeply; does a file include itself?");
      }
      Matcher definition = DEFINITION.matcher(raw.strip());
      if (definition.matches()) {
        definitions.put(definition.group(1), line.substring(line.indexOf('=') + 1).strip());
      } else {
        line(source.name(), number, line);
      }
    }
  }

  private void line(String file, int number, String text) throws Malformed {
    List<String> words = new ArrayList<>();
    Matcher word = WORD.matcher(text);
    while (word.find() && !word.group().matches("[#!].*")) {
      String token = word.group();
      if (!token.matches("[{}\"]")) {
        words.add(word.group(1) == null ? token : word.group(2));
        continue;
      }
      directive(file, number, words);
      if (token.equals("{") && last != null && open.size() <= MAX_DEPTH) {
        open.push(last);
      } else if (token.equals("}") && open.size() > 1) {
        open.pop();
      } else {
        throw new Malformed(
            file,
            number,
            word.start() + 1,
            "unexpected " + token + ": check the braces and quotes");
      }
      last = null;
    }
    directive(file, number, words);
  }

  private void directive(String file, int number, List<String> words) throws Malformed {
    if (words.isEmpty()) {
      return;
    }
    Directive directive = new Directive(file, number, words);
    words.clear();
    List<Source> included =
        directive.word(0).matches("include[rmwba]?")
            ? finder.find(file, directive.word(1))
            : List.of();
    if (included.isEmpty()) {
      open.element().add(directive);
      last = directive;
    }
    for (Source source : included) {
      includeDepth++;
      file(source);
      includeDepth--;
    }
  }
}
