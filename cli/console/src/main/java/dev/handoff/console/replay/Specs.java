package dev.handoff.console.replay;

import dev.handoff.cli.InvalidInput;
import dev.handoff.cli.Variables;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.scenario.SpecFile;
import java.nio.file.Path;

/** Reads the specs for a replay. */
public record Specs(JournalFile journal, Variables variables) {

  /**
   * Reads a spec as {@code handoff validate} does.
   *
   * @throws InvalidInput if it is invalid or does not match the journal
   */
  public ClusterSpec read(Path file) throws InvalidInput {
    return switch (SpecFile.read(file, variables)) {
      case SpecResult.Invalid invalid -> throw new InvalidInput(invalid.toString());
      case SpecResult.Valid valid -> {
        SpecCompatibility.check(journal, valid.spec(), file);
        yield valid.spec();
      }
    };
  }
}
