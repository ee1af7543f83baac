package dev.handoff.importer.keepalived;

import dev.handoff.importer.keepalived.ShellNode.Assignment;
import dev.handoff.importer.keepalived.ShellNode.Definition;
import dev.handoff.importer.keepalived.ShellNode.Place;
import dev.handoff.importer.keepalived.ShellNode.Simple;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Follows a simple command into a function, a builtin or another script, or records it. */
final class ShellCalls {
  private final ShellFlow flow;
  private final ShellWords expander;
  private final ShellOutput output;
  private final Function<String, List<Source>> files;
  private final Consumer<ShellNode> trace;

  ShellCalls(
      ShellFlow flow,
      ShellWords expander,
      ShellOutput output,
      Function<String, List<Source>> files,
      Consumer<ShellNode> trace) {
    this.flow = flow;
    this.expander = expander;
    this.output = output;
    this.files = files;
    this.trace = trace;
  }

  void run(Simple command) {
    List<String> fields = expander.fields(command.words());
    // Such as $SUDO, if it is assumed to be empty.
    List<String> words =
        fields.stream()
            .dropWhile(word -> !word.isEmpty() && ShellValues.shown(word).isEmpty())
            .toList();
    Map<String, List<String>> values = new LinkedHashMap<>();
    for (Assignment assignment : command.assignments()) {
      values.put(assignment.name(), expander.assigned(assignment));
      if (words.isEmpty()) {
        values.forEach(flow.state()::set);
        values.clear();
      }
    }
    if (words.isEmpty()) {
      return;
    }
    if (ShellParser.DECLARATIONS.contains(words.getFirst())) {
      declare(command.at(), words, values);
    } else {
      with(values, () -> functionOrProgram(command.at(), words));
    }
  }

  private void with(Map<String, List<String>> environment, Runnable body) {
    if (environment.isEmpty()) {
      flow.step(body);
      return;
    }
    flow.scope(() -> {
      environment.forEach((name, value) -> {
        flow.makeLocal(name);
        flow.makeLocal(ShellState.EXPORT + name);
        flow.state().set(name, value);
      });
      flow.step(body);
    });
  }

  private void declare(Place at, List<String> words, Map<String, List<String>> values) {
    String keyword = words.getFirst();
    List<String> names = rest(words, 1).stream().filter(word -> word.matches("\\w+")).toList();
    String options =
        String.join("", rest(words, 1).stream().filter(word -> !word.matches("\\w+")).toList());
    if (!options.matches("(-[-aAgirx]*)?")) {
      output.add(at, words);
    }
    for (Iterable<String> group : List.of(names, values.keySet())) {
      for (String name : group) {
        if (!keyword.matches("export|readonly") && !options.contains("g")) {
          flow.makeLocal(name);
        }
        if (keyword.equals("export") || options.contains("x")) {
          flow.state().set(ShellState.EXPORT + name, List.of(""));
        }
      }
    }
    values.forEach(flow.state()::set);
    if (options.contains("i")) {
      flow.state().forget(String.join(" ", values.keySet()));
    }
    flow.state().status = Truth.YES;
  }

  private void functionOrProgram(Place at, List<String> words) {
    Definition function = flow.state().functions.get(ShellValues.shown(words.getFirst()));
    if (function == null) {
      program(at, words);
      return;
    }
    flow.scope(() -> {
      flow.makeLocal(ShellState.ARGUMENTS);
      flow.state().set(ShellState.ARGUMENTS, rest(words, 1));
      flow.call(() -> trace.accept(function.body()));
    });
  }

