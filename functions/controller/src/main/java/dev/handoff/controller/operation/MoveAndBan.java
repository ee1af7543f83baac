package dev.handoff.controller.operation;

import dev.handoff.controller.operation.OperationResult.Refused;
import dev.handoff.controller.operation.OperationResult.Unchanged;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraint.Ending;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.controller.record.RuntimeConstraints;
import dev.handoff.controller.selection.Moves;
import dev.handoff.controller.selection.PlacementPreview;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Requester;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.events.text.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Implements the commands {@code move}, {@code ban} and {@code clear}. A move is refused if the
 * group cannot move now or would immediately leave the target again. An operator therefore never
 * has to add a ban because an accepted move had no effect.
 */
final class MoveAndBan {

  /**
   * The tolerance for detecting a repeated move or ban. If its expiry differs from the existing one
   * by less than this, the command is a duplicate and does not extend the expiry.
   */
  private static final Duration DUPLICATE_WINDOW = Duration.ofMinutes(1);

  private final Request request;

  MoveAndBan(Request request) {
    this.request = request;
  }

  OperationResult handleMove(OperatorCommand.Move move) {
    Optional<GroupSpec> group = request.findGroup(move.group());
    if (group.isEmpty()) {
      return request.refuseUnknownGroup(move.group());
    }
    String node = move.node();
    if (node != null && !request.isNodeInSpec(node)) {
      return request.refuseUnknownNode(node);
    }
    if (!group.get().managed()) {
      return new Refused(group.get().name() + " is not managed (managed: false): nothing moves it");
    }
    return node == null
        ? moveAwayFromOwner(group.get().name(), move.lifetime())
        : moveToNode(group.get(), node, move.lifetime());
  }

  private OperationResult moveToNode(GroupSpec spec, String node, @Nullable Lifetime lifetime) {
    String group = spec.name();
    Assignment assignment = request.record().group(group);
    boolean isAlreadyOnNode = node.equals(assignment.owner()) && assignment.isSettled(spec);
    RuntimeConstraint requested =
        new RuntimeConstraint(
            group,
            node,
            isAlreadyOnNode ? Kind.PREFER : Kind.MOVE,
            expiryTime(lifetime),
            isAlreadyOnNode ? null : requester(),
            null);
    Optional<RuntimeConstraint> duplicate = findDuplicateConstraint(requested, lifetime);
    if (duplicate.isPresent()) {
      return new Unchanged(
          group + " is asked to be on " + node + " already, " + describeExpiry(duplicate.get()));
    }
    boolean liftsBan = RuntimeConstraints.has(request.record(), Kind.BAN, group, node);
    ClusterRecord next =
        RuntimeConstraints.remove(
            replaceManualMoves(requested), constraint -> constraint.matches(Kind.BAN, group, node));
    if (!isAlreadyOnNode && request.preview().isAnyNodeReadable()) {
      Optional<Refused> refused =
          refuseIfIneligible(next, group, node)
              .or(() -> refuseIfGroupWouldNotStay(next, group, node));
      if (refused.isPresent()) {
        return refused.get();
      }
    }
    String effect =
        isAlreadyOnNode ? "is on " + node + " already and prefers it " : "prefers " + node + " ";
    return request.grant(
        next,
        group
            + " "
            + effect
            + describeExpiry(requested)
            + (liftsBan ? "; its ban from " + node + " is lifted" : "")
            + describeMoveAfterExpiry(next, requested));
  }

  private OperationResult moveAwayFromOwner(String group, @Nullable Lifetime lifetime) {
    String owner = request.record().group(group).owner();
    if (owner == null) {
      return new Refused(group + " runs nowhere; name the node that it should move to");
    }
    RuntimeConstraint requested =
        new RuntimeConstraint(group, owner, Kind.AWAY, expiryTime(lifetime), requester(), null);
    Optional<RuntimeConstraint> duplicate = findDuplicateConstraint(requested, lifetime);
    if (duplicate.isPresent()) {
      return new Unchanged(
          group + " is asked to leave " + owner + " already, " + describeExpiry(duplicate.get()));
    }
    ClusterRecord next = replaceManualMoves(requested);
    PlacementPreview after = request.preview().withRecord(next);
    if (request.preview().isAnyNodeReadable()
        && after
            .bestNodeFor(group)
            .filter(n -> !n.equals(owner) && !isBarredByOutsideCheck(group, n))
            .isEmpty()) {
      List<String> lastResorts = request.preview().describeLastResortBackups(group);
      return new Refused(
          !lastResorts.isEmpty()
              ? String.join("; ", lastResorts)
              : "no other node can run %s now: %s"
                  .formatted(
                      group, String.join(", ", after.describeIneligibleNodes(group, owner))));
    }
    return request.grant(
        next,
        "%s leaves %s, and prefers the node that it goes to, %s"
            .formatted(group, owner, describeExpiry(requested, "handoff clear " + group)));
  }

