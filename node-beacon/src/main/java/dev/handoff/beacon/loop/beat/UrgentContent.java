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
 * The part of a status that the controller may need to act on. A change since the last acknowledged
 * beat makes a beat urgent.
 *
 * @param planVersion a change of the spec goes on when the nodes have its plan
 * @param settledGroups groups that are neither starting nor stopping
 * @param failures counters by resource. A dropped service leaves it once it has stopped, and the
 *     second step of a rename waits for that
 * @param readyServices services that run everywhere and are up, and others that were inspected and
 *     could start; a move to this node may be waiting for that
 * @param localState what the node reports about itself
 * @param checks what new monitors and outside checks have found. It says something about a spec or
 *     a peer, so a node in failsafe must not give up its groups because of it
 * @param kills the services that were killed. A kill is journaled at once, but moves no group
 * @param unreachablePeers unreachable peers, by node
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

  /** The state before the first report. */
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
      return new LocalState(status.beacon().withKills(List.of()), status.attributes());
    }
  }

  /**
   * The results of unproven definitions and of outside checks.
   *
   * @param proving the services with an unproven definition that has no result yet
   * @param neverPassed the errors of unproven definitions, by service
   */
  record Checks(Set<String> proving, Map<String, String> neverPassed, List<OutsideReport> outside) {
    static final Checks EMPTY = new Checks(Set.of(), Map.of(), List.of());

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
      return new Checks(proving, neverPassed, status.outside());
    }
  }

  /**
   * An unreachable peer. It causes an urgent beat when first seen, and again after each further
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

  /** Returns whether the controller may need to act on a change. */
  boolean hasUrgentChangeSince(UrgentContent reported) {
    if (equals(reported)) {
      return false; // The common case: no change since the last beat.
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

  /** Whether orders are likely to follow. The repeated report of a silence brings none. */
  public boolean expectsOrdersAfter(UrgentContent reported) {
    return !equals(reported)
        && (hasNewFailureSince(reported)
            || hasPlacementChangeSince(reported)
            || !Objects.equals(link, reported.link));
  }

  /** Whether a group or a probe has changed. A restart in place changes neither. */
  public boolean hasPlacementChangeSince(UrgentContent reported) {
    return hasNewOrChangedEntry(settledGroups, reported.settledGroups)
        || !localState.equals(reported.localState);
  }

  /** Returns whether something has failed or become unreachable, so orders are likely. */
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
