package dev.handoff.importer.keepalived;

import dev.handoff.importer.keepalived.ShellLexer.SyntaxError;
import dev.handoff.importer.keepalived.ShellNode.Arithmetic;
import dev.handoff.importer.keepalived.ShellNode.Assignment;
import dev.handoff.importer.keepalived.ShellNode.Parameter;
import dev.handoff.importer.keepalived.ShellNode.Part;
import dev.handoff.importer.keepalived.ShellNode.Place;
import dev.handoff.importer.keepalived.ShellNode.Substitution;
import dev.handoff.importer.keepalived.ShellNode.Text;
import dev.handoff.importer.keepalived.ShellNode.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Expands the words of a shell script as far as their values are written in the script. */
public final class ShellWords {
  private static final int MAX_LENGTH = 4_096;

  /** Separates fields while a word is expanded. */
  private static final String BREAK = "\3";

  /** Keeps a quoted field even if it is empty. */
  private static final String KEEP = "\4";

  /** File name patterns and brace expansion, which are not evaluated. */
  private static final Pattern WILDCARD =
      Pattern.compile("[*?]|\\[[^]\\[]++]|\\{[^{},]*+,|\\{\\w++\\.\\.");

  private static final Pattern ASSIGNS = Pattern.compile("(?<![=!<>])=(?!=)|\\+\\+|--|<<=|>>=");

  private enum Mode {
    FIELDS,
    STRING,
    PATTERN
  }

  private final ShellFlow flow;
  private final Function<ShellNode, String> output;

  /** Creates an expander; {@code output} traces commands and returns what they print. */
  ShellWords(ShellFlow flow, Function<ShellNode, String> output) {
    this.flow = flow;
    this.output = output;
  }

  /** Splits a command line at blanks into unquoted words; returns none if a quote stays open. */
  public static List<String> split(String line) {
    ShellLexer in = new ShellLexer(new Place("", 1), line.replace('\n', ' '));
    ShellWordParser parser = new ShellParser(in).words();
    List<String> words = new ArrayList<>();
    try {
      while (!in.peek().isEmpty()) {
        words.add(
            parser.until(ShellWordParser.BLANK, false).parts().stream()
                .map(part -> part instanceof Text text ? ShellValues.shown(text.text()) : "$?")
                .collect(Collectors.joining()));
      }
    } catch (SyntaxError e) {
      return List.of();
    }
    return words;
  }

  /** Expands words to arguments. */
  List<String> fields(List<Word> words) {
    List<String> fields = new ArrayList<>();
    for (Word word : words) {
      for (String field : expand(word, Mode.FIELDS).split(BREAK, -1)) {
        flow.spend(1);
        if (!field.isEmpty()) {
          fields.add(field.replace(KEEP, ""));
        }
      }
    }
    return fields;
  }

  String string(Word word) {
    return expand(word, Mode.STRING);
  }

  /** Expands a word to a pattern, in which quoted characters have a backslash. */
  String pattern(Word word) {
    return expand(word, Mode.PATTERN);
  }

  /** Returns the elements that a variable has after an assignment. */
  List<String> assigned(Assignment assignment) {
    String name = assignment.name();
    if (!assignment.array()) {
      String value = string(assignment.values().getFirst());
      // The name tells unknown values apart, such as the ids of two interfaces.
      value = value.equals(ShellValues.UNKNOWN) ? value + name : value;
      return List.of(assignment.append() ? flow.state().value(name) + value : value);
    }
    List<String> values = fields(assignment.values());
    boolean append = assignment.append() && !flow.state().inherits(name);
    return append
        ? Stream.concat(flow.state().get(name).stream(), values.stream()).toList()
        : values;
  }

  private String expand(Word word, Mode mode) {
    StringBuilder result = new StringBuilder();
    for (Part part : word.parts()) {
      flow.step(() -> {
        String text = expand(part, mode);
        result.append(result.length() > MAX_LENGTH ? "" : text);
      });
    }
    return result.length() > MAX_LENGTH ? ShellValues.UNKNOWN_WORDS : result.toString();
  }

  private String expand(Part part, Mode mode) {
    return switch (part) {
      case Text(String text, boolean quoted) ->
          quoted || mode != Mode.FIELDS
              ? insert(List.of(text), quoted, mode)
              : unquoted(text, " \t\n");
      case Parameter parameter -> parameter(parameter, mode);
      case Substitution(ShellNode commands, boolean quoted) ->
          insert(List.of(output.apply(commands)), quoted, mode);
      case Arithmetic(Word expression) -> {
        String text = string(expression);
        if (ASSIGNS.matcher(text).find()) {
          flow.state().forget(text);
        }
        yield ShellValues.UNKNOWN;
      }
    };
  }

  private String insert(List<String> values, boolean quoted, Mode mode) {
    if (mode != Mode.FIELDS) {
      String text = String.join(" ", values);
      return quoted && mode == Mode.PATTERN ? text.replaceAll("[*?\\[\\\\]", "\\\\$0") : text;
    }
    return values.stream()
        .map(value -> quoted ? KEEP + value : unquoted(value, separators()))
        .collect(Collectors.joining(BREAK));
  }

