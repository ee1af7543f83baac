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
   * Uses the instance ARN. The metadata service may start after the beacon, which manages its
   * services without waiting for it.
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
