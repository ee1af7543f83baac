package dev.handoff.console.acceptance;

import dev.handoff.console.acceptance.Failover.Arrival;
import dev.handoff.console.acceptance.Testbed.Client;
import dev.handoff.controller.port.Time;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.status.ClusterView;
import dev.handoff.status.ClusterView.AddressView;
import dev.handoff.status.ClusterView.GroupView;
import dev.handoff.status.client.ClusterClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Causes a failover of the cluster's only group, and measures it step by step. */
final class FailoverPlayer {

  /**
   * How often the cloud is asked where the addresses are: EC2 permits some 20 such calls a second.
   */
  static final Duration INTERVAL = Duration.ofMillis(250);

  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final Lifetime MOVE = Lifetime.of(Duration.ofMinutes(10));
  private static final int ENTRIES = 50;

  private final Testbed testbed;
  private final Poller waiting;
  private final Time time;

  FailoverPlayer(Testbed testbed, Time time) {
    this.testbed = testbed;
    this.time = time;
    this.waiting = new Poller(time);
  }

  /**
   * Waits until one node serves every address, and the other one could take over.
   *
   * @return the group
   * @throws Failure if that takes too long; the message says what is missing
   */
  GroupView ready(Duration timeout) throws ClusterClientException {
    return waiting.until("the cluster is healthy", timeout, this::healthy);
  }

  private Poller.Look<GroupView> healthy() throws ClusterClientException {
    ClusterView view = testbed.contact().status();
    GroupView group = view.groups().getFirst();
    if (!group.state().equals("active") || group.owner() == null) {
      return Poller.Look.missing(group.name() + " is " + group.state());
    }
    if (group.reserve().isEmpty()) {
      return Poller.Look.missing("no other node could take over " + group.barred());
    }
    for (AddressView address : view.addresses()) {
      if (!group.owner().equals(address.node())) {
        return Poller.Look.missing(address.name() + " is " + address.place());
      }
    }
    return served(group);
  }

  /**
   * Causes a failover and waits until clients are served again; then repairs the cause.
   *
   * @throws Failure if it cannot be caused, or the group does not move
   */
  Failover play(AcceptanceCheck check) throws ClusterClientException {
    GroupView group = ready(TIMEOUT);
    String owner = Objects.requireNonNull(group.owner());
    long last = newest();
    for (Client client : testbed.clients().values()) {
      client.mark();
    }
    Failover failover;
    try {
      failover = measured(check, cause(check, group, owner), group, last);
    } catch (ClusterClientException e) {
      repairAfter(e, check, group, owner);
      throw e;
    }
    repair(check, group, owner);
    return failover;
  }

  /** The first failure is the one to report. */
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
    testbed
        .contact()
        .operate(new OperatorCommand.Move(group.name(), group.reserve().getFirst(), MOVE));
    return now;
  }

  private void repair(AcceptanceCheck check, GroupView group, String owner)
      throws ClusterClientException {
    if (check == AcceptanceCheck.OPERATOR_MOVE) {
      testbed.contact().operate(new OperatorCommand.Clear(group.name(), null));
      return;
    }
    testbed.repair(check, owner);
    testbed.contact().operate(new OperatorCommand.Cleanup(group.name(), null));
  }

  private long newest() throws ClusterClientException {
    return testbed.contact().history(1).stream().mapToLong(JournalEntry::number).max().orElse(0);
  }

  private Failover measured(AcceptanceCheck check, Instant at, GroupView group, long last)
      throws ClusterClientException {
    Map<String, Instant> seen = new HashMap<>();
    String owner = Objects.requireNonNull(group.owner());
    JournalEntry end =
        waiting.until(
            group.name() + " has left " + owner, TIMEOUT, () -> moved(group, owner, last, seen));
    waiting.until("clients are served again", TIMEOUT, () -> served(group));
    ClusterEvent.OwnerChanged changed = (ClusterEvent.OwnerChanged) end.happening();
    List<JournalEntry> entries =
        testbed.contact().history(ENTRIES).stream().filter(e -> e.number() > last).toList();
    return new Failover(
        check,
        owner,
        changed.to(),
        at,
        since(at, entries.getFirst().at()),
        since(at, decision(entries, changed).orElse(end).at()),
        changed.detect(),
        arrivals(at, seen));
  }

  private static Optional<JournalEntry> decision(
      List<JournalEntry> entries, ClusterEvent.OwnerChanged changed) {
    return entries.stream()
        .filter(entry ->
            entry.happening() instanceof ClusterEvent.HandoverBegun begun
                && begun.epoch() == changed.epoch())
        .findFirst();
  }

  /** Clocks of two machines may differ by more than a step takes. */
  private static Duration since(Instant begin, Instant end) {
    Duration between = Duration.between(begin, end);
    return between.isNegative() ? Duration.ZERO : between;
  }

  private Poller.Look<JournalEntry> moved(
      GroupView group, String former, long last, Map<String, Instant> seen)
      throws ClusterClientException {
    ClusterView view = testbed.contact().status();
    for (AddressView address : view.addresses()) {
      if (address.node() != null && !address.node().equals(former)) {
        seen.putIfAbsent(address.name(), time.now());
      }
    }
    if (seen.size() < view.addresses().size()) {
      return Poller.Look.missing("only " + seen.keySet() + " have moved");
    }
    return testbed.contact().history(ENTRIES).stream()
        .filter(entry -> entry.number() > last)
        .filter(entry ->
            entry.happening() instanceof ClusterEvent.OwnerChanged changed
                && changed.group().equals(group.name())
                && !changed.to().equals(former))
        .findFirst()
        .map(Poller.Look::found)
        .orElseGet(() -> Poller.Look.missing("the handover is not complete"));
  }

  /** Finds the group if all clients get answers. */
  private Poller.Look<GroupView> served(GroupView group) throws ClusterClientException {
    for (Map.Entry<String, Client> client : testbed.clients().entrySet()) {
      if (!client.getValue().isServed()) {
        return Poller.Look.missing("the client of " + client.getKey() + " gets no steady answers");
      }
    }
    return Poller.Look.found(group);
  }

  private List<Arrival> arrivals(Instant at, Map<String, Instant> seen)
      throws ClusterClientException {
    List<Arrival> arrivals = new ArrayList<>();
    for (AddressView address : testbed.contact().status().addresses()) {
      Client client = Objects.requireNonNull(testbed.clients().get(address.name()));
      arrivals.add(
          new Arrival(
              address.name(),
              address.kind(),
              null,
              since(at, Objects.requireNonNull(seen.get(address.name()))),
              client.waited(),
              client.place()));
    }
    return arrivals;
  }
}
