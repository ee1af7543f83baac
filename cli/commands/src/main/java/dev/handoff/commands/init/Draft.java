package dev.handoff.commands.init;

import dev.handoff.config.SpecProblem;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.importer.draft.AllowEntries;
import dev.handoff.ui.InvalidInputException;
import java.util.List;
import java.util.stream.Stream;

/**
 * A valid spec that may still have placeholders.
 *
 * @param text the content of cluster.yaml
 * @param notes what the user should read before applying it
 * @param complete false if an import left something out
 */
record Draft(String text, ClusterSpec spec, List<String> notes, boolean complete) {

  /** Validates a spec. An error quotes the line, because the file is not written. */
  static Draft parse(String text, List<String> notes, boolean complete)
      throws InvalidInputException {
    return switch (SpecReader.read(ProjectFiles.SPEC, text)) {
      case SpecResult.Valid valid ->
          new Draft(
              text,
              valid.spec(),
              Stream.concat(notes.stream(), valid.warnings().stream()).toList(),
              complete);
      case SpecResult.Invalid invalid -> {
        SpecProblem problem = invalid.problems().getFirst();
        String line = text.lines().skip(problem.line() - 1L).findFirst().orElse("");
        throw new InvalidInputException(
            "the spec would be invalid, so nothing was written\n"
                + problem
                + "\n  "
                + line.strip());
      }
    };
  }

  /**
   * Returns each command line of a spec, which the nodes must allow. A program without a path is
   * left out, because only a node knows where it is.
   */
  static List<List<String>> commandsToAllow(ClusterSpec spec) {
    return AllowEntries.listCommands(spec).stream()
        .filter(line -> line.getFirst().startsWith("/"))
        .toList();
  }

  /** Quotes a value unless both Handoff and Terraform read it as this text. */
  static String toYamlScalar(String value) {
    boolean plain =
        value.matches("[A-Za-z][\\w.@-]*|\\d+(\\.\\d+){3}(/\\d+)?")
            && !value.matches("(?i)y|n|yes|no|on|off|true|false|null");
    return plain ? value : "'" + value.replace("'", "''") + "'";
  }
}
