package dev.handoff.beacon.transport.aws;

import dev.handoff.beacon.transport.StoreUnavailableException;
import java.io.IOException;

/** The key of this node's items in the store. */
@FunctionalInterface
interface NodeKey {

  /**
   * Returns the key.
   *
   * @throws StoreUnavailableException if it is not known yet
   */
  String get() throws StoreUnavailableException;

  /**
   * Returns a key that is the instance's ARN. The ARN is looked up on first use, because the
   * metadata service may start after the beacon, and the beacon must manage its services in the
   * meantime.
   */
  static NodeKey ofInstance(InstanceMetadata metadata) {
    CachedValue<String> arn = new CachedValue<>(metadata::instanceArn);
    return () -> {
      try {
        return arn.get();
      } catch (IOException e) {
        throw new StoreUnavailableException(
            "cannot read the instance ARN from the instance metadata service: " + e.getMessage(),
            e);
      }
    };
  }
}