  private void program(Place at, List<String> words) {
    String first = ShellValues.shown(words.getFirst());
    String program = ShellCommand.program(first);
    int wrapped = ShellWrappers.commandIndex(program, ShellValues.shown(words));
    if (wrapped > 0) {
      Map<String, List<String>> environment = new LinkedHashMap<>();
      words.subList(1, wrapped).stream()
          .filter(word -> word.matches("(?s)\\w+=.*"))
          .map(word -> word.split("=", 2))
          .forEach(pair -> environment.put(pair[0], List.of(pair[1])));
      behind(
          program,
          words.subList(1, wrapped),
          () -> with(environment, () -> program(at, rest(words, wrapped))));
      if (first.equals("exec")) {
        flow.leave("exit");
      } else if (!program.matches("command|builtin")) {
        flow.state().status = Truth.UNKNOWN;
      }
    } else if (program.matches("su|runuser") && words.subList(0, words.size() - 1).contains("-c")) {
      behind(program, words, () -> process(at, words.get(words.indexOf("-c") + 1), List.of("sh")));
    } else if (program.matches("(ba|da|k)?sh")) {
      shell(at, words);
    } else if (first.matches("source|\\.") && words.size() > 1) {
      script(at, rest(words, 1), true);
    } else if (first.equals("eval")) {
      follow(at, String.join(" ", rest(words, 1)));
    } else if (first.contains("/")) {
      script(at, words, false);
    } else if (!ShellBuiltins.run(flow, output, at, first, rest(words, 1))) {
      output.add(at, words);
    }
  }

  private void behind(String wrapper, List<String> arguments, Runnable command) {
    if (ShellWrappers.clearsEnvironment(wrapper, arguments)) {
      flow.subshell(() -> {
        flow.state().clearExports();
        command.run();
      });
    } else {
      command.run();
    }
  }

  private void shell(Place at, List<String> words) {
    int i = 1;
    boolean inline = false;
    while (i < words.size() && words.get(i).matches("-[celuvx]*o?|--login")) {
      inline |= words.get(i).contains("c");
      i += words.get(i).endsWith("o") ? 2 : 1;
    }
    List<String> operands = rest(words, i);
    if (operands.isEmpty() || operands.getFirst().startsWith("-")) {
      output.add(at, words);
    } else if (inline) {
      process(at, operands.getFirst(), operands.size() > 1 ? rest(operands, 1) : List.of("sh"));
    } else {
      script(at, operands, false);
    }
  }

  private void script(Place at, List<String> words, boolean sourced) {
    String folder = flow.state().inherits("PWD") ? "." : flow.state().value("PWD");
    String name = words.getFirst();
    String path = name.matches("(?s)[\\w.].*") ? folder + "/" + name : name;
    String shown = ShellValues.shown(path);
    // A pattern may match several scripts, or more on the node than here.
    List<Source> found =
        ShellCommand.program(shown).matches("(?s).*[$*?\\[{].*") ? List.of() : files.apply(shown);
    flow.spend(20);
    if (found.isEmpty() || !isShell(found.getFirst())) {
      output.add(at, withFirst(name.contains("/") ? name : path, words));
      return;
    }
    Place start = new Place(found.getFirst().name(), 1);
    if (!sourced) {
      process(start, found.getFirst().text(), withFirst(path, words));
      return;
    }
    Map<String, List<String>> outer =
        new LinkedHashMap<>(Map.of(ShellState.SOURCE, flow.state().get(ShellState.SOURCE)));
    flow.state().set(ShellState.SOURCE, List.of(path));
    if (words.size() > 1) {
      outer.put(ShellState.ARGUMENTS, flow.state().get(ShellState.ARGUMENTS));
      flow.state().set(ShellState.ARGUMENTS, rest(words, 1));
    }
    flow.call(() -> follow(start, found.getFirst().text()));
    outer.forEach(flow.state()::set);
  }

  private static boolean isShell(Source source) {
    return source
        .text()
        .lines()
        .limit(1)
        .allMatch(line -> !line.startsWith("#!") || line.matches(".*sh\\b.*"));
  }

  private void process(Place start, String text, List<String> words) {
    flow.process(() -> {
      flow.state().set("0", words.subList(0, 1));
      flow.state().set(ShellState.SOURCE, words.subList(0, 1));
      flow.state().set(ShellState.ARGUMENTS, rest(words, 1));
      follow(start, text);
    });
  }

  /** Parses a text and traces it in the current shell. */
  void follow(Place start, String text) {
    flow.spend(text.length() / 32);
    trace.accept(new ShellParser(new ShellLexer(start, text)).script());
  }

  static List<String> rest(List<String> words, int from) {
    return words.subList(Math.min(from, words.size()), words.size());
  }

  private static List<String> withFirst(String first, List<String> words) {
    return Stream.concat(Stream.of(first), words.stream().skip(1)).toList();
  }
}
