package dev.handoff.commands.connection;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the cluster's name from {@code cluster.yaml} in the current directory. This name is the
 * default of {@code --cluster} in an installation, but is not used to choose among running labs.
 */
final class SpecHere {

  /**
   * Matches the line with the cluster's name. A pattern is used instead of the spec's parser, so
   * that a half-edited file does not block commands in an emergency.
   */
  private static final Pattern CLUSTER_NAME_LINE =
      Pattern.compile("(?m)^cluster: +['\"]?([A-Za-z0-9-]+)");

  private SpecHere() {}

  /**
   * Returns the cluster's name, or empty if {@code cluster.yaml} cannot be read or names no
   * cluster.
   */
  static Optional<String> readClusterName() {
    try {
      Matcher name =
          CLUSTER_NAME_LINE.matcher(
              Files.readString(Path.of(System.getProperty("user.dir"), "cluster.yaml")));
      return name.find() ? Optional.of(name.group(1)) : Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
