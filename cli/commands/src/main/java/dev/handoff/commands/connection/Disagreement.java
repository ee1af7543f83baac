package dev.handoff.commands.connection;

import dev.handoff.commands.installation.DeploymentSource;
import dev.handoff.commands.installation.Installation;
import dev.handoff.ui.InvalidInputException;
import java.util.Optional;

/**
 * Two things that point to different targets, such as an environment variable and the current
 * directory. A command that changes something refuses to choose between them. A command that only
 * reads reports them, and uses the first.
 *
 * @param sides what each side names
 * @param remedy how the user settles it
 */
public record Disagreement(String sides, String remedy) {

  /** Compares the installations that two files or stacks name. */
  public static Optional<Disagreement> ofInstallations(
      DeploymentSource first, DeploymentSource second, String remedy) {
    return first.deployment().isSameInstallation(second.deployment())
        ? Optional.empty()
        : Optional.of(
            new Disagreement(
                "%s names %s, but %s names %s"
                    .formatted(
                        first.name(),
                        first.deployment().describeLocation(),
                        second.name(),
                        second.deployment().describeLocation()),
                remedy));
  }

  /** Compares an installation with a project directory that has no deployment file yet. */
  static Optional<Disagreement> ofNames(
      DeploymentSource source, String projectName, String remedy) {
    return source.deployment().name().equals(projectName)
        ? Optional.empty()
        : Optional.of(
            new Disagreement(
                "%s names %s, but this directory is for the installation %s"
                    .formatted(source.name(), source.deployment().describeLocation(), projectName),
                remedy));
  }

  /** Compares the cluster of a deployment file, if it names one, with that of another file. */
  public static Optional<Disagreement> ofClusters(
      DeploymentSource source, String otherFile, String otherCluster, String remedy) {
    return source.cluster() == null || source.cluster().equals(otherCluster)
        ? Optional.empty()
        : Optional.of(
            new Disagreement(
                "%s names the cluster %s, but %s names %s"
                    .formatted(source.name(), source.cluster(), otherFile, otherCluster),
                remedy));
  }

  /**
   * Compares the account of an installation with that of the user's credentials.
   *
   * @param option the option with which the command selects an installation
   */
  public static Optional<Disagreement> ofAccounts(
      DeploymentSource source, Installation installation, String option) {
    return installation
        .findForeignAccount()
        .map(account ->
            new Disagreement(
                "%s names %s, but your credentials are for account %s"
                    .formatted(source.name(), installation.describeLocation(), account),
                "Choose other credentials with AWS_PROFILE, or another installation with "
                    + option));
  }

  /** Returns the error of a command that changes something, which has exit code 2. */
  public InvalidInputException toRefusal() {
    return new InvalidInputException("nothing was changed: %s. %s".formatted(sides, remedy));
  }

  /** Returns the warning of a command that only reads. */
  String toWarning() {
    return "warning: %s. %s".formatted(sides, remedy);
  }
}
