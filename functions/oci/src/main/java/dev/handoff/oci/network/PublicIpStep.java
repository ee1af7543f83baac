package dev.handoff.oci.network;

import com.oracle.bmc.core.model.PublicIp;
import com.oracle.bmc.core.model.PublicIp.AssignedEntityType;
import com.oracle.bmc.core.model.PublicIp.LifecycleState;
import com.oracle.bmc.core.model.PublicIp.Lifetime;
import org.jspecify.annotations.Nullable;

/**
 * The next step in moving a reserved public IP to its target.
 *
 * <pre>
 *   AVAILABLE, UNASSIGNED ── Assign ──► ASSIGNING ──► ASSIGNED     (AtTarget)
 *        ▲                                  │            │
 *        ├──────── may fail silently ───────┘            │
 *        └──────────── UNASSIGNING ◄─────── Assign ──────┘         (reassign or unassign)
 * </pre>
 */
sealed interface PublicIpStep {

  /** No step is needed, because the public IP is already assigned or unassigned as requested. */
  record AtTarget() implements PublicIpStep {}

  /**
   * The caller must wait, because the public IP is changing state and OCI accepts no update until
   * the change is complete.
   *
   * @param isMovingToTarget whether the change in progress leads to the requested target
   */
  record Wait(boolean isMovingToTarget, String detail) implements PublicIpStep {}

  /** The public IP is ready for the update that assigns it to the target, or unassigns it. */
  record Assign() implements PublicIpStep {}

  /**
   * The public IP cannot be moved, because it is ephemeral, belongs to a NAT gateway, or was
   * deleted.
   */
  record Unmovable(String detail) implements PublicIpStep {}

  /**
   * Returns the next step that is needed to move a public IP from its current state to the target.
   *
   * @param target the OCID of the target private IP, or null to unassign the public IP
   */
  static PublicIpStep nextStepToward(@Nullable String target, PublicIp ip) {
    if (ip.getLifetime() == Lifetime.Ephemeral) {
      return new Unmovable(
          ip.getId() + " is an ephemeral public IP, which cannot move; use a reserved one");
    }
    if (ip.getAssignedEntityType() == AssignedEntityType.NatGateway) {
      return new Unmovable(ip.getId() + " belongs to a NAT gateway: " + ip.getAssignedEntityId());
    }
    LifecycleState state = ip.getLifecycleState();
    String assignedTo = ip.getAssignedEntityId();
    return switch (state) {
      case Assigned ->
          assignedTo != null && assignedTo.equals(target) ? new AtTarget() : new Assign();
      case Available, Unassigned -> target == null ? new AtTarget() : new Assign();
      case Assigning ->
          new Wait(assignedTo != null && assignedTo.equals(target), describeState(ip));
      case Unassigning -> new Wait(target == null, describeState(ip));
      case Provisioning, UnknownEnumValue -> new Wait(false, describeState(ip));
      case Terminating, Terminated -> new Unmovable(describeState(ip) + ": it was deleted");
    };
  }

  /** Describes the IP's state. */
  static String describeState(PublicIp ip) {
    String assignedTo = ip.getAssignedEntityId();
    return ip.getId()
        + " is "
        + (ip.getLifecycleState() == LifecycleState.UnknownEnumValue
            ? "in a state that this version does not know"
            : ip.getLifecycleState().getValue())
        + (assignedTo == null ? "" : " (" + assignedTo + ")");
  }
}
