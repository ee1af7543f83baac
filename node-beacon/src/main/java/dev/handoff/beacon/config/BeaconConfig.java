package dev.handoff.beacon.config;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The beacon's startup configuration. Settings that can change at run time are in the plan.
 *
 * @param node its name, or {@link #AUTO}
 * @param key this node's key in the store; null: the transport determines it
 * @param boot the boot id; null: the kernel's. Only the lab sets it, because its nodes reboot
 *     without their machine
 * @param stateDirectory see {@link dev.handoff.beacon.host.state.StateDirectory}
 * @param reboot the reboot command for {@code self-fencing: reboot}; empty: reboots are not
 *     allowed, and self-fencing only stops the groups
 * @param networkInterface the interface for private addresses; null: the one in their network
 * @param allowed what a spec may run here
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

  /** The name of a member of a pool, until it has read its instance id. */
  public static final String AUTO = "auto";

  public BeaconConfig {
    reboot = List.copyOf(reboot);
  }

  /** Returns a copy with another name of the node. */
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

  /** Returns the address of EC2's metadata service; null: the transport has none. */
  public @Nullable URI ec2Metadata() {
    return switch (transport) {
      case TransportConfig.Http http -> http.metadata();
      case TransportConfig.DynamoDb dynamo ->
          dynamo.credentials() instanceof Credentials.Instance(URI metadata) ? metadata : null;
      case OciConfig _ -> null;
    };
  }

  /** The store that receives beats. */
  public sealed interface TransportConfig
      permits TransportConfig.Http, TransportConfig.DynamoDb, OciConfig {

    /**
     * The lab's embedded cloud.
     *
     * @param metadata its instance metadata service; null: the node belongs to no pool
     */
    record Http(URI url, String token, @Nullable URI metadata) implements TransportConfig {}

    /**
     * A DynamoDB table.
     *
     * @param table the full name, for example {@code handoff-nodes}
     * @param endpoint null: the region's endpoint, as the SDK knows it
     * @param paths network interfaces to try, in order; empty: use the machine's routing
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
     * @param sessionToken null: none
     */
    record Static(String accessKey, String secretKey, @Nullable String sessionToken)
        implements Credentials {

      /** Secrets stay out of logs. */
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
