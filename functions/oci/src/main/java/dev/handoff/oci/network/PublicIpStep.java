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
 *   AVAILABLE, UNASSIGNED ── Assign ──► ASSIGNING ──► ASSIGNED     (There)
 *        ▲                                  │            │
 *        ├──────── may fail silently ───────┘            │
 *        └──────────── UNASSIGNING ◄─────── Assign ──────┘         (to another, or to nothing)
 * </pre>
 */
sealed interface PublicIpStep {

  /** The IP is at the target. */
  record AtTarget() implements PublicIpStep {}

  /**
   * The IP is moving and accepts no calls until it is done.
   *
   * @param isMovingToTarget whether it is moving to the target
   */
  record Wait(boolean isMovingToTarget, String detail) implements PublicIpStep {}

  /** The IP can be assigned now. */
  record Assign() implements PublicIpStep {}

  /** The IP cannot be moved. */
  record Unmovable(String detail) implements PublicIpStep {}

  /**
   * Returns the next step.
   *
   * @param target OCID of the target private IP; null to unassign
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
