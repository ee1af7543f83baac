package dev.handoff.beacon.loop.beat;

import dev.handoff.beacon.loop.message.Status;
import dev.handoff.events.BeaconReport;
import dev.handoff.events.GroupReport;
import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.KillReport;
import dev.handoff.events.MissedBeat;
import dev.handoff.events.OutsideReport;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.SortedCopy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The part of a node's status that the controller may need to act on. If this part has changed
 * since the last acknowledged heartbeat, the next heartbeat is urgent.
 *
 * @param planVersion the version of the node's plan. The controller continues a change of the spec
 *     once the nodes have the new plan
 * @param settledGroups the reports of the groups that are neither starting nor stopping, by group
 * @param failures the failure counters, by resource. A service that was removed from the plan
 *     leaves this map once it has stopped, which the second step of a rename waits for
 * @param readyServices the services that run everywhere and are up, and the other services that
 *     were inspected and could start. A move to this node may be waiting for them
 * @param localState the state of the beacon and the values of its probes
 * @param checks the results of new monitors and of outside checks, and the probes that cannot run.
 *     None of them is a fault of this node's services, so a change in them must not make a node in
 *     failsafe mode give up its groups
 * @param kills the services that were killed. A kill is journaled immediately, but moves no group
 * @param unreachablePeers the unreachable peers, by node
 */
