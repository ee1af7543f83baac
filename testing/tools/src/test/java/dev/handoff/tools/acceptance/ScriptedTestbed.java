package dev.handoff.tools.acceptance;

import dev.handoff.controller.explain.PlacementExplanation;
import dev.handoff.controller.memory.VirtualTime;
import dev.handoff.controller.operation.ApplyPreview;
import dev.handoff.controller.port.JournalPage;
import dev.handoff.controller.port.JournalQuery;
import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.status.BeatSnapshot;
import dev.handoff.ui.status.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Two nodes in virtual time. Each fault moves the group to the other node after a second. */
final class ScriptedTestbed implements Testbed, ClusterClient {

  private static final Duration SECOND = Duration.ofSeconds(1);

  /** The faults after which the group stays where it is. */
  final Set<AcceptanceCheck> ignored = EnumSet.noneOf(AcceptanceCheck.class);

  /** The faults after which no alert arrives. */
  final Set<AcceptanceCheck> unannounced = EnumSet.noneOf(AcceptanceCheck.class);

  final List<AcceptanceCheck> repaired = new ArrayList<>();
  Duration detection = SECOND;

  /** How many commands the controller refuses at first. */
  int refusals;

  /** How long a stopped node needs from its start to its first heartbeat. */
  Duration boot = Duration.ZERO;

  private final VirtualTime time = new VirtualTime(Instant.parse("2026-12-01T09:00:00Z"));
  private final List<JournalEntry> journal = new ArrayList<>();
  private final List<ReceivedAlert> alerts = new ArrayList<>();
  private String owner = "node-a";
  private String backup = "node-b";
  private Instant booted = Instant.MIN;

  AcceptanceReport run() {
    return new Checks(this, time, _ -> {}).run();
  }

  private void move() {
    time.pause(SECOND);
    String from = owner;
    owner = backup;
    backup = from;
    long number = journal.size() + 1L;
    var changed =
        new ClusterEvent.OwnerChanged(
            "front",
            from,
            owner,
            number,
            new Cause.NodeUnreachable(from),
            List.of("route"),
            detection,
            SECOND,
            SECOND,
            null);
    journal.add(JournalEntry.withoutIncident("acceptance", number, time.now(), changed));
  }

  @Override
  public Instant cause(AcceptanceCheck failure, String node) {
    Instant at = time.now();
    if (!ignored.contains(failure)) {
      move();
    }
    if (!unannounced.contains(failure)) {
      alerts.add(
          new ReceivedAlert(
              "front moved to " + owner,
              Map.of("details.type", "owner-changed", "details.to", owner)));
    }
    return at;
  }

  @Override
  public void repair(AcceptanceCheck failure, String node) {
    repaired.add(failure);
    if (failure == AcceptanceCheck.NODE_STOPPED) {
      booted = time.now().plus(boot);
    }
  }

  private boolean isBooting() {
    return time.now().isBefore(booted);
  }

  @Override
  public String operate(OperatorCommand command) throws ClusterClientException {
    if (refusals-- > 0) {
      throw new ClusterClientException("access denied", false);
    }
    if (command instanceof OperatorCommand.Move) {
      move();
    }
    return "done";
  }

  @Override
  public ClusterView status() {
    String json =
        """
        {"cluster": "acceptance", "at": "2026-01-01T00:00:00Z", "maintenance": false,
         "groups": [{"name": "front", "state": "active", "owner": "%1$s", "epoch": 1, "managed": true,
                     "backups": [%2$s], "availability": {"state": "served"}}],
         "addresses": [{"name": "route", "type": "route", "description": "route", "node": "%1$s", "place": "", "known": true}]}
        """
            .formatted(owner, isBooting() ? "" : '"' + backup + '"');
    try {
      return Json.read(json, ClusterView.class);
    } catch (MalformedMessageException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public JournalPage readJournal(JournalQuery query) {
    return query.selectFrom(journal);
  }

  @Override
  public Optional<List<ReceivedAlert>> alerts() {
    List<ReceivedAlert> taken = List.copyOf(alerts);
    alerts.clear();
    return Optional.of(taken);
  }

  @Override
  public Failover.AcceptedCalls acceptedCalls() {
    return (_, from, _) -> Optional.of(from.plusMillis(500));
  }

  @Override
  public void checkCloud(Consumer<CheckResult> results) {
    results.accept(
        isBooting()
            ? CheckResult.failed(AcceptanceCheck.DOCTOR, backup + " sends no heartbeats")
            : new CheckResult(
                AcceptanceCheck.DOCTOR, CheckResult.Outcome.PASSED, "20 checks without a failure"));
  }

  @Override
  public Map<AcceptanceCheck, String> manualChecks() {
    return Map.of(AcceptanceCheck.MAIL, "did the alerts arrive?");
  }

  @Override
  public String site() {
    return "acceptance-manual on AWS, account 123456789012, region eu-central-1";
  }

  @Override
  public ClusterSpec spec() {
    return Samples.record("acceptance", 1).spec();
  }

  @Override
  public ClusterClient controller() {
    return this;
  }

  @Override
  public Map<String, Client> clients() {
    return Map.of("route", new ServedClient());
  }

  @Override
  public ApplyPreview preview(OperatorCommand command) {
    throw new UnsupportedOperationException();
  }

  @Override
  public PlacementExplanation explain(String group) {
    throw new UnsupportedOperationException();
  }

  @Override
  public BeatSnapshot newestBeats() {
    throw new UnsupportedOperationException();
  }

  @Override
  public ClusterRecord record() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Optional<String> specText() {
    throw new UnsupportedOperationException();
  }

  @Override
  public String describeLocation() {
    return site();
  }

  @Override
  public void close() {}
}
