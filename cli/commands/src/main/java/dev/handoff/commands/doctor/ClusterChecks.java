package dev.handoff.commands.doctor;

import dev.handoff.commands.installation.Installation;
import dev.handoff.config.Suggestion;
import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.serving.Serving;
import dev.handoff.controller.warning.OpenAlert;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.text.SuggestedCommands;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks the clusters of an installation. It reads each cluster's heartbeats twice, to find out
 * which nodes are still sending them.
 */
final class ClusterChecks {

  /** The extra time to wait for a heartbeat to reach the state store. */
  private static final Duration BEAT_LATENCY_MARGIN = Duration.ofSeconds(1);

  private final Installation installation;
  private final @Nullable String cliVersion;
  private final Consumer<Check> results;
  private final Map<String, ClusterReading> firstReadings = new LinkedHashMap<>();
  private long firstReadNanos;

  /**
   * Creates the checks for the clusters of an installation.
   *
   * @param cliVersion the version of the CLI, or null if the CLI runs from an unpackaged build
   */
  ClusterChecks(Installation installation, @Nullable String cliVersion, Consumer<Check> results) {
    this.installation = installation;
    this.cliVersion = cliVersion;
    this.results = results;
  }

  /** A cluster's record, the record's version and the nodes' heartbeats at the first reading. */
  private record ClusterReading(
      ClusterRecord record, long version, Map<String, NodeReading> nodes) {

    ClusterSpec spec() {
      return record.spec();
    }

    /**
     * Returns the time at which the record was written. A record's version is its write time in
     * microseconds since the Unix epoch.
     */
    Instant writtenAt() {
      return Instant.EPOCH.plus(version, ChronoUnit.MICROS);
    }
  }

  /**
   * Reports each unresolved alert as a warning. An alert does not count as a failed check, because
   * it can stay open after the fault was fixed. The other checks show whether the fault still
   * exists.
   *
   * @param cluster the cluster to check, or null for all
   */
  void reportOpenAlerts(@Nullable String cluster) {
    List<String> names;
    try {
      names = listClusters(cluster);
    } catch (CloudUnavailableException _) {
      // Ignore the error here. takeFirstReading reports it later, after the checks that may explain
      // its cause.
      return;
    }
    for (String name : names) {
      if (installation.store().read(name) instanceof Reading.Found found) {
        for (OpenAlert alert : OpenAlert.listOf(found.record())) {
          results.accept(Check.warn("alerts", name + ": " + alert.summarize(), alert.manual()));
        }
      }
    }
  }

  private List<String> listClusters(@Nullable String selectedCluster)
      throws CloudUnavailableException {
    return selectedCluster == null
        ? installation.store().clusters().stream().sorted().toList()
        : List.of(selectedCluster);
  }

  /**
   * Reads each cluster's record and heartbeats, and keeps them for the comparison in {@link
   * #checkHeartbeats(Supplier)}. A cluster that cannot be read is reported as a failed check.
   *
   * @param cluster the cluster to check, or null for all clusters
   * @param viewerPolicy the name of the policy that grants read access, for use in the suggested
   *     fix
   * @return the specs of the clusters that were read
   */
  List<ClusterSpec> takeFirstReading(@Nullable String cluster, String viewerPolicy) {
    for (String name : listClustersOrReportFailure(cluster, viewerPolicy)) {
      switch (installation.store().read(name)) {
        case Reading.Found found -> {
          var nodes = installation.channel().read(found.record().spec());
          firstReadings.put(name, new ClusterReading(found.record(), found.version(), nodes));
        }
        case Reading.Absent _ -> results.accept(describeMissingCluster(name));
        case Reading.Unreadable(String detail) ->
            results.accept(
                Check.fail(
                    "clusters",
                    detail,
                    "follow that advice, or else check that you may read the store"));
      }
    }
    firstReadNanos = installation.time().nanos();
    return firstReadings.values().stream().map(ClusterReading::spec).toList();
  }

