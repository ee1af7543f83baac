package dev.handoff.commands.installation;

import dev.handoff.config.TextFiles;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A deployment file or a CloudFormation stack, and what it names.
 *
 * @param name how messages refer to the file or stack, such as {@code ./deployment.json}
 * @param cluster the cluster for which the file was written, or null if it names none. A stack
 *     never names a cluster
 */
public record DeploymentSource(String name, Deployment deployment, @Nullable String cluster) {

  /**
   * Reads a deployment file.
   *
   * @throws InvalidInputException if the file cannot be read or is invalid
   */
  public static DeploymentSource read(Path file) throws InvalidInputException {
    try {
      String json = TextFiles.read(file);
      return new DeploymentSource(
          file.toString(),
          Deployment.parse(json),
          DeploymentJson.findString(DeploymentJson.extractObject(json), "enrolls"));
    } catch (IOException e) {
      throw new InvalidInputException(file + ": " + TextFiles.describeFailure(e));
    } catch (MalformedDeploymentException e) {
      throw new InvalidInputException(file + ": " + e.getMessage());
    }
  }

  /** Returns a copy to which messages refer by another name. */
  public DeploymentSource withName(String other) {
    return new DeploymentSource(other, deployment, cluster);
  }
}
