package dev.handoff.importer.keepalived;

import dev.handoff.importer.keepalived.ShellNode.Comparison;
import dev.handoff.importer.keepalived.ShellNode.Definition;
import dev.handoff.importer.keepalived.ShellNode.If;
import dev.handoff.importer.keepalived.ShellNode.Simple;
import dev.handoff.importer.keepalived.ShellNode.Word;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The variables and functions on one path through a script. Every variable is an array. */
final class ShellState {
  /** The name of the variable that holds the arguments. */
  static final String ARGUMENTS = "@";

  /** The name of the variable that holds the path of the current file. */
  static final String SOURCE = "BASH_SOURCE";

  /**
   * Before a name, or alone for all names: the variable that says that it is exported. It has no
   * elements if the export is for one command only.
   */
  static final String EXPORT = "export ";

  private static final int MAX_SIZE = 8_192;
  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");

  /** It also holds exports and hidden outer values, so that they are joined in the same way. */
  private final Map<String, List<String>> variables = new HashMap<>();

  final Map<String, Definition> functions = new HashMap<>();

  /** Whether the last command succeeded. */
  Truth status = Truth.YES;

  ShellState copy() {
    ShellState copy = new ShellState();
    copy.variables.putAll(variables);
    copy.functions.putAll(functions);
    copy.status = status;
    return copy;
  }

  int size() {
    return variables.size() + functions.size();
  }

  boolean hasVariablesOf(ShellState other) {
    return variables.equals(other.variables);
  }

  /** Returns the elements; none if the script has unset the variable. */
  List<String> get(String name) {
    return variables.getOrDefault(name, inherited(name));
  }

  /** Returns the first element, or "". */
  String value(String name) {
    return String.join("", ShellValues.element(get(name), 0));
  }

  /** Returns whether the value comes from the environment, if there is one at all. */
  boolean inherits(String name) {
    return get(name).equals(inherited(name));
  }

  private static List<String> inherited(String name) {
    return List.of(ShellValues.MISSING + name + ShellValues.SEVERAL);
  }

  void set(String name, List<String> values) {
    boolean fits = values.stream().mapToLong(value -> value.length() + 1L).sum() <= MAX_SIZE;
    variables.put(name, fits ? List.copyOf(values) : List.of(ShellValues.UNKNOWN_WORDS));
  }

  /** Makes all variables that are named in a text unknown. */
  void forget(String text) {
    NAME.matcher(text)
        .results()
        .forEach(name -> set(name.group(), List.of(ShellValues.UNKNOWN_WORDS)));
  }

  /** Hides the value of a variable until {@link #leave} is called for that scope. */
  void hide(String name, int scope) {
    // In bash, a local variable starts with the value that "NAME=value function" has given it.
    boolean passed = get(EXPORT + name).isEmpty();
    if (variables.putIfAbsent(scope + " " + name, get(name)) == null && !passed) {
      set(name, List.of());
    }
  }

  void leave(int scope) {
    String prefix = scope + " ";
    for (String key : variables.keySet().stream().filter(k -> k.startsWith(prefix)).toList()) {
      set(key.substring(prefix.length()), get(key));
      variables.remove(key);
    }
  }

  /** Drops what a new process does not inherit. */
  void keepExported() {
    Set<String> hidden = new HashSet<>(variables.keySet());
    hidden.removeIf(name ->
        name.startsWith(EXPORT)
            || (name.matches("\\w+") && !(inherits(EXPORT) && inherits(EXPORT + name))));
    variables.keySet().removeAll(hidden);
    functions.clear();
  }

  void clearExports() {
    variables.keySet().removeIf(name -> name.startsWith(EXPORT));
  }

  /** Keeps only what also holds on another path. */
  void join(ShellState other) {
    status = status == other.status ? status : Truth.UNKNOWN;
    Set<String> names = new HashSet<>(variables.keySet());
    names.addAll(other.variables.keySet());
    names.removeIf(name -> get(name).equals(other.get(name)));
    for (String name : names) {
      List<String> value = inherits(name) ? other.get(name) : get(name);
      boolean single =
          inherits(name)
              || other.inherits(name)
              || ShellValues.shown(value).equals(ShellValues.shown(other.get(name)));
      set(
          name,
          single && !value.isEmpty()
              ? value.stream().map(ShellValues::assumed).toList()
              : List.of(ShellValues.UNKNOWN + name.replace(" ", "") + ShellValues.SEVERAL));
    }
    Map<String, Definition> all = new HashMap<>(functions);
    all.putAll(other.functions);
    all.forEach((name, any) -> {
      if (!body(any).equals(other.body(any))) {
        ShellNode unknown = new Comparison(any.at(), List.of(Word.of(ShellValues.UNKNOWN)));
        functions.put(
            name, new Definition(any.at(), name, new If(unknown, body(any), other.body(any))));
      }
    });
  }

  /** Where a function is not defined, its name means a program. */
  private ShellNode body(Definition function) {
    Definition own = functions.get(function.name());
    return own != null
        ? own.body()
        : new Simple(
            function.at(),
            List.of(),
            List.of(Word.of("command"), Word.of(function.name()), Word.ARGUMENTS));
  }
}
