package dev.handoff.ui.operator;

import dev.handoff.events.OperatorCommand;
import dev.handoff.ui.InvalidInputException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** A parsed operator command. */
public interface OperatorVerb {

  /**
   * Returns the command for the controller.
   *
   * @param directory base of relative file names
   * @throws InvalidInputException if a named file cannot be used
   */
  OperatorCommand command(Path directory) throws InvalidInputException;

  /** Returns how long to wait until the command's node is ready; empty: not at all. */
  default Optional<Duration> readinessTimeout() {
    return Optional.empty();
  }

  /** Whether the operator only wants to see what the command would do. */
  default boolean isDryRun() {
    return false;
  }
}
