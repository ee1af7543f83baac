package dev.handoff.lab.scenario;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.memory.VirtualTime;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.NodeRecord.Failures;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.Alert;
import dev.handoff.events.Hold;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.InstanceCount;
import dev.handoff.lab.net.OutageLog;
import dev.handoff.ui.status.ClusterView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A fake cluster with events scheduled in virtual time. */
final class FakeTarget implements ScenarioTarget {

  final ClusterSpec spec = Samples.spec("web", 2);
  final VirtualTime time = new VirtualTime(Samples.NOON);
  final List<ScenarioStep.Action> actions = new ArrayList<>();

  private final OutageLog gaps = new OutageLog(0);
  private final NavigableMap<Long, List<Runnable>> plan = new TreeMap<>();
  private final List<Alert> alerts = new ArrayList<>();
  private final Map<String, NodeRecord> nodes = new HashMap<>();
  private Assignment assignment = Assignment.NONE;
  private Place place = new Place.Nowhere();
  private boolean readable = true;
  private long answered;
  private boolean serving = true;
  private InstanceCount headcount = new InstanceCount(0, 0, 0);

  /** Schedules an event, relative to the start. */
  FakeTarget at(Duration moment, Runnable what) {
    plan.computeIfAbsent(moment.toNanos(), at -> new ArrayList<>()).add(what);
    return this;
  }

  void owned(long epoch, @Nullable String owner, Phase phase, @Nullable Hold hold) {
    assignment = TestRecords.assignment(epoch, owner, "boot", phase, null, List.of(), hold);
  }

  void settled(long epoch, String owner) {
    owned(epoch, owner, new Phase.Settled(), null);
    place = new Place.AtNode(owner);
  }

  void failed(String node, int count) {
    nodes.put(
        node,
        NodeRecord.NEVER_SEEN.withFailures(
            Map.of("httpd", new Failures(count, 0, Samples.NOON, null, null, null))));
  }

  void alert(String subject) {
    alerts.add(new Alert("web-1", "web", subject, subject + "\n", "{}", Map.of()));
  }

  void serving(boolean on) {
    live();
    serving = on;
  }

  void unreadable() {
    readable = false;
  }

  /** Runs all due events, and a client request every 10 ms. */
  private void live() {
    long now = time.nanos();
    for (var due = plan.pollFirstEntry(); due != null; due = plan.pollFirstEntry()) {
      if (due.getKey() > now) {
        plan.put(due.getKey(), due.getValue());
        break;
      }
      answer(due.getKey());
      due.getValue().forEach(Runnable::run);
    }
    answer(now);
  }

  private void answer(long until) {
    while (answered + 10_000_000 <= until) {
      answered += 10_000_000;
      if (serving) {
        gaps.recordSuccess(answered);
      }
    }
  }

  @Override
  public void perform(ScenarioStep.Action action) throws ActionFailedException {
    live();
    if (action instanceof ScenarioStep.Heal) {
      throw new ActionFailedException("it cannot be healed");
    }
    actions.add(action);
  }

  @Override
  public Optional<ClusterRecord> record() {
    live();
    ClusterRecord sample = Samples.record("web", 1);
    return readable
        ? Optional.of(
            TestRecords.cluster(
                sample.spec(),
                nodes,
                Map.of("front", assignment),
                List.of(),
                false,
                null,
                null,
                1,
                List.of()))
        : Optional.empty();
  }

  @Override
  public Optional<ClusterView> view() {
    return record()
        .map(found -> ClusterView.of(found, Map.of(), List.of(), Map.of(), Samples.NOON));
  }

  @Override
  public Optional<LinkReport> peerLinkReport(String node) {
    return Optional.empty();
  }

  @Override
  public List<String> explain(String group) {
    return List.of("because of " + group);
  }

  @Override
  public void startCountingInstances(String service) {
    headcount = new InstanceCount(1, 1, 1);
  }

  @Override
  public InstanceCount instanceCount(String service) {
    live();
    return headcount;
  }

  void runsOn(int nodes) {
    headcount =
        new InstanceCount(Math.max(headcount.maximum(), nodes), nodes, headcount.samples() + 1);
  }

  @Override
  public Place locateAddress(String address) {
    live();
    return place;
  }

  @Override
  public Optional<OutageLog> outageLog(String address) {
    live();
    return address.equals("eip") ? Optional.of(gaps) : Optional.empty();
  }

  @Override
  public List<Alert> alerts() {
    live();
    return List.copyOf(alerts);
  }
}
