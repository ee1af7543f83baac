package dev.handoff.beacon.host;

import dev.handoff.beacon.config.BeaconConfig;
import dev.handoff.beacon.config.BeaconConfig.Credentials;
import dev.handoff.beacon.config.BeaconConfig.TransportConfig;
import dev.handoff.beacon.config.OciConfig;
import dev.handoff.beacon.transport.HttpTransport;
import dev.handoff.beacon.transport.LocalAddresses;
import dev.handoff.beacon.transport.Transport;
import dev.handoff.beacon.transport.aws.DynamoDbTransport;
import dev.handoff.beacon.transport.aws.InstanceMetadata;
import dev.handoff.beacon.transport.oci.OciTransport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Creates the configured transport. A cloud's SDK is loaded only if its transport is used. */
public final class Transports {

  private Transports() {}

  /**
   * Opens a transport without sending any request.
   *
   * @param log receives the transport's log messages, from many threads
   */
  public static Transport open(BeaconConfig config, Logger log) {
    return switch (config.transport()) {
      case TransportConfig.Http http -> {
        String configuredKey = config.key();
        String key = configuredKey == null ? config.cluster() + "/" + config.node() : configuredKey;
        yield new HttpTransport(http.url(), http.token(), key);
      }
      case TransportConfig.DynamoDb dynamo -> DynamoDbTransport.open(config, dynamo, log);
      case OciConfig oci -> OciTransport.open(config, oci, log);
    };
  }

  /**
   * Returns a client that lists the addresses that the cloud has assigned to this machine, or null
   * unless the beacon uses EC2 instance credentials. There is no such client for Oracle Cloud,
   * whose metadata service lists only the primary address of an interface.
   */
  public static @Nullable LocalAddresses localAddresses(BeaconConfig config) {
    return config.transport() instanceof TransportConfig.DynamoDb dynamo
            && dynamo.credentials() instanceof Credentials.Instance instance
        ? InstanceMetadata.localAddresses(instance.metadata())
        : null;
  }
}
