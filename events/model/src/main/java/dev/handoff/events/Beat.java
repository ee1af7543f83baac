package dev.handoff.events;

import dev.handoff.events.json.OmittedIfFalse;
import dev.handoff.events.link.BeatId;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.SortedCopy;
import dev.handoff.events.text.PlainText;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The heartbeat that a beacon publishes. It proves that the node is alive, and carries all the
 * status that the controller gets from the node. Create a heartbeat with {@link #builder}.
 *
 * <p>The size is bounded, because a node is not trusted. A heartbeat is invalid if a collection has
 * more than {@value #MAX_ELEMENTS} elements, or if the boot id or an attribute's name or value has
 * more than {@value #MAX_LENGTH} characters. All strings are {@linkplain PlainText sanitised},
 * because commands print them to a terminal.
 *
 * @param boot the id of the machine's current boot. Orders for another boot are invalid
 * @param sequence a number that increases with every heartbeat of a boot. A change of this number
 *     is the only proof of liveness. A beacon starts it at the machine's uptime in milliseconds
 * @param uptime the monotonic time from the boot until the heartbeat was created
 * @param sent the send time by the node's wall clock. It can make the controller read the
 *     heartbeats again, but no decision is based on it
 * @param urgent whether the heartbeat triggers an evaluation, usually because the node's status has
 *     changed
 * @param leaving whether the node is shutting down on purpose, and has stopped its services
 * @param planVersion the version of the node's current plan, or an empty string if the node has no
 *     plan yet
 * @param beacon the state of the beacon itself, such as self-fencing or a refused plan
 * @param groups the node's progress with each group's order
 * @param resources the state of each service on the node
 * @param attributes the value of each probe, by the probe's name
 * @param outside the results of the checks that this node runs against groups on other nodes
 * @param missed the peers whose heartbeats have stopped, as observed by this node
 * @param link the state of the peer link, or null if the node does not use the link
 */
public record Beat(
    String cluster,
    String node,
    String boot,
    long sequence,
    Duration uptime,
    Instant sent,
    boolean urgent,
    @OmittedIfFalse boolean leaving,
    String planVersion,
    BeaconReport beacon,
    List<GroupReport> groups,
    List<ResourceReport> resources,
    Map<String, String> attributes,
    List<OutsideReport> outside,
    List<MissedBeat> missed,
    @Nullable LinkReport link) {

  /**
   * The maximum number of elements in each collection of a heartbeat. The largest valid spec needs
   * fewer.
   */
  public static final int MAX_ELEMENTS = 2_000;

  /** The maximum length of an id, a name or an attribute's value, in characters. */
  public static final int MAX_LENGTH = BeatId.MAX_LENGTH;

  private static final Instant MAX_SENT = Instant.parse("9999-01-01T00:00:00Z");
  private static final Duration MAX_UPTIME = Duration.ofDays(36_500);

  /**
   * Checks the size limits. Clamps the send time to the years 1970 to 9999, and the uptime to a
   * century.
   *
   * @throws IllegalArgumentException if a collection, the boot id or an attribute exceeds its size
   *     limit
   */
  public Beat {
    requireSizeAtMost("groups", groups.size(), MAX_ELEMENTS);
    requireSizeAtMost("resources", resources.size(), MAX_ELEMENTS);
    requireSizeAtMost("attributes", attributes.size(), MAX_ELEMENTS);
    requireSizeAtMost("outside checks", outside.size(), MAX_ELEMENTS);
    requireSizeAtMost("missed heartbeats", missed.size(), MAX_ELEMENTS);
    requireSizeAtMost("characters of a boot id", boot.length(), MAX_LENGTH);
    attributes.forEach((name, value) -> {
      requireSizeAtMost("characters of an attribute's name", name.length(), MAX_LENGTH);
      requireSizeAtMost("characters of an attribute's value", value.length(), MAX_LENGTH);
    });
    // Clamp the times that the node reports. If a heartbeat claimed to be millions of years old,
    // formatting its age for an alert would overflow.
    sent = sent.isBefore(Instant.EPOCH) ? Instant.EPOCH : sent.isAfter(MAX_SENT) ? MAX_SENT : sent;
    uptime = uptime.isNegative() ? Duration.ZERO : Collections.min(List.of(uptime, MAX_UPTIME));
    boot = PlainText.line(boot, MAX_LENGTH);
    cluster = PlainText.line(cluster, MAX_LENGTH);
    node = PlainText.line(node, MAX_LENGTH);
    planVersion = PlainText.line(planVersion, MAX_LENGTH);
    groups = List.copyOf(groups);
    resources = List.copyOf(resources);
    attributes = sanitiseAttributes(attributes);
    outside = List.copyOf(outside);
    missed = List.copyOf(missed);
  }

  /** Returns a builder for an empty heartbeat, whose numbers and times are zero. */
  public static Builder builder(String cluster, String node, String boot) {
    return new Builder(cluster, node, boot);
  }

  /** Returns a builder that starts with the content of this heartbeat. */
  public Builder toBuilder() {
    return builder(cluster, node, boot)
        .sequence(sequence)
        .uptime(uptime)
        .sent(sent)
        .urgent(urgent)
        .leaving(leaving)
        .planVersion(planVersion)
        .beacon(beacon)
        .groups(groups)
        .resources(resources)
        .attributes(attributes)
        .outside(outside)
        .missed(missed)
        .link(link);
  }

  /**
   * Returns the extra time, beyond one heartbeat interval, that the node may wait before its next
   * heartbeat. The result is zero unless the node's peer link is healthy.
   */
  public Duration quietDelay(BeatSpec spec) {
    return link != null && link.isHealthy() ? spec.quietDelay() : Duration.ZERO;
  }

  /**
   * Returns how long the beacon had been running. The result is too short by a millisecond for each
   * heartbeat that it has sent.
   */
  public Duration beaconUptime() {
    return uptime.minusMillis(Math.clamp(sequence, 0, uptime.toMillis()));
  }

  private static Map<String, String> sanitiseAttributes(Map<String, String> attributes) {
    Map<String, String> sanitised = new TreeMap<>();
    attributes.forEach((name, value) ->
        sanitised.put(PlainText.line(name, MAX_LENGTH), PlainText.line(value, MAX_LENGTH)));
    return SortedCopy.of(sanitised);
  }

  private static void requireSizeAtMost(String description, int size, int max) {
    if (size > max) {
      throw new IllegalArgumentException(size + " " + description + ", at most " + max);
    }
  }

  /**
   * Returns a copy that reports which floating IP the machine uses as its name server.
   *
   * @param address the floating IP, or null if the machine uses no floating IP as its name server
   */
  public Beat withFloatingNameServer(@Nullable String address) {
    return toBuilder().beacon(beacon.withFloatingNameServer(address)).build();
  }

  /** Returns a copy that reports the version of the sending beacon. */
  public Beat withVersion(String version) {
    return toBuilder().beacon(beacon.withVersion(version)).build();
  }

  /**
   * Returns a copy that reports the id of the machine's previous boot. Returns this heartbeat
   * unchanged if the node has already applied an order, because the controller has seen the id by
   * then.
   *
   * @param previousBoot the id of the previous boot, or null if it is unknown
   */
  public Beat withPreviousBoot(@Nullable String previousBoot) {
    return previousBoot == null || groups.stream().anyMatch(group -> group.epoch() > 0)
        ? this
        : toBuilder().beacon(beacon.withPreviousBoot(previousBoot)).build();
  }

  /**
   * Returns the id of the cluster record whose orders the node follows, or an empty string if the
   * node has no orders.
   */
  public String incarnation() {
    return Objects.requireNonNullElse(beacon.incarnation(), "");
  }

  /** Returns whether the node reports that it is {@linkplain SelfFencingState#CUT_OFF cut off}. */
  public boolean reportsCutOff() {
    return beacon.selfFencing() == SelfFencingState.CUT_OFF;
  }

  /**
   * Returns whether the node reports a service that is not in the spec and might still be running.
   */
  public boolean reportsUnknownService(ClusterSpec spec) {
    return resources.stream()
        .anyMatch(
            s -> s.state() != ResourceReport.State.STOPPED && !spec.hasResource(s.resource()));
  }

  /** Returns the node's report on the named group, or empty if the heartbeat has no such report. */
  public Optional<GroupReport> group(String name) {
    for (GroupReport report : groups) {
      if (report.group().equals(name)) {
        return Optional.of(report);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns a duration from a node's report, truncated to milliseconds, or null if the duration is
   * missing, under a millisecond, or implausibly long (a day or more).
   */
  static @Nullable Duration plausibleDurationOrNull(@Nullable Duration time) {
    return time != null && time.toDays() == 0 && time.toMillis() > 0
        ? Duration.ofMillis(time.toMillis())
        : null;
  }

  /**
   * Returns the node's report on the named service, or empty if the heartbeat has no such report.
   */
  public Optional<ResourceReport> resource(String name) {
    for (ResourceReport report : resources) {
      if (report.resource().equals(name)) {
        return Optional.of(report);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the {@linkplain ResourceReport#neverPassed error} that the node reports for a newly
   * added service or monitor, or empty if there is none. The node reports this error only while the
   * service or monitor has not worked on any node.
   */
  public Optional<String> neverPassedError(String service) {
    return resource(service).map(ResourceReport::neverPassed);
  }

  /**
   * Returns the time from this heartbeat until the node restarts the service, or empty if no
   * restart is pending. Until the restart, the service keeps running although its monitors fail.
   */
  public Optional<Duration> timeUntilRestart(String service) {
    return resource(service)
        .map(ResourceReport::restartAt)
        .map(at -> plausibleDurationOrNull(at.minus(uptime)));
  }

  /**
   * Returns the result of this node's outside check against the group's owner, or empty if the
   * heartbeat has no such result.
   */
  public Optional<OutsideReport> findOutsideReport(GroupSpec group, String owner) {
    String peer = group.sharedAddress().isPresent() ? null : owner;
    return outside.stream()
        .filter(
            report -> report.group().equals(group.name()) && Objects.equals(report.peer(), peer))
        .findFirst();
  }

  /** A builder for a {@link Beat}. */
  public static final class Builder {
    private final String cluster;
    private final String node;
    private final String boot;
    private long sequence;
    private Duration uptime = Duration.ZERO;
    private Instant sent = Instant.EPOCH;
    private boolean urgent;
    private boolean leaving;
    private String planVersion = "";
    private BeaconReport beacon = BeaconReport.EMPTY;
    private List<GroupReport> groups = List.of();
    private List<ResourceReport> resources = List.of();
    private Map<String, String> attributes = Map.of();
    private List<OutsideReport> outside = List.of();
    private List<MissedBeat> missed = List.of();
    private @Nullable LinkReport link;

    private Builder(String cluster, String node, String boot) {
      this.cluster = cluster;
      this.node = node;
      this.boot = boot;
    }

    public Builder sequence(long sequence) {
      this.sequence = sequence;
      return this;
    }

    public Builder uptime(Duration uptime) {
      this.uptime = uptime;
      return this;
    }

    public Builder sent(Instant sent) {
      this.sent = sent;
      return this;
    }

    public Builder urgent(boolean urgent) {
      this.urgent = urgent;
      return this;
    }

    public Builder leaving(boolean leaving) {
      this.leaving = leaving;
      return this;
    }

    public Builder planVersion(String planVersion) {
      this.planVersion = planVersion;
      return this;
    }

    public Builder beacon(BeaconReport beacon) {
      this.beacon = beacon;
      return this;
    }

    public Builder groups(List<GroupReport> groups) {
      this.groups = groups;
      return this;
    }

    public Builder resources(List<ResourceReport> resources) {
      this.resources = resources;
      return this;
    }

    public Builder attributes(Map<String, String> attributes) {
      this.attributes = attributes;
      return this;
    }

    public Builder outside(List<OutsideReport> outside) {
      this.outside = outside;
      return this;
    }

    public Builder missed(List<MissedBeat> missed) {
      this.missed = missed;
      return this;
    }

    public Builder link(@Nullable LinkReport link) {
      this.link = link;
      return this;
    }

    /**
     * Builds the heartbeat.
     *
     * @throws IllegalArgumentException if a collection, the boot id or an attribute exceeds its
     *     size limit
     */
    public Beat build() {
      return new Beat(
          cluster,
          node,
          boot,
          sequence,
          uptime,
          sent,
          urgent,
          leaving,
          planVersion,
          beacon,
          groups,
          resources,
          attributes,
          outside,
          missed,
          link);
    }
  }
}
