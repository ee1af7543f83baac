package dev.handoff.commands.doctor;

import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.Schedule;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.text.TimeText;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks the heartbeats, clocks and plans of a cluster's nodes, without any I/O. */
final class BeatChecks {

  private static final String BEATS = "heartbeats";
  private static final String CLOCKS = "clocks";
  private static final String PLANS = "plans";
  private static final String SERVICES = "services";
  private static final String VERSIONS = "versions";

  /**
   * The maximum age of the cluster's record while the controller's schedule is working. The
   * schedule fires every minute, but each run can be up to a minute late.
   */
  private static final Duration MAX_RECORD_AGE = Schedule.ONE_RUN.plus(Schedule.INTERVAL);

  private final ClusterSpec spec;
  private final @Nullable String cliVersion;
  private final List<Check> checks = new ArrayList<>();

  private BeatChecks(ClusterSpec spec, @Nullable String cliVersion) {
    this.spec = spec;
    this.cliVersion = cliVersion;
  }

  /**
   * What was read about a cluster's nodes.
   *
   * @param silentNodes the nodes that have stopped sending heartbeats
   * @param recordWrittenAt the time at which the controller last wrote the cluster's record
   */
  record Readings(Heartbeats heartbeats, Set<String> silentNodes, Instant recordWrittenAt) {

    /** Returns the time of the reading, by the cloud's clock if that is known. */
    Instant now() {
      return Objects.requireNonNullElseGet(heartbeats.serverTime(), Instant::now);
    }
  }

  /**
   * Checks every node, the peer link and the controller's schedule, and returns the results.
   *
   * @param cliVersion the version of the CLI, or null if the CLI runs from an unpackaged build
   */
  static List<Check> checkReadings(
      ClusterSpec spec, @Nullable String cliVersion, Readings readings) {
    BeatChecks checker = new BeatChecks(spec, cliVersion);
    List<Beat> liveBeats = new ArrayList<>();
    for (var node : spec.nodes()) {
      NodeReading reading =
          readings.heartbeats.nodes().getOrDefault(node.name(), new NodeReading.NotHeard(null));
      if (checker.checkNode(node.name(), reading, readings)
          && reading instanceof NodeReading.Heard heard) {
        liveBeats.add(heard.beat());
      }
    }
    checker.checks.addAll(LinkChecks.checkPeerLink(spec, liveBeats));
    checker.checkSchedule(readings, !liveBeats.isEmpty());
    return List.copyOf(checker.checks);
  }

  /** Adds the check results for one node, and returns whether the node is sending heartbeats. */
  private boolean checkNode(String node, NodeReading reading, Readings readings) {
    String label = spec.cluster() + ": " + node;
    switch (reading) {
      case NodeReading.NotHeard _ ->
          checks.add(
              Check.fail(
                  BEATS,
                  label + " has never sent a heartbeat",
                  "install the beacon there; then run 'handoff-beacon check' and 'journalctl -u"
                      + " handoff-beacon' on that machine"));
      case NodeReading.Malformed malformed ->
          checks.add(
              Check.fail(
                  BEATS,
                  label + " wrote a malformed heartbeat: " + malformed.detail(),
                  "check the cluster and node names in its beacon.yaml"));
      case NodeReading.Unreadable unreadable ->
          checks.add(
              Check.fail(
                  BEATS,
                  label + " could not be read: " + unreadable.detail(),
                  "read access needs the viewer policy"));
      case NodeReading.Heard heard -> {
        return checkLatestHeartbeat(label, heard, readings);
      }
    }
    return false;
  }

  private boolean checkLatestHeartbeat(String label, NodeReading.Heard heard, Readings readings) {
    Beat beat = heard.beat();
    if (beat.leaving()) {
      checks.add(
          Check.warn(
              BEATS, label + " has shut down", "start its beacon to put the node back in service"));
      return false;
    }
    if (readings.silentNodes.contains(beat.node())) {
      checks.add(
          Check.fail(
              BEATS,
              label
                  + " sends no heartbeats; its last heartbeat was "
                  + describeHeartbeatAge(beat, readings),
              "check that the machine is up, then run 'journalctl -u handoff-beacon' there"));
      return false;
    }
    checks.add(Check.ok(BEATS, label + ": last heartbeat " + describeHeartbeatAge(beat, readings)));
    checkClockSkew(label, beat, readings.heartbeats);
    checkPlanIsCurrent(label, beat, heard.orders());
    checkBeaconVersion(label, beat.beacon().version());
    String nameServer = beat.beacon().floatingNameServer();
    if (nameServer != null) {
      checks.add(
          Check.warn(
              "names",
              "%s uses %s as its name server, which is an address of its own cluster"
                  .formatted(label, nameServer),
              "while no node serves it, only the beacon finds its store, by the cloud's resolver; give the node the cloud's name server"));
    }
    beat.resources().forEach(report -> checkServiceReport(label, report));
    return true;
  }

