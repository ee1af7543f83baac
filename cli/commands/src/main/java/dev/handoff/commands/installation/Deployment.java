package dev.handoff.commands.installation;

import com.google.gson.JsonObject;
import dev.handoff.ui.CloudName;

/** The cloud resources of an installation, as Terraform or CloudFormation lists them. */
public sealed interface Deployment permits AwsDeployment, OciDeployment {

  /**
   * Parses a deployment object, or the output of {@code terraform output -json}. A deployment is on
   * AWS unless it contains {@code "cloud": "oci"}.
   *
   * @throws MalformedDeploymentException if the text has neither format, or a field is missing or
   *     invalid
   */
  static Deployment parse(String json) throws MalformedDeploymentException {
    JsonObject object = DeploymentJson.extractObject(json);
    return "oci".equals(DeploymentJson.findString(object, "cloud"))
        ? OciDeployment.fromJson(object)
        : AwsDeployment.fromJson(object);
  }

  /** Returns the installation's name, which is unique within its account and region. */
  String name();

  CloudName cloud();

  String region();

  /**
   * Returns the installation's name, region, and account or compartment, for display. These three
   * values identify an installation.
   */
  String describeLocation();

  /** Returns whether both deployments describe the same installation. */
  default boolean isSameInstallation(Deployment other) {
    return describeLocation().equals(other.describeLocation());
  }
}
