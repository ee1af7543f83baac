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
 * The commands move, ban and clear. A move is refused if it cannot happen now or would not last, so
 * that an operator never needs a ban because a move had no effect.
 */
final class MoveAndBan {

  /** A repeated move or ban within this time is a duplicate, and does not extend the first. */
  private static final Duration DUPLICATE_WINDOW = Duration.ofMinutes(1);

  private final Request request;

  MoveAndBan(Request request) {
    this.request = request;
  }

  OperationResult move(OperatorCommand.Move move) {
    Optional<GroupSpec> group = request.group(move.group());
    if (group.isEmpty()) {
      return request.unknownGroup(move.group());
    }
    String node = move.node();
    if (node != null && !request.knows(node)) {
      return request.unknownNode(node);
    }
    if (!group.get().managed()) {
      return new Refused(group.get().name() + " is not managed (managed: false): nothing moves it");
    }
    return node == null
        ? away(group.get().name(), move.lifetime())
        : to(group.get().name(), node, move.lifetime());
  }

  private OperationResult to(String group, String node, @Nullable Lifetime lifetime) {
    Assignment now = request.record().group(group);
    boolean there = node.equals(now.owner()) && now.phase() instanceof Phase.Settled;
    RuntimeConstraint requested =
        new RuntimeConstraint(
            group,
            node,
            there ? Kind.PREFER : Kind.MOVE,
            until(lifetime),
            there ? null : requester(),
            null);
    Optional<RuntimeConstraint> same = repeated(requested, lifetime);
    if (same.isPresent()) {
      return new Unchanged(group + " is asked to be on " + node + " already, " + ends(same.get()));
    }
    boolean lifts = RuntimeConstraints.has(request.record(), Kind.BAN, group, node);
    ClusterRecord next =
        RuntimeConstraints.remove(withOnlyMove(requested), c -> c.is(Kind.BAN, group, node));
    if (!there && request.preview().isKnown()) {
      Optional<Refused> refused =
          refuseIfIneligible(next, group, node).or(() -> refuseIfUnstable(next, group, node));
      if (refused.isPresent()) {
        return refused.get();
      }
    }
    String what = there ? "is on " + node + " already and prefers it " : "prefers " + node + " ";
    return request.granted(
        next,
        group
            + " "
            + what
            + ends(requested)
            + (lifts ? "; its ban from " + node + " is lifted" : "")
            + afterwards(next, requested));
  }

  private OperationResult away(String group, @Nullable Lifetime lifetime) {
    String owner = request.record().group(group).owner();
    if (owner == null) {
      return new Refused(group + " runs nowhere; name the node that it should move to");
    }
    RuntimeConstraint requested =
        new RuntimeConstraint(group, owner, Kind.AWAY, until(lifetime), requester(), null);
    Optional<RuntimeConstraint> same = repeated(requested, lifetime);
    if (same.isPresent()) {
      return new Unchanged(group + " is asked to leave " + owner + " already, " + ends(same.get()));
    }
    ClusterRecord next = withOnlyMove(requested);
    PlacementPreview after = request.preview().with(next);
    if (request.preview().isKnown()
        && after
            .node(group)
            .filter(n -> !n.equals(owner) && !isBarredByOutsideCheck(group, n))
            .isEmpty()) {
      List<String> lastResorts = request.preview().lastResorts(group);
      return new Refused(
          !lastResorts.isEmpty()
              ? String.join("; ", lastResorts)
              : "no other node can run %s now: %s"
                  .formatted(group, String.join(", ", after.reasons(group, owner))));
    }
    return request.granted(
        next,
        "%s leaves %s, and prefers the node that it goes to, %s"
            .formatted(group, owner, ends(requested, "handoff clear " + group)));
  }

  /** Returns whether the outside check has failed on a node, but not on the group's owner. */
  private boolean isBarredByOutsideCheck(String group, String node) {
    return request.preview().unreached(group, node).isPresent()
        && !Moves.ownerFailsOutsideCheck(request.preview().record(), group);
  }

  /** Refuses the move if the group cannot go to the node now. */
  private Optional<Refused> refuseIfIneligible(ClusterRecord next, String group, String node) {
    PlacementPreview after =
        request.preview().with(settled(next, group, next.group(group).owner(), null));
    if (after.node(group).filter(node::equals).isPresent()
        && !isBarredByOutsideCheck(group, node)) {
      return Optional.empty();
    }
    Optional<String> lastResort = after.lastResort(group, node);
    if (lastResort.isPresent()) {
      return Optional.of(
          new Refused(String.join("; ", after.obstacles(group, node)) + "; " + lastResort.get()));
    }
    List<String> remedies =
        after.remedies(group, node).stream().map(command -> "'" + command + "'").toList();
    String help = remedies.isEmpty() ? "" : "; run " + String.join(" and ", remedies) + " first";
    return Optional.of(
        new Refused(
            "%s cannot run %s now: %s%s"
                .formatted(node, group, String.join("; ", after.obstacles(group, node)), help)));
  }

  /** Refuses the move if the group would leave the node again at once. */
  private Optional<Refused> refuseIfUnstable(ClusterRecord next, String group, String node) {
    PlacementPreview arrived = request.preview().with(arrived(next, group, node));
    if (arrived.node(group).filter(node::equals).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        new Refused(
            "%s would leave %s again at once: %s"
                .formatted(group, node, String.join("; ", arrived.obstacles(group, node)))));
  }

