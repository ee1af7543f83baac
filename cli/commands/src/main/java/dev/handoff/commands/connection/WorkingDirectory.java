package dev.handoff.commands.connection;

import dev.handoff.commands.installation.DeploymentSource;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads what the current directory says about the target of a command. A missing or invalid file
 * says nothing, so that a half-edited file does not block commands in an emergency.
 */
final class WorkingDirectory {

  static final String DEPLOYMENT_FILE = "./deployment.json";
  static final String SPEC_FILE = "./cluster.yaml";

  private static final Pattern CLUSTER_NAME_LINE =
      Pattern.compile("(?m)^['\"]?cluster['\"]? *: +['\"]?([A-Za-z0-9-]+)");

  private WorkingDirectory() {}

  static Path resolve(String file) {
    return Path.of(System.getProperty("user.dir"), file).normalize();
  }

  /** Returns what {@code deployment.json} names, or empty if that file is missing or invalid. */
  static Optional<DeploymentSource> findDeployment() {
    try {
      return Optional.of(DeploymentSource.read(resolve(DEPLOYMENT_FILE)).withName(DEPLOYMENT_FILE));
    } catch (InvalidInputException _) {
      return Optional.empty();
    }
  }

  /** Returns the cluster of {@code cluster.yaml}, or empty if that file is missing or invalid. */
  static Optional<String> findClusterOfSpec() {
    Path file = resolve(SPEC_FILE);
    return Files.isRegularFile(file) && SpecReader.read(file) instanceof SpecResult.Valid valid
        ? Optional.of(valid.spec().cluster())
        : Optional.empty();
  }

  /**
   * Returns the name that {@code cluster.yaml} appears to give, even if the file is invalid. Use it
   * only if nothing else names a cluster.
   */
  static Optional<String> guessClusterOfSpec() {
    try {
      Matcher name = CLUSTER_NAME_LINE.matcher(Files.readString(resolve(SPEC_FILE)));
      return name.find() ? Optional.of(name.group(1)) : Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
