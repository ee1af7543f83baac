package dev.handoff.commands.installation;

import com.google.gson.JsonElement;
import dev.handoff.commands.installation.Deployment.MalformedDeploymentException;

/** Detects a deployment's cloud. Oracle Cloud deployments contain {@code "cloud": "oci"}. */
public final class Deployments {

  private Deployments() {}

  /**
   * Returns whether the deployment is on Oracle Cloud.
   *
   * @throws MalformedDeploymentException if the text is not a JSON object
   */
  public static boolean isOnOci(String json) throws MalformedDeploymentException {
    JsonElement cloud = Deployment.extractDeploymentObject(json).get("cloud");
    return cloud != null && cloud.isJsonPrimitive() && cloud.getAsString().equals("oci");
  }

  /**
   * Parses an Oracle Cloud deployment.
   *
   * @throws MalformedDeploymentException if a field is missing or invalid
   */
  public static OciDeployment parseOci(String json) throws MalformedDeploymentException {
    return OciDeployment.fromJson(Deployment.extractDeploymentObject(json));
  }
}
