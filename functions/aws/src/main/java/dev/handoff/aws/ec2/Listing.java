package dev.handoff.aws.ec2;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@code Describe} call.
 *
 * @param <T> the SDK's type of the resource
 */
public sealed interface Listing<T> {

  /**
   * A successful listing of all matching resources.
   *
   * @param byId the resources by id. A requested id is absent if the resource does not exist, or if
   *     the caller is not permitted to see it
   */
  record Complete<T>(Map<String, T> byId) implements Listing<T> {}

  /**
   * A listing that failed because EC2 refused the call or did not respond.
   *
   * @param code EC2's error code if it refused the call, or otherwise an empty string
   */
  record Unreadable<T>(String code, String detail) implements Listing<T> {}

  /** Returns the resource with this id, or null if it is not listed or the listing failed. */
  default @Nullable T get(@Nullable String id) {
    return id != null && this instanceof Complete<T>(var byId) ? byId.get(id) : null;
  }

  /** Returns the listed resources by id, or an empty map if the listing failed. */
  default Map<String, T> resourcesById() {
    return this instanceof Complete<T>(var byId) ? byId : Map.of();
  }
}
