package dev.handoff.controller.operation;

import dev.handoff.controller.adoption.MaintenanceEnd;
import dev.handoff.controller.change.DropBeforeAdd;
import dev.handoff.controller.change.NewDefinitions;
import dev.handoff.controller.change.RenamedPrograms;
import dev.handoff.controller.change.SpecChanges;
import dev.handoff.controller.change.SpecSteps;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.operation.OperationResult.Granted;
import dev.handoff.controller.operation.OperationResult.Refused;
import dev.handoff.controller.operation.OperationResult.Unchanged;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ActiveWarning;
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

/**
 * Applies operator commands to the cluster record. Commands that also exist in Pacemaker have the
 * same meaning as there.
 */
public final class Operations {

  /**
   * The extra time after which a handover or a probation is considered overdue. It is added to the
   * handover's stop and start timeouts, and to the probation's planned end.
   */
  private static final Duration HANDOVER_MARGIN = Duration.ofMinutes(1);

  private final Request request;
  private final ClusterRecord record;

  private Operations(Request request) {
    this.request = request;
    this.record = request.record();
  }

  /**
   * Returns whether a command for an existing cluster is granted, refused or changes nothing. A
   * granted result includes the record to commit.
   *
   * @param evidence the record, and the current readings of its nodes
   * @param caller the caller who sent the command, or null if unknown
   */
  public static OperationResult decide(
      Evidence evidence, OperatorCommand command, @Nullable String caller) {
    ClusterRecord withoutFailures = clearFailedSwitchovers(evidence.record(), command);
    var request = new Request(evidence.withRecord(withoutFailures), command, caller);
    OperationResult result = new Operations(request).dispatchCommand();
    // Accept a repeated command if it clears a failed switchover, so that the move is retried. For
    // example, the operator may repeat a ban because the group failed to leave the banned node.
    if (result instanceof Unchanged(String message) && !withoutFailures.equals(evidence.record())) {
      result =
          request.grant(
              withoutFailures, message + "; a group whose move had failed may move again");
    }
    return result instanceof Granted granted
        ? LastServerGuard.refuseIfOutageNotAgreed(evidence, command, granted)
        : result;
  }

  /**
   * Returns the record with the failed switchovers of the command's groups cleared, so that these
   * groups can move again. This removes their pins and their finished probations.
   */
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
   * Creates the first record of a cluster. The nodes then have a full heartbeat timeout to send
   * their first heartbeat.
   *
   * @param nextEntry the number of the record's first journal entry
   * @param caller the caller who applies the spec, or null if unknown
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
    // Derive the incarnation id from the time and the journal position. That is unique enough,
    // because the id only has to differ from the ids of this cluster's previous records.
    long id = ChronoUnit.MICROS.between(Instant.EPOCH, now) + nextEntry;
    return ClusterRecord.initial(spec.withoutMembers(), now, nextEntry, outbox)
        .withIncarnation(Long.toString(id, Character.MAX_RADIX))
        .withUnproven(NewDefinitions.unprovenAfterApply(null, spec, now, caller))
        .withEvent(now, ClusterEvent.SpecApplied.ofClusterCreation(caller));
  }

  /**
   * Returns the result of applying a spec in a single step, even if it needs {@linkplain SpecSteps
   * two steps}, so that a preview shows the spec's full effect.
   */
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
          when apply.replaces() != null && !apply.replaces().equals(record.specFingerprint()) ->
          new Refused(
              "this spec was not applied, because the cluster was changed in the meantime; compare with 'handoff spec', and apply again");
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

  /**
   * Returns the result of an apply, with the operator's consent added to the record. The consent
   * allows the first start of a new group to stop copies of its programs on other nodes. A changed
   * spec discards the consent that was given with earlier specs.
   */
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

  /**
   * Returns the result of an apply with the spec's YAML text recorded. The record is updated even
   * if only the text's comments or layout have changed.
   */
  private OperationResult recordSpecText(OperationResult result, @Nullable String text) {
    return switch (result) {
      case Granted(ClusterRecord next, String message) ->
          new Granted(next.withSpecText(text), message);
      case Unchanged(String message) when text != null && !record.isAppliedFrom(text) ->
          new Granted(record.withSpecText(text), message);
      case Unchanged _, Refused _ -> result;
    };
  }

  /**
   * Replaces a destroyed record, or one that was restored from a backup, with a new record for the
   * spec. The new record keeps only the unsent alerts, the journal's numbering and, after a
   * restore, which monitors are proven.
   */
  private OperationResult recreateCluster(ClusterSpec spec) {
    // After a restore from a backup, the operator's spec may be outdated too. Refuse the spec if it
    // omits a node that may be running a group, because the controller would never stop the group
    // on that node.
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
    ClusterRecord next =
        create(spec, previous.alerting().nextEntry(), previous.outbox(), now, request.caller());
    if (record.isRestoredFromBackup()) {
      next =
          next.withUnproven(
              NewDefinitions.unprovenAfterRestore(record, spec, now, request.caller()));
    }
    return new Granted(
        next,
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
        // Refuse to remove an online node that may still be running the group. An offline node may
        // be removed, because the operator thereby confirms that the node runs nothing.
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
    List<String> changes = describeChanges(record, next.spec(), SpecChanges::summary);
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
        "applied: "
            + String.join(", ", describeChanges(record, spec, SpecChanges::summary))
            + secondStepNote);
  }

  /**
   * Returns one line for each change that applying the spec makes, including the cancellation of a
   * pending deletion or of a pending second step.
   */
  static List<String> describeChanges(
      ClusterRecord record, ClusterSpec spec, Function<SpecChanges, List<String>> toLines) {
    List<String> changes = new ArrayList<>();
    if (record.deletion() != null) {
      changes.add("destroy cancelled");
    }
    if (!spec.equals(record.spec())) {
      changes.addAll(toLines.apply(SpecChanges.between(record.spec(), spec)));
    } else if (record.wanted() != null) {
      changes.add("step 2 of the former spec cancelled");
    }
    return changes;
  }

  /**
   * Returns whether the spec removes the node, or replaces the node's instance while the old
   * instance is still online.
   */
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

  /**
   * Returns whether the group's new owner is on probation after a switchover, and the end of the
   * probation is not overdue.
   */
  private boolean isProbationInProgress(Assignment group) {
    Instant until = group.probation() == null ? null : group.probation().until();
    return group.isOnProbation()
        && until != null
        && request.now().isBefore(until.plus(HANDOVER_MARGIN));
  }

  /**
   * Returns whether the operator has been paged because the group is down, and the group has not
   * recovered. Maintenance is then allowed even during a handover, so that the operator can
   * intervene.
   */
  private boolean hasOpenOutagePage(GroupSpec group) {
    return Page.find(record, WarningKind.GROUP_DOWN, group.name())
        .filter(page -> page.recoveredAt() == null)
        // A page may stay open after the group has recovered. It then counts only for a new outage
        // that has raised the warning again, and not for the seconds of a switchover.
        .filter(page ->
            page.seemedServedSince() == null
                || ActiveWarning.findRaised(record, WarningKind.GROUP_DOWN, group.name())
                    .isPresent())
        .isPresent();
  }

  private boolean hasUnfinishedHandover(GroupSpec group) {
    Phase.Handover handover = record.group(group.name()).phase().handoverUnderWay();
    return group.isManaged() && handover != null && !handover.cause().movesOnlyAddresses();
  }

  /**
   * Returns whether the group's handover is neither stuck nor overdue. Only such a handover blocks
   * maintenance, because an operator may need maintenance to fix a stuck one.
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
