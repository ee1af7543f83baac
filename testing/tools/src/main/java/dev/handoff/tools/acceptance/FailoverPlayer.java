package dev.handoff.tools.acceptance;

import dev.handoff.controller.history.Handover;
import dev.handoff.controller.history.HandoverFinder;
import dev.handoff.controller.port.Time;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.tools.acceptance.Failover.Arrival;
import dev.handoff.tools.acceptance.Testbed.Client;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.ClusterView.AddressView;
import dev.handoff.ui.status.ClusterView.GroupView;
import dev.handoff.ui.status.GroupState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Causes a failover of the cluster's only group, and measures it step by step. */
final class FailoverPlayer {

  /** Poll interval for address locations. EC2 allows about 20 such calls per second. */
  static final Duration INTERVAL = Duration.ofMillis(250);

  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final Lifetime MOVE = Lifetime.of(Duration.ofMinutes(10));
  private static final int ENTRIES = 50;

  private final Testbed testbed;
  private final Poller poller;
  private final Time time;

  FailoverPlayer(Testbed testbed, Time time) {
    this.testbed = testbed;
    this.time = time;
    this.poller = new Poller(time);
  }

  /**
   * Waits until one node serves every address, and the other one could take over.
   *
   * @return the group
   * @throws ClusterClientException if that takes too long; the message says what is missing
   */
  GroupView awaitHealthy(Duration timeout) throws ClusterClientException {
    return poller.until("the cluster is healthy", timeout, this::healthy);
  }

  private Poller.PollResult<GroupView> healthy() throws ClusterClientException {
    ClusterView view = testbed.controller().status();
    GroupView group = view.groups().getFirst();
    if (group.state() != GroupState.ACTIVE || group.owner() == null) {
      return Poller.PollResult.missing(group.name() + " is " + group.state());
    }
    if (group.backups().isEmpty()) {
      return Poller.PollResult.missing("no other node could take over " + group.ineligible());
    }
    for (Warning warning : view.warnings()) {
      if (warning.kind() == WarningKind.LINK_DOWN) {
        return Poller.PollResult.missing(warning.describe());
      }
    }
    for (AddressView address : view.addresses()) {
      if (!group.owner().equals(address.node())) {
        return Poller.PollResult.missing(address.name() + " is " + address.place());
      }
    }
    return served(group);
  }

  /**
   * Causes a failover and waits until clients are served again; then repairs the cause.
   *
   * @throws ClusterClientException if it cannot be caused, or the group does not move
   */
  Failover run(AcceptanceCheck check) throws ClusterClientException {
    GroupView group = awaitHealthy(TIMEOUT);
    String owner = Objects.requireNonNull(group.owner());
    long last = newest();
    for (Client client : testbed.clients().values()) {
      client.mark();
    }
    Failover failover;
    try {
      failover = measure(check, cause(check, group, owner), group, last);
    } catch (ClusterClientException e) {
      repairAfter(e, check, group, owner);
      throw e;
    }
    repair(check, group, owner);
    return failover;
  }

  /** Repairs the cause without masking the first failure. */
  private void repairAfter(
      ClusterClientException first, AcceptanceCheck check, GroupView group, String owner) {
    try {
      repair(check, group, owner);
    } catch (ClusterClientException e) {
      first.addSuppressed(e);
    }
  }

  private Instant cause(AcceptanceCheck check, GroupView group, String owner)
      throws ClusterClientException {
    if (check != AcceptanceCheck.OPERATOR_MOVE) {
      return testbed.cause(check, owner);
    }
    Instant now = time.now();
    testbed.operate(
        new OperatorCommand.Move(group.name(), group.backups().getFirst(), MOVE, null, false));
    return now;
  }

  private void repair(AcceptanceCheck check, GroupView group, String owner)
      throws ClusterClientException {
    if (check == AcceptanceCheck.OPERATOR_MOVE) {
      testbed.operate(new OperatorCommand.Clear(group.name(), null));
      return;
    }
    testbed.repair(check, owner);
    testbed.operate(new OperatorCommand.Cleanup(group.name(), null));
  }

  private long newest() throws ClusterClientException {
    return testbed.controller().history(1).stream().mapToLong(JournalEntry::number).max().orElse(0);
  }

  private Failover measure(AcceptanceCheck check, Instant at, GroupView group, long last)
      throws ClusterClientException {
    Map<String, Instant> seen = new HashMap<>();
    String owner = Objects.requireNonNull(group.owner());
    JournalEntry end =
        poller.until(
            group.name() + " has left " + owner, TIMEOUT, () -> moved(group, owner, last, seen));
    poller.until("clients are served again", TIMEOUT, () -> served(group));
    ClusterEvent.OwnerChanged changed = (ClusterEvent.OwnerChanged) end.details();
    List<JournalEntry> entries =
        testbed.controller().history(ENTRIES).stream().filter(e -> e.number() > last).toList();
    return new Failover(
        check,
        owner,
        changed.to(),
        at,
        since(at, entries.getFirst().at()),
        since(
            at,
            HandoverFinder.findLatest(
                    HandoverFinder.findAll(entries), group.name(), changed.epoch())
                .map(Handover::begun)
                .orElse(end.at())),
        changed.detect(),
        arrivals(at, seen));
  }

  /** Clamps to zero, because clock skew may exceed a step's duration. */
  private static Duration since(Instant begin, Instant end) {
    Duration between = Duration.between(begin, end);
    return between.isNegative() ? Duration.ZERO : between;
  }

  private Poller.PollResult<JournalEntry> moved(
      GroupView group, String former, long last, Map<String, Instant> seen)
      throws ClusterClientException {
    ClusterView view = testbed.controller().status();
    for (AddressView address : view.addresses()) {
      if (address.node() != null && !address.node().equals(former)) {
        seen.putIfAbsent(address.name(), time.now());
      }
    }
    if (seen.size() < view.addresses().size()) {
      return Poller.PollResult.missing("only " + seen.keySet() + " have moved");
    }
    return testbed.controller().history(ENTRIES).stream()
        .filter(entry -> entry.number() > last)
        .filter(entry ->
            entry.details() instanceof ClusterEvent.OwnerChanged changed
                && changed.group().equals(group.name())
                && !changed.to().equals(former))
        .findFirst()
        .map(Poller.PollResult::found)
        .orElseGet(() -> Poller.PollResult.missing("the handover is not complete"));
  }

  /** Returns the group if all clients get responses. */
  private Poller.PollResult<GroupView> served(GroupView group) throws ClusterClientException {
    for (Map.Entry<String, Client> client : testbed.clients().entrySet()) {
      if (!client.getValue().isServed()) {
        return Poller.PollResult.missing(
            "the client of " + client.getKey() + " gets no steady answers");
      }
    }
    return Poller.PollResult.found(group);
  }

  private List<Arrival> arrivals(Instant at, Map<String, Instant> seen)
      throws ClusterClientException {
    List<Arrival> arrivals = new ArrayList<>();
    for (AddressView address : testbed.controller().status().addresses()) {
      Client client = Objects.requireNonNull(testbed.clients().get(address.name()));
      Instant shown = Objects.requireNonNull(seen.get(address.name()));
      arrivals.add(
          new Arrival(
              address.name(),
              address.description(),
              null,
              since(at, shown),
              client.resumed().map(answer -> since(shown, answer)).orElse(null),
              client.waited(),
              client.place()));
    }
    return arrivals;
  }
}
