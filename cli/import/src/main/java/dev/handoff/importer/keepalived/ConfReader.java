package dev.handoff.importer.keepalived;

import dev.handoff.importer.draft.PastedText;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.MalformedConfigurationException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the syntax of keepalived.conf(5): blocks, comments, {@code include}, {@code $NAME=} and
 * {@code @host}.
 */
public final class ConfReader {
  private static final int MAX_DEPTH = 16;
  private static final int MAX_LINES = 20_000;
  private static final int MAX_LINE_LENGTH = 4_096;
  private static final Pattern SIGNATURE =
      Pattern.compile(
          "(?m)^["
              + " \\t]*+(vrrp_instance|vrrp_script|vrrp_sync_group|global_defs|virtual_server|include)\\b");
  private static final Pattern WORD =
      Pattern.compile("([\"'])((?:\\\\.|(?!\\1).)*+)\\1|[#!].*|[{}]|[^\\s{}\"#!]+|\"");
  private static final Pattern ESCAPE = Pattern.compile("\\\\(\\W)");
  private static final Pattern HOST_CONDITION = Pattern.compile("\\s*+@(\\^?)(\\S++)\\s*+(.*)");
  private static final Pattern ROUTER_ID =
      Pattern.compile("(?m)^[ \\t]*+(?:global_defs[ \\t{]++)?router_id[ \\t\"]++([\\w.-]++)");
  private static final Pattern ASSIGNMENT = Pattern.compile("\\s*+(\\$[^\\s={]++)\\s*+=.*");
  private static final Pattern REPETITION = Pattern.compile("\\s*+(~SEQ|~LST).*");

  private final Source.Finder finder;
  private final Remarks remarks;
  private final String host;
  private final Deque<Directive> openBlocks = new ArrayDeque<>();
  private final Parameters parameters = new Parameters();
  private @Nullable Directive lastDirective;
  private int lineCount;
  private int includeDepth;

  /** Whether the next line belongs to the value of a parameter that has several lines. */
  private boolean inDefinition;

  private ConfReader(Source.Finder finder, Remarks remarks, String host) {
    this.remarks = remarks;
    this.host = host;
    this.finder = finder;
  }

  /** Returns whether a text resembles a keepalived.conf. */
  public static boolean looksLikeKeepalivedConf(String text) {
    return SIGNATURE.matcher(text).find();
  }

  /**
   * Parses a file and its included files, and returns a root block that contains their directives.
   * If an {@code include} matches no file, the directive itself stays in the result. Adds a remark
   * for each line whose parameters or repetitions are not expanded.
   *
   * @throws MalformedConfigurationException if braces or quotes do not match, or if the input is
   *     too large
   */
  static Directive read(Source source, Source.Finder finder, Remarks remarks)
      throws MalformedConfigurationException {
    ConfReader reader = new ConfReader(finder, remarks, inferHostName(source.text()));
    reader.openBlocks.push(new Directive(source.name(), 0, List.of()));
    reader.parseFile(source);
    Directive block = reader.openBlocks.pop();
    if (!reader.openBlocks.isEmpty()) {
      throw new MalformedConfigurationException(
          block.file(), block.line(), 0, "this block is not closed: add '}'");
    }
    return block;
  }

  /**
   * Returns the host name against which {@code @host} conditions are evaluated, or an empty string
   * if it is unknown. A keepalived.conf does not name its host, so its {@code router_id} is used,
   * provided that a condition mentions that name.
   */
  private static String inferHostName(String text) {
    Matcher id = ROUTER_ID.matcher(text);
    String name = id.find() ? id.group(1) : "";
    boolean used =
        text.lines()
            .map(HOST_CONDITION::matcher)
            .anyMatch(c -> c.matches() && c.group(2).equals(name));
    return used ? name : "";
  }

  /**
   * Evaluates a line's {@code @host} prefix, and returns the rest of the line, or an empty string
   * if the line is for another host. If the host is unknown, the prefix is kept so that the line is
   * reported later.
   */
  private String applyHostCondition(String line) {
    Matcher condition = HOST_CONDITION.matcher(line);
    if (!condition.matches()) {
      return line;
    }
    if (!host.isEmpty()) {
      boolean applies = condition.group(2).equals(host) == condition.group(1).isEmpty();
      return applies ? condition.group(3) : "";
    }
    Matcher definition = Parameters.DEFINITION.matcher(condition.group(3));
    if (!definition.matches()) {
      return line;
    }
    // The host is unknown, so use the variable's first definition, which lets us parse the rest of
    // the file. Omit the value from the returned line, because that line will be reported and the
    // value may be a password.
    if (!parameters.isDefined(definition.group(1))) {
      parameters.define(definition.group(1), definition.group(2));
    }
    inDefinition = Parameters.isContinued(line);
    return "@" + condition.group(1) + condition.group(2) + " " + definition.group(1);
  }

