package dev.handoff.controller.liveness;

import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.FailureExpiry;
import dev.handoff.controller.record.Incidents;
import dev.handoff.controller.record.LastBeat;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.NodeRecord.Failures;
import dev.handoff.controller.record.NodeRecord.Kill;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.controller.record.PlanVersions;
import dev.handoff.controller.record.PoolMember;
import dev.handoff.controller.record.RuntimeConstraint.Ending;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.controller.record.SelfFenced;
import dev.handoff.events.Beat;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ClusterEvent.MemberChanged;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.Incident;
import dev.handoff.events.IncidentSubject;
import dev.handoff.events.KillReport;
import dev.handoff.events.Notice;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.link.BeatId;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Meta;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Updates the cluster record from the heartbeats: which nodes joined or left, and which services
 * failed. This runs after {@link Liveness} and before placement, which uses the fail-counts.
 */
public final class NodeStatusUpdate {

  /**
   * The number of events in one evaluation after which further service failures and recoveries are
   * postponed. With more events, the cluster record might be too large for the store.
   */
  private static final int MAX_EVENTS = 100;

  /**
   * The number of undelivered events from one node's reports at which its further reports are no
   * longer journaled. A node can report faster than alerts are sent, and would otherwise fill the
   * record, which prevents failovers. The reports still count for placement.
   */
  private static final int MAX_WAITING_REPORTS = 50;

  private final ClusterRecord record;
  private final Instant now;
  private final Set<String> rebootedNodes = new HashSet<>();
  private final List<ClusterEvent> events = new ArrayList<>();

  private NodeStatusUpdate(ClusterRecord record, Instant now) {
    this.record = record;
    this.now = now;
  }

  public static ClusterRecord apply(ClusterRecord record, ClusterLiveness liveness, Instant now) {
    NodeStatusUpdate update = new NodeStatusUpdate(record, now);
    Map<String, NodeRecord> nodes = new TreeMap<>();
    liveness
        .byNode()
        .forEach((name, verdict) ->
            nodes.put(name, update.applyVerdictToNode(name, record.node(name), verdict)));
    update.distrustOldHeartbeatsAfterReboot(nodes, liveness);
    ClusterRecord next =
        RuntimeConstraints.removeEndedBy(
            record.withNodes(nodes), Ending.REBOOT, c -> update.rebootedNodes.contains(c.node()));
    for (String node : update.rebootedNodes) {
      ClusterRecord before = next;
      next = before.withEachGroup(group -> before.group(group.name()).withoutFailedNode(node));
    }
    if (hasNeverSeenAnyNode(record) && !hasNeverSeenAnyNode(next)) {
      // The cluster's first heartbeat has just arrived. Start the timer that limits how long new
      // groups wait for the remaining nodes.
      next = next.withFirstStartSince(now);
    }
    for (ClusterEvent event : update.events) {
      if (!isExpectedDuringPoolChange(record, event) && !hasTooManyWaitingReports(record, event)) {
        next = next.withEvent(now, event);
      }
    }
    return record.members().isEmpty() ? next : recordPoolMemberNotices(next, liveness, now);
  }

