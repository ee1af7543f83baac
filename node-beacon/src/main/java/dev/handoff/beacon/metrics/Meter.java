package dev.handoff.beacon.metrics;

import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.FailureRecord;
import dev.handoff.beacon.loop.message.Identity;
import dev.handoff.beacon.loop.message.MonitorTarget;
import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.beacon.loop.message.Status;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.spec.Service;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts the loop's events and actions without changing them. Each iteration costs only a few
 * additions. Everything else is computed on request.
 *
 * <p>The loop's thread writes; any thread may read. Times are loop time in nanoseconds.
 */
public final class Meter {

  final Identity self;
  long beatsSent;
  long beatsAcknowledged;
  long beatsFailed;

  /**
   * The send time of the last acknowledged heartbeat, or the beacon's start time if none has been
   * acknowledged.
   */
  long lastAckedSentAtNanos;

  long peersRead;
  long peersUnreadable;

  long datagramsSent;
  long datagramsAccepted;
  long datagramsRejected;
  long datagramsRefused;
  long orderPolls;

  /** The status in the last heartbeat, or null before the first heartbeat. */
  @Nullable Status status;

  /** The latest orders for the machine's current boot, or null if the node has none. */
  @Nullable Orders orders;

  private long ordersArrivedAtNanos;

  final Map<String, ServiceCount> services = new TreeMap<>();
  final Map<String, String> groupByService = new HashMap<>();
  final Map<String, PeerLastSeen> peers = new TreeMap<>();

  /** The run counts of the backup checks, by service name. */
  final Map<String, RunCount> backupChecks = new HashMap<>();

  final Map<OutsideLabels, RunCount> outsideChecks = new HashMap<>();

  private Map<String, FailureRecord> failures;
  private final Map<Long, Long> sendTimeBySequence = new HashMap<>();
  private final Map<Long, Run> runsInFlight = new HashMap<>();
  private final Map<String, String> peerNames = new HashMap<>();

  /**
   * The task number of the latest read of the peers' heartbeats. Replies to earlier reads are
   * ignored as stale.
   */
  private long latestReadTask;

  /** A run of a monitor that has no result yet. */
  private record Run(RunCount count, long startedAtNanos, long timeoutNanos) {}

  /** The labels of an outside check. They stay the same when the owner and a backup swap roles. */
  record OutsideLabels(String group, String target) {}

  /** The newest heartbeat of a peer, and when it was first seen. */
  record PeerLastSeen(String boot, long sequence, long firstSeenNanos) {}

  /**
   * Creates a meter.
   *
   * @param failures the failures that were saved since the machine booted, by service
   */
  public Meter(Identity self, Map<String, FailureRecord> failures, long nowNanos) {
    this.self = self;
    this.failures = Map.copyOf(failures);
    this.lastAckedSentAtNanos = nowNanos;
  }

  /**
   * Updates the counters from one iteration of the loop.
   *
   * @param events the events that the loop handled
   * @param actions the actions that the loop returned
   */
  public synchronized void recordIteration(
      List<Event> events, List<Action> actions, long nowNanos) {
    for (Event event : events) {
      onEvent(event, nowNanos);
    }
    for (Action action : actions) {
      if (action instanceof Action.SaveFailureCounts save) {
        // Update the failure counters before handling the other actions. If a service fails and
        // starts again in one iteration, the start is then correctly counted as a restart.
        failures = save.failures();
      }
    }
    for (Action action : actions) {
      onAction(action, nowNanos);
    }
  }

  /**
   * Sets the total number of rejected datagrams. They cannot be counted from events, because they
   * never reach the loop.
   */
  public synchronized void setRejectedDatagrams(long total) {
    datagramsRejected = total;
  }

  /**
   * Returns all metrics in the Prometheus text format.
   *
   * @param version the beacon's version
   */
  public String formatMetrics(String version, long nowNanos) {
    // Read the process's usage before taking the lock, so that the file reads cannot block the
    // loop.
    ProcessUse processUsage = ProcessUse.readCurrent();
    Exposition exposition = new Exposition(this, version, processUsage, nowNanos);
    Scrape samples;
    // Hold the lock only to copy the values, and format the text afterwards, because the loop needs
    // this lock in every iteration.
    synchronized (this) {
      samples = exposition.collect();
    }
    return samples.toPrometheusText();
  }

  private void onEvent(Event event, long nowNanos) {
    switch (event) {
      case Event.PeerMessage _ -> datagramsAccepted++;
      case Event.PeerRefused _ -> datagramsRefused++;
      case Event.PlanArrived e -> onPlanArrived(e.plan());
      case Event.BeatAcknowledged e -> {
        beatsAcknowledged++;
        Long sentAt = sendTimeBySequence.remove(e.sequence());
        lastAckedSentAtNanos =
            sentAt == null ? lastAckedSentAtNanos : Math.max(lastAckedSentAtNanos, sentAt);
        recordOrders(e.orders(), sentAt, nowNanos);
      }
      case Event.BeatFailed e -> {
        beatsFailed++;
        sendTimeBySequence.remove(e.sequence());
      }
      case Event.PeersRead e -> {
        peersRead++;
        if (e.reading() == latestReadTask) {
          onPeersRead(e.beats(), nowNanos);
        }
      }
      case Event.PeersUnreadable _ -> peersUnreadable++;
      case Event.Monitored e -> recordMonitorResult(e.task(), e.outcome(), nowNanos);
      case Event.Tick _,
          Event.LinkOpened _,
          Event.OrdersGone _,
          Event.Noticed _,
          Event.OrdersPolled _,
          Event.PlanUnavailable _,
          Event.PlanRefused _,
          Event.Inspected _,
          Event.StartEnded _,
          Event.StopEnded _,
          Event.ProcessExited _,
          Event.WentDown _,
          Event.Restarted _,
          Event.Probed _,
          Event.ShutdownAsked _ -> {}
    }
  }

