package dev.handoff.controller.operation;

import dev.handoff.controller.change.DropBeforeAdd;
import dev.handoff.controller.change.NewDefinitions;
import dev.handoff.controller.change.RenamedPrograms;
import dev.handoff.controller.change.SpecChanges;
import dev.handoff.controller.change.SpecSteps;
import dev.handoff.controller.decision.MaintenanceEnd;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.operation.OperationResult.Granted;
import dev.handoff.controller.operation.OperationResult.Refused;
import dev.handoff.controller.operation.OperationResult.Unchanged;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.controller.record.Page;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.PinnedGroups;
import dev.handoff.controller.warning.Pages;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Orders;
import dev.handoff.events.Role;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.text.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies operators' commands to the record, with Pacemaker's meaning of each. */
public final class Operations {

  /** What a handover may take beyond its stop and start timeouts. */
  private static final Duration HANDOVER_MARGIN = Duration.ofMinutes(1);

  private final Request request;
  private final ClusterRecord record;

  private Operations(Request request) {
    this.request = request;
    this.record = request.record();
  }

  /**
   * Decides on a command for an existing cluster.
   *
   * @param evidence the record, and the current readings of its nodes
   * @param caller the caller, if known
   */
  public static OperationResult decide(
      Evidence evidence, OperatorCommand command, @Nullable String caller) {
    ClusterRecord withoutFailures = clearFailedSwitchovers(evidence.record(), command);
    var request = new Request(evidence.withRecord(withoutFailures), command, caller);
    OperationResult result = new Operations(request).dispatchCommand();
    // The node is banned already, but its group could not leave. The repeat tries again.
    if (result instanceof Unchanged(String message) && !withoutFailures.equals(evidence.record())) {
      result =
          request.grant(
              withoutFailures, message + "; a group whose move had failed may move again");
    }
    return result instanceof Granted granted
        ? LastServerGuard.refuseIfOutageNotAgreed(evidence, command, granted)
        : result;
  }

  /** Returns the record without the outcome of the switchovers that a command asks for again. */
  private static ClusterRecord clearFailedSwitchovers(
      ClusterRecord record, OperatorCommand command) {
    Map<String, Assignment> groups = new TreeMap<>(record.groups());
    groups.replaceAll((name, assignment) ->
        !assignment.isOnProbation() && PinnedGroups.isMovedBy(record, command, name)
            ? assignment.withProbation(null)
            : assignment);
    return PinnedGroups.removePinsEndedBy(record.withGroups(groups), command);
  }

  /**
   * Creates the first record of a cluster. Nodes have a whole beat timeout to report.
   *
   * @param nextEntry number of its first journal entry
   * @param caller the caller, if known
   */
  public static ClusterRecord create(
      ClusterSpec spec, long nextEntry, Instant now, @Nullable String caller) {
    return create(spec, nextEntry, List.of(), now, caller);
  }

  private static ClusterRecord create(
      ClusterSpec spec,
      long nextEntry,
      List<JournalEntry> outbox,
      Instant now,
      @Nullable String caller) {
    // The id only has to differ from those of the cluster's former records.
    long id = ChronoUnit.MICROS.between(Instant.EPOCH, now) + nextEntry;
    return ClusterRecord.initial(spec.withoutMembers(), now, nextEntry, outbox)
        .withIncarnation(Long.toString(id, Character.MAX_RADIX))
        .withUnproven(NewDefinitions.unprovenAfterApply(null, spec, now, caller))
        .withEvent(now, ClusterEvent.SpecApplied.ofClusterCreation(caller));
  }

  /** Decides on a spec as if its {@linkplain SpecSteps two steps} could be taken at once. */
  static OperationResult previewApply(Evidence evidence, ClusterSpec spec) {
    ClusterSpec withMembers = spec.withMembersOf(evidence.record().spec());
    return new Operations(new Request(evidence, OperatorCommand.Apply.ofSpec(spec), null))
        .applySpec(withMembers, steps -> steps.applyInOneStep(withMembers, null));
  }

