package dev.handoff.console.replay;

import dev.handoff.cli.InvalidInput;
import dev.handoff.cli.Variables;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.yaml.SpecResult;
import dev.handoff.lab.scenario.SpecFile;
import java.nio.file.Path;

/** Reads the specs that are to play a journal. */
public record Specs(JournalFile journal, Variables variables) {

  /**
   * Reads a spec as {@code handoff validate} does.
   *
   * @throws InvalidInput if it is none, or cannot play the journal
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
