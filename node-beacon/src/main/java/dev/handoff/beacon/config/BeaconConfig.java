package dev.handoff.beacon.config;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The beacon's startup configuration. Settings that can change at run time are in the plan.
 *
 * @param node the node's name, or {@link #AUTO}
 * @param key this node's key in the store, or null to let the transport determine it
 * @param boot the boot ID, or null to use the kernel's. Only the lab sets it, because its simulated
 *     nodes reboot while the host keeps running
 * @param stateDirectory the path of the {@link dev.handoff.beacon.host.state.StateDirectory}
 * @param reboot the reboot command for {@code self-fencing: reboot}. If it is empty, reboots are
 *     not allowed, and self-fencing only stops the groups
 * @param networkInterface the interface to which private IPs are added, or null to use the
 *     interface whose subnet contains the IP
 * @param allowed the allowlist of programs that a spec may run on this machine
 */
public record BeaconConfig(
    String cluster,
    String node,
    @Nullable String key,
    @Nullable String boot,
    Path stateDirectory,
    List<String> reboot,
    @Nullable String networkInterface,
    Allowed allowed,
    TransportConfig transport,
    LinkConfig link) {

  /**
   * The placeholder node name of a pool member. The beacon replaces it with the EC2 instance ID at
   * startup.
   */
  public static final String AUTO = "auto";

  public BeaconConfig {
    reboot = List.copyOf(reboot);
  }

  /** Returns a copy with the given node name. */
  public BeaconConfig withNode(String name) {
    return new BeaconConfig(
        cluster,
        name,
        key,
        boot,
        stateDirectory,
        reboot,
        networkInterface,
        allowed,
        transport,
        link);
  }

  /**
   * Returns the URL of EC2's instance metadata service, or null if the transport does not use that
   * service.
   */
  public @Nullable URI ec2Metadata() {
    return switch (transport) {
      case TransportConfig.Http http -> http.metadata();
      case TransportConfig.DynamoDb dynamo ->
          dynamo.credentials() instanceof Credentials.Instance(URI metadata) ? metadata : null;
      case OciConfig _ -> null;
    };
  }

  /** The settings for connecting to the state store, which receives the heartbeats. */
  public sealed interface TransportConfig
      permits TransportConfig.Http, TransportConfig.DynamoDb, OciConfig {

    /**
     * The settings for connecting to the lab's embedded cloud over HTTP.
     *
     * @param metadata the URL of the lab's instance metadata service, or null if the node belongs
     *     to no pool
     */
    record Http(URI url, String token, @Nullable URI metadata) implements TransportConfig {}

    /**
     * The settings for connecting to a DynamoDB table.
     *
     * @param table the table's full name, for example {@code handoff-nodes}
     * @param endpoint the URL of DynamoDB, or null to use the SDK's endpoint for the region
     * @param paths the network interfaces to try, in order, or empty to use the machine's routing
     */
    record DynamoDb(
        String table,
        String region,
        @Nullable URI endpoint,
        Credentials credentials,
        List<String> paths)
        implements TransportConfig {
      public DynamoDb {
        paths = List.copyOf(paths);
      }
    }
  }

  /** Credentials for DynamoDB. */
  public sealed interface Credentials {

    /**
     * Static credentials, for the lab.
     *
     * @param sessionToken the session token, or null if the credentials have none
     */
    record Static(String accessKey, String secretKey, @Nullable String sessionToken)
        implements Credentials {

      /** Returns only the access key ID, to keep the secrets out of logs. */
      @Override
      public String toString() {
        return "Static[" + accessKey + "]";
      }
    }

    /**
     * Credentials of the instance role.
     *
     * @param metadata the instance metadata service
     */
    record Instance(URI metadata) implements Credentials {}
  }
}
