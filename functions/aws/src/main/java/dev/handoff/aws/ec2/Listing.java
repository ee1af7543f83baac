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
   * All matching resources.
   *
   * @param byId lacks what does not exist, and what the caller may not see
   */
  record Complete<T>(Map<String, T> byId) implements Listing<T> {}

  /**
   * EC2 refused, or did not answer.
   *
   * @param code EC2's error code if it refused; otherwise empty
   */
  record Unreadable<T>(String code, String detail) implements Listing<T> {}

  /** Returns a resource; null if it is not listed, or nothing could be read. */
  default @Nullable T get(@Nullable String id) {
    return id != null && this instanceof Complete<T>(var byId) ? byId.get(id) : null;
  }

  /** Returns the listed resources by their ids; none if nothing could be read. */
  default Map<String, T> resourcesById() {
    return this instanceof Complete<T>(var byId) ? byId : Map.of();
  }
}