  /** Returns whether the outside check has failed on a node, but not on the group's owner. */
  private boolean isBarredByOutsideCheck(String group, String node) {
    return request.preview().describeOutsideCheckFailure(group, node).isPresent()
        && !Moves.ownerFailsOutsideCheck(request.preview().record(), group);
  }

  /** Returns a refusal if the node cannot take over the group now, or empty if it can. */
  private Optional<Refused> refuseIfIneligible(ClusterRecord next, String group, String node) {
    PlacementPreview after =
        request
            .preview()
            .withRecord(simulateSettledGroup(next, group, next.group(group).owner(), null));
    if (after.bestNodeFor(group).filter(node::equals).isPresent()
        && !isBarredByOutsideCheck(group, node)) {
      return Optional.empty();
    }
    Optional<String> lastResort = after.describeLastResortBackup(group, node);
    if (lastResort.isPresent()) {
      return Optional.of(
          new Refused(
              String.join("; ", after.describeObstacles(group, node)) + "; " + lastResort.get()));
    }
    List<String> remedies =
        after.remedyCommands(group, node).stream().map(command -> "'" + command + "'").toList();
    String help = remedies.isEmpty() ? "" : "; run " + String.join(" and ", remedies) + " first";
    return Optional.of(
        new Refused(
            "%s cannot run %s now: %s%s"
                .formatted(
                    node, group, String.join("; ", after.describeObstacles(group, node)), help)));
  }

  /**
   * Returns a refusal if placement would move the group off the node again as soon as it has
   * arrived, or empty if the group would stay.
   */
  private Optional<Refused> refuseIfGroupWouldNotStay(
      ClusterRecord next, String group, String node) {
    PlacementPreview afterArrival =
        request.preview().withRecord(simulateArrivalOnNode(next, group, node));
    if (afterArrival.bestNodeFor(group).filter(node::equals).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        new Refused(
            "%s would leave %s again at once: %s"
                .formatted(
                    group, node, String.join("; ", afterArrival.describeObstacles(group, node)))));
  }

  /**
   * Returns a suffix for the reply that names the node to which the group will go when the manual
   * move expires, or an empty string if no such move is expected.
   */
  private String describeMoveAfterExpiry(ClusterRecord next, RuntimeConstraint requested) {
    if (requested.until() == null || !request.preview().isAnyNodeReadable()) {
      return "";
    }
    ClusterRecord afterExpiry =
        RuntimeConstraints.remove(
            simulateArrivalOnNode(next, requested.group(), requested.node()), requested::equals);
    return request
        .preview()
        .withRecord(afterExpiry)
        .bestNodeFor(requested.group())
        .filter(laterNode -> !laterNode.equals(requested.node()))
        .map(laterNode -> "; after that it moves to " + laterNode)
        .orElse("");
  }

  private ClusterRecord simulateArrivalOnNode(ClusterRecord record, String group, String node) {
    return simulateSettledGroup(record, group, node, request.preview().bootIdOf(node).orElse(null));
  }

  /**
   * Returns the record as it would be if the group were running on the node with no handover in
   * progress, or were stopped if the node is null.
   */
  private static ClusterRecord simulateSettledGroup(
      ClusterRecord record, String group, @Nullable String node, @Nullable String boot) {
    Assignment assignment = record.group(group);
    Map<String, Assignment> groups = new TreeMap<>(record.groups());
    groups.put(
        group,
        Assignment.NONE
            .withEpoch(assignment.epoch())
            .withOwner(node)
            .withOwnerBoot(boot == null ? assignment.ownerBoot() : boot)
            .withPhase(node == null ? new Phase.Stopped(List.of()) : new Phase.Settled()));
    return record.withGroups(groups);
  }

  OperationResult handleBan(OperatorCommand.Ban ban) {
    Optional<GroupSpec> group = request.findGroup(ban.group());
    if (group.isEmpty()) {
      return request.refuseUnknownGroup(ban.group());
    }
    String name = group.get().name();
    String node = ban.node() != null ? ban.node() : request.record().group(name).owner();
    if (node == null) {
      return new Refused(name + " runs nowhere; name the node to ban it from");
    }
    if (!request.isNodeInSpec(node)) {
      return request.refuseUnknownNode(node);
    }
    RuntimeConstraint requested =
        new RuntimeConstraint(name, node, Kind.BAN, expiryTime(ban.lifetime()), requester(), null);
    // An operator who gives a lifetime relies on all of it, so even a slightly later end counts.
    Optional<RuntimeConstraint> duplicate =
        findDuplicateConstraint(requested, ban.lifetime())
            .filter(existing -> ban.lifetime() == null || !endsEarlier(existing, requested));
    if (duplicate.isPresent()) {
      return new Unchanged(
          name + " is banned from " + node + " already, " + describeExpiry(duplicate.get()));
    }
    return request.grant(
        RuntimeConstraints.add(clearMovesAndBans(name, node), requested),
        name + " is banned from " + node + " " + describeExpiry(requested));
  }

