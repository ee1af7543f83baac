package dev.handoff.commands.connection;

import dev.handoff.commands.connection.TargetOptions.NoControllerException;
import dev.handoff.commands.installation.DeploymentSource;
import dev.handoff.ui.InvalidInputException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An environment variable that names an installation, by its stack or its deployment file. */
public record TargetVariable(String name, String value) {

  static final String STACK = "HANDOFF_STACK";
  static final String DEPLOYMENT = "HANDOFF_DEPLOYMENT";

  /** Returns the variables that are set and not empty, {@code HANDOFF_STACK} first. */
  public static List<TargetVariable> listSetIn(Map<String, String> environment) {
    return Stream.of(STACK, DEPLOYMENT)
        .map(name -> new TargetVariable(name, environment.getOrDefault(name, "")))
        .filter(variable -> !variable.value().isEmpty())
        .toList();
  }

  boolean namesStack() {
    return name.equals(STACK);
  }

  /**
   * Reads the stack or the file.
   *
   * @param region the region of a stack, or null for the region of the user's profile
   * @throws InvalidInputException if the file is invalid, or the stack's region is unknown
   * @throws NoControllerException if the stack cannot be read
   */
  public DeploymentSource read(Installations installations, @Nullable String region)
      throws InvalidInputException, NoControllerException {
    return namesStack()
        ? new DeploymentSource(toString(), installations.readStack(value, region), null)
        : DeploymentSource.read(Path.of(value)).withName(toString());
  }

  /** Returns the command-line option that names the same installation. */
  String toOption() {
    return (namesStack() ? "--stack " : "--deployment ") + value;
  }

  @Override
  public String toString() {
    return name + "=" + value;
  }
}
