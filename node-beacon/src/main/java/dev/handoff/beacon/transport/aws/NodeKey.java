package dev.handoff.beacon.transport.aws;

import dev.handoff.beacon.transport.StoreUnavailable;
import java.io.IOException;

/** Under which the store keeps this node's items. */
@FunctionalInterface
interface NodeKey {

  /**
   * The key.
   *
   * @throws StoreUnavailable if it is not known yet
   */
  String get() throws StoreUnavailable;

  /**
   * The instance's own ARN. Its metadata service may come up later than the beacon, which does not
   * wait for it: services are looked after meanwhile.
   */
  static NodeKey ofInstance(InstanceMetadata metadata) {
    CachedValue<String> arn = new CachedValue<>(metadata::instanceArn);
    return () -> {
      try {
        return arn.get();
      } catch (IOException e) {
        throw new StoreUnavailable(
            "the instance metadata service did not answer who this is: " + e.getMessage(), e);
      }
    };
  }
}