  /**
   * Returns whether an event is expected, and is therefore left out of the journal. Failures are
   * normal while a pool member launches or terminates. A member that never becomes ready causes a
   * single alert.
   */
  private static boolean isExpectedDuringPoolChange(ClusterRecord record, ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.NodeUnreachable unreachable ->
          record.isIdleWhileJoiningOrLeaving(unreachable.node());
      case ClusterEvent.ResourceFailed failed -> record.isIdleWhileJoiningOrLeaving(failed.node());
      case ClusterEvent.ResourceRecovered recovered ->
          record.isIdleWhileJoiningOrLeaving(recovered.node());
      default -> false;
    };
  }

  /**
   * Returns whether an event comes from a node that has {@link #MAX_WAITING_REPORTS} events in the
   * outbox. Alerts that the topic has refused do not count, because they may wait for days, and
   * have their own limit.
   */
  private static boolean hasTooManyWaitingReports(ClusterRecord record, ClusterEvent event) {
    String node = reportingNode(event);
    return node != null
        && record.outbox().stream()
                .filter(entry -> !entry.isRefused() && node.equals(reportingNode(entry.details())))
                .count()
            >= MAX_WAITING_REPORTS;
  }

  /** Returns the node whose heartbeat alone causes an event, or null for any other event. */
  private static @Nullable String reportingNode(ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.ResourceFailed failed -> failed.node();
      case ClusterEvent.ResourceRecovered recovered -> recovered.node();
      case ClusterEvent.ResourceKilled killed -> killed.node();
      case ClusterEvent.NodeReturned returned -> returned.node();
      case ClusterEvent.NodeShutDown shutDown -> shutDown.node();
      default -> null;
    };
  }

  private static ClusterRecord recordPoolMemberNotices(
      ClusterRecord record, ClusterLiveness liveness, Instant now) {
    ClusterRecord next = record;
    for (Beat beat : liveness.verdicts().stream().flatMap(v -> v.lastBeat().stream()).toList()) {
      PoolMember member = record.members().get(beat.node());
      Notice notice = beat.beacon().notice();
      if (member != null && member.notice() != notice) {
        next = next.withMember(beat.node(), member.withNotice(notice));
        if (notice != null) {
          next =
              next.withEvent(
                  now,
                  new MemberChanged(
                      member.pool(),
                      beat.node(),
                      MemberChanged.Change.DRAINING,
                      notice.describe(beat.node())));
        }
      }
    }
    return next;
  }

  /**
   * Marks the other nodes' old heartbeats as doubtful if a node has just rebooted, so that those
   * nodes get no new groups until they report again.
   *
   * <p>For example, suppose that both nodes lose power, and the owner is back before a scheduled
   * evaluation has noticed. The owner's new beacon needs a whole timeout to report the backup as
   * down, and the dead backup must not get the group meanwhile.
   */
  private void distrustOldHeartbeatsAfterReboot(
      Map<String, NodeRecord> nodes, ClusterLiveness liveness) {
    List<Beat> beats = liveness.heartbeats().toList();
    if (beats.stream().noneMatch(this::hasRebooted)) {
      return;
    }
    for (Beat beat : beats) {
      if (!hasRebooted(beat) && Liveness.hasOldTimestamp(record, beat, now)) {
        var id = new BeatId(beat.boot(), beat.sequence());
        nodes.computeIfPresent(beat.node(), (_, node) -> node.withDoubtedBeat(id));
      }
    }
  }

  private boolean hasRebooted(Beat beat) {
    LastBeat before = record.node(beat.node()).lastBeat();
    return before != null && !before.boot().equals(beat.boot());
  }

  private static boolean hasNeverSeenAnyNode(ClusterRecord record) {
    return record.nodes().values().stream()
        .allMatch(node -> node.presence() == Presence.NEVER_SEEN);
  }

  private NodeRecord applyVerdictToNode(
      String name, NodeRecord nodeRecord, LivenessVerdict verdict) {
    return switch (verdict) {
      case LivenessVerdict.Alive alive ->
          applyHeartbeatToNode(nodeRecord, alive.beat(), Presence.ONLINE);
      case LivenessVerdict.Suspect suspect ->
          applyHeartbeatToNode(nodeRecord, suspect.beat(), Presence.ONLINE);
      case LivenessVerdict.ShutDown shutDown -> {
        if (nodeRecord.presence() == Presence.ONLINE) {
          events.add(new ClusterEvent.NodeShutDown(shutDown.beat().node()));
        }
        yield applyHeartbeatToNode(nodeRecord, shutDown.beat(), Presence.SHUT_DOWN);
      }
      case LivenessVerdict.Unreachable unreachable -> {
        if (nodeRecord.presence() != Presence.UNREACHABLE) {
          events.add(new ClusterEvent.NodeUnreachable(name, silenceOf(nodeRecord, unreachable)));
        }
        Beat last = unreachable.beat();
        NodeRecord next =
            last == null
                ? nodeRecord
                    .withPresence(Presence.UNREACHABLE)
                    .withLastBeat(lastBeatForMalformedText(nodeRecord, unreachable.malformedText()))
                : applyHeartbeatToNode(nodeRecord, last, Presence.UNREACHABLE);
        yield mayBeInMaintenanceUnreported(nodeRecord, last)
            ? next.withFormerPlans(record.worstCasePlansOf(name).withoutSelfFencing())
            : next;
      }
      case LivenessVerdict.NeverHeard _, LivenessVerdict.Unreadable _ -> nodeRecord;
    };
  }

  /**
   * Returns whether an unreachable node may be in maintenance mode, where self-fencing stops
   * nothing, although its last heartbeat does not say so. The node may have read the order just
   * before it was cut off, or its heartbeat may have been overwritten.
   */
  private boolean mayBeInMaintenanceUnreported(NodeRecord nodeRecord, @Nullable Beat last) {
    return record.maintenance()
        && nodeRecord.presence() != Presence.UNREACHABLE
        && (last == null
            || last.groups().stream().noneMatch(it -> it.progress() == Progress.UNMANAGED));
  }

  /**
   * Returns how long a node has been silent. The verdict counts only from the end of a hold, so a
   * heartbeat from before the hold is dated by its own timestamp.
   */
  private Duration silenceOf(NodeRecord nodeRecord, LivenessVerdict.Unreachable verdict) {
    Beat last = verdict.beat();
    return last != null && nodeRecord.isInDoubt(last)
        ? Collections.max(List.of(verdict.unreachableFor(), Duration.between(last.sent(), now)))
        : verdict.unreachableFor();
  }

  private LastBeat lastBeatForMalformedText(NodeRecord nodeRecord, String text) {
    LastBeat before = nodeRecord.lastBeat();
    return before != null && before.matchesMalformedText(text)
        ? before
        : LastBeat.ofMalformed(text, now);
  }

  private @Nullable BeatId beatIdIfStillInDoubt(NodeRecord nodeRecord, Beat beat) {
    boolean doubted =
        NodeRecord.UNREAD.equals(nodeRecord.doubtedBeat())
            ? Liveness.hasOldTimestamp(record, beat, now)
            : nodeRecord.isInDoubt(beat);
    return doubted ? new BeatId(beat.boot(), beat.sequence()) : null;
  }

  private NodeRecord applyHeartbeatToNode(NodeRecord nodeRecord, Beat beat, Presence presence) {
    LastBeat before = nodeRecord.lastBeat();
    boolean newBoot = before == null || !before.boot().equals(beat.boot());
    if (newBoot) {
      rebootedNodes.add(beat.node());
    }
    boolean hasReturned =
        newBoot || nodeRecord.presence() != Presence.ONLINE || endsOpenIncident(before, beat);
    if (presence == Presence.ONLINE && hasReturned) {
      events.add(new ClusterEvent.NodeReturned(beat.node()));
    }
    LastBeat newest =
        before != null && before.matches(beat.boot(), beat.sequence())
            ? before
            : LastBeat.of(beat.boot(), beat.sequence(), now).withSent(beat.sent());
    // A malformed heartbeat hides the boot before it. A reboot then shows in the lower counters.
    boolean mayBeSameBoot = !newBoot || (before != null && before.isMalformed());
    Map<String, Failures> failures = mayBeSameBoot ? nodeRecord.failures() : Map.of();
    List<Kill> kills = nodeRecord.kills();
    // Take failures, recoveries and kills only from a heartbeat that is newer than the recorded
    // one, because the store keeps the last write, and a slow call can overwrite a newer heartbeat.
    // Such a heartbeat is still recorded as the last, so that liveness can measure its age, and so
    // that a sequence number that was too high cannot hide failures until the next boot.
    if (before == null || newBoot || beat.sequence() > before.sequence()) {
      failures = updateFailureCounts(failures, beat);
      kills = recordServiceKills(nodeRecord, beat);
    }
    SelfFenced selfFenced =
        SelfFenced.afterBeat(
            newBoot ? null : nodeRecord.selfFenced(), beat, record.beatTimingOf(beat.node()));
    NodeRecord next =
        nodeRecord
            .withPresence(presence)
            .withLastBeat(newest)
            .withFailures(resetExpiredFailCounts(failures, beat.node()))
            .withKills(kills)
            .withSelfFenced(selfFenced)
            .withDoubtedBeat(beatIdIfStillInDoubt(nodeRecord, beat));
    next = newBoot ? next.withReadinessOfNewBoot() : next;
    boolean staysUnreachable =
        presence == Presence.UNREACHABLE && nodeRecord.presence() == Presence.UNREACHABLE;
    if (!staysUnreachable
        && PlanVersions.isCurrent(record, beat.planVersion())
        && !beat.reportsUnknownService(record.spec())) {
      // Forget the node's previous plans, because the node has confirmed the current spec.
      next = next.withFormerPlans(null);
    }
    // Record the previous boot as ended, even if the controller never saw that boot. Otherwise, if
    // a delayed heartbeat from a very short boot arrived later, it would look like another reboot.
    String previousBoot = beat.beacon().previousBoot();
    return newBoot && previousBoot != null && !previousBoot.equals(beat.boot())
        ? next.withEndedBoot(previousBoot)
        : next;
  }

  /**
   * Returns whether the heartbeat is new and its node has an open incident. The node's presence
   * alone cannot end the incident: after a cluster-wide hold, a node counts as online immediately,
   * before it has sent a new heartbeat.
   */
  private boolean endsOpenIncident(@Nullable LastBeat before, Beat beat) {
    return before != null
        && !before.matches(beat.boot(), beat.sequence())
        && record.findOpenIncident(new IncidentSubject.Node(beat.node())).isPresent();
  }

  /**
   * Adds a journal event for each newly reported kill of a service, and returns the kills to keep
   * in the node's record, newest first.
   */
  private List<Kill> recordServiceKills(NodeRecord nodeRecord, Beat beat) {
    List<KillReport> reported =
        beat.beacon().kills().stream()
            .map(kill -> kill.withNameCheckedAgainst(record.spec()))
            .toList();
    List<Kill> recent =
        nodeRecord.kills().stream()
            .filter(kill -> now.isBefore(kill.at().plus(Incident.RECURRENCE_WINDOW)))
            .toList();
    List<Kill> next = new ArrayList<>();
    for (KillReport report : reported) {
      Optional<Kill> seen =
          nodeRecord.kills().stream().filter(kill -> kill.matches(report)).findAny();
      // Do not journal the killed services that a node lists in its first heartbeat. They were
      // killed in a previous cluster of the same name.
      if (seen.isEmpty() && nodeRecord.lastBeat() != null) {
        boolean repeated =
            Stream.concat(recent.stream(), next.stream())
                .anyMatch(kill -> kill.isForService(report.resource()));
        insertKillBeforeRecoveryEvent(
            new ClusterEvent.ResourceKilled(
                report.resource(), beat.node(), report.reason(), repeated));
      }
      next.add(new Kill(report, seen.map(Kill::at).orElse(now)));
    }
    // Remember recently killed services even if the node no longer reports them, so that the
    // failover alert can list them. The node forgets them when it reboots, which may happen before
    // the alert is sent.
    recent.stream()
        .filter(kill -> reported.stream().map(KillReport::resource).noneMatch(kill::isForService))
        .limit(KillReport.MAX_PER_BEAT - next.size())
        .forEach(next::add);
    return next;
  }

  /**
   * Inserts a kill event before any recovery event of the same node, so that the kill becomes part
   * of the incident that the recovery closes.
   */
  private void insertKillBeforeRecoveryEvent(ClusterEvent.ResourceKilled killed) {
    long index =
        events.stream()
            .takeWhile(event ->
                !(event instanceof ClusterEvent.ResourceRecovered recovered
                    && recovered.node().equals(killed.node())))
            .count();
    events.add((int) index, killed);
  }

  private Map<String, Failures> updateFailureCounts(
      Map<String, Failures> recordedFailures, Beat beat) {
    Map<String, Failures> next = new TreeMap<>();
    Set<String> seen = new HashSet<>();
    for (ResourceReport report : beat.resources()) {
      Optional<GroupSpec> group =
          record.spec().groupsWithResource(report.resource()).stream().findFirst();
      if (group.isEmpty() || !seen.add(report.resource())) {
        // Skip a duplicate report, or a resource that exists only in the node's outdated plan.
        continue;
      }
      Meta meta = group.get().options(report.resource()).meta();
      Failures before = recordedFailures.getOrDefault(report.resource(), Failures.NONE);
      if (isFailCountFromPreviousSpec(beat, report)) {
        next.compute(report.resource(), (name, _) -> recordedFailures.get(name));
        continue;
      }
      // Do not count new failures during maintenance, because operators stop services manually
      // then.
      Failures reported =
          record.maintenance()
              ? before.withForgivenCounter(report.failures())
              : before.withCounter(report.failures(), report.detail(), now);
      Failures after =
          reported
              .withOnFailAction(report.onFailAction())
              .withPassing(report.isRunningAndProven(), now);
      // Do not journal further failures once the migration threshold is reached, unless the on-fail
      // action changes. A service that is being retried would otherwise add an event for each
      // retry.
      boolean wasAlreadyAtThreshold =
          meta.isAtThreshold(before.count()) && after.onFail() == before.onFail();
      if (after.count() > before.count() && !wasAlreadyAtThreshold) {
        if (events.size() >= MAX_EVENTS) {
          next.put(report.resource(), before);
          // Leave this failure to the next heartbeat, because the event limit is reached.
          continue;
        }
        events.add(createFailureEvent(beat, report, before, after, meta));
      }
      detectRecovery(beat, report, after, meta).ifPresent(events::add);
      if (!after.equals(Failures.NONE)) {
        next.put(report.resource(), after);
      }
    }
    return next;
  }

  /**
   * Returns whether a reported failure counter dates from before the service was last added to the
   * spec. This happens, for example, when a cluster is destroyed and created again. The node resets
   * the counter when it reads its new plan. A node that rejects the plan never resets the counter,
   * so its report is accepted while the service is down.
   */
  private boolean isFailCountFromPreviousSpec(Beat beat, ResourceReport report) {
    return PlanVersions.predatesService(record, beat.planVersion(), report.resource())
        && !(beat.beacon().refusesPlan() && report.state() == State.FAILED);
  }

  /**
   * Returns a recovery event if a service that had failed on this node is running again, or empty
   * otherwise. No recovery is reported while an {@code on-fail} action such as {@code block} is
   * still in force.
   */
  private Optional<ClusterEvent> detectRecovery(
      Beat beat, ResourceReport report, Failures after, Meta meta) {
    if (report.state() != State.RUNNING || after.onFail() != null || events.size() >= MAX_EVENTS) {
      return Optional.empty();
    }
    int threshold = meta.migrationThreshold().value();
    Optional<Duration> incidentDuration =
        record
            .findOpenIncident(new IncidentSubject.Resource(report.resource(), beat.node()))
            .map(incident -> zeroIfNegative(Duration.between(incident.since(), now)))
            .or(() ->
                hasFailedInSameHeartbeat(report, beat)
                    ? Optional.of(Duration.ZERO)
                    : Optional.empty());
    return incidentDuration.map(time ->
        new ClusterEvent.ResourceRecovered(
            report.resource(),
            beat.node(),
            after.count(),
            threshold,
            time.plus(report.detectionDelay())));
  }

  /**
   * Returns whether this heartbeat has just produced a failure event for the service, which happens
   * if one heartbeat reports both a failure and the recovery.
   */
  private boolean hasFailedInSameHeartbeat(ResourceReport report, Beat beat) {
    return !events.isEmpty()
        && events.getLast() instanceof ClusterEvent.ResourceFailed failed
        && failed.resource().equals(report.resource())
        && failed.node().equals(beat.node())
        && Incidents.awaitsRecovery(failed);
  }

  private static Duration zeroIfNegative(Duration duration) {
    return duration.isNegative() ? Duration.ZERO : duration;
  }

  private static ClusterEvent createFailureEvent(
      Beat beat, ResourceReport report, Failures before, Failures after, Meta meta) {
    boolean hasNewAction =
        after.onFail() != null && !Objects.equals(before.onFailAction(), after.onFailAction());
    return new ClusterEvent.ResourceFailed(
        report.resource(),
        beat.node(),
        after.count(),
        meta.migrationThreshold().value(),
        report.detail(),
        hasNewAction ? after.onFail() : null);
  }

  /**
   * Returns the failures with each fail-count reset whose expiry time has passed. As in Pacemaker,
   * a failure still counts at exactly the {@code failure-timeout}, and a failure with {@code
   * on-fail: block} never expires.
   */
  private Map<String, Failures> resetExpiredFailCounts(
      Map<String, Failures> byResource, String node) {
    Map<String, Failures> next = new TreeMap<>(byResource);
    next.replaceAll((resource, failures) -> {
      Instant expiry = FailureExpiry.of(record, resource, node, failures);
      return expiry != null && now.isAfter(expiry) ? failures.withAllForgiven() : failures;
    });
    return next;
  }
}