  private void parseFile(Source source) throws MalformedConfigurationException {
    PastedText.KEEPALIVED.check(source.name(), source.text(), remarks);
    int lineNumber = 0;
    for (String line : source.text().lines().toList()) {
      lineNumber++;
      if (++lineCount > MAX_LINES) {
        throw new MalformedConfigurationException(
            source.name(),
            lineNumber,
            0,
            "more than %d lines, with the included files; import a copy that has only the VRRP blocks"
                .formatted(MAX_LINES));
      }
      if (line.length() > MAX_LINE_LENGTH) {
        throw new MalformedConfigurationException(
            source.name(), lineNumber, 0, "a line of more than " + MAX_LINE_LENGTH + " characters");
      }
      if (openBlocks.size() + includeDepth > MAX_DEPTH) {
        throw tooLargeError(source.name(), lineNumber);
      }
      if (inDefinition) {
        // A comment line ends the value too: see
        // internals/findings/keepalived-comment-cuts-parameter.sh.
        inDefinition = Parameters.isContinued(line);
      } else {
        parseLine(source.name(), lineNumber, preprocess(source.name(), lineNumber, line));
      }
    }
  }

  /**
   * Evaluates a line's host condition, and then stores its definition or expands its parameters.
   * Returns the text that is left to parse.
   */
  private String preprocess(String file, int lineNumber, String originalLine)
      throws MalformedConfigurationException {
    String line = applyHostCondition(originalLine);
    if (line.isEmpty() && Parameters.isContinued(originalLine)) {
      reportLeftOut(
          file, lineNumber, "a continued line for another host", "delete it and import again");
      inDefinition = true;
      return "";
    }
    if (!Parameters.DEFINITION.matcher(line.strip()).matches()) {
      Matcher mistyped = ASSIGNMENT.matcher(line);
      if (mistyped.matches()) {
        // Report only the name, because the value may be a password.
        reportLeftOut(
            file,
            lineNumber,
            mistyped.group(1),
            "keepalived takes this for no definition: write $NAME=VALUE, with only letters, digits and '_' before the '='");
        return "";
      }
      // The result can be a definition, as that of $ADDRESS${N}=10.0.0.5 is.
      line = expandParameters(file, lineNumber, line);
    }
    Matcher definition = Parameters.DEFINITION.matcher(line.stripLeading());
    if (definition.matches()) {
      parameters.define(definition.group(1), definition.group(2));
      inDefinition = Parameters.isContinued(line);
      return "";
    }
    Matcher repetition = REPETITION.matcher(line);
    if (repetition.matches()) {
      reportLeftOut(
          file,
          lineNumber,
          repetition.group(1),
          "a repetition is not expanded: write its lines here and import again");
      return "";
    }
    for (String name : parameters.findDefinedNamesIn(line)) {
      reportLeftOut(
          file,
          lineNumber,
          "$" + name,
          "keepalived does not expand it here: if you mean its value, write ${%s} and import again"
              .formatted(name));
    }
    return line;
  }

  private void reportLeftOut(String file, int lineNumber, String what, String advice) {
    remarks.setFile(file).reportLeftOut(lineNumber, what, advice);
  }

  private String expandParameters(String file, int lineNumber, String originalLine)
      throws MalformedConfigurationException {
    String line = originalLine;
    for (int depth = 0; depth <= MAX_DEPTH && line.length() <= MAX_LINE_LENGTH; depth++) {
      String expanded =
          parameters.expandOnce(
              line, (name, advice) -> reportLeftOut(file, lineNumber, "$" + name, advice));
      if (expanded.equals(line)) {
        return line;
      }
      line = expanded;
    }
    throw tooLargeError(file, lineNumber);
  }

  private static MalformedConfigurationException tooLargeError(String file, int lineNumber) {
    return new MalformedConfigurationException(
        file,
        lineNumber,
        0,
        "too long or nested too deeply; does a file include itself, or a parameter use itself?");
  }

  private void parseLine(String file, int lineNumber, String text)
      throws MalformedConfigurationException {
    List<String> words = new ArrayList<>();
    Matcher word = WORD.matcher(text);
    while (word.find() && !word.group().matches("[#!].*")) {
      String token = word.group();
      if (!token.matches("[{}\"]")) {
        words.add(word.group(1) == null ? token : ESCAPE.matcher(word.group(2)).replaceAll("$1"));
        continue;
      }
      flushWordsAsDirective(file, lineNumber, words);
      if (token.equals("{") && lastDirective != null && openBlocks.size() <= MAX_DEPTH) {
        openBlocks.push(lastDirective);
      } else if (token.equals("}") && openBlocks.size() > 1) {
        openBlocks.pop();
      } else {
        throw new MalformedConfigurationException(
            file,
            lineNumber,
            word.start() + 1,
            "unexpected " + token + ": check the braces and quotes");
      }
      lastDirective = null;
    }
    flushWordsAsDirective(file, lineNumber, words);
  }

  private void flushWordsAsDirective(String file, int lineNumber, List<String> words)
      throws MalformedConfigurationException {
    if (words.isEmpty()) {
      return;
    }
    Directive directive = new Directive(file, lineNumber, words);
    words.clear();
    List<Source> included =
        directive.word(0).matches("include[rmwba]?")
            ? finder.find(file, directive.word(1))
            : List.of();
    if (included.isEmpty()) {
      openBlocks.element().addChild(directive);
      lastDirective = directive;
    }
    for (Source source : included) {
      includeDepth++;
      parseFile(source);
      includeDepth--;
    }
  }
}
