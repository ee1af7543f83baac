package dev.handoff.commands.doctor;

import dev.handoff.commands.installation.Installation;
import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.serving.Serving;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.text.SuggestedCommands;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the clusters' heartbeats, and whether each group is served and can fail over. It reads a
 * cluster a second time only if the first reading leaves open whether a node is alive.
 *
 * @param cliVersion the version of the CLI, or null if the CLI runs from an unpackaged build
 * @param serverClock supplies the server's time, or null if unknown
 */
record ClusterChecks(
    Installation installation,
    @Nullable String cliVersion,
    Supplier<@Nullable Instant> serverClock) {

  /** The extra time to wait for a heartbeat to reach the state store. */
  private static final Duration BEAT_LATENCY_MARGIN = Duration.ofSeconds(1);

  /** A cluster's record, the locations of its addresses and its heartbeats. */
  private record Snapshot(Reading.Found stored, List<Located> located, Heartbeats heartbeats) {

    ClusterSpec spec() {
      return stored.record().spec();
    }

    /** Returns the time after which each node has sent another heartbeat, if one is in doubt. */
    Duration neededWait() {
      BeatSpec beat = spec().beat();
      return heartbeats.leavesDoubt(stored.record())
          ? beat.interval().plus(beat.quietDelay()).plus(BEAT_LATENCY_MARGIN)
          : Duration.ZERO;
    }
  }

  /** Runs the checks. All clusters that need a second reading share one wait. */
  List<Check> run(ClusterRecords records) {
    List<Snapshot> snapshots = ClusterRecords.mapClusters(records.found(), this::takeSnapshot);
    snapshots.stream()
        .map(Snapshot::neededWait)
        .filter(Duration::isPositive)
        .max(Comparator.naturalOrder())
        .ifPresent(installation.time()::pause);
    return ClusterRecords.mapClusters(snapshots, this::checkCluster).stream()
        .flatMap(List::stream)
        .toList();
  }

  private Snapshot takeSnapshot(Reading.Found stored) {
    ClusterSpec spec = stored.record().spec();
    // Ignore addresses whose location cannot be read, because the user's lack of read permission is
    // not a fault of the cluster.
    List<Located> located =
        installation.addresses().locate(spec, spec.addresses().toList()).stream()
            .filter(each -> !(each.place() instanceof Place.Unreadable))
            .toList();
    // Read the heartbeats last, so that a slow cloud API does not make them appear stale.
    Map<String, NodeReading> nodes = installation.channel().read(spec);
    return new Snapshot(stored, located, new Heartbeats(nodes, serverClock.get()));
  }

  private Snapshot retakeSnapshot(Snapshot first) {
    return takeSnapshot(
        installation.store().read(first.spec().cluster()) instanceof Reading.Found found
            ? found
            : first.stored());
  }

  private List<Check> checkCluster(Snapshot first) {
    boolean isInDoubt = first.neededWait().isPositive();
    Snapshot last = isInDoubt ? retakeSnapshot(first) : first;
    ClusterSpec spec = last.spec();
    Heartbeats heartbeats = last.heartbeats();
    Set<String> silentNodes = isInDoubt ? first.heartbeats().listSilentNodes(heartbeats) : Set.of();
    var readings =
        new BeatChecks.Readings(
            heartbeats,
            silentNodes,
            // A record's version is its write time in microseconds since the Unix epoch.
            Instant.EPOCH.plus(last.stored().version(), ChronoUnit.MICROS));
    // The status would trust a silent node's last heartbeat until its timeout, but we know better.
    Map<String, NodeReading> liveNodes = new HashMap<>(heartbeats.nodes());
    liveNodes.keySet().removeAll(silentNodes);
    var serving =
        new Serving(
            last.stored().record(),
            liveNodes,
            Serving.placesByAddress(last.located()),
            Objects.requireNonNullElseGet(heartbeats.serverTime(), installation.time()::now));
    return Stream.concat(
            BeatChecks.checkReadings(spec, cliVersion, readings).stream(),
            VerdictChecks.checkGroups(spec, serving).stream())
        .map(check -> nameCluster(spec, check))
        .toList();
  }

  /** Names the cluster in a check's commands, because the directory may select another one. */
  private static Check nameCluster(ClusterSpec spec, Check check) {
    SuggestedCommands commands = SuggestedCommands.ofCluster(spec.cluster());
    String fix = check.fix();
    return new Check(
        check.area(),
        check.outcome(),
        commands.complete(check.found()),
        fix == null ? null : commands.complete(fix));
  }
}