  private Check describeMissingCluster(String name) {
    String problem = "there is no cluster " + name;
    try {
      List<String> others = listClusters(null);
      return Check.fail(
          "clusters",
          problem,
          others.isEmpty()
              ? "handoff apply FILE"
              : "correct --cluster: " + Suggestion.describeAlternatives(name, others));
    } catch (CloudUnavailableException _) {
      return Check.fail(
          "clusters", problem, "check the name, or create it with 'handoff apply FILE'");
    }
  }

  private List<String> listClustersOrReportFailure(@Nullable String cluster, String viewerPolicy) {
    List<String> names;
    try {
      names = listClusters(cluster);
    } catch (CloudUnavailableException e) {
      results.accept(
          Check.fail(
              "clusters",
              String.valueOf(e.getMessage()),
              "read access needs the policy " + viewerPolicy));
      return List.of();
    }
    if (names.isEmpty()) {
      results.accept(Check.warn("clusters", "there is no cluster yet", "handoff apply FILE"));
    }
    return names;
  }

  /**
   * Waits until each node should have sent a new heartbeat, and then rereads and checks the
   * heartbeats. Also checks whether each group can fail over.
   *
   * @param serverClock supplies the server's time, or null if unknown
   */
  void checkHeartbeats(Supplier<@Nullable Instant> serverClock) {
    firstReadings.values().forEach(reading -> checkClusterHeartbeats(reading, serverClock));
  }

  private void checkClusterHeartbeats(
      ClusterReading reading, Supplier<@Nullable Instant> serverClock) {
    BeatSpec beat = reading.spec().beat();
    Duration maxBeatGap = beat.interval().plus(beat.quietDelay()).plus(BEAT_LATENCY_MARGIN);
    Duration remainingWait = maxBeatGap.minusNanos(installation.time().nanos() - firstReadNanos);
    if (remainingWait.isPositive()) {
      installation.time().pause(remainingWait);
    }
    Map<String, NodeReading> secondReading = installation.channel().read(reading.spec());

    BeatChecks.checkReadings(
            reading.spec(),
            cliVersion,
            new BeatChecks.Readings(
                reading.nodes(), secondReading, serverClock.get(), reading.writtenAt()))
        .forEach(check -> reportForCluster(reading.spec(), check));
    checkFailoverReadiness(reading, serverClock);
  }

  /**
   * Reports whether each group is served and can fail over. The cluster is read again for this,
   * because the other checks have taken several seconds since the first reading.
   */
  private void checkFailoverReadiness(
      ClusterReading reading, Supplier<@Nullable Instant> serverClock) {
    ClusterRecord record =
        installation.store().read(reading.spec().cluster()) instanceof Reading.Found found
            ? found.record()
            : reading.record();
    ClusterSpec spec = record.spec();
    // Ignore addresses whose location cannot be read, because the user's lack of read permission is
    // not a fault of the cluster.
    List<Located> located =
        installation.addresses().locate(spec, spec.addresses().toList()).stream()
            .filter(each -> !(each.place() instanceof Place.Unreadable))
            .toList();
    Map<String, NodeReading> nodes = installation.channel().read(spec);
    Instant now = Objects.requireNonNullElseGet(serverClock.get(), installation.time()::now);
    VerdictChecks.checkGroups(
            spec, new Serving(record, nodes, Serving.placesByAddress(located), now))
        .forEach(check -> reportForCluster(spec, check));
  }

  /** Names the cluster in a check's commands, because the directory may select another one. */
  private void reportForCluster(ClusterSpec spec, Check check) {
    SuggestedCommands commands = SuggestedCommands.ofCluster(spec.cluster());
    String fix = check.fix();
    results.accept(
        new Check(
            check.area(),
            check.outcome(),
            commands.complete(check.found()),
            fix == null ? null : commands.complete(fix)));
  }
}
