package dev.handoff.importer.keepalived;

import java.util.List;

/**
 * Recognises shell commands that only write a log, take a lock or look up information. The import
 * can drop these commands, because a spec does not need them.
 */
final class Housekeeping {
  private static final String HARMLESS_PROGRAMS =
      "echo|printf|logger|date|sleep|set|true|false|:|test|\\[+|cd|hostname|basename|dirname|[ef]?grep"
          + "|cut|awk|tr|jq|head|tail|cat|tee|pwd|readlink|realpath|ec2-?metadata|oci-metadata|arping"
          + "|shift|read|unset|seq|wc|expr|which|type|whoami|id|uname|pgrep|pidof";

  /**
   * Matches the arguments of a Python command that only prints a field of the JSON on its input.
   */
  private static final String PYTHON_PRINT_JSON_FIELD =
      "-c import (sys, ?json|json, ?sys); ?print[ (]json\\.load\\(sys\\.stdin\\)[^();\n]*\\)?";

  private Housekeeping() {}

  static boolean isHarmless(ShellCommand command) {
    List<String> words = command.words().subList(1, command.words().size());
    String text = String.join(" ", words);
    return switch (command.program()) {
      case "aws" -> hasWordMatching(words, "ec2") && hasWordMatching(words, "describe-.*");
      case "oci" ->
          hasWordMatching(words, "network|compute")
              && hasWordMatching(words, "get|list|list-vnics");
      case "curl", "wget" -> text.matches("(?s)(.*[ /])?(169\\.254\\.169\\.254|instance-data)/.*");
      case "sed" -> !hasWordMatching(words, "(?s)-[a-zA-Z]*[if].*|--(in-place|file).*|.*\\bw +/.*");
      case "xargs", "exec" -> words.isEmpty();
      case "command" -> text.matches("-[vV] .*");
      case "flock" -> text.matches("(-\\w+ )*([0-9]+ )?[0-9]+");
      case "mkdir", "touch" -> words.stream().allMatch(word -> word.matches("-p|/var/log/.*"));
      case "ip" -> text.matches("(-\\w+ )*\\w+( (show|list|ls|get)( .*)?)?");
      case "systemctl" -> text.matches("(-\\S+ )*(is-active|is-enabled|is-failed|status) .*");
      case "python", "python2", "python3" -> text.matches(PYTHON_PRINT_JSON_FIELD);
      default -> command.program().matches(HARMLESS_PROGRAMS);
    };
  }

  private static boolean hasWordMatching(List<String> words, String pattern) {
    return words.stream().anyMatch(word -> word.matches(pattern));
  }
}
