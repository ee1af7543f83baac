package dev.handoff.console.replay;

import dev.handoff.cli.InvalidInputException;
import dev.handoff.cli.Variables;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.scenario.SpecFile;
import java.nio.file.Path;

/** Reads the specs for a replay. */
public record ReplaySpecs(JournalFile journal, Variables variables) {

  /**
   * Reads a spec as {@code handoff validate} does.
   *
   * @throws InvalidInputException if it is invalid or does not match the journal
   */
  public ClusterSpec read(Path file) throws InvalidInputException {
    return switch (SpecFile.read(file, variables)) {
      case SpecResult.Invalid invalid -> throw new InvalidInputException(invalid.toString());
      case SpecResult.Valid valid -> {
        SpecCompatibility.check(journal, valid.spec(), file);
        yield valid.spec();
      }
    };
  }
}