  /** Describes where the group goes when the move expires, if it does not stay. */
  private String afterwards(ClusterRecord next, RuntimeConstraint requested) {
    if (requested.until() == null || !request.preview().isKnown()) {
      return "";
    }
    ClusterRecord over =
        RuntimeConstraints.remove(
            arrived(next, requested.group(), requested.node()), requested::equals);
    return request
        .preview()
        .with(over)
        .node(requested.group())
        .filter(back -> !back.equals(requested.node()))
        .map(back -> "; after that it moves to " + back)
        .orElse("");
  }

  private ClusterRecord arrived(ClusterRecord record, String group, String node) {
    return settled(record, group, node, request.preview().boot(node).orElse(null));
  }

  /** Returns the record as if the group had settled on the given node. */
  private static ClusterRecord settled(
      ClusterRecord record, String group, @Nullable String node, @Nullable String boot) {
    Assignment now = record.group(group);
    Map<String, Assignment> groups = new TreeMap<>(record.groups());
    groups.put(
        group,
        Assignment.NONE
            .withEpoch(now.epoch())
            .withOwner(node)
            .withOwnerBoot(boot == null ? now.ownerBoot() : boot)
            .withPhase(node == null ? new Phase.Stopped(List.of()) : new Phase.Settled()));
    return record.withGroups(groups);
  }

  OperationResult ban(OperatorCommand.Ban ban) {
    Optional<GroupSpec> group = request.group(ban.group());
    if (group.isEmpty()) {
      return request.unknownGroup(ban.group());
    }
    String name = group.get().name();
    String node = ban.node() != null ? ban.node() : request.record().group(name).owner();
    if (node == null) {
      return new Refused(name + " runs nowhere; name the node to ban it from");
    }
    if (!request.knows(node)) {
      return request.unknownNode(node);
    }
    RuntimeConstraint requested =
        new RuntimeConstraint(name, node, Kind.BAN, until(ban.lifetime()), requester(), null);
    Optional<RuntimeConstraint> same = repeated(requested, ban.lifetime());
    if (same.isPresent()) {
      return new Unchanged(name + " is banned from " + node + " already, " + ends(same.get()));
    }
    return request.granted(
        RuntimeConstraints.add(cleared(name, node), requested),
        name + " is banned from " + node + " " + ends(requested));
  }

  OperationResult clear(OperatorCommand.Clear clear) {
    Optional<GroupSpec> group = request.group(clear.group());
    if (group.isEmpty()) {
      return request.unknownGroup(clear.group());
    }
    String name = group.get().name();
    String node = clear.node();
    if (node != null && !request.knows(node)) {
      return request.unknownNode(node);
    }
    ClusterRecord next = cleared(name, node);
    int gone = request.record().constraints().size() - next.constraints().size();
    return gone == 0
        ? new Unchanged(
            "no move or ban of " + name + (node == null ? "" : " on " + node) + " is in force")
        : request.granted(
            next,
            "%d %s of %s cleared"
                .formatted(gone, gone == 1 ? "move or ban" : "moves and bans", name));
  }

  private @Nullable Requester requester() {
    return Requester.of(
        request.by(),
        request.command() instanceof OperatorCommand.Move move
            && Boolean.TRUE.equals(move.drill()));
  }

  /** Returns the record with this move in place of the group's former ones. */
  private ClusterRecord withOnlyMove(RuntimeConstraint move) {
    ClusterRecord record = request.resetMoveLimit(move.group());
    return RuntimeConstraints.add(
        RuntimeConstraints.end(record, Ending.NEW_MOVE, c -> c.group().equals(move.group())), move);
  }

  /** Returns the record without a group's moves and bans on a node; null: on all nodes. */
  private ClusterRecord cleared(String group, @Nullable String node) {
    return RuntimeConstraints.end(
        request.resetMoveLimit(group),
        Ending.CLEAR,
        c -> c.group().equals(group) && (node == null || c.isOn(node)));
  }

  /** Finds an equal constraint that is in force and lasts as long as the requested one. */
  private Optional<RuntimeConstraint> repeated(
      RuntimeConstraint requested, @Nullable Lifetime asked) {
    return request.record().constraints().stream()
        .filter(constraint ->
            constraint.group().equals(requested.group()) && constraint.isOn(requested.node()))
        .filter(constraint ->
            isSame(constraint.kind(), requested.kind()) && !constraint.isOver(request.now()))
        .filter(constraint -> lastsAsLong(constraint.until(), requested.until(), asked))
        .findFirst();
  }

  /**
   * Returns whether a stored constraint already does what a command asks for. A fulfilled move is a
   * preference. If the group was forced away since, it moves again.
   */
  private static boolean isSame(Kind there, Kind wanted) {
    return there == wanted || (there == Kind.MOVE && wanted == Kind.PREFER);
  }

  private static boolean lastsAsLong(
      @Nullable Instant there, @Nullable Instant wanted, @Nullable Lifetime asked) {
    if (there == null || wanted == null) {
      return there == null && (wanted == null || asked == null);
    }
    return Duration.between(there, wanted).abs().compareTo(DUPLICATE_WINDOW) < 0;
  }

  private @Nullable Instant until(@Nullable Lifetime lifetime) {
    Duration limit = lifetime == null ? OperatorCommand.DEFAULT_LIFETIME : lifetime.limit();
    return limit == null ? null : request.now().plus(limit);
  }

  private String ends(RuntimeConstraint requested) {
    return ends(requested, requested.undo());
  }

  /** Describes when a constraint expires, and how to clear it. */
  private String ends(RuntimeConstraint requested, String undo) {
    Instant until = requested.until();
    if (until == null) {
      return "until '" + undo + "'";
    }
    Duration left = Duration.between(request.now(), until).truncatedTo(ChronoUnit.SECONDS);
    return "until %s (%s; '%s' lifts it earlier)"
        .formatted(until.truncatedTo(ChronoUnit.SECONDS), Durations.format(left), undo);
  }
}
