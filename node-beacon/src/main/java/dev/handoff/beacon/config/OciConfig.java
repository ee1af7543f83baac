package dev.handoff.beacon.config;

import dev.handoff.beacon.config.BeaconConfig.TransportConfig;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The settings of the Oracle Cloud transport: the node's heartbeat stream, the bucket with its
 * orders and plan, and the controller's function. All endpoints are URLs without a path.
 *
 * @param paths network interfaces to try, in order, or empty to use the machine's routing
 */
public record OciConfig(
    Stream stream, Bucket bucket, Function function, Identity identity, List<String> paths)
    implements TransportConfig {

  public OciConfig {
    paths = List.copyOf(paths);
  }

  /**
   * The stream to which this node writes its heartbeats. The peers' streams use the same endpoint.
   *
   * @param endpoint the stream pool's messages endpoint, for example {@code
   *     https://cell-1.streaming.eu-frankfurt-1.oci.oraclecloud.com}
   * @param id the stream's OCID, which also identifies this node to its peers
   */
  public record Stream(URI endpoint, String id) {}

  /**
   * The bucket for orders and plans.
   *
   * @param endpoint the URL of Object Storage, for example {@code
   *     https://objectstorage.eu-frankfurt-1.oraclecloud.com}
   * @param namespace the tenancy's Object Storage namespace
   */
  public record Bucket(URI endpoint, String namespace, String name) {}

  /**
   * The function that runs the controller.
   *
   * @param endpoint the function's invoke endpoint
   * @param id the function's OCID
   * @param evaluationInterval how often the beacon triggers a periodic evaluation, or zero to
   *     trigger none
   */
  public record Function(URI endpoint, String id, Duration evaluationInterval) {}

  /** The identity that signs requests. */
  public sealed interface Identity {

    /**
     * The instance principal: the instance signs with its own identity.
     *
     * @param metadata the instance metadata service
     * @param federation the identity service, for example {@code
     *     https://auth.eu-frankfurt-1.oraclecloud.com}
     */
    record Instance(URI metadata, URI federation) implements Identity {}

    /**
     * A user's API key, which only the lab uses.
     *
     * @param keyFile the private key, as PEM without a password
     */
    record ApiKey(String tenancy, String user, String fingerprint, Path keyFile)
        implements Identity {}
  }
}