public record UrgentContent(
    String planVersion,
    Map<String, GroupReport> settledGroups,
    Map<String, Long> failures,
    Set<String> readyServices,
    LocalState localState,
    Checks checks,
    List<KillReport> kills,
    Map<String, UnreachablePeer> unreachablePeers,
    @Nullable LinkReport link) {

  private static final Set<Progress> FAILED_STATES =
      Set.of(Progress.FAILED, Progress.RETRYING, Progress.STOP_FAILED);

  /** The empty content, which applies until the first heartbeat is acknowledged. */
  static final UrgentContent EMPTY =
      new UrgentContent(
          "",
          Map.of(),
          Map.of(),
          Set.of(),
          LocalState.EMPTY,
          Checks.EMPTY,
          List.of(),
          Map.of(),
          null);

  /** The state of the beacon, and the values of its probes. */
  record LocalState(BeaconReport beacon, Map<String, String> attributes) {
    static final LocalState EMPTY = new LocalState(BeaconReport.EMPTY, Map.of());

    static LocalState of(Status status) {
      return new LocalState(
          status.beacon().withKills(List.of()).withProbeErrors(Map.of()), status.attributes());
    }
  }

  /**
   * The results of outside checks, and of <em>unproven</em> monitors and services, which are new
   * and have not worked on any node yet.
   *
   * @param proving the services whose unproven definition has no result yet
   * @param neverPassed the errors of unproven definitions, by service
   * @param unavailableProbes the probes that cannot run
   */
  record Checks(
      Set<String> proving,
      Map<String, String> neverPassed,
      List<OutsideReport> outside,
      Set<String> unavailableProbes) {
    static final Checks EMPTY = new Checks(Set.of(), Map.of(), List.of(), Set.of());

    static Checks of(Status status) {
      Set<String> proving = new TreeSet<>();
      Map<String, String> neverPassed = new TreeMap<>();
      for (ResourceReport report : status.resources()) {
        if (report.proving()) {
          proving.add(report.resource());
        }
        if (report.neverPassed() != null) {
          neverPassed.put(report.resource(), report.neverPassed());
        }
      }
      return new Checks(
          proving, neverPassed, status.outside(), status.beacon().probeErrors().keySet());
    }
  }

  /**
   * The last heartbeat of an unreachable peer, and the number of timeouts that have passed since.
   * The peer causes an urgent heartbeat when it becomes unreachable, and again after each further
   * timeout.
   */
  record UnreachablePeer(String boot, long sequence, long timeouts) {
    boolean hasSameLastBeat(@Nullable UnreachablePeer other) {
      return other != null && boot.equals(other.boot) && sequence == other.sequence;
    }
  }

  public UrgentContent {
    settledGroups = SortedCopy.of(settledGroups);
    failures = SortedCopy.of(failures);
    kills = List.copyOf(kills);
    readyServices = Set.copyOf(readyServices);
    unreachablePeers = SortedCopy.of(unreachablePeers);
  }

  static UrgentContent of(Status status, Set<String> ready, Duration timeout) {
    return new UrgentContent(
        status.planVersion(),
        status.groups().stream()
            .filter(report -> isSettled(report.progress()))
            .collect(Collectors.toMap(GroupReport::group, Function.identity())),
        status.resources().stream()
            .collect(Collectors.toMap(ResourceReport::resource, ResourceReport::failures)),
        ready,
        LocalState.of(status),
        Checks.of(status),
        status.beacon().kills(),
        status.missed().stream()
            .collect(
                Collectors.toMap(MissedBeat::node, missed -> toUnreachablePeer(missed, timeout))),
        status.link());
  }

  /**
   * Returns whether this content differs from the last reported content in a way that the
   * controller may need to act on.
   */
  boolean hasUrgentChangeSince(UrgentContent reported) {
    if (equals(reported)) {
      return false; // Fast path: usually nothing has changed since the last heartbeat.
    }
    return hasNewFailureSince(reported)
        || !planVersion.equals(reported.planVersion)
        || !failures.keySet().containsAll(reported.failures.keySet())
        || hasNewOrChangedEntry(settledGroups, reported.settledGroups)
        || hasNewOrChangedEntry(unreachablePeers, reported.unreachablePeers)
        || !reported.readyServices.containsAll(readyServices)
        || !Objects.equals(link, reported.link)
        || !localState.equals(reported.localState)
        || !reported.kills.containsAll(kills)
        || !checks.equals(reported.checks);
  }

  /**
   * Returns whether the changes since the last reported content are likely to result in new orders.
   * A repeated report of the same unreachable peer is not such a change.
   */
  public boolean expectsOrdersAfter(UrgentContent reported) {
    return !equals(reported)
        && (hasNewFailureSince(reported)
            || hasPlacementChangeSince(reported)
            || !Objects.equals(link, reported.link));
  }

  /**
   * Returns whether a group, a probe or the beacon's own state has changed since the last reported
   * content, so that groups may have to move. A local restart of a service is not such a change.
   */
  public boolean hasPlacementChangeSince(UrgentContent reported) {
    return hasNewOrChangedEntry(settledGroups, reported.settledGroups)
        || !localState.equals(reported.localState);
  }

  /**
   * Returns whether a service or group has failed, or a peer has become unreachable, since the last
   * reported content. New orders are then likely.
   */
  boolean hasNewFailureSince(UrgentContent reported) {
    if (equals(reported)) {
      return false;
    }
    return failures.entrySet().stream()
            .anyMatch(e -> e.getValue() > reported.failures.getOrDefault(e.getKey(), 0L))
        || hasNewOrChangedEntry(failedGroups(settledGroups), reported.settledGroups)
        || unreachablePeers.entrySet().stream()
            .anyMatch(
                e -> !e.getValue().hasSameLastBeat(reported.unreachablePeers.get(e.getKey())));
  }

  private static Map<String, GroupReport> failedGroups(Map<String, GroupReport> groups) {
    Map<String, GroupReport> failed = new TreeMap<>(groups);
    failed.values().removeIf(g -> !FAILED_STATES.contains(g.progress()));
    return failed;
  }

  private static <V> boolean hasNewOrChangedEntry(Map<String, V> current, Map<String, V> previous) {
    return current.entrySet().stream()
        .anyMatch(e -> !e.getValue().equals(previous.get(e.getKey())));
  }

  private static boolean isSettled(Progress progress) {
    return switch (progress) {
      case BACKUP, ACTIVE, FAILED, RETRYING, STOP_FAILED, UNMANAGED -> true;
      case STARTING, STOPPING -> false;
    };
  }

  private static UnreachablePeer toUnreachablePeer(MissedBeat missed, Duration timeout) {
    return new UnreachablePeer(
        missed.boot(), missed.sequence(), missed.unreachableFor().dividedBy(timeout));
  }
}
