package dev.handoff.importer.keepalived;

import dev.handoff.importer.keepalived.ShellNode.Place;
import java.util.List;

/** Follows the builtins that change variables or the path through a script. */
final class ShellBuiltins {
  private ShellBuiltins() {}

  /** Applies a builtin; returns false if the caller has to record the command. */
  static boolean run(
      ShellFlow flow, ShellOutput output, Place at, String name, List<String> arguments) {
    ShellState state = flow.state();
    String first = arguments.isEmpty() ? "" : arguments.getFirst();
    boolean number = arguments.isEmpty() || first.matches("[0-9]{1,2}");
    int count = number && !first.isEmpty() ? Integer.parseInt(first) : 1;
    switch (name) {
      case "exit", "return" -> {
        if (!arguments.isEmpty()) {
          state.status = number ? Truth.of(count == 0) : Truth.UNKNOWN;
        }
        flow.leave(name);
      }
      case "break", "continue" -> {
        state.status = Truth.YES;
        flow.leaveLoop(name, Math.max(1, count));
        return number;
      }
      case "test", "[" -> {
        int size = arguments.size() - (name.equals("[") && !arguments.isEmpty() ? 1 : 0);
        decide(flow, output, at, ShellConditions.test(arguments.subList(0, size)));
      }
      case "shift" -> shift(state, number, count);
      case "exec" -> {
        return arguments.isEmpty(); // it only keeps its redirections
      }
      default -> {
        return assigns(state, name, arguments);
      }
    }
    return true;
  }

  /** Sets the result of a test. The test is recorded if its result is not known. */
  static void decide(ShellFlow flow, ShellOutput output, Place at, Truth result) {
    if (result == Truth.UNKNOWN) {
      output.add(at, List.of("test"));
    }
    flow.state().status = result;
  }

  private static void shift(ShellState state, boolean number, int count) {
    List<String> arguments = state.get(ShellState.ARGUMENTS);
    List<String> dropped = arguments.subList(0, Math.min(count, arguments.size()));
    boolean known = number && ShellValues.counted(dropped);
    state.status = known ? Truth.of(count <= arguments.size()) : Truth.UNKNOWN;
    if (state.status != Truth.NO) {
      state.set(
          ShellState.ARGUMENTS,
          known ? ShellCalls.rest(arguments, count) : List.of(ShellValues.UNKNOWN_WORDS));
    }
  }

  private static boolean assigns(ShellState state, String name, List<String> arguments) {
    List<String> operands = arguments.stream().filter(word -> !word.startsWith("-")).toList();
    state.status = Truth.UNKNOWN;
    switch (name) {
      case "read", "mapfile", "readarray", "getopts", "let" -> {
        state.forget(String.join(" ", operands) + " REPLY MAPFILE OPTARG");
        return true;
      }
      case "unset" -> {
        for (String operand : operands) {
          if (arguments.contains("-f")) {
            state.functions.remove(operand);
          } else if (operand.matches("\\w+")) {
            state.set(operand, List.of());
          } else {
            state.forget(operand);
          }
        }
        return true;
      }
      case "printf" ->
          state.forget(arguments.contains("-v") && !operands.isEmpty() ? operands.getFirst() : "");
      case "cd" -> {
        return enter(state, operands.isEmpty() ? ShellValues.UNKNOWN : operands.getFirst());
      }
      case "set" -> set(state, arguments);
      default -> {}
    }
    return false;
  }

  /** Returns whether the folder certainly exists, because the script is in it. */
  private static boolean enter(ShellState state, String folder) {
    state.set("PWD", List.of(folder.startsWith("/") ? folder : state.value("PWD") + "/" + folder));
    boolean exists =
        ShellValues.shown(state.value(ShellState.SOURCE))
            .startsWith(ShellValues.shown(folder) + "/");
    state.status = exists ? Truth.YES : Truth.UNKNOWN;
    return exists;
  }

  private static void set(ShellState state, List<String> arguments) {
    int i = 0;
    while (i < arguments.size() && arguments.get(i).matches("[-+][a-zA-Z]+")) {
      i += arguments.get(i).endsWith("o") ? 2 : 1;
    }
    if (arguments.stream().limit(i).anyMatch(word -> word.matches("-\\w*a\\w*|allexport"))) {
      state.set(ShellState.EXPORT, List.of(""));
    }
    if (i < arguments.size()) {
      state.set(
          ShellState.ARGUMENTS,
          ShellCalls.rest(arguments, arguments.get(i).equals("--") ? i + 1 : i));
    }
  }
}
