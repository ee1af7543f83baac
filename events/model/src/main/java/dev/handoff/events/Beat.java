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
 * The heartbeat that a beacon publishes: proof that its node is alive, and all that the controller
 * learns about that node. Create one with {@link #builder}.
 *
 * <p>A node can write anything, so the size is bounded. A beat is invalid if a collection has more
 * than {@value #MAX_ELEMENTS} elements, or if the boot id or an attribute's name or value has more
 * than {@value #MAX_LENGTH} characters. All texts are kept as {@linkplain PlainText plain text},
 * because commands print them to a terminal.
 *
 * @param boot the id of the machine's boot. Orders for another boot are void
 * @param sequence grows with every beat of a boot. Its change is the only proof of liveness
 * @param uptime the monotonic time since the boot, taken when the beat was made
 * @param sent the node's wall clock. It can make the controller read again, but never decides
 * @param urgent whether the beat triggers an evaluation, usually because something has changed
 * @param leaving whether the node shuts down on purpose, and has stopped what it ran
 * @param planVersion the version of the plan that the node holds; empty before the first
 * @param beacon the state of the beacon itself, such as self-fencing or a refused plan
 * @param groups the node's progress with each group's order
 * @param resources the state of each service on the node
 * @param attributes the value of each probe, by the probe's name
 * @param outside the results of the checks that this node runs against groups on other nodes
 * @param missed the peers whose beats have stopped, as this node sees it
 * @param link the state of the peer link; null: the node does not use it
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

  /** How many elements each collection may have: more than the largest spec can ask for. */
  public static final int MAX_ELEMENTS = 2_000;

  /** How many characters an id, a name or an attribute's value may have. */
  public static final int MAX_LENGTH = BeatId.MAX_LENGTH;

  private static final Instant MAX_SENT = Instant.parse("9999-01-01T00:00:00Z");
  private static final Duration MAX_UPTIME = Duration.ofDays(36_500);

  /**
   * Checks the bounds, and clips the times to the years 1970 to 9999, and to a century of uptime.
   *
   * @throws IllegalArgumentException if something is too large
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
    // An age of millions of years would overflow where an alert prints it.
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

  /**
   * Returns a builder for a beat that reports nothing yet, and whose numbers and times are zero.
   */
  public static Builder builder(String cluster, String node, String boot) {
    return new Builder(cluster, node, boot);
  }

  /** Returns a builder that starts with the content of this beat. */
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

  /** Returns how much later than one interval the next beat may come. */
  public Duration quietDelay(BeatSpec spec) {
    return link != null && link.isHealthy() ? spec.quietDelay() : Duration.ZERO;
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

  /** Returns a copy that names the floating IP that is the machine's name server; null: none. */
  public Beat withFloatingNameServer(@Nullable String address) {
    return toBuilder().beacon(beacon.withFloatingNameServer(address)).build();
  }

  /** Returns a copy that reports the version of the sending beacon. */
  public Beat withVersion(String version) {
    return toBuilder().beacon(beacon.withVersion(version)).build();
  }

  /**
   * Returns a copy that names the machine's previous boot. Once the node has applied an order, the
   * controller has seen that name, and this beat is returned as it is.
   *
   * @param previousBoot null: it is not known
   */
  public Beat withPreviousBoot(@Nullable String previousBoot) {
    return previousBoot == null || groups.stream().anyMatch(group -> group.epoch() > 0)
        ? this
        : toBuilder().beacon(beacon.withPreviousBoot(previousBoot)).build();
  }

  /** Returns the incarnation of the orders that the node follows; empty: it follows none. */
  public String incarnation() {
    return Objects.requireNonNullElse(beacon.incarnation(), "");
  }

  /** Returns whether the node reports that it is {@linkplain SelfFencingState#CUT_OFF cut off}. */
  public boolean reportsCutOff() {
    return beacon.selfFencing() == SelfFencingState.CUT_OFF;
  }

  /**
   * Returns whether the node reports a service that the spec lacks, and that may not be stopped.
   */
  public boolean reportsUnknownService(ClusterSpec spec) {
    return resources.stream()
        .anyMatch(
            s -> s.state() != ResourceReport.State.STOPPED && spec.groupOf(s.resource()).isEmpty());
  }

  /** Returns the report of a group; empty: the node does not report it. */
  public Optional<GroupReport> group(String name) {
    for (GroupReport report : groups) {
      if (report.group().equals(name)) {
        return Optional.of(report);
      }
    }
    return Optional.empty();
  }

  /** Returns a duration that a node reports in whole milliseconds, unless it is zero or absurd. */
  static @Nullable Duration plausibleDurationOrNull(@Nullable Duration time) {
    return time != null && time.toDays() == 0 && time.toMillis() > 0
        ? Duration.ofMillis(time.toMillis())
        : null;
  }

  /** Returns the report of a service; empty: the node does not report it. */
  public Optional<ResourceReport> resource(String name) {
    for (ResourceReport report : resources) {
      if (report.resource().equals(name)) {
        return Optional.of(report);
      }
    }
    return Optional.empty();
  }

  /** Returns the {@linkplain ResourceReport#neverPassed error of a service's new monitor}. */
  public Optional<String> neverPassedError(String service) {
    return resource(service).map(ResourceReport::neverPassed);
  }

  /**
   * Returns how long after this beat the node will restart a service that it has left running
   * although its monitors fail; empty: no restart is waiting.
   */
  public Optional<Duration> timeUntilRestart(String service) {
    return resource(service)
        .map(ResourceReport::restartAt)
        .map(at -> plausibleDurationOrNull(at.minus(uptime)));
  }

  /** Returns what this node's outside check has found about a group on its owner, if anything. */
  public Optional<OutsideReport> findOutsideReport(GroupSpec group, String owner) {
    String peer = group.sharedAddress().isPresent() ? null : owner;
    return outside.stream()
        .filter(
            report -> report.group().equals(group.name()) && Objects.equals(report.peer(), peer))
        .findFirst();
  }

  /** Collects the components of a {@link Beat} by name. */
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
     * Returns the beat.
     *
     * @throws IllegalArgumentException if something is too large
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
