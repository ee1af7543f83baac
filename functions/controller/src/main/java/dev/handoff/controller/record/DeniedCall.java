package dev.handoff.controller.record;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import org.jspecify.annotations.Nullable;

/**
 * A call that a failover needs, and that the cloud has denied in a dry run, or would deny for lack
 * of a tag. A failover is still tried, because the permission may be restored by the time the call
 * is made.
 *
 * @param address the name of the address that the call would move, or null if the call would power
 *     the node off
 * @param node the node that would get the address or be powered off, or null if the call is denied
 *     for every node
 * @param detail the call and its objects, such as {@code AssociateAddress of 203.0.113.10 to lb2}
 */
public record DeniedCall(@Nullable String address, @Nullable String node, String detail) {

  boolean isNeededForFailover(
      ClusterSpec spec, GroupSpec group, @Nullable String owner, String target) {
    return address == null
        ? owner != null && owner.equals(node) && spec.needsFencing(group)
        : group.resource(address).isPresent() && (node == null || node.equals(target));
  }
}
