package dev.handoff.cli.operator;

import dev.handoff.cli.InvalidInput;
import dev.handoff.events.OperatorCommand;
import java.nio.file.Path;
import java.util.List;

/** A line of the operator's grammar that was understood. */
public interface OperatorVerb {

  /**
   * What it asks of the controller.
   *
   * @param directory that the files it names are relative to
   * @throws InvalidInput if a file that it names cannot be used
   */
  OperatorCommand command(Path directory) throws InvalidInput;

  /**
   * What is legal in the files that it names and still likely not meant, a line each; known once
   * {@link #command} has read them.
   */
  default List<String> warnings() {
    return List.of();
  }

  /** Returns a message for each placeholder in the files that {@link #command} has read. */
  default List<String> placeholders() {
    return List.of();
  }
}
