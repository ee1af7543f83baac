package dev.handoff.pacemaker.keepalived;

import dev.handoff.pacemaker.keepalived.ShellLexer.Statement;
import dev.handoff.pacemaker.model.Malformed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the commands that a notify command would run, without running anything.
 *
 * <p>It follows variables, arguments, functions, {@code for}, {@code case}, comparisons in {@code
 * if}, and other shell scripts. If it cannot evaluate a condition, it follows every branch. Unknown
 * syntax is returned as a command for the caller to report.
 */
public final class ShellTrace {
  private static final int MAX_DEPTH = 24;
  private static final int MAX_STEPS = 20_000;

  private final Source.Finder finder;
  private final Directive origin;
  private final List<ShellCommand> commands = new ArrayList<>();
  private final Map<String, ShellBlock> functions = new HashMap<>();
  private final Map<String, String> variables = new HashMap<>();
  private int depth;
  private int steps;

  private ShellTrace(Directive origin, Source.Finder finder) {
    this.origin = origin;
    this.finder = finder;
  }

  /**
   * Traces the command line of a notify directive.
   *
   * @throws Malformed if scripts call each other without end, or are too long
   */
  public static List<ShellCommand> of(Directive origin, String commandLine, Source.Finder finder)
      throws Malformed {
    ShellTrace trace = new ShellTrace(origin, finder);
    trace.run(ShellBlock.parse(origin.file(), commandLine, origin.line(), false));
    return trace.commands;
  }

  /** Returns false if the body certainly ends with {@code exit} or {@code return}. */
  private boolean run(ShellBlock body) throws Malformed {
    enter(body);
    boolean continues = true;
    for (int i = 0; continues && i < body.statements().size(); i++) {
      List<String> words = body.words(i);
      int start = i;
      switch (words.getFirst()) {
        case "()" -> {
          i = body.find(i + 2, "}");
          functions.put(words.getLast(), body.part(start + 1, i, false));
        }
        case "if" -> {
          i = body.find(i + 1, "fi");
          continues = branches(body.part(start, i, false));
        }
        case "case" -> {
          i = body.find(i + 1, "esac");
          continues = cases(body.part(start, i, false));
        }
        case "for" -> {
          i = body.find(i + 1, "done");
          loop(words, body.part(start + 1, i, false));
        }
        case "&&", "||" -> {
          i =
              i + 1 < body.statements().size() && body.words(i + 1).equals(List.of("{"))
                  ? body.find(i + 2, "}")
                  : i + 1;
          continues = chained(body, start, Math.min(i + 1, body.statements().size()));
        }
        case "exit", "return" -> continues = body.conditional();
        default -> pipeline(body, body.statements().get(i));
      }
    }
    depth--;
    return continues;
  }

  private boolean chained(ShellBlock body, int operator, int end) throws Malformed {
    Boolean holds = operator == 0 ? null : test(body.words(operator - 1));
    return (holds != null && holds != body.words(operator).contains("&&"))
        || run(body.part(operator + 1, end, holds == null));
  }

  private boolean branches(ShellBlock body) throws Malformed {
    boolean uncertain = false;
    int start = 0;
    while (start < body.statements().size()) {
      int end = body.find(start + 1, "elif|else");
      boolean simple = body.find(start + 1, "then") == start + 1;
      Boolean holds =
          body.words(start).contains("else")
              ? Boolean.TRUE
              : simple ? test(body.words(start)) : null;
      if (holds == null) {
        pipeline(body, body.statements().get(start));
        uncertain = true;
        run(body.part(start + 1, end, true));
      } else if (holds) {
        return run(body.part(start + 1, end, uncertain));
      }
      start = end;
    }
    return true;
  }

  /** Evaluates {@code [ a = b ]} or {@code [ a != b ]}; returns null for other tests. */
  private @Nullable Boolean test(List<String> words) {
    List<String> terms =
        words.stream()
            .filter(word -> !word.matches("if|elif|test|\\[+|]+"))
            .map(this::expand)
            .toList();
    if (terms.size() != 3
        || !terms.get(1).matches("==?|!=")
        || terms.toString().matches("(?s).*[$*].*")) {
      return null;
    }
    return terms.getFirst().equals(terms.getLast()) != terms.get(1).equals("!=");
  }

