package dev.handoff.events.spec;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Machines that the cloud launches and replaces. Each instance becomes a node of its own, named by
 * its id.
 *
 * @param autoScalingGroup the name of the EC2 Auto Scaling group
 */
public record PoolSpec(String name, String autoScalingGroup) {
  /** The attribute of a member that has the name of its pool. */
  public static final String POOL = "pool";

  /** The attribute of a member that has its availability zone. */
  public static final String ZONE = "zone";

  /** The attribute of a member that has its primary private IP, by which people log in to it. */
  public static final String IP = "ip";

  /** Returns the node of one instance whose private IP is not known. */
  public NodeSpec createMember(String instance, String networkInterface, String zone) {
    return createMember(instance, networkInterface, zone, null);
  }

  /**
   * Returns the node of one instance.
   *
   * @param ip its primary private IP; null: it has none, as in a subnet with only IPv6
   */
  public NodeSpec createMember(
      String instance, String networkInterface, String zone, @Nullable String ip) {
    Map<String, String> attributes =
        ip == null ? Map.of(POOL, name, ZONE, zone) : Map.of(POOL, name, ZONE, zone, IP, ip);
    return new NodeSpec(instance, instance, networkInterface, attributes, name);
  }
}
