package dev.handoff.events;

/** What happens to addresses and services when a cluster is destroyed. */
public sealed interface DeletionPolicy {

  /** Nothing changes: services keep running, and addresses stay assigned. */
  record Keep() implements DeletionPolicy {}

  /** Groups are stopped in order, then the addresses are released. Nothing remains. */
  record Release() implements DeletionPolicy {}

  /** Describes the policy's effect on services and addresses. */
  default String describe() {
    return switch (this) {
      case Keep d -> "services keep running, and addresses stay where they are";
      case Release d -> "groups are stopped, then the addresses are unassigned";
    };
  }
}