  private boolean cases(ShellBlock body) throws Malformed {
    String value = body.words(0).size() > 1 ? expand(body.words(0).get(1)) : "$?";
    boolean uncertain = value.contains("$");
    int start = 1;
    while (start < body.statements().size()) {
      int end = body.find(start + 1, ";;");
      List<String> labels = body.words(start).stream().map(this::expand).toList();
      if (labels.contains(value) || labels.contains("*")) {
        return run(body.part(start + 1, end, uncertain));
      }
      if (value.contains("$") || labels.stream().anyMatch(label -> !label.matches("[\\w|)-]*"))) {
        uncertain = true;
        run(body.part(start + 1, end, true));
      }
      start = end + 1;
    }
    return true;
  }

  private void loop(List<String> head, ShellBlock body) throws Malformed {
    if (head.size() < 4) {
      run(body);
    }
    for (String word : head.stream().skip(3).toList()) {
      for (String value : expand(word).strip().split("\\s+", -1)) {
        variables.put(head.get(1), value);
        run(body);
      }
    }
  }

  private String expand(String word) {
    return ShellWords.expand(word, variables);
  }

  private void pipeline(ShellBlock body, Statement statement) throws Malformed {
    List<String> words = new ArrayList<>();
    for (String word : statement.words()) {
      String inner = ShellWords.substitution(word);
      if (!inner.isEmpty() && !inner.startsWith("(")) {
        run(ShellBlock.parse(body.file(), inner, statement.line(), body.conditional()));
      }
      if (word.equals("|")) {
        call(new ShellCommand(body.file(), statement.line(), words, body.conditional()));
        words.clear();
      } else if (words.isEmpty() && word.matches("(?s)\\w+=.*")) {
        String[] pair = word.split("=", 2);
        String value = expand(pair[1].replaceFirst("(?s)^\\((.*)\\)$", "$1"));
        // After branches that assign different values, it is not known which one applies.
        variables.merge(
            pair[0], value, (old, _) -> body.conditional() && !old.equals(value) ? "$?" : value);
      } else if (word.startsWith("$") || word.equals("\"$@\"")) {
        words.addAll(List.of(expand(word).split(" +", -1)));
      } else if (!words.isEmpty()
          || !word.matches(
              "if|elif|then|while|until|do|done|[{}!]|export|local|readonly|exec|nohup|(.*/)?(sudo|env)")) {
        words.add(expand(word));
      }
    }
    call(new ShellCommand(body.file(), statement.line(), words, body.conditional()));
  }

  private void call(ShellCommand command) throws Malformed {
    List<String> words = command.words();
    if (words.isEmpty()) {
      return;
    }
    if (words.getFirst().equals("shift")) {
      setArguments(
          Stream.of(variables.getOrDefault("@", "").split(" ", -1))
              .skip(words.getLast().matches("[0-9]") ? Long.parseLong(words.getLast()) : 1)
              .toList());
      return;
    }
    if (command.program().matches("(ba|da)?sh|source|\\.") && words.size() > 1) {
      if (words.get(1).equals("-c") && words.size() > 2) {
        run(ShellBlock.parse(command.file(), words.get(2), command.line(), command.conditional()));
        return;
      }
      words = words.subList(1, words.size());
    }
    ShellBlock body =
        functions.containsKey(words.getFirst())
            ? functions.get(words.getFirst())
            : script(words.getFirst());
    if (body == null) {
      commands.add(new ShellCommand(command.file(), command.line(), words, command.conditional()));
      return;
    }
    Map<String, String> before = new HashMap<>(variables);
    before.keySet().removeIf(name -> !name.matches("[0-9@*]"));
    setArguments(words.subList(1, words.size()));
    run(new ShellBlock(body.file(), body.statements(), command.conditional()));
    setArguments(List.of());
    variables.putAll(before);
  }

  private @Nullable ShellBlock script(String path) {
    return !path.contains("/")
        ? null
        : finder.find(origin.file(), path).stream()
            .filter(source ->
                source
                    .text()
                    .lines()
                    .limit(1)
                    .allMatch(line -> !line.startsWith("#!") || line.matches(".*sh\\b.*")))
            .findFirst()
            .map(source -> ShellBlock.parse(source.name(), source.text(), 1, false))
            .orElse(null);
  }

  private void setArguments(List<String> arguments) {
    variables.keySet().removeIf(name -> name.matches("[0-9]"));
    for (int i = 0; i < arguments.size(); i++) {
      variables.put(Integer.toString(i + 1), arguments.get(i));
    }
    variables.put("@", String.join(" ", arguments));
    variables.put("*", String.join(" ", arguments));
  }

  private void enter(ShellBlock body) throws Malformed {
    steps += 1 + body.statements().size();
    if (++depth > MAX_DEPTH || steps > MAX_STEPS) {
      throw new Malformed(
          origin.file(),
          origin.line(),
          0,
          "this script is recursive or too long: import without it");
    }
  }
}
