package dev.handoff.controller.decision;

import dev.handoff.controller.handover.PlacementDecision;
import dev.handoff.controller.handover.Step;
import dev.handoff.controller.liveness.ClusterLiveness;
import dev.handoff.controller.liveness.LivenessVerdict;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.PlanVersions;
import dev.handoff.controller.selection.TargetSelection;
import dev.handoff.events.Beat;
import dev.handoff.events.IncidentSubject;
import dev.handoff.events.ResourceReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Ends maintenance by adopting what is there, after {@code maintenance off} and after its lifetime
 * alike.
 *
 * <p>An operator may have moved a group a second ago. So maintenance stays on until each node has
 * inspected its services under a {@linkplain PlanVersions#inspectionSuffix new plan}, and the cloud
 * has shown the addresses. Each {@link ManualMove} is then adopted in the commit that ends
 * maintenance. Ordinary handovers correct everything else.
 */
public record MaintenanceEnd(Snapshot snapshot, ClusterRecord record, ClusterLiveness liveness) {

  /** The reply to an operator while the evidence is incomplete. */
  public static final String WAITING_REPLY =
      "maintenance ends as soon as the nodes have inspected their services and the cloud has shown the addresses; 'handoff status' shows when it is off";

  /** The time that a node gets for its inspections, in addition to that for its beats. */
  private static final Duration INSPECTION_TIME = Duration.ofSeconds(10);

  /** The longest wait for the cloud. An address that stays unreadable must not disable failover. */
  private static final Duration MAX_CLOUD_WAIT = Duration.ofMinutes(15);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** Returns the decision to wait for the nodes or the cloud; empty: maintenance can end now. */
  public Optional<Decision> awaitEvidence() {
    boolean awaitsNode = liveness.verdicts().stream().anyMatch(this::awaitsInspectionReport);
    if (awaitsNode && !isInspectionOrdered()) {
      // The nodes' time runs only once their orders are stored.
      return Optional.of(decideToPollAgain(record.withMaintenanceEndingSince(snapshot.now())));
    }
    // A wrong clock may have written a time in the future.
    Duration waited =
        Duration.between(Objects.requireNonNull(record.maintenanceEndingSince()), snapshot.now())
            .abs();
    boolean awaitsCloud = possibleManualMoves().anyMatch(ManualMove::needsAddressLookup);
    if ((awaitsNode || awaitsCloud)
        && waited.compareTo(record.spec().beat().timeToReport(INSPECTION_TIME)) < 0) {
      return Optional.of(decideToPollAgain(record));
    }
    // Without the cloud no address can fail over, so waiting costs little while everything runs.
    return awaitsCloud
            && waited.compareTo(MAX_CLOUD_WAIT) < 0
            && possibleManualMoves().noneMatch(ManualMove::needsRestart)
        ? Optional.of(Decision.withoutDeletion(record, liveness, Map.of()))
        : Optional.empty();
  }

  /**
   * Returns the record without maintenance, and with the adopted owners. A node is adopted only if
   * placement would leave the group there, so bans, standby, {@code follows} and the spec apply.
   */
  public ClusterRecord endMaintenance() {
    List<ManualMove> found =
        possibleManualMoves().filter(move -> move.findNewOwnerBeat().isPresent()).toList();
    ClusterRecord ended = record.withMaintenance(false, null);
    while (!found.isEmpty()) {
      // All groups are tried together, because colocated ones may stay only beside each other.
      ClusterRecord adopted = ended;
      for (ManualMove move : found) {
        adopted = move.adoptNewOwner(adopted, snapshot.now());
      }
      Map<String, PlacementDecision> choices =
          TargetSelection.choose(adopted, liveness, snapshot.now());
      List<ManualMove> allowed = found.stream().filter(move -> move.isAllowedBy(choices)).toList();
      if (allowed.size() == found.size()) {
        return adopted;
      }
      found = allowed;
    }
    return ended;
  }

  /** Returns the reply to {@code maintenance off}, which names each group that it has affected. */
  public static String describeResult(ClusterRecord before, ClusterRecord after) {
    return after.groups().keySet().stream()
        .map(group -> describeEffectOnGroup(group, before, after))
        .collect(Collectors.joining("", "maintenance is off", ""));
  }

  private static String describeEffectOnGroup(
      String group, ClusterRecord before, ClusterRecord after) {
    String from = before.group(group).owner();
    String to = after.group(group).destination();
    if (to == null) {
      return from == null
          ? ""
          : "; no node may run %1$s now, and 'handoff explain %1$s' shows why".formatted(group);
    }
    if (to.equals(from)) {
      boolean isRestored =
          after.incidents().stream()
              .anyMatch(i ->
                  i.about().equals(new IncidentSubject.Group(group))
                      && !before.incidents().contains(i));
      return isRestored || after.group(group).phase().handoverUnderWay() != null
          ? "; %s is restored on its owner %s, because no other eligible node is known to have its addresses and to be the only one that runs it"
              .formatted(group, to)
          : "";
    }
    return from != null && after.node(from).readiness(group).awaitsCleanup()
        ? "; %1$s stays on %2$s, which replaces %3$s as its owner; a failback waits for 'handoff cleanup %1$s'"
            .formatted(group, to, from)
        : "; %s goes to %s".formatted(group, to);
  }

  private Stream<ManualMove> possibleManualMoves() {
    return record.spec().groups().stream()
        .filter(group -> group.isManaged() && !record.group(group.name()).isNew())
        .map(group -> new ManualMove(record, group, liveness, snapshot.places()));
  }

  private boolean awaitsInspectionReport(LivenessVerdict verdict) {
    return switch (verdict) {
      case LivenessVerdict.Alive(Beat beat, String heardBy) ->
          heardBy == null
              && !beat.beacon().refusesPlan()
              && (!PlanVersions.asksForInspection(record, beat.planVersion())
                  || beat.resources().stream().anyMatch(ResourceReport::proving));
      case LivenessVerdict.Suspect _, LivenessVerdict.Unreadable _ -> true;
      case LivenessVerdict.Unreachable _,
          LivenessVerdict.ShutDown _,
          LivenessVerdict.NeverHeard _ ->
          false;
    };
  }

  private boolean isInspectionOrdered() {
    return snapshot.evidence().readings().values().stream()
        .flatMap(reading -> Stream.ofNullable(reading.orders()))
        .anyMatch(orders -> PlanVersions.asksForInspection(record, orders.planVersion()));
  }

  private Decision decideToPollAgain(ClusterRecord next) {
    Map<String, Step> steps = new TreeMap<>();
    next.groups()
        .forEach((name, assignment) ->
            steps.put(name, new Step.RequeueAfter(assignment, POLL_INTERVAL)));
    return Decision.withoutDeletion(next, liveness, steps);
  }
}
