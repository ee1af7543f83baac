package dev.handoff.controller.liveness;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.OutsideResult;
import dev.handoff.controller.record.OutsideResult.Finding;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.controller.record.TakeoverReadiness;
import dev.handoff.events.Beat;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.OutsideReport;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records each node's {@link OutsideResult}, the result of checking a group over the network. The
 * backups check the owner, and the owner checks the backups if they also run the services.
 *
 * <p><em>A failed result stays with the node, and does not expire.</em> For example, a backup
 * reboots and loses the firewall rule for its port. Later the owner dies and the backup takes over,
 * with no node left to check it. The earlier result still applies, and pages the operator.
 */
public record OutsideCheckUpdate(
    ClusterRecord record, GroupSpec group, ClusterLiveness liveness, Instant now) {

  /** How long the check must fail on a backup. A reload of a firewall takes less. */
  private static final Duration BACKUP_FAILURE_DELAY = Duration.ofMinutes(1);

  /** Returns the record with what the newest beats show. It must know their boots already. */
  public static ClusterRecord update(ClusterRecord record, ClusterLiveness liveness, Instant now) {
    ClusterRecord next = record;
    for (GroupSpec group : record.spec().groups()) {
      var check = new OutsideCheckUpdate(record, group, liveness, now);
      for (String node : liveness.nodes()) {
        next =
            next.withReadiness(
                node, group.name(), f -> f.withOutside(check.updatedResultOf(node).orElse(null)));
      }
      next = new OutsideCheckUpdate(next, group, liveness, now).updateMoveOnFailureConstraint();
    }
    return next;
  }

  /**
   * Whether a group's check, as the spec has it now, has ever passed with this node as the owner.
   */
  public static boolean hasPassedAsOwner(ClusterRecord record, GroupSpec group, String node) {
    return OutsideResult.of(record, group, node).filter(OutsideResult::passedAsOwner).isPresent();
  }

  /**
   * Whether a node reports that a group's shared address no longer answers, and that is news.
   * Something else may have moved that address.
   */
  public static boolean suggestsDrift(
      ClusterRecord record, GroupSpec group, Map<String, NodeReading> readings) {
    String owner = record.group(group.name()).owner();
    return owner != null
        && group.sharedAddress().isPresent()
        && hasPassedAsOwner(record, group, owner)
        && record.node(owner).readiness(group.name()).outsideCheckFinding().isEmpty()
        && readings.values().stream()
            .anyMatch(reading ->
                reading instanceof NodeReading.Heard(Beat beat, _)
                    && beat.findOutsideReport(group, owner).filter(r -> !r.passes()).isPresent());
  }

  /** Returns a node's stored result, updated by the newest beats; empty: there is none. */
  public Optional<OutsideResult> updatedResultOf(String node) {
    OutsideCheck check = group.outside();
    if (check == null) {
      return Optional.empty();
    }
    OutsideResult none = OutsideResult.none(OutsideReport.idOf(check));
    OutsideResult stored = OutsideResult.of(record, group, node).orElse(none);
    OutsideResult updated = applyReportsToResult(node, stored.withPassesAsBackup(false), check);
    Finding finding = updated.finding();
    if (finding != null && isOnlyReportedByFailingOldOwner(node, finding.by(), stored.finding())) {
      updated = updated.withFinding(finding.withDispute());
    }
    return Optional.of(updated).filter(result -> !result.equals(none));
  }

  /**
   * Returns whether the only witness against a new owner is the former one, which the group has
   * left while that node was failing the check. For example, its firewall drops the port in both
   * directions. A rollback would then return the group to the outage.
   */
  private boolean isOnlyReportedByFailingOldOwner(
      String node, String reporter, @Nullable Finding previousFinding) {
    if (!isOwner(node) || !Set.of(reporter).containsAll(reportsAboutNode(node).keySet())) {
      return false;
    }
    TakeoverReadiness reporterReadiness = record.node(reporter).readiness(group.name());
    boolean isPreviousOwner =
        assignment().mayRollBackTo(reporter) || reporterReadiness.awaitsCleanup();
    return isPreviousOwner
        ? reporterReadiness.outsideCheckFinding().isPresent()
        : previousFinding != null
            && previousFinding.disputed()
            && previousFinding.by().equals(reporter);
  }

  private OutsideResult applyReportsToResult(
      String node, OutsideResult stored, OutsideCheck check) {
    Map<String, OutsideReport> reports = reportsAboutNode(node);
    Finding previousFinding = stored.finding();
    // One node that gets through is enough. The others may have a fault of their own.
    if (reports.values().stream().anyMatch(OutsideReport::passes)) {
      return resultAfterPassedCheck(node, stored);
    }
    if (reports.isEmpty() || !reportsHealthyServices(node) || !isCheckInEffectFor(node)) {
      return stored
          .withFailingSince(null)
          .withFinding(
              previousFinding != null && isExplainedByServiceFailure(node, previousFinding)
                  ? null
                  : previousFinding);
    }
    // A wrong clock may have written the time.
    Instant since =
        Collections.min(List.of(Objects.requireNonNullElse(stored.failingSince(), now), now));
    if (now.isBefore(
        since.plus(delayBeforeRecordingFailure(node, previousFinding != null, check)))) {
      return stored.withFailingSince(since);
    }
    Map.Entry<String, OutsideReport> firstReport = reports.entrySet().iterator().next();
    var finding =
        new Finding(
            firstReport.getKey(),
            Objects.requireNonNull(firstReport.getValue().failure()).detail(),
            assignment().epoch(),
            isCheckedAtSharedAddress(node),
            !isOwner(node)
                || isOnProbation(node)
                || (previousFinding != null && previousFinding.evicts()),
            false);
    return stored.withFailingSince(since).withFinding(finding);
  }

  private OutsideResult resultAfterPassedCheck(String node, OutsideResult stored) {
    // A firewall drops only what is sent to the floating address. If a pass at the node's own
    // address cleared that finding, the failback would be repeated for ever.
    Finding finding = stored.finding();
    boolean keepsFinding = finding != null && finding.atSharedAddress() && !isOwner(node);
    return new OutsideResult(
        stored.check(),
        stored.passedAsOwner() || isOwner(node),
        stored.passedAtOwnAddress() || !isCheckedAtSharedAddress(node),
        !isOwner(node),
        null,
        keepsFinding ? finding : null);
  }

  /**
   * Returns whether a finding on an owner turns out to be no fault of the node. For example, a
   * server hangs, and the check notices that before the server's monitor does, or before a database
   * elects another primary. That is handled, and alerted, as a failure of the service. What the
   * owner reports during maintenance explains nothing, because it manages no service then.
   */
  private boolean isExplainedByServiceFailure(String node, Finding finding) {
    return !finding.evicts()
        && !finding.disputed()
        && (isOwner(node)
            ? finding.epoch() == assignment().epoch()
                && !record.maintenance()
                && findCurrentHeartbeat(node)
                    .filter(beat -> !new Eligibility(record, group, beat).isServing())
                    .isPresent()
                && !reportsHealthyServices(node)
            : record.spec().followedBy(group.name()).isPresent());
  }

  /**
   * Returns how long the check must fail. After a beat timeout, an owner that has died is known to
   * be unreachable, and its failover says more.
   */
  private Duration delayBeforeRecordingFailure(
      String node, boolean hasFinding, OutsideCheck check) {
    if (!isOwner(node)) {
      return hasFinding ? Duration.ZERO : BACKUP_FAILURE_DELAY;
    }
    // The check has failed while a healthy new owner was still starting. With a long interval, that
    // report would send the group away before the next attempt could pass.
    Duration timeForNextAttempt = check.interval().plus(check.timeout()).plusSeconds(1);
    Duration heartbeatTimeout = record.spec().beat().timeout();
    return hasFinding || isOnProbation(node)
        ? Collections.max(List.of(heartbeatTimeout, timeForNextAttempt))
        : heartbeatTimeout;
  }

  /** Returns the record with the one move that {@code on-fail: move} asks for. */
  private ClusterRecord updateMoveOnFailureConstraint() {
    OutsideCheck check = group.outside();
    String owner = assignment().owner();
    Predicate<RuntimeConstraint> isFailedCheckConstraint =
        c -> c.kind() == Kind.OUTSIDE_CHECK_FAILED && c.group().equals(group.name());
    if (check == null) {
      return RuntimeConstraints.remove(record, isFailedCheckConstraint);
    }
    if (owner == null || assignment().areAddressesMovingAhead()) {
      return record;
    }
    if (check.onFail() != OutsideCheck.OnFail.MOVE
        || !hasPassedAsOwner(record, group, owner)
        || record.node(owner).readiness(group.name()).failingSince().isEmpty()
        || findingOnOwner().filter(finding -> !finding.evicts()).isEmpty()) {
      return RuntimeConstraints.remove(record, isFailedCheckConstraint.and(c -> c.isOn(owner)));
    }
    // If the group has left a node for this reason already, the fault is probably not the owner's.
    if (record.constraints().stream().anyMatch(isFailedCheckConstraint)) {
      return record;
    }
    // An operator's move to that node is withdrawn, or a cleanup would repeat it.
    return RuntimeConstraints.add(
        RuntimeConstraints.remove(
            record, c -> c.kind().isMove() && c.group().equals(group.name()) && c.isOn(owner)),
        RuntimeConstraint.withoutRequester(group.name(), owner, Kind.OUTSIDE_CHECK_FAILED, null));
  }

  /** Returns the owner's stored finding, if it was made or confirmed since it got the group. */
  public Optional<Finding> findingOnOwner() {
    return Optional.ofNullable(assignment().owner())
        .flatMap(owner -> record.node(owner).readiness(group.name()).outsideCheckFinding())
        .filter(finding -> finding.epoch() == assignment().epoch());
  }

  /** Returns whether the group has a check that has not passed on any owner yet. */
  public boolean isUnproven() {
    return group.outside() != null && !OutsideResult.countsOnOwners(record, group);
  }

  /** Returns how a check that has never passed fails on the owner now; otherwise empty. */
  public Optional<String> describeUnprovenCheckFailure() {
    String owner = assignment().owner();
    if (owner == null || !isUnproven() || isPassingOn(owner) || !reportsHealthyServices(owner)) {
      return Optional.empty();
    }
    return reportsAboutNode(owner).entrySet().stream()
        .map(r ->
            describeOwnerFailure(
                owner, r.getKey(), Objects.requireNonNull(r.getValue().failure()).detail()))
        .findFirst();
  }

  /** Returns the sentence about an owner that another node cannot reach. */
  public static String describeOwnerFailure(String owner, String reporter, String detail) {
    return "%s reports that it runs, but %s finds: %s".formatted(owner, reporter, detail);
  }

  /** Returns whether another node reports that the check passes on this one. */
  public boolean isPassingOn(String node) {
    return reportsAboutNode(node).values().stream().anyMatch(OutsideReport::passes);
  }

  private boolean isCheckInEffectFor(String node) {
    return isOwner(node)
        ? OutsideResult.countsOnOwners(record, group)
        : OutsideResult.countsOnBackups(record, group);
  }

  /** Returns whether a node reports that it runs what the check needs. */
  private boolean reportsHealthyServices(String node) {
    Beat beat = liveness.heartbeatOf(node).orElse(null);
    if (beat == null || record.maintenance()) {
      return false;
    }
    if (isOwner(node)) {
      return beat.group(group.name()).filter(g -> g.progress() == Progress.ACTIVE).isPresent();
    }
    var eligibility = new Eligibility(record, group, beat);
    return !beat.beacon().shuttingDown()
        && group.services().stream()
            .filter(service -> service.runs() == Service.Runs.EVERYWHERE)
            .allMatch(service ->
                !group.requiresResource(service.name()) || eligibility.isServiceUp(service));
  }

  /** Returns the current reports about a node, by the node that made them. */
  private Map<String, OutsideReport> reportsAboutNode(String node) {
    Map<String, OutsideReport> reports = new TreeMap<>();
    OutsideCheck check = group.outside();
    for (String other : liveness.nodes()) {
      findCurrentHeartbeat(other).stream()
          .filter(_ -> !other.equals(node))
          .flatMap(beat ->
              isOwner(node) ? reportsAboutOwner(node, beat) : reportsAboutBackup(node, beat))
          .filter(r ->
              check != null
                  && r.epoch() == assignment().epoch()
                  && r.check().equals(OutsideReport.idOf(check)))
          .forEach(report -> reports.put(other, report));
    }
    return reports;
  }

  /** An owner may not answer yet before its handover has ended, or no longer if it is suspect. */
  private Stream<OutsideReport> reportsAboutOwner(String owner, Beat reporterBeat) {
    return assignment().phase() instanceof Phase.Settled
            && liveness.isAlive(owner)
            && liveness.isAlive(reporterBeat.node())
        ? reporterBeat.findOutsideReport(group, owner).stream()
        : Stream.empty();
  }

  /** Only the owner checks a backup, and only a report about the backup's present boot counts. */
  private Stream<OutsideReport> reportsAboutBackup(String backup, Beat reporterBeat) {
    return findCurrentHeartbeat(backup).stream()
        .filter(_ -> isOwner(reporterBeat.node()) && reportsHealthyServices(backup))
        .map(beat -> OutsideReport.shortBootId(beat.boot()))
        .flatMap(
            boot -> reporterBeat.outside().stream().filter(report -> boot.equals(report.boot())))
        .filter(report -> report.group().equals(group.name()) && backup.equals(report.peer()));
  }

  /** Returns a node's beat, unless it is old. A node in failsafe is alive, but sends none. */
  private Optional<Beat> findCurrentHeartbeat(String node) {
    return Optional.ofNullable(liveness.verdictOf(node))
        .filter(verdict ->
            !(verdict instanceof LivenessVerdict.Alive alive && alive.failsafeWitness() != null))
        .flatMap(LivenessVerdict::heartbeatIfReachable);
  }

  private boolean isOnProbation(String owner) {
    return assignment().isOnProbation() && !assignment().mayRollBackTo(owner);
  }

  private boolean isCheckedAtSharedAddress(String node) {
    return isOwner(node) && group.sharedAddress().isPresent();
  }

  private boolean isOwner(String node) {
    return node.equals(assignment().owner());
  }

  private Assignment assignment() {
    return record.group(group.name());
  }
}
