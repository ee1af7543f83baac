package dev.handoff.commands.drill;

import dev.handoff.config.Suggestion;
import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.client.JournalSearch;
import dev.handoff.ui.operator.MoveProgress;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.ClusterView.AddressView;
import dev.handoff.ui.status.ClusterView.GroupView;
import dev.handoff.ui.status.ClusterView.IneligibleNode;
import dev.handoff.ui.status.ClusterView.NodeView;
import dev.handoff.ui.status.GroupState;
import dev.handoff.ui.status.NodeState;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a failover drill: checks preconditions, moves the group, and waits until it is served. It
 * works like {@code handoff move} and injects no fault.
 */
public final class Drill {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /** The drill's manual move expires after this time, in case it is never cleared. */
  public static final Duration MOVE_DURATION = Duration.ofMinutes(10);

  private static final Lifetime MOVE_LIFETIME = Lifetime.of(MOVE_DURATION);

  /**
   * The number of recent journal entries to search for the drill's move. A handover and the events
   * that follow it write no more entries than this.
   */
  private static final int JOURNAL_ENTRIES_TO_SEARCH = 50;

  private final ClusterClient client;
  private final Time time;
  private final Consumer<String> phaseListener;

  /**
   * Creates a drill of the client's cluster.
   *
   * @param time the clock, which is also used to pause between polls
   * @param phaseListener receives a line for each phase of a move
   */
  public Drill(ClusterClient client, Time time, Consumer<String> phaseListener) {
    this.client = client;
    this.time = time;
    this.phaseListener = phaseListener;
  }

  /**
   * The parameters of a drill whose preconditions have been checked.
   *
   * @param epoch the group's epoch before the drill. The drill's handover will have a higher epoch
   * @param onlineNodes the number of online nodes
   * @param url the URL at which the local lab serves an address of the group, or null if the
   *     cluster is not a lab
   */
  public record Exercise(
      String group, String from, String to, long epoch, int onlineNodes, @Nullable URI url) {}

  /**
   * Checks the drill's preconditions, chooses the target node, and returns the drill's parameters.
   * The cluster is not changed.
   *
   * @param groupOrResource the name of a group, or of one of its resources
   * @param targetNode the target node, or null for the best other node
   * @throws ClusterClientException if the drill should not start; the message lists all reasons
   */
  public Exercise prepare(String groupOrResource, @Nullable String targetNode)
      throws ClusterClientException {
    ClusterView view = client.status();
    ClusterRecord record = client.record();
    GroupView group = requireGroup(view, record.spec(), groupOrResource);
    List<String> nodes = view.nodes().stream().map(NodeView::name).toList();
    if (targetNode != null && !nodes.contains(targetNode)) {
      throw new ClusterClientException(
          "there is no node '%s': %s"
              .formatted(targetNode, Suggestion.describeAlternatives(targetNode, nodes)),
          true);
    }
    List<String> reasons = new ArrayList<>(findExistingProblems(view, group));
    reasons.addAll(describeManualMoves(record, group.name()));
    String to =
        targetNode != null
            ? targetNode
            : Stream.concat(group.switchoverCandidates().stream(), group.backups().stream())
                .findFirst()
                .orElse(null);
    if (record.spec().followedBy(group.name()).isPresent()) {
      reasons.add(
          group.name() + " follows a primary, so ask the database for a switchover instead");
    } else if (to == null) {
      reasons.add("no other node could take " + group.name() + describeIneligibleNodes(group));
    } else if (to.equals(group.owner())) {
      reasons.add(group.name() + " is on " + to + " already");
    } else if (group.lastResort().containsKey(to)) {
      reasons.add(group.lastResort().get(to));
    } else if (!group.backups().contains(to)) {
      reasons.add(to + " could not take " + group.name() + describeWhyIneligible(group, to));
    }
    if (!reasons.isEmpty()) {
      throw new ClusterClientException(
          "no drill, and nothing was changed: " + String.join("; ", reasons), true);
    }
    int online = (int) view.nodes().stream().filter(n -> n.presence() == NodeState.ONLINE).count();
    return new Exercise(
        group.name(),
        Objects.requireNonNull(group.owner()),
        Objects.requireNonNull(to),
        group.epoch(),
        online,
        findLabUrl(view, group));
  }

  /**
   * Returns an objection for each manual move of the group. The drill's own move would replace it,
   * and a drill that fails or is interrupted could not put it back.
   */
  private List<String> describeManualMoves(ClusterRecord record, String group) {
    return manualMoves(record, group)
        .map(move ->
            "the drill would replace a manual move of %s; remove that first with '%s'"
                .formatted(group, move.undoCommand()))
        .toList();
  }

  private Stream<RuntimeConstraint> manualMoves(ClusterRecord record, String group) {
    return record.constraints().stream()
        .filter(constraint -> constraint.group().equals(group) && constraint.kind().isMove())
        .filter(move -> !move.isExpired(time.now()));
  }

  /**
   * Returns the node to which the drill's move still binds the group, or empty if the controller
   * has withdrawn that move, as it does after a rollback.
   *
   * @throws ClusterClientException if the cluster's state cannot be read
   */
  Optional<String> findRemainingMove(Exercise exercise) throws ClusterClientException {
    return manualMoves(client.record(), exercise.group()).map(RuntimeConstraint::node).findFirst();
  }

