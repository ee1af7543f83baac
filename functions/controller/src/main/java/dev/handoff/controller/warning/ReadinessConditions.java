package dev.handoff.controller.warning;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.OutsideCheckUpdate;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.OutsideResult;
import dev.handoff.controller.record.SourceCheck;
import dev.handoff.controller.record.TakeoverReadiness;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import java.time.Instant;
import java.util.Optional;

/** Finds out from outside checks and past attempts whether a node would serve a group. */
record ReadinessConditions(
    ClusterRecord record, ClusterLiveness liveness, Instant now, Findings findings) {

  void check(GroupSpec group) {
    addOutsideCheckWarnings(new OutsideCheckUpdate(record, group, liveness, now));
    addWarningsAboutEachNode(group);
  }

  private void addOutsideCheckWarnings(OutsideCheckUpdate check) {
    String group = check.group().name();
    String owner = String.valueOf(record.group(group).owner());
    Optional<String> confirmedFailure =
        check
            .findingOnOwner()
            .filter(finding -> !finding.disputed())
            .map(finding ->
                OutsideCheckUpdate.describeOwnerFailure(owner, finding.by(), finding.detail()));
    var checkFailed =
        Warning.of(
            WarningKind.OUTSIDE_CHECK_FAILED, group, null, null, confirmedFailure.orElse(""));
    if (confirmedFailure.isPresent()) {
      findings.addPresent(checkFailed);
    } else if (record.node(owner).readiness(group).outsideCheckFinding().isPresent()) {
      // Keep the warning open while the owner has a recorded failure of the outside check.
      // Otherwise a move to a node that has also failed the check would send an all-clear.
      findings.addNotKnown(checkFailed);
    }
    Optional<String> failure = check.describeUnprovenCheckFailure();
    var warning =
        Warning.of(WarningKind.OUTSIDE_CHECK_NEVER_PASSED, group, null, null, failure.orElse(""));
    if (failure.isPresent()) {
      findings.addPresent(warning);
    } else if (check.isUnproven()) {
      // Keep the warning open until the outside check passes. Otherwise a move, or a reboot of the
      // node that runs the check, would send an all-clear.
      findings.addNotKnown(warning);
    }
  }

  private void addWarningsAboutEachNode(GroupSpec group) {
    for (NodeSpec node : record.spec().nodes()) {
      String name = node.name();
      if (record.isIdleWhileJoiningOrLeaving(name)
          || Eligibility.isForbiddenBySpec(record, group, name)) {
        continue;
      }
      TakeoverReadiness readiness = record.node(name).readiness(group.name());
      boolean isOwner = name.equals(record.group(group.name()).owner());
      record
          .findSourceCheck(group, name)
          .ifPresent(check -> warnOfSourceCheck(group, check, isOwner));
      Optional<String> finding =
          readiness.outsideCheckFinding().map(OutsideResult.Finding::describe);
      var checkFailed =
          Warning.of(
              WarningKind.BACKUP_OUTSIDE_CHECK_FAILED,
              group.name(),
              null,
              name,
              finding.orElse(""));
      boolean awaitsPass = !isOwner && OutsideResult.awaitsPass(record, group, name);
      // Do not warn until the handover has finished. The group may still be leaving the failed
      // node, and a warning that calls this node a backup would wrongly suggest that clients are
      // served.
      boolean hasNoHandover = record.group(group.name()).phase().handoverUnderWay() == null;
      // Do not blame the backup if the owner fails the outside check too. The owner runs the check
      // against the backup, so the fault may be the owner's.
      boolean ownerFailsCheck =
          record
              .node(String.valueOf(record.group(group.name()).owner()))
              .readiness(group.name())
              .outsideCheckFinding()
              .filter(own -> !own.disputed())
              .isPresent();
      if (finding.isPresent() && !isOwner && hasNoHandover && !ownerFailsCheck) {
        findings.addPresent(checkFailed);
      } else if (finding.isPresent() || awaitsPass) {
        // Keep the warning open until the outside check passes on the node. Otherwise an all-clear
        // would be sent merely because the node has become the owner or has rebooted.
        findings.addNotKnown(checkFailed);
      }
      TakeoverReadiness.FailedTakeover failedTakeover = readiness.failedTakeover();
      if (failedTakeover != null) {
        var takeoverFailed =
            Warning.of(WarningKind.TAKEOVER_FAILED, group.name(), null, name, failedTakeover.why());
        if (isOwner) {
          findings.addNotKnown(takeoverFailed);
        } else {
          findings.addPresent(takeoverFailed);
        }
      }
    }
  }

  /**
   * Adds {@code source-check-on}. It is critical on the owner, whose clients are already affected,
   * and mild on a backup.
   */
  private void warnOfSourceCheck(GroupSpec group, SourceCheck check, boolean isOwner) {
    String detail = check.describe();
    if (isOwner) {
      detail +=
          ". It is the owner, so do this now, or run 'handoff move %s' if another node can take over"
              .formatted(group.name());
    }
    findings.addPresent(
        Warning.of(WarningKind.SOURCE_CHECK_ON, group.name(), null, check.node(), detail)
            .withMild(!isOwner));
  }
}
