package dev.handoff.oci.client;

import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The controller's Oracle Cloud settings.
 *
 * @param name the installation name. It names the bucket, stream pool and function, and is the
 *     prefix of the names of streams and topics
 * @param compartment the OCID of the compartment that contains the installation's resources
 * @param region the region identifier, such as {@code eu-frankfurt-1}
 * @param namespace the tenancy's Object Storage namespace
 * @param messagesEndpoint the Streaming messages endpoint, or null to use the endpoint from each
 *     stream's metadata
 * @param endpoint the base URL to use for all services, or null to use Oracle's regional endpoints
 */
public record OciSettings(
    String name,
    String compartment,
    String region,
    String namespace,
    @Nullable URI messagesEndpoint,
    @Nullable URI endpoint) {

  private static final String NAME = "HANDOFF_NAME";
  private static final String COMPARTMENT = "HANDOFF_COMPARTMENT";
  private static final String REGION = "HANDOFF_REGION";
  private static final String NAMESPACE = "HANDOFF_NAMESPACE";
  private static final String STREAM_ENDPOINT = "HANDOFF_STREAM_ENDPOINT";
  private static final String OCI_ENDPOINT = "HANDOFF_OCI_ENDPOINT";

  /**
   * Reads the settings from the function's environment variables: {@code HANDOFF_NAME} (by default
   * {@code handoff}), {@code HANDOFF_COMPARTMENT}, {@code HANDOFF_REGION}, {@code
   * HANDOFF_NAMESPACE}, {@code HANDOFF_STREAM_ENDPOINT} and, to use a server other than Oracle's,
   * {@code HANDOFF_OCI_ENDPOINT}.
   *
   * @throws IllegalArgumentException if a variable is missing or invalid
   */
  public static OciSettings of(Map<String, String> environment) {
    String compartment = requireVariable(environment, COMPARTMENT);
    if (!compartment.startsWith("ocid1.")) {
      throw new IllegalArgumentException(
          COMPARTMENT + " is '" + compartment + "'; it must be the compartment's OCID");
    }
    return new OciSettings(
        environment.getOrDefault(NAME, "handoff"),
        compartment,
        requireVariable(environment, REGION),
        requireVariable(environment, NAMESPACE),
        readUrlVariable(environment, STREAM_ENDPOINT),
        readUrlVariable(environment, OCI_ENDPOINT));
  }

  private static @Nullable URI readUrlVariable(Map<String, String> environment, String name) {
    String url = environment.getOrDefault(name, "");
    if (url.isEmpty()) {
      return null;
    }
    if (!url.matches("https?://[^/]+/?")) {
      throw new IllegalArgumentException(
          name + " is '" + url + "'; it must be a URL without a path, such as https://host");
    }
    return URI.create(url.endsWith("/") ? url.substring(0, url.length() - 1) : url);
  }

  private static String requireVariable(Map<String, String> environment, String name) {
    String value = environment.getOrDefault(name, "");
    if (value.isEmpty()) {
      throw new IllegalArgumentException(
          name + " is missing; set it in the function's configuration");
    }
    return value;
  }
}
