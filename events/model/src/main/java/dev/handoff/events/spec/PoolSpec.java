package dev.handoff.events.spec;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A pool of machines that the cloud launches and replaces. Each instance becomes a node of its own,
 * named by its id.
 *
 * @param autoScalingGroup the name of the EC2 Auto Scaling group
 */
public record PoolSpec(String name, String autoScalingGroup) {
  /** The key of the node attribute that holds the name of a member's pool. */
  public static final String POOL = "pool";

  /** The key of the node attribute that holds a pool member's availability zone. */
  public static final String ZONE = "zone";

  /**
   * The key of the node attribute that holds a pool member's primary private IP, which operators
   * use to log in.
   */
  public static final String IP = "ip";

  /** Returns the node definition for an instance of this pool whose private IP is unknown. */
  public NodeSpec createMember(String instance, String networkInterface, String zone) {
    return createMember(instance, networkInterface, zone, null);
  }

  /**
   * Returns the node definition for an instance of this pool.
   *
   * @param ip the instance's primary private IP, or null if it has none, for example in an
   *     IPv6-only subnet
   */
  public NodeSpec createMember(
      String instance, String networkInterface, String zone, @Nullable String ip) {
    Map<String, String> attributes =
        ip == null ? Map.of(POOL, name, ZONE, zone) : Map.of(POOL, name, ZONE, zone, IP, ip);
    return new NodeSpec(instance, instance, networkInterface, attributes, name);
  }
}