  OperationResult handleClear(OperatorCommand.Clear clear) {
    Optional<GroupSpec> group = request.findGroup(clear.group());
    if (group.isEmpty()) {
      return request.refuseUnknownGroup(clear.group());
    }
    String name = group.get().name();
    String node = clear.node();
    if (node != null && !request.isNodeInSpec(node)) {
      return request.refuseUnknownNode(node);
    }
    ClusterRecord next = clearMovesAndBans(name, node);
    int clearedCount = request.record().constraints().size() - next.constraints().size();
    return clearedCount == 0
        ? new Unchanged(
            "no move or ban of " + name + (node == null ? "" : " on " + node) + " is in force")
        : request.grant(
            next,
            "%d %s of %s cleared"
                .formatted(
                    clearedCount, clearedCount == 1 ? "move or ban" : "moves and bans", name));
  }

  private @Nullable Requester requester() {
    return Requester.of(
        request.caller(),
        request.command() instanceof OperatorCommand.Move move
            && Boolean.TRUE.equals(move.drill()));
  }

  /**
   * Returns the record in which this manual move replaces the group's previous manual moves, and
   * the group's move limit is reset.
   */
  private ClusterRecord replaceManualMoves(RuntimeConstraint move) {
    ClusterRecord record = request.resetMoveLimit(move.group());
    return RuntimeConstraints.add(
        RuntimeConstraints.removeEndedBy(
            record, Ending.NEW_MOVE, constraint -> constraint.group().equals(move.group())),
        move);
  }

  /**
   * Returns the record without the group's manual moves and bans on a node, and with the group's
   * move limit reset.
   *
   * @param node the node to clear, or null for all nodes
   */
  private ClusterRecord clearMovesAndBans(String group, @Nullable String node) {
    return RuntimeConstraints.removeEndedBy(
        request.resetMoveLimit(group),
        Ending.CLEAR,
        constraint -> constraint.group().equals(group) && (node == null || constraint.isOn(node)));
  }

  /**
   * Returns an existing, unexpired constraint that has the same effect and lifetime as the
   * requested one, or empty if there is none.
   */
  private Optional<RuntimeConstraint> findDuplicateConstraint(
      RuntimeConstraint requested, @Nullable Lifetime requestedLifetime) {
    return request.record().constraints().stream()
        .filter(constraint ->
            constraint.group().equals(requested.group()) && constraint.isOn(requested.node()))
        .filter(constraint ->
            coversRequestedKind(constraint.kind(), requested.kind())
                && !constraint.isExpired(request.now()))
        .filter(constraint ->
            hasEquivalentExpiry(constraint.until(), requested.until(), requestedLifetime))
        .findFirst();
  }

  /**
   * Returns whether an existing kind of constraint already has the requested effect. A {@code MOVE}
   * covers a {@code PREFER}, because it becomes one when the group arrives. A {@code PREFER} does
   * not cover a {@code MOVE}, so that the operator can move back a group that was forced off the
   * node.
   */
  private static boolean coversRequestedKind(Kind existing, Kind requested) {
    return existing == requested || (existing == Kind.MOVE && requested == Kind.PREFER);
  }

  private static boolean endsEarlier(RuntimeConstraint one, RuntimeConstraint other) {
    return one.until() != null && other.until() != null && one.until().isBefore(other.until());
  }

  private static boolean hasEquivalentExpiry(
      @Nullable Instant existingExpiry,
      @Nullable Instant requestedExpiry,
      @Nullable Lifetime requestedLifetime) {
    if (existingExpiry == null || requestedExpiry == null) {
      return existingExpiry == null && (requestedExpiry == null || requestedLifetime == null);
    }
    return Duration.between(existingExpiry, requestedExpiry).abs().compareTo(DUPLICATE_WINDOW) < 0;
  }

  private @Nullable Instant expiryTime(@Nullable Lifetime lifetime) {
    Duration limit = lifetime == null ? OperatorCommand.DEFAULT_LIFETIME : lifetime.limit();
    return limit == null ? null : request.now().plus(limit);
  }

  private String describeExpiry(RuntimeConstraint constraint) {
    return describeExpiry(constraint, constraint.undoCommand());
  }

  /** Describes when a constraint expires, and how to clear it. */
  private String describeExpiry(RuntimeConstraint constraint, String clearCommand) {
    Instant until = constraint.until();
    if (until == null) {
      return "until '" + clearCommand + "'";
    }
    Duration remaining = Duration.between(request.now(), until).truncatedTo(ChronoUnit.SECONDS);
    return "until %s (%s; '%s' lifts it earlier)"
        .formatted(
            until.truncatedTo(ChronoUnit.SECONDS), Durations.format(remaining), clearCommand);
  }
}
