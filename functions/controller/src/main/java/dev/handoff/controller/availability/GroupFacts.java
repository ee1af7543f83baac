package dev.handoff.controller.availability;

import dev.handoff.controller.handover.FaultAge;
import dev.handoff.controller.handover.Sequencing;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.Availability;
import dev.handoff.controller.record.Availability.Down;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.EvaluationGap;
import dev.handoff.controller.record.LatestApply;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.controller.serving.Serving;
import dev.handoff.controller.warning.Outages;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ClusterEvent.UnknownTimeEnded.Why;
import dev.handoff.events.Hold;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Schedule;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.GroupSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What one evaluation has found out about a group: whether it is down, since when, and why.
 *
 * @param evidence the record and the heartbeats as the evaluation read them
 * @param decided the record after the decision, whose warnings are up to date
 */
record GroupFacts(
    Evidence evidence,
    ClusterRecord decided,
    GroupSpec group,
    ClusterLiveness liveness,
    Serving serving) {

  /** A time until now in which the group may have been down unnoticed. */
  record Gap(Instant since, Why why) {}

  boolean isKnownToBeServed() {
    return findWhyUnknown(false) == null
        && !decided.group(group.name()).isNew()
        && !hasUnreadableAddress()
        && findOnset() == null;
  }

  /**
   * Returns why the controller cannot tell whether the group is served, or null if it can.
   *
   * @param wasDown whether an outage is open, which a failed read of the heartbeats does not end
   */
  @Nullable Why findWhyUnknown(boolean wasDown) {
    if (decided.maintenance()) {
      return Why.MAINTENANCE;
    }
    if (!group.isManaged()) {
      return Why.UNMANAGED;
    }
    if (findCondition().isEmpty()) {
      return hasNeverPassed() ? Why.NEVER_PASSED : null;
    }
    return !wasDown && liveness.isUnreadable(assignment().owner()) ? Why.NO_HEARTBEATS : null;
  }

  /**
   * Returns whether a required service has yet to pass a new check on the owner. That pages nobody,
   * because the check may be mistyped, but the service may just as well be broken.
   */
  private boolean hasNeverPassed() {
    return liveness.heartbeatOf(assignment().owner()).stream()
        .flatMap(beat -> beat.resources().stream())
        .filter(report -> group.requiresResource(report.resource()))
        .anyMatch(report ->
            report.neverPassed() != null
                || (report.proving() && report.state() == ResourceReport.State.STARTING));
  }

  /**
   * Returns whether the cloud does not show where a required address points. The address may have
   * been deleted, or left behind by a failover.
   */
  boolean hasUnreadableAddress() {
    return ActiveWarning.findAll(decided, WarningKind.ADDRESS_UNREADABLE, group.name())
        .anyMatch(active ->
            group.withResources(RequiredResources.of(group)).addresses().stream()
                .anyMatch(it -> decided.displayNameOf(it).equals(active.warning().resource())));
  }

  /** Returns when an earlier evaluation last looked up all addresses, or now if none has. */
  Instant lastAddressLookup() {
    return Objects.requireNonNullElse(stored().observations().addressesCheckedAt(), now());
  }

  /**
   * Returns the time before this evaluation, or before the outage that it finds, in which an outage
   * could have gone unnoticed.
   */
  Optional<Gap> findUnwatchedTime(@Nullable Onset onset) {
    // A run that cannot read the heartbeats leaves no trace in the record.
    boolean isBlind = !wasDown() && liveness.isUnreadable(assignment().owner());
    return EvaluationGap.findLastRun(decided)
        .map(lastRun -> isBlind ? now() : lastRun)
        .map(thisRun -> onset == null ? thisRun : earlier(thisRun, onset.since()))
        .flatMap(until -> EvaluationGap.findStart(stored(), until))
        .map(since -> new Gap(since, Why.NO_EVALUATIONS))
        .or(() -> findUnheardTime(onset).map(since -> new Gap(since, Why.NO_HEARTBEATS)));
  }

  private Optional<Instant> findUnheardTime(@Nullable Onset onset) {
    if (wasDown()) {
      return Optional.empty();
    }
    Optional<Instant> since = owner().findStartOfUnnoticedSilence();
    if (since.isEmpty() && onset != null) {
      since = owner().findStartOfFailedHeartbeats();
    }
    // If the owner turns out to be silent, only the outage of a fault is dated back.
    if (since.isEmpty()
        && (onset == null ? findWhyUnknown(false) != null : onset.down().planned())) {
      since = owner().findStartOfOngoingSilence();
    }
    return since.filter(it -> onset == null || it.isBefore(onset.since()));
  }

  /**
   * Returns whether the old owner is ordered to stop the group, and has not answered yet. Its last
   * heartbeat may still show the group as served, which ends no outage.
   */
  boolean awaitsStop() {
    return assignment().phase() instanceof Phase.Releasing
        && assignment().hold() == null
        && Sequencing.findGroupToStopFirst(decided, group.name()).isEmpty();
  }

  boolean beginsFailover() {
    Phase.Handover handover = assignment().phase().handoverUnderWay();
    return handover != null && handover.cause().isFailure() && handover.begun().equals(now());
  }

  OwnerFault.Fate fateOfUnheardOwner() {
    return owner().fate();
  }

  /** Returns the outage that this evaluation finds, or null if the group's clients are served. */
  @Nullable Onset findOnset() {
    ActiveWarning condition = findCondition().orElse(null);
    if (condition != null && condition.raised() == null && awaitsRestartedBeacon()) {
      return null;
    }
    if (condition != null) {
      // A route at its NAT gateway pages, but its clients are served.
      return assignment().fallback() != null
              && serving.statusOf(group).state() == ServiceStatus.State.FALLBACK
          ? null
          : findOnset(condition.warning().detail());
    }
    return Outages.intentionalStopReason(decided, group.name())
        .filter(_ -> serving.statusOf(group).outage() != null)
        .map(reason -> new Onset(now(), new Down(null, reason, true, true, null), false))
        .or(this::findRebootBetweenRuns)
        .or(this::findRestartBetweenHeartbeats)
        .orElse(null);
  }

  private Onset findOnset(String reason) {
    // The group may have been served until this decision completed the handover that stops it.
    Phase.Handover handover =
        (assignment().phase() instanceof Phase.Stopped
                ? stored().group(group.name())
                : assignment())
            .phase()
            .handoverUnderWay();
    OwnerFault owner = owner();
    Cause fault = owner.findCause().or(this::findLossOfOldOwner).orElse(null);
    boolean isFailover = handover != null && handover.cause().isFailure();
    if (fault == null && !isFailover && !isStuck() && isRequested(handover)) {
      Cause request = handover == null ? null : handover.cause();
      return new Onset(
          startOfRequest(handover), new Down(request, reason, true, false, null), false);
    }
    Instant since = now();
    Cause cause = fault;
    if (fault != null) {
      var age = new FaultAge(decided, group, liveness, now());
      since = owner.findStart().orElse(now());
      since = earlier(since, now().minus(age.of(storedOwner(), fault)));
      since = earlier(since, owner.findUnconfirmedOutsideFailure().orElse(now()));
    }
    if (handover != null) {
      since = earlier(since, isFailover ? startOfFault(handover) : handover.begun());
      // "No eligible node" says why the outage lasts, but not why it began.
      if (fault == null || (isFailover && !(handover.cause() instanceof Cause.NoEligibleNode))) {
        cause = handover.cause();
      }
    }
    // Once the group has left its unheard owner, that node's return changes nothing.
    boolean keepsOwner = assignment().epoch() == stored().group(group.name()).epoch();
    Instant unheardSince = keepsOwner ? owner.findUnheardSince().orElse(null) : null;
    return new Onset(since, new Down(cause, reason, false, false, unheardSince), false);
  }

  /**
   * Returns whether a served group is in doubt only because the owner has yet to check some
   * services, as in the first heartbeats after a restart of its beacon.
   */
  private boolean awaitsRestartedBeacon() {
    if (wasDown()
        || !assignment().isSettled(group)
        || !(liveness.verdictOf(assignment().owner()) instanceof LivenessVerdict.Alive owner)
        || !assignment().ordersStart(owner.beat().node(), owner.beat().boot())
        || !owner.beat().node().equals(serving.statusOf(group).node())) {
      return false;
    }
    List<ResourceReport> notRunning =
        owner.beat().resources().stream()
            .filter(report -> group.requiresResource(report.resource()))
            .filter(report -> report.state() != ResourceReport.State.RUNNING)
            .toList();
    return !notRunning.isEmpty() && notRunning.stream().allMatch(this::awaitsFirstCheck);
  }

  /** Returns whether a service has no result of a check yet, and may be running. */
  private boolean awaitsFirstCheck(ResourceReport report) {
    return report.detail() == null
        && switch (report.state()) {
          case UNKNOWN -> true;
          // A beacon cannot inspect an external service, so it goes through a start again.
          case STOPPED, STARTING -> group.isExternal(report.resource());
          case RUNNING, STOPPING, FAILED -> false;
        };
  }

  /** Returns the loss of a node that has yet to release the group, as during a planned move. */
  private Optional<Cause> findLossOfOldOwner() {
    return assignment().otherHolders().stream()
        .filter(node -> liveness.verdictOf(node) instanceof LivenessVerdict.Unreachable)
        .findFirst()
        .map(Cause.NodeUnreachable::new);
  }

  /** Returns whether an operator, the spec or the cloud's notice has asked for the interruption. */
  private boolean isRequested(Phase.@Nullable Handover handover) {
    if (handover == null) {
      // A changed service restarts without a handover.
      LatestApply apply = decided.alerting().latestApply();
      return stored()
              .availabilityOf(group.name())
              .map(Availability::down)
              .filter(Down::planned)
              .isPresent()
          || (apply != null
              && now().isBefore(apply.at().plus(group.stopTime()).plus(Schedule.TWO_RUNS)));
    }
    if (handover.cause() instanceof Cause.OrderedAfter(String first)) {
      Phase.Handover cause = decided.group(first).phase().handoverUnderWay();
      return decided.availabilityOf(first).filter(Availability::isInUnplannedOutage).isEmpty()
          && (cause == null || !cause.cause().isFailure());
    }
    return true;
  }

  /** Returns whether the group waits for something that no planned move would wait for. */
  private boolean isStuck() {
    Assignment assignment = assignment();
    return decided.hold() != null
        || hasJustPoweredOffAHolder()
        || (assignment.hold() != null && !(assignment.hold() instanceof Hold.MoveLimitReached))
        || (assignment.phase() instanceof Phase.Moving moving && moving.refusal() != null)
        || (assignment.phase().handoverUnderWay() == null && !assignment.isSettled(group));
  }

  /**
   * Returns when a failover's fault began. The handover also counts its wait for an owner that kept
   * failing. If the group was served during that wait, only the latest failure is this outage's.
   */
  private Instant startOfFault(Phase.Handover handover) {
    Instant start = handover.faultSince();
    boolean spansAnEntry =
        stored()
            .availabilityOf(group.name())
            .filter(it -> start.isBefore(it.lastEntryEnd()))
            .isPresent();
    return spansAnEntry && beginsFailover() && !(handover.cause() instanceof Cause.Drift)
        ? now()
            .minus(
                new FaultAge(decided, group, liveness, now()).of(storedOwner(), handover.cause()))
        : start;
  }

  private boolean hasJustPoweredOffAHolder() {
    return stored().group(group.name()).otherHolders().stream()
        .anyMatch(node -> decided.findPowerOff(node).isPresent());
  }

  /** Returns when a planned move can first have cost clients a request. */
  private Instant startOfRequest(Phase.@Nullable Handover handover) {
    Instant unreported = now().minus(decided.spec().beat().timeToReport(Duration.ZERO));
    if (handover == null) {
      return now();
    }
    // The group goes on serving while its addresses move ahead, or while its dependents stop.
    boolean mayHaveWaited =
        handover.arrived() != null
            || handover.addressesTo() != null
            || Sequencing.affectsDependentGroups(decided.spec(), group.name(), handover);
    return mayHaveWaited && unreported.isAfter(handover.begun()) ? unreported : handover.begun();
  }

  /**
   * Returns the outage of an owner that has rebooted and serves again before any evaluation missed
   * it. That takes a group whose services start with the machine, or that has none.
   */
  private Optional<Onset> findRebootBetweenRuns() {
    OwnerFault owner = owner();
    return owner
        .findNewReboot()
        .filter(_ -> !wasDown() && stored().group(group.name()).fallback() == null)
        .map(cause ->
            new Onset(
                owner.findStart().orElse(now()),
                new Down(cause, storedOwner() + " has rebooted", false, false, null),
                !beginsFailover()));
  }

  /**
   * Returns the outage of a service that was running again before any evaluation saw it fail. Its
   * clients have lost at least the time that the monitor took to find the failure.
   */
  private Optional<Onset> findRestartBetweenHeartbeats() {
    List<ClusterEvent> events =
        decided.outbox().stream()
            .filter(entry -> entry.number() >= stored().alerting().nextEntry())
            .map(JournalEntry::details)
            .toList();
    for (ClusterEvent event : events) {
      if (event instanceof ClusterEvent.ResourceFailed failed
          && !wasDown()
          && failed.node().equals(storedOwner())
          && group.requiresResource(failed.resource())) {
        var cause =
            new Cause.ServiceFailed(
                failed.resource(), failed.node(), failed.failCount(), failed.threshold());
        Instant since =
            now().minus(new FaultAge(decided, group, liveness, now()).of(failed.node(), cause));
        String reason = failed.resource() + " was restarted on " + failed.node();
        return Optional.of(new Onset(since, new Down(cause, reason, false, false, null), true));
      }
    }
    return Optional.empty();
  }

  private Optional<ActiveWarning> findCondition() {
    return ActiveWarning.find(decided, WarningKind.GROUP_DOWN, group.name());
  }

  private boolean wasDown() {
    return stored().availabilityOf(group.name()).map(Availability::down).isPresent();
  }

  Instant now() {
    return evidence.now();
  }

  private ClusterRecord stored() {
    return evidence.record();
  }

  private Assignment assignment() {
    return decided.group(group.name());
  }

  private @Nullable String storedOwner() {
    return stored().group(group.name()).owner();
  }

  private OwnerFault owner() {
    return new OwnerFault(evidence, decided, group, liveness);
  }

  private static Instant earlier(Instant first, Instant second) {
    return Collections.min(List.of(first, second));
  }
}
