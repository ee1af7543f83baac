package dev.handoff.importer.keepalived;

import java.util.List;
import java.util.Map;

/** Knows the programs that only start another program, such as {@code sudo}. */
final class ShellWrappers {
  /**
   * The arguments of a wrapper. With any other option it counts as a command of its own.
   *
   * @param flags the options without a value
   * @param options the options that a value follows, joined or as the next word
   * @param operands the number of words between the options and the program
   */
  private record Usage(String flags, String options, int operands) {}

  private static final Map<String, Usage> USAGES =
      Map.ofEntries(
          Map.entry(
              "sudo",
              new Usage(
                  "-[EHinb]+|--preserve-env|--non-interactive", "-[EHinb]*[ug]|--user|--group", 0)),
          Map.entry("env", new Usage("-i?|--ignore-environment", "-u|--unset", 0)),
          Map.entry(
              "timeout",
              new Usage("-v|--foreground|--preserve-status", "-[sk]|--signal|--kill-after", 1)),
          Map.entry("flock", new Usage("-[nxseo]+|--nonblock", "-[wE]|--wait|--timeout", 1)),
          Map.entry("nice", new Usage("-[0-9]+", "-n|--adjustment", 0)),
          Map.entry("ionice", new Usage("-t", "-[cn]", 0)),
          Map.entry("stdbuf", new Usage("--", "-[ioe]", 0)),
          Map.entry("setsid", new Usage("-[fw]", "--", 0)),
          Map.entry("nohup", new Usage("--", "--", 0)),
          Map.entry("time", new Usage("-p", "-f", 0)),
          Map.entry("command", new Usage("-p", "--", 0)),
          Map.entry("builtin", new Usage("--", "--", 0)),
          Map.entry("exec", new Usage("-[cl]", "-a", 0)));

  private ShellWrappers() {}

  static boolean clearsEnvironment(String program, List<String> arguments) {
    return switch (program) {
      case "sudo" ->
          arguments.stream().noneMatch(word -> word.matches("-[Hinb]*E.*|--preserve-env"));
      case "env" -> arguments.stream().anyMatch(word -> word.matches("-i?|--ignore-environment"));
      case "su", "runuser" -> arguments.stream().anyMatch(word -> word.matches("-l?|--login"));
      default -> false;
    };
  }

  /** Returns the index of the command that a wrapper starts; 0 if this is no such call. */
  static int commandIndex(String program, List<String> words) {
    Usage usage = USAGES.get(program);
    if (usage == null) {
      return 0;
    }
    int i = 1;
    for (; i < words.size() && words.get(i).startsWith("-"); i++) {
      String option = words.get(i);
      if (option.equals("--") || option.matches(usage.flags())) {
        continue;
      }
      if (option.matches(usage.options())) {
        i++;
      } else if (!option.matches("(" + usage.options() + ")(?<!--).+")) {
        return 0;
      }
    }
    i += usage.operands();
    while (i < words.size() && program.matches("env|sudo") && words.get(i).matches("(?s)\\w+=.*")) {
      i++;
    }
    return i < words.size() && !words.get(i).startsWith("-") ? i : 0;
  }
}
