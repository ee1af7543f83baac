package dev.handoff.commands.installation;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.handoff.oci.client.OciSettings;
import dev.handoff.ui.CloudName;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;

/**
 * The Oracle Cloud resources of an installation, as listed in Terraform's output {@code
 * deployment}.
 *
 * @param name the name of the installation and of its bucket
 * @param compartment the OCID of the installation's compartment
 * @param namespace the tenancy's Object Storage namespace
 * @param function the OCID of the function that accepts operator commands. Beacons invoke a
 *     different function
 * @param functionEndpoint the URL at which the function is invoked
 * @param topic the OCID of the alert topic, or an empty string if there is no topic
 * @param subnets the OCIDs of the functions' subnets, or an empty list if they are unknown
 */
public record OciDeployment(
    String region,
    String compartment,
    String namespace,
    String name,
    String function,
    String functionEndpoint,
    String topic,
    List<String> subnets)
    implements Deployment {

  private static final String EXPECTED_FORMAT =
      "a deployment on Oracle Cloud is a JSON object with cloud, region, compartment, namespace,"
          + " bucket, function, functionEndpoint and topic, as the output 'deployment' has it; or"
          + " what 'terraform output -json' prints";

  static OciDeployment fromJson(JsonObject object) throws MalformedDeploymentException {
    OciDeployment deployment =
        new OciDeployment(
            DeploymentJson.requireString(object, "region", EXPECTED_FORMAT),
            DeploymentJson.requireString(object, "compartment", EXPECTED_FORMAT),
            DeploymentJson.requireString(object, "namespace", EXPECTED_FORMAT),
            DeploymentJson.requireString(object, "bucket", EXPECTED_FORMAT),
            DeploymentJson.requireString(object, "function", EXPECTED_FORMAT),
            DeploymentJson.requireString(object, "functionEndpoint", EXPECTED_FORMAT),
            object.has("topic")
                ? DeploymentJson.requireString(object, "topic", EXPECTED_FORMAT)
                : "",
            object.get("subnets") instanceof JsonArray subnets
                ? subnets.asList().stream()
                    .filter(JsonElement::isJsonPrimitive)
                    .map(JsonElement::getAsString)
                    .toList()
                : List.of());
    if (!deployment.function.startsWith("ocid1.fnfunc.")) {
      throw new MalformedDeploymentException(
          "'function' is '" + deployment.function + "'; it must be the function's OCID");
    }
    if (!isHttpUrl(deployment.functionEndpoint)) {
      throw new MalformedDeploymentException(
          "'functionEndpoint' is '%s'; it must be an https:// URL"
              .formatted(deployment.functionEndpoint));
    }
    return deployment;
  }

  @Override
  public CloudName cloud() {
    return CloudName.oci;
  }

  @Override
  public String describeLocation() {
    return "installation %s in %s, compartment %s".formatted(name, region, compartment);
  }

  /** Returns whether the text is an HTTP or HTTPS URL. Plain HTTP is accepted for local servers. */
  private static boolean isHttpUrl(String text) {
    try {
      URI url = new URI(text);
      return url.getHost() != null && String.valueOf(url.getScheme()).matches("https?");
    } catch (URISyntaxException e) {
      return false;
    }
  }

  /**
   * Returns the settings for the Oracle Cloud adapters, which the command line shares with the
   * controller function.
   *
   * @param environment environment variables; {@code HANDOFF_OCI_ENDPOINT} overrides the endpoint
   */
  OciSettings settings(Map<String, String> environment) {
    String endpoint = environment.getOrDefault("HANDOFF_OCI_ENDPOINT", "");
    URI url = endpoint.isEmpty() ? null : URI.create(endpoint);
    return new OciSettings(name, compartment, region, namespace, url, url);
  }
}
