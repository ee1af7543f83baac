package dev.handoff.commands.connection;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The cluster.yaml in the current directory, whose name is the default of {@code --cluster}. */
final class SpecHere {

  /** The file is not validated, because one that is half edited must not block a rescue. */
  private static final Pattern CLUSTER_NAME_LINE =
      Pattern.compile("(?m)^cluster: +['\"]?([A-Za-z0-9-]+)");

  private SpecHere() {}

  /** Returns the cluster's name; empty if there is no such file, or it has no name. */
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
