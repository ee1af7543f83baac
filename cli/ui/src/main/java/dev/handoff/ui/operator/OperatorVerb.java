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
   * @param directory the directory against which relative file names are resolved
   * @throws InvalidInputException if a named file cannot be used
   */
  OperatorCommand command(Path directory) throws InvalidInputException;

  /**
   * Returns how long to wait for the command's node to become ready, or empty if the command does
   * not wait.
   */
  default Optional<Duration> readinessTimeout() {
    return Optional.empty();
  }

  /** Returns whether the operator only wants to see what the command would do. */
  default boolean isDryRun() {
    return false;
  }
}