  private String separators() {
    ShellState state = flow.state();
    return state.get("IFS").isEmpty() || !ShellValues.known(state.value("IFS"))
        ? " \t\n"
        : state.value("IFS");
  }

  private static String unquoted(String value, String separators) {
    String fields = value;
    for (int i = 0; i < separators.length(); i++) {
      fields = fields.replace(separators.substring(i, i + 1), BREAK);
    }
    return ShellValues.known(value) && !WILDCARD.matcher(value).find()
        ? fields
        : marked(fields, ShellValues.SEVERAL);
  }

  private static String marked(String fields, String mark) {
    return fields.replace(BREAK, mark + BREAK) + mark;
  }

  private String parameter(Parameter parameter, Mode mode) {
    String index = parameter.name().matches("[@*]") ? parameter.name() : string(parameter.index());
    List<String> values = lookUp(parameter.name(), index);
    boolean all = index.matches("[@*]");
    String operator = parameter.operator();
    if (!parameter.prefix().isEmpty()) {
      boolean counted = parameter.prefix().equals("#") && all;
      values = List.of(counted ? count(values) : ShellValues.UNKNOWN_WORDS);
    }
    if (operator.matches(":?[-=+]")) {
      return alternative(parameter, values, index, mode);
    }
    if (!operator.matches("(:?\\?)?")) {
      String operand = pattern(parameter.operand());
      values =
          all && operator.equals(":")
              ? List.of(ShellValues.UNKNOWN_WORDS)
              : values.stream().map(value -> edit(value, operator, operand)).toList();
    }
    return insertElements(values, index, parameter.quoted(), mode);
  }

  private String insertElements(List<String> values, String index, boolean quoted, Mode mode) {
    if (index.equals("@") || !quoted) {
      return insert(values, quoted, mode);
    }
    String separator = separators().isEmpty() ? "" : separators().substring(0, 1);
    return insert(List.of(String.join(separator, values)), true, mode);
  }

  private List<String> lookUp(String name, String index) {
    ShellState state = flow.state();
    List<String> arguments = state.get(ShellState.ARGUMENTS);
    if (name.equals("?")) {
      return List.of(state.status == Truth.YES ? "0" : ShellValues.UNKNOWN);
    } else if (name.equals("#")) {
      return List.of(count(arguments));
    } else if (name.matches("[1-9][0-9]{0,3}")) {
      return ShellValues.element(arguments, Integer.parseInt(name) - 1);
    } else if (index.matches("[@*]")) {
      return name.equals(index) ? arguments : state.get(name);
    }
    return index.matches("[0-9]{0,4}")
        ? ShellValues.element(state.get(name), Integer.parseInt("0" + index))
        : List.of(ShellValues.UNKNOWN);
  }

  private static String count(List<String> values) {
    return ShellValues.counted(values) ? Integer.toString(values.size()) : ShellValues.UNKNOWN;
  }

  /** Expands the operators {@code -}, {@code =} and {@code +}, with or without a colon. */
  private String alternative(Parameter parameter, List<String> values, String index, Mode mode) {
    String operator = parameter.operator();
    String value = String.join(" ", values);
    boolean absent = values.isEmpty() || (operator.startsWith(":") && value.isEmpty());
    // keepalived gives a script almost no environment, so the default is the likely value.
    boolean assumed =
        !ShellValues.known(value)
            && parameter.name().matches("[A-Za-z_]\\w*")
            && flow.state().inherits(parameter.name());
    String mark = assumed ? ShellValues.ASSUMED : "";
    if (!ShellValues.known(value) && !assumed) {
      expand(parameter.operand(), mode); // its commands may run
      return insert(List.of(ShellValues.UNKNOWN), parameter.quoted(), mode);
    } else if ((absent || assumed) == operator.endsWith("+")) {
      return insertElements(
          operator.endsWith("+") ? List.of(mark) : values, index, parameter.quoted(), mode);
    } else if (operator.endsWith("=")) {
      List<String> assigned = List.of(string(parameter.operand()) + mark);
      flow.state().set(parameter.name(), assigned);
      return insert(assigned, parameter.quoted(), mode);
    }
    String text = insert(List.of(""), parameter.quoted(), mode) + expand(parameter.operand(), mode);
    return marked(
        text, assumed && !parameter.quoted() && mode == Mode.FIELDS ? ShellValues.SEVERAL : mark);
  }

  private static String edit(String value, String operator, String operand) {
    if (operator.matches("[#%]+")) {
      String plain = value.replace(ShellValues.ASSUMED, "");
      String trimmed = ShellConditions.trim(plain, operator, operand);
      return plain.equals(value) ? trimmed : ShellValues.assumed(trimmed);
    }
    return switch (operator + operand) {
      case "^^" -> value.toUpperCase(Locale.ROOT);
      case ",," -> value.toLowerCase(Locale.ROOT);
      default -> ShellValues.UNKNOWN;
    };
  }
}