  private void onAction(Action action, long nowNanos) {
    switch (action) {
      case Action.SendToPeer _ -> datagramsSent++;
      case Action.PollOrders _ -> orderPolls++;
      case Action.Publish a -> {
        beatsSent++;
        sendTimeBySequence.put(a.draft().sequence(), nowNanos);
        status = a.draft().status();
      }
      case Action.ReadPeers a -> {
        latestReadTask = a.reading();
        peerNames.clear();
        a.peers().forEach(peer -> peerNames.put(peer.key(), peer.node()));
      }
      case Action.Start a -> {
        String service = a.service().name();
        getOrCreateServiceCount(service).recordStart(failuresOf(service).failures());
      }
      case Action.RunMonitor a ->
          runsInFlight.put(
              a.task(), new Run(runCountOf(a), nowNanos, a.monitor().timeout().toNanos()));
      case Action.Abandon a -> recordCancelledRun(a.task(), nowNanos);
      case Action.FetchPlan _,
          Action.ConfigureLink _,
          Action.Inspect _,
          Action.Stop _,
          Action.EndConnections _,
          Action.RelayResets _,
          Action.Kill _,
          Action.RenewLease _,
          Action.SaveLease _,
          Action.KillServices _,
          Action.RunProbe _,
          Action.SaveFailureCounts _,
          Action.SavePlan _,
          Action.Reboot _,
          Action.Log _,
          Action.Exit _ -> {}
    }
  }

  private RunCount runCountOf(Action.RunMonitor run) {
    return switch (run.target()) {
      case MonitorTarget.LocalService(Service service) ->
          getOrCreateRunCount(
              getOrCreateServiceCount(service.name()).monitors,
              MonitorLabels.of(service, run.monitor()));
      case MonitorTarget.BackupCheck(Service service) ->
          getOrCreateRunCount(backupChecks, service.name());
      case MonitorTarget.Outside outside ->
          getOrCreateRunCount(outsideChecks, new OutsideLabels(outside.group(), outside.host()));
    };
  }

  private static <K> RunCount getOrCreateRunCount(Map<K, RunCount> counts, K key) {
    return counts.computeIfAbsent(key, _ -> new RunCount());
  }

  /**
   * Drops the counters of services that left the plan. Drops those of all outside checks too, so
   * that the replaced nodes of a pool do not accumulate.
   */
  private void onPlanArrived(Plan plan) {
    groupByService.clear();
    plan.groups()
        .forEach(group ->
            group.services().forEach(service -> groupByService.put(service.name(), group.name())));
    services.keySet().retainAll(groupByService.keySet());
    backupChecks.keySet().retainAll(groupByService.keySet());
    outsideChecks.clear();
  }

  /**
   * Records the orders from a heartbeat's reply, unless the reply arrived out of order or the
   * orders are for an earlier boot.
   */
  private void recordOrders(
      @Nullable Orders receivedOrders, @Nullable Long sentAtNanos, long nowNanos) {
    if ((receivedOrders == null || receivedOrders.isClusterDestroyed())
        && sentAtNanos != null
        && sentAtNanos >= ordersArrivedAtNanos) {
      // Forget the orders, because the cluster was destroyed or this node was removed from it.
      orders = null;
    }
    if (receivedOrders == null
        || sentAtNanos == null
        || !receivedOrders.boot().equals(self.boot())) {
      return;
    }
    if (orders == null
        || sentAtNanos >= ordersArrivedAtNanos
        || receivedOrders.revision() >= orders.revision()) {
      orders = receivedOrders;
      ordersArrivedAtNanos = nowNanos;
    }
  }

  private void onPeersRead(List<PeerBeat> newestBeats, long nowNanos) {
    Map<String, PeerLastSeen> seen = new HashMap<>();
    for (PeerBeat beat : newestBeats) {
      String peer = peerNames.get(beat.key());
      if (peer != null) {
        PeerLastSeen old = peers.get(peer);
        boolean same =
            old != null && old.boot().equals(beat.boot()) && old.sequence() == beat.sequence();
        seen.put(peer, same ? old : new PeerLastSeen(beat.boot(), beat.sequence(), nowNanos));
      }
    }
    peers.clear();
    peers.putAll(seen);
  }

  private void recordMonitorResult(long task, TaskResult outcome, long nowNanos) {
    Run run = runsInFlight.remove(task);
    if (run != null) {
      run.count().recordRun(outcome, nowNanos - run.startedAtNanos());
    }
  }

  /**
   * Records that a monitor's run was cancelled. The run is counted as failed only if it had timed
   * out.
   */
  private void recordCancelledRun(long task, long nowNanos) {
    Run run = runsInFlight.remove(task);
    if (run != null && nowNanos - run.startedAtNanos() >= run.timeoutNanos()) {
      run.count().recordRun(TaskResult.Failed.of("too late"), nowNanos - run.startedAtNanos());
    }
  }

  private ServiceCount getOrCreateServiceCount(String name) {
    return services.computeIfAbsent(name, _ -> new ServiceCount(failuresOf(name).failures()));
  }

  FailureRecord failuresOf(String service) {
    return failures.getOrDefault(service, FailureRecord.NONE);
  }
}