  private OperationResult dispatchCommand() {
    OperatorCommand command = request.command();
    if (record.isRestoredFromBackup() && !(command instanceof OperatorCommand.Apply)) {
      return new Refused(new Hold.RecordBehind().describe());
    }
    if (record.deletion() != null && !DeleteCluster.isAllowedDuringDeletion(command)) {
      return new Refused(
          "cluster %s is being destroyed; 'handoff apply' cancels that"
              .formatted(record.spec().cluster()));
    }
    return switch (command) {
      case OperatorCommand.Apply apply
          when apply.replaces() != null
              && (!apply.replaces().equals(record.textDigest()) || record.deletion() != null) ->
          new Refused("the cluster was changed in the meantime; 'handoff spec' shows its spec");
      case OperatorCommand.Apply apply ->
          recordSpecText(
              recordConsentToStopCopies(
                  applySpec(apply.spec().withMembersOf(record.spec())), apply),
              apply.text());
      case OperatorCommand.Move move -> new MoveAndBan(request).handleMove(move);
      case OperatorCommand.Ban ban -> new MoveAndBan(request).handleBan(ban);
      case OperatorCommand.Clear clear -> new MoveAndBan(request).handleClear(clear);
      case OperatorCommand.Cleanup cleanup -> new CleanupFailures(request).handleCleanup(cleanup);
      case OperatorCommand.Standby standby -> setStandby(standby.node(), true);
      case OperatorCommand.Online online -> setStandby(online.node(), false);
      case OperatorCommand.Maintenance maintenance -> handleMaintenance(maintenance);
      case OperatorCommand.Destroy destroy -> new DeleteCluster(request).handleDestroy(destroy);
    };
  }

  /** Notes what the operator has agreed to. An agreement does not outlast its spec. */
  private OperationResult recordConsentToStopCopies(
      OperationResult result, OperatorCommand.Apply apply) {
    List<String> newlyAgreed =
        record.newGroupsWithPrograms().stream()
            .filter(group -> apply.agreed().contains(group) && !record.agreed().contains(group))
            .toList();
    return switch (result) {
      case Granted(ClusterRecord next, String message) ->
          new Granted(next.withAgreementTo(apply.agreed()), message);
      case Unchanged _ when !newlyAgreed.isEmpty() -> {
        String change =
            "the first start of %s may stop copies on other nodes"
                .formatted(String.join(", ", newlyAgreed));
        yield new Granted(
            record
                .withAgreed(Stream.concat(record.agreed().stream(), newlyAgreed.stream()).toList())
                .withEvent(
                    request.now(),
                    new ClusterEvent.SpecApplied(List.of(change), request.caller(), null)),
            "agreed: " + change);
      }
      case Unchanged _, Refused _ -> result;
    };
  }

  /** Notes the applied text in the record, also if only its comments or layout have changed. */
  private OperationResult recordSpecText(OperationResult result, @Nullable String text) {
    return switch (result) {
      case Granted(ClusterRecord next, String message) ->
          new Granted(next.withSpecText(text), message);
      case Unchanged(String message) when text != null && !record.isAppliedFrom(text) ->
          new Granted(record.withSpecText(text), message);
      case Unchanged _, Refused _ -> result;
    };
  }

  /** The new record takes nothing from the former but the alerts that are still to be sent. */
  private OperationResult recreateCluster(ClusterSpec spec) {
    // The spec is as old as the backup. Nobody would stop a node that it omits, whether that node
    // has a start order, or runs on in maintenance.
    for (Map.Entry<String, NodeReading> node : request.readings().entrySet()) {
      Orders orders = node.getValue().orders();
      if (record.isRestoredFromBackup()
          && spec.node(node.getKey()).isEmpty()
          && orders != null
          && orders.orders().stream().anyMatch(order -> order.role() != Role.BACKUP)) {
        return new Refused(
            "%s may run a group; apply a spec that has this node, and remove it afterwards"
                .formatted(node.getKey()));
      }
    }
    Instant now = request.now();
    ClusterRecord previous =
        record.isRestoredFromBackup()
            ? record.withEvent(now, new ClusterEvent.HoldEnded(null, new Hold.RecordBehind()))
            : record;
    previous = Pages.closeAll(previous, "the cluster was created anew", now);
    return new Granted(
        create(spec, previous.alerting().nextEntry(), previous.outbox(), now, request.caller()),
        "cluster %s created anew; it adopts what runs. Set bans, standby and maintenance again if you need them"
            .formatted(spec.cluster()));
  }

