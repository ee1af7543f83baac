package dev.handoff.controller.liveness;

import dev.handoff.controller.eligibility.Eligibility;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.BackupReach;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Fitness;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.events.Beat;
import dev.handoff.events.OutsideReport;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link BackupReach} of each node, from what the owners report.
 *
 * <p>For example, a backup reboots and loses the firewall rule for its port. Its own monitors pass,
 * but the owner's check fails. A failback to it waits from the start, and after a minute it no
 * longer counts as able to take over. A failover still tries it, because the fault may lie on the
 * way between the two nodes.
 */
public final class BackupReachUpdate {
  /** How long the check must fail before that counts. A reload of a firewall takes less. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final ClusterRecord record;
  private final Map<String, LivenessVerdict> verdicts;
  private final Instant now;

  private BackupReachUpdate(
      ClusterRecord record, Map<String, LivenessVerdict> verdicts, Instant now) {
    this.record = record;
    this.verdicts = verdicts;
    this.now = now;
  }

  /** Returns the record with what the newest beats show. It must know their boots already. */
  public static ClusterRecord update(
      ClusterRecord record, Map<String, LivenessVerdict> verdicts, Instant now) {
    BackupReachUpdate checks = new BackupReachUpdate(record, verdicts, now);
    ClusterRecord next = record;
    for (GroupSpec group : record.spec().groups()) {
      for (String name : verdicts.keySet()) {
        NodeRecord node = next.node(name);
        Fitness fitness = node.fitness(group.name());
        BackupReach found = checks.of(group, name, fitness.asBackup());
        if (!Objects.equals(found, fitness.asBackup())) {
          next = next.withNode(name, node.withFitness(group.name(), fitness.withAsBackup(found)));
        }
      }
    }
    return next;
  }

  private @Nullable BackupReach of(GroupSpec group, String node, @Nullable BackupReach before) {
    OutsideCheck check = group.outside();
    if (check == null || !group.checksBackups(record.spec().beat(), record.spec().probes())) {
      return null;
    }
    BackupReach known = before != null && before.check().equals(check.id()) ? before : null;
    String owner = record.group(group.name()).owner();
    Beat backup =
        current(node).filter(beat -> !node.equals(owner) && runsServices(group, beat)).orElse(null);
    OutsideReport report = backup == null ? null : report(group, check, backup).orElse(null);
    if (report != null && report.passes()) {
      return new BackupReach(check.id(), true, null);
    }
    if (known == null) {
      return null;
    }
    if (report != null && owner != null) {
      return new BackupReach(check.id(), false, failure(known.failure(), owner, report));
    }
    // The owner has died, and its report is gone. The failover should still prefer another backup.
    return backup != null && known.finding().isPresent() ? known : known.withoutResult();
  }

  private BackupReach.Failure failure(
      BackupReach.@Nullable Failure before, String owner, OutsideReport report) {
    // A wrong clock may have written the time.
    Instant since = before == null || before.since().isAfter(now) ? now : before.since();
    boolean lasting = (before != null && before.lasting()) || !now.isBefore(since.plus(PATIENCE));
    return new BackupReach.Failure(
        since, owner, Objects.requireNonNull(report.failure()).detail(), lasting);
  }

  /** Returns what the present owner has found about the present boot of a backup. */
  private Optional<OutsideReport> report(GroupSpec group, OutsideCheck check, Beat backup) {
    Assignment assignment = record.group(group.name());
    return current(assignment.owner()).stream()
        .flatMap(owner -> owner.outside().stream())
        .filter(report ->
            report.group().equals(group.name())
                && report.epoch() == assignment.epoch()
                && report.check().equals(check.id())
                && backup.node().equals(report.peer())
                && OutsideReport.bootId(backup.boot()).equals(report.boot()))
        .findFirst();
  }

  /** A service that the node knows to be down is handled, and alerted, as such. */
  private boolean runsServices(GroupSpec group, Beat beat) {
    var node = new Eligibility(record, group, beat);
    return !beat.beacon().shuttingDown()
        && group.services().stream()
            .filter(service -> service.runs() == Service.Runs.EVERYWHERE)
            .allMatch(service -> !group.requires(service.name()) || node.isUp(service));
  }

  /** Returns a node's beat, unless it is old. A node in failsafe is alive, but sends none. */
  private Optional<Beat> current(@Nullable String node) {
    return Optional.ofNullable(node)
        .map(verdicts::get)
        .filter(
            verdict -> !(verdict instanceof LivenessVerdict.Alive alive && alive.heardBy() != null))
        .flatMap(LivenessVerdict::heard);
  }
}