  private static GroupView requireGroup(ClusterView view, ClusterSpec spec, String groupOrResource)
      throws ClusterClientException {
    String name =
        spec.groupOf(groupOrResource)
            .orElseThrow(() -> ClusterClientException.ofUnknownGroup(spec, groupOrResource))
            .name();
    return view.groups().stream()
        .filter(group -> group.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new ClusterClientException("there is no group '" + name + "'", true));
  }

  /** Returns existing problems that a drill could make worse. */
  private static List<String> findExistingProblems(ClusterView view, GroupView group) {
    List<String> problems = new ArrayList<>();
    if (view.maintenance()) {
      problems.add("maintenance is on ('handoff maintenance off' ends it)");
    }
    if (view.hold() != null) {
      problems.add("the cluster is on hold: " + view.hold().message());
    }
    if (group.state() != GroupState.ACTIVE || group.owner() == null) {
      problems.add(group.name() + " is " + group.state() + ", not active");
    } else if (!group.availability().isServed()) {
      problems.add(group.availability().describeAsSentence(group.name()));
    }
    view.nodes().stream()
        .filter(node -> node.presence() == NodeState.UNREACHABLE)
        .map(NodeView::name)
        .forEach(node -> problems.add(node + " is unreachable"));
    return problems;
  }

  private static String describeIneligibleNodes(GroupView group) {
    List<String> why =
        group.ineligible().stream().map(bar -> bar.node() + ": " + bar.why()).toList();
    return why.isEmpty() ? "" : " (" + String.join("; ", why) + ")";
  }

  private static String describeWhyIneligible(GroupView group, String node) {
    return group.ineligible().stream()
        .filter(bar -> bar.node().equals(node))
        .map(IneligibleNode::why)
        .findFirst()
        .map(why -> ": " + why)
        .orElse("");
  }

  private static @Nullable URI findLabUrl(ClusterView view, GroupView group) {
    return view.addresses().stream()
        .filter(address -> group.resources().contains(address.name()))
        .map(AddressView::url)
        .filter(Objects::nonNull)
        .map(URI::create)
        .findFirst()
        .orElse(null);
  }

  /**
   * Moves the group to the drill's target node, and waits until the new owner has passed its
   * probation, during which a failure would roll the move back.
   *
   * @param timeout the maximum time to wait for the move
   * @return the journal event that records the change of owner
   * @throws ClusterClientException if the move fails or times out
   */
  public ClusterEvent.OwnerChanged move(Exercise exercise, Duration timeout)
      throws ClusterClientException {
    return moveAndWait(exercise.group(), exercise.to(), exercise.epoch(), timeout);
  }

  /**
   * Moves the group back to its original owner, and waits until the group is served. The drill's
   * manual move is cleared.
   *
   * @param firstMove the journal event of the drill's first move
   * @param timeout the maximum time to wait for the move
   * @return the journal event that records the move back
   * @throws ClusterClientException if the move fails or times out
   */
  public ClusterEvent.OwnerChanged moveBack(
      Exercise exercise, ClusterEvent.OwnerChanged firstMove, Duration timeout)
      throws ClusterClientException {
    ClusterEvent.OwnerChanged back =
        moveAndWait(exercise.group(), exercise.from(), firstMove.epoch(), timeout);
    // Clear only the constraints for the original owner. The drill did not create the bans on other
    // nodes, so they must stay.
    client.operate(new OperatorCommand.Clear(exercise.group(), exercise.from()));
    return back;
  }

  private ClusterEvent.OwnerChanged moveAndWait(
      String group, String targetNode, long previousEpoch, Duration timeout)
      throws ClusterClientException {
    var move = new OperatorCommand.Move(group, targetNode, MOVE_LIFETIME, true, false);
    var progress = new MoveProgress(client, move, phaseListener);
    progress.sendCommand();
    long deadlineNanos = time.nanos() + timeout.toNanos();
    progress.await(time, timeout);
    progress.describePowerOffs().forEach(phaseListener);
    // Poll for the move's journal entry, because the controller writes the journal only after the
    // cluster's record already shows the move.
    while (true) {
      Optional<ClusterEvent.OwnerChanged> ownerChange =
          findOwnerChange(group, targetNode, previousEpoch);
      if (ownerChange.isPresent()) {
        return ownerChange.get();
      }

      if (time.nanos() >= deadlineNanos) {
        throw new ClusterClientException(
            "%s has moved to %s, but the journal did not show that within %s s; see 'handoff doctor'"
                .formatted(group, targetNode, timeout.toSeconds()),
            true);
      }
      time.pause(POLL_INTERVAL);
    }
  }

  /**
   * Returns the journal event of the group's move to the target node after the given epoch, or
   * empty if the journal has no such event yet.
   */
  private Optional<ClusterEvent.OwnerChanged> findOwnerChange(
      String group, String targetNode, long previousEpoch) throws ClusterClientException {
    JournalSearch search = new JournalSearch(client, null);
    search.readUntil(
        JOURNAL_ENTRIES_TO_SEARCH,
        entries -> findOwnerChangeIn(entries, group, targetNode, previousEpoch).isPresent());
    return findOwnerChangeIn(search.entries(), group, targetNode, previousEpoch);
  }

  private static Optional<ClusterEvent.OwnerChanged> findOwnerChangeIn(
      List<JournalEntry> entries, String group, String targetNode, long previousEpoch) {
    for (JournalEntry entry : entries.reversed()) {
      if (entry.details() instanceof ClusterEvent.OwnerChanged changed
          && changed.group().equals(group)
          && targetNode.equals(changed.to())
          && changed.epoch() > previousEpoch) {
        return Optional.of(changed);
      }
    }
    return Optional.empty();
  }
}
