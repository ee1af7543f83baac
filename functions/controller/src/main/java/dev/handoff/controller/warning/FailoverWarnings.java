package dev.handoff.controller.warning;

import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.controller.selection.PlacementPreview;
import dev.handoff.controller.serving.Takeover;
import dev.handoff.controller.serving.Takeovers;
import dev.handoff.events.Notice;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.GroupSpec;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Finds the groups that are served, but that no other node could take over. */
final class FailoverWarnings {

  private final ClusterRecord record;
  private final ClusterLiveness liveness;
  private final Instant now;
  private final Findings findings;

  /**
   * The placement preview. It is null until first use, because creating it runs the placement
   * algorithm.
   */
  private @Nullable PlacementPreview preview;

  FailoverWarnings(ClusterRecord record, ClusterLiveness liveness, Instant now, Findings findings) {
    this.findings = findings;
    this.record = record;
    this.liveness = liveness;
    this.now = now;
  }

  /** Checks each group for {@code cannot-fail-over} and {@code drain-blocked}. */
  void check() {
    for (GroupSpec group : record.spec().groups()) {
      if (group.managed()
          && !record.spec().stopsAll()
          && !RequiredResources.isPartlyStoppedBySpec(group)) {
        checkFailover(group);
        checkDrain(group);
      }
    }
  }

  private void checkFailover(GroupSpec group) {
    Assignment assignment = record.group(group.name());
    // Neither raise nor clear this warning during maintenance, or while the group is not running
    // normally. Otherwise a failure of the last working node would send an all-clear.
    if (!assignment.isSettled(group)
        || record.maintenance()
        || ActiveWarning.findRaised(record, WarningKind.FAILS_EVERYWHERE, group.name()).isPresent()
        || !liveness.isAlive(assignment.owner())) {
      findings.addNotKnown(WarningKind.CANNOT_FAIL_OVER, group);
      return;
    }
    // No heartbeat counts as overdue, because this evaluation has just judged each node's liveness.
    // An obstacle in the cloud has its own warning, which names the fix.
    if (new Takeovers(record, getOrCreatePreview(), _ -> false).assessBackup(group)
        == Takeover.Backup.INELIGIBLE) {
      String why = describeWhyNoNodeCanTakeOver(group);
      findings.addPresent(Warning.of(WarningKind.CANNOT_FAIL_OVER, group.name(), null, null, why));
    }
  }

  /**
   * Adds {@code drain-blocked} if the cloud is about to terminate the group's owner and no handover
   * has started. Once raised, the warning stays open during the handover, until another node serves
   * the group.
   */
  private void checkDrain(GroupSpec group) {
    Assignment assignment = record.group(group.name());
    String owner = assignment.owner();
    boolean staysOnOwner = owner != null && assignment.phase().handoverUnderWay() == null;
    Notice notice = owner == null ? null : record.noticeOf(owner);
    if (staysOnOwner && notice != null && notice.isFinal() && assignment.fallback() == null) {
      String why = record.maintenance() ? "maintenance is on" : describeWhyNoNodeCanTakeOver(group);
      String detail =
          notice.describe("it") + (why.isEmpty() ? ", and there is no other node" : "; " + why);
      findings.addPresent(
          Warning.of(WarningKind.DRAIN_BLOCKED, group.name(), null, owner, detail)
              .withMild(canWaitForReplacement(owner)));
    } else if (!staysOnOwner || !liveness.isAlive(owner)) {
      findings.addNotKnown(WarningKind.DRAIN_BLOCKED, group);
    }
  }

  /**
   * Returns whether a node's termination can wait until its replacement has booted. An Auto Scaling
   * lifecycle hook delays the termination, but a spot interruption cannot be delayed. Returns false
   * during maintenance.
   */
  private boolean canWaitForReplacement(@Nullable String node) {
    return node != null && record.noticeOf(node) == Notice.LIFECYCLE && !record.maintenance();
  }

  private String describeWhyNoNodeCanTakeOver(GroupSpec group) {
    return String.join(
        "; ",
        getOrCreatePreview()
            .describeIneligibleNodes(group.name(), record.group(group.name()).owner()));
  }

  private PlacementPreview getOrCreatePreview() {
    if (preview == null) {
      preview = new PlacementPreview(record, liveness, now);
    }
    return preview;
  }
}