  /**
   * Adds a warning if a service is running or stopped, but the node's report still has a detail
   * message about the service.
   */
  private void checkServiceReport(String label, ResourceReport report) {
    boolean steady = List.of(State.RUNNING, State.STOPPED).contains(report.state());
    if (steady && report.detail() != null) {
      checks.add(
          Check.warn(
              SERVICES,
              "%s: %s: %s".formatted(label, report.resource(), report.detail()),
              "see 'handoff status', and run 'handoff-beacon check' on that machine"));
    }
  }

  /**
   * Returns the heartbeat's age as text that ends in "ago". The age relies on the node's own
   * timestamp, and so is wrong if the node's clock is wrong. {@link #checkClockSkew} warns about a
   * wrong clock.
   */
  private static String describeHeartbeatAge(Beat beat, Readings readings) {
    return TimeText.formatAge(Duration.between(beat.sent(), readings.now())) + " ago";
  }

  private void checkClockSkew(String label, Beat beat, Heartbeats heartbeats) {
    if (heartbeats.serverTime() != null && !heartbeats.isOnTime(beat, spec.beat())) {
      Duration age = Duration.between(beat.sent(), heartbeats.serverTime());
      checks.add(
          Check.warn(
              CLOCKS,
              "%s: its clock is about %s %s"
                  .formatted(
                      label,
                      TimeText.formatDuration(age.abs()),
                      age.isNegative() ? "ahead" : "behind"),
              "decisions do not depend on it, but AWS rejects calls at five minutes of "
                  + "skew: run chrony with 169.254.169.123"));
    }
  }

  /**
   * Adds a warning if the beacon and the CLI have different versions. The check is skipped if
   * either is an unpackaged build, which has no version.
   */
  private void checkBeaconVersion(String label, @Nullable String beaconVersion) {
    if (cliVersion != null && beaconVersion != null && !cliVersion.equals(beaconVersion)) {
      checks.add(
          Check.warn(
              VERSIONS,
              "%s: its beacon is version %s, and this command line %s"
                  .formatted(label, beaconVersion, cliVersion),
              "bring both to the same version; this causes no failover, because services "
                  + "keep running during a beacon upgrade"));
    }
  }

  private void checkPlanIsCurrent(String label, Beat beat, @Nullable Orders orders) {
    String refusalReason = beat.beacon().planRefusal();
    if (orders == null) {
      checks.add(
          Check.warn(
              PLANS,
              label + " has no orders yet",
              "the function sends them at its next evaluation, within a minute"));
    } else if (refusalReason != null) {
      checks.add(
          Check.fail(
              PLANS,
              "%s rejects the current plan and keeps '%s': %s"
                  .formatted(label, beat.planVersion(), refusalReason),
              "is its beacon as new as the function? Otherwise another program wrote that plan"));
    } else if (!orders.planVersion().equals(beat.planVersion())) {
      checks.add(
          Check.warn(
              PLANS,
              "%s holds the plan '%s', and should hold '%s'"
                  .formatted(label, beat.planVersion(), orders.planVersion()),
              "it fetches the plan at its next heartbeat; if this persists, its role lacks "
                  + "dynamodb:GetItem on its own key"));
    } else {
      checks.add(Check.ok(PLANS, label + " has the current plan"));
    }
  }

  /**
   * Checks that the controller's schedule is running. Scheduled evaluations write the cluster's
   * record when new heartbeats have arrived. If nodes send heartbeats and the record is stale, the
   * schedule must therefore have stopped.
   */
  private void checkSchedule(Readings readings, boolean anyNodeAlive) {
    Duration recordAge = Duration.between(readings.recordWrittenAt, readings.now());
    String lastWriteText =
        "%s: the function last wrote the record at %s"
            .formatted(spec.cluster(), readings.recordWrittenAt.truncatedTo(ChronoUnit.SECONDS));
    if (recordAge.compareTo(MAX_RECORD_AGE) <= 0) {
      checks.add(Check.ok("schedule", lastWriteText));
    } else if (anyNodeAlive) {
      checks.add(
          Check.fail(
              "schedule",
              lastWriteText + ", although heartbeats arrive: its schedule does not reach it",
              "check that the schedule exists and is enabled, and read the function's log"));
    } else {
      checks.add(
          Check.warn(
              "schedule",
              lastWriteText + "; no heartbeats arrive, so it may have had nothing to write",
              "fix the heartbeats first"));
    }
  }
}