  private OperationResult applySpec(ClusterSpec spec) {
    return applySpec(spec, steps -> steps.startApply(spec, request.caller()));
  }

  private OperationResult applySpec(
      ClusterSpec spec, Function<SpecSteps, ClusterRecord> writeSpec) {
    if (!spec.cluster().equals(record.spec().cluster())) {
      return new Refused(
          "the spec is for cluster " + spec.cluster() + ", not for " + record.spec().cluster());
    }

    if (record.isReplacedByApply()) {
      return recreateCluster(spec);
    }
    if (spec.equals(record.appliedSpec()) && record.deletion() == null) {
      return new Unchanged("the spec is already applied");
    }
    for (Map.Entry<String, Assignment> group : record.groups().entrySet()) {
      String owner = group.getValue().owner();
      if (owner != null
          && record.spec().node(owner).isPresent()
          && removesOrReplacesNode(spec, owner)) {
        return new Refused(
            "%s still has %s; run 'handoff standby %s' first and apply again when it has left"
                .formatted(owner, group.getKey(), owner));
      }
      for (String holder : group.getValue().otherHolders()) {
        // An operator who removes an offline holder confirms that it runs nothing.
        if (removesOrReplacesNode(spec, holder)
            && record.node(holder).presence() == Presence.ONLINE) {
          return new Refused(
              "%s has not stopped %s yet; apply again when it has"
                  .formatted(holder, group.getKey()));
        }
      }
    }
    Optional<String> refusalReason =
        RenamedPrograms.refusalReason(record, spec)
            .or(() -> DropBeforeAdd.refusalReason(record, spec));
    if (refusalReason.isPresent()) {
      return new Refused(refusalReason.get());
    }
    ClusterRecord next = writeSpec.apply(new SpecSteps(record.withDeletion(null), request.now()));
    List<String> changes = describeChanges(record, next.spec());
    if (next.wanted() != null) {
      changes.add(ClusterEvent.SpecApplied.FIRST_STEP);
    }
    var applied = new ClusterEvent.SpecApplied(changes, request.caller(), null);
    String secondStepNote =
        spec.groups().stream()
            .flatMap(group -> next.describeWaitForSecondStep(group.name()).stream())
            .map(why -> "; " + why)
            .collect(Collectors.joining());
    return new Granted(
        next.withEvent(request.now(), applied),
        "applied: " + String.join(", ", describeChanges(record, spec)) + secondStepNote);
  }

  /** Returns one line for each thing that applying a spec changes. */
  static List<String> describeChanges(ClusterRecord record, ClusterSpec spec) {
    List<String> changes = new ArrayList<>();
    if (record.deletion() != null) {
      changes.add("destroy cancelled");
    }
    if (!spec.equals(record.spec())) {
      changes.addAll(SpecChanges.between(record.spec(), spec));
    } else if (record.wanted() != null) {
      changes.add("step 2 of the former spec cancelled");
    }
    return changes;
  }

  /** Whether a spec removes a node, or replaces its machine while that one still follows orders. */
  private boolean removesOrReplacesNode(ClusterSpec spec, String node) {
    Optional<String> before = record.spec().node(node).map(NodeSpec::instance);
    Optional<String> after = spec.node(node).map(NodeSpec::instance);
    boolean alive = record.hold() == null && record.node(node).presence() == Presence.ONLINE;
    return spec.node(node).isEmpty()
        || (alive && before.isPresent() && after.isPresent() && !before.equals(after));
  }

