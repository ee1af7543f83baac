package dev.handoff.commands.init;

import dev.handoff.config.OpenChoice;
import dev.handoff.config.SpecProblem;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.text.Secrets;
import dev.handoff.importer.draft.AllowEntries;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.operator.SpecAcceptance;
import java.util.List;
import java.util.stream.Stream;

/**
 * A generated spec that is valid, but may still have placeholders for unknown IDs.
 *
 * @param text the content of cluster.yaml
 * @param notes the warnings and advice that the user should read before applying the spec
 * @param complete false if the spec was imported and part of the original configuration could not
 *     be converted
 * @param openChoices the choices that the text does not make
 */
record Draft(
    String text,
    ClusterSpec spec,
    List<String> notes,
    boolean complete,
    List<OpenChoice> openChoices) {

  /**
   * Parses and validates the text of a spec. An error message quotes the invalid line, because the
   * file is never written and the user could not look the line up.
   */
  static Draft parse(String text, List<String> notes, boolean complete)
      throws InvalidInputException {
    return switch (SpecAcceptance.check(
        ProjectFiles.SPEC, SpecReader.read(ProjectFiles.SPEC, text))) {
      case SpecResult.Valid valid ->
          new Draft(
              text,
              valid.spec(),
              Stream.concat(notes.stream(), valid.warnings().stream()).toList(),
              complete,
              valid.openChoices());
      case SpecResult.Invalid invalid -> {
        SpecProblem problem = invalid.problems().getFirst();
        String line = text.lines().skip(problem.line() - 1L).findFirst().orElse("");
        throw new InvalidInputException(
            "the spec would be invalid, so nothing was written\n"
                + problem
                + "\n  "
                + Secrets.mask(line.strip()));
      }
    };
  }

  /**
   * Returns the spec's command lines, which must be on the nodes' allow list. A program without an
   * absolute path is omitted, because its location is known only on the node.
   */
  static List<List<String>> commandsToAllow(ClusterSpec spec) {
    return AllowEntries.listCommands(spec).stream()
        .filter(line -> line.getFirst().startsWith("/"))
        .toList();
  }
}
