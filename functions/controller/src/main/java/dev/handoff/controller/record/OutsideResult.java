package dev.handoff.controller.record;

import dev.handoff.events.OutsideReport;
import dev.handoff.events.json.OmittedIfFalse;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.OutsideCheck;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a group's outside check has shown about one node, as the owner or as a backup.
 *
 * @param check the id of the check. A changed check starts without results
 * @param passedAsOwner whether it has passed while the node was the owner, in any boot
 * @param passedAtOwnAddress whether it has passed at the node's own address, in any boot
 * @param passesAsBackup whether the node is a backup, and the check passes there now
 * @param failingSince when an evaluation first saw it fail, without a break since; null: no node
 *     reports a failure that counts
 * @param finding null: no failure has lasted since the last pass, reboot or cleanup
 */
@RecordBuilder
public record OutsideResult(
    String check,
    @OmittedIfFalse boolean passedAsOwner,
    @OmittedIfFalse boolean passedAtOwnAddress,
    @OmittedIfFalse boolean passesAsBackup,
    @Nullable Instant failingSince,
    @Nullable Finding finding)
    implements OutsideResultBuilder.With {

  /**
   * A failure that has lasted for long enough to count.
   *
   * @param by the node that ran the check
   * @param detail the error that this node has reported
   * @param epoch the group's epoch when the failure was last confirmed
   * @param atSharedAddress whether the check asked the group's address, and not the node's own
   * @param evicts whether the group leaves the node even if that is its owner, because the check
   *     failed there as a backup or on probation
   * @param disputed whether only a former owner has seen the failure, which was failing the check
   *     itself when the group left it. The fault may be that node's, so the finding causes no
   *     rollback
   */
  public record Finding(
      String by,
      String detail,
      long epoch,
      @OmittedIfFalse boolean atSharedAddress,
      @OmittedIfFalse boolean evicts,
      @OmittedIfFalse boolean disputed) {

    /** Returns a copy that is disputed, and so does not make the group leave its owner. */
    public Finding withDispute() {
      return new Finding(by, detail, epoch, atSharedAddress, false, true);
    }

    /** Returns a sentence for the operator about a disputed finding on this node. */
    public String describeDispute(String node) {
      return "%1$s cannot reach %2$s, but has failed the outside-check itself, so test as a client and repair %1$s"
          .formatted(by, node);
    }

    /** Returns the finding as a phrase about its node. */
    public String describe() {
      return "the outside-check from %s failed: %s".formatted(by, detail);
    }
  }

  /** Returns the result of a check that has shown nothing yet. */
  public static OutsideResult none(String check) {
    return new OutsideResult(check, false, false, false, null, null);
  }

  /** Returns a node's result for the check that the group has now; empty: there is none. */
  public static Optional<OutsideResult> of(ClusterRecord record, GroupSpec group, String node) {
    OutsideCheck check = group.outside();
    return Optional.ofNullable(record.node(node).readiness(group.name()).outside())
        .filter(result -> check != null && result.check.equals(OutsideReport.idOf(check)));
  }

  /** Returns whether a failure on an owner counts: the check has passed on any owner. */
  public static boolean countsOnOwners(ClusterRecord record, GroupSpec group) {
    return resultsOfAllNodes(record, group).anyMatch(OutsideResult::passedAsOwner);
  }

  /**
   * Returns whether the backups are checked, and a failure there counts. One pass at any node's own
   * address shows that the servers do not listen only on the floating address.
   */
  public static boolean countsOnBackups(ClusterRecord record, GroupSpec group) {
    return group.checksBackups(record.spec().beat(), record.spec().probes())
        && resultsOfAllNodes(record, group).anyMatch(OutsideResult::passedAtOwnAddress);
  }

  /** Returns whether the check counts on backups, and is not known to pass on this one now. */
  public static boolean awaitsPass(ClusterRecord record, GroupSpec group, String backup) {
    return countsOnBackups(record, group)
        && of(record, group, backup).filter(OutsideResult::passesAsBackup).isEmpty();
  }

  /** Returns the node that has made a disputed finding on a group's owner, if there is one. */
  public static Optional<String> disputingNode(ClusterRecord record, String group) {
    return Optional.ofNullable(record.group(group).owner())
        .flatMap(owner -> record.node(owner).readiness(group).outsideCheckFinding())
        .filter(Finding::disputed)
        .map(Finding::by);
  }

  private static Stream<OutsideResult> resultsOfAllNodes(ClusterRecord record, GroupSpec group) {
    return record.nodes().keySet().stream().flatMap(node -> of(record, group, node).stream());
  }

  OutsideResult withoutFailure() {
    return withFailingSince(null).withFinding(null);
  }
}