  private OperationResult setStandby(String node, boolean standby) {
    if (record.spec().node(node).isEmpty()) {
      return request.refuseUnknownNode(node);
    }
    if (record.node(node).standby() == standby) {
      return new Unchanged(node + (standby ? " is already on standby" : " is already online"));
    }
    return request.grant(
        record.withNode(node, record.node(node).withStandby(standby)),
        standby ? node + " is on standby and will run no groups" : node + " may run groups again");
  }

  private OperationResult handleMaintenance(OperatorCommand.Maintenance command) {
    if (!command.on()) {
      if (record.isMaintenanceEnding()) {
        return new Unchanged(MaintenanceEnd.WAITING_REPLY);
      }
      return record.maintenance()
          ? new Granted(
              record.withMaintenanceEnding(
                  request.now(), new ClusterEvent.OperatorActed(command, request.caller())),
              MaintenanceEnd.WAITING_REPLY)
          : new Unchanged("maintenance is already off");
    }
    List<GroupSpec> groupsInHandover =
        record.spec().groups().stream().filter(this::hasUnfinishedHandover).toList();
    for (GroupSpec group : groupsInHandover) {
      if (!record.maintenance() && !hasOpenOutagePage(group) && isHandoverLikelyToFinish(group)) {
        return new Refused(
            "%s is in the middle of a handover, and maintenance would leave it unserved; try again when 'handoff status --watch' shows that it has finished"
                .formatted(group.name()));
      }
    }
    for (GroupSpec group : record.spec().groups()) {
      if (!record.maintenance()
          && !hasOpenOutagePage(group)
          && isProbationInProgress(record.group(group.name()))) {
        return new Refused(
            "the switchover of %s is on probation, and maintenance would prevent its rollback; try again in a few seconds"
                .formatted(group.name()));
      }
    }
    String unserved =
        groupsInHandover.stream()
            .map(group ->
                "; the handover of "
                    + group.name()
                    + " stays unfinished until then, so it may not be served")
            .collect(Collectors.joining());
    Duration limit =
        command.lifetime() == null ? OperatorCommand.DEFAULT_LIFETIME : command.lifetime().limit();
    ClusterRecord next =
        record.withMaintenance(true, limit == null ? null : request.now().plus(limit));
    String end =
        limit == null
            ? "until 'handoff maintenance off'"
            : "for %s (change that with --lifetime; 'handoff maintenance off' ends it)"
                .formatted(Durations.format(limit));
    return next.equals(record)
        ? new Unchanged("maintenance is already on")
        : request.grant(
            next, "maintenance is on " + end + ": nothing is moved, started or stopped" + unserved);
  }

  /** Returns whether a new owner serves on probation, and the result is not overdue. */
  private boolean isProbationInProgress(Assignment group) {
    Instant until = group.probation() == null ? null : group.probation().until();
    return group.isOnProbation()
        && until != null
        && request.now().isBefore(until.plus(HANDOVER_MARGIN));
  }

  /** Returns whether a group's outage has paged and goes on. The operator may then take over. */
  private boolean hasOpenOutagePage(GroupSpec group) {
    return Page.find(record, WarningKind.GROUP_DOWN, group.name())
        .filter(page -> page.recoveredAt() == null)
        .isPresent();
  }

  private boolean hasUnfinishedHandover(GroupSpec group) {
    Phase.Handover handover = record.group(group.name()).phase().handoverUnderWay();
    return group.isManaged() && handover != null && !handover.cause().movesOnlyAddresses();
  }

  /**
   * Returns whether a group's handover is neither stuck nor overdue. A handover that is stuck must
   * not keep an operator from the maintenance that would fix it.
   */
  private boolean isHandoverLikelyToFinish(GroupSpec group) {
    Assignment assignment = record.group(group.name());
    Instant startedAt = Objects.requireNonNull(assignment.phase().handoverUnderWay()).begun();
    Duration allowed = record.spec().beat().timeToReport(group.stopTime().plus(group.startTime()));
    return record.hold() == null
        && assignment.hold() == null
        && !(assignment.phase() instanceof Phase.Moving moving && moving.refusal() != null)
        && request.now().isBefore(startedAt.plus(allowed).plus(HANDOVER_MARGIN));
  }
}
