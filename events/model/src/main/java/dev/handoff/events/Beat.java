package dev.handoff.events;

import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.SortedCopy;
import dev.handoff.events.text.PlainText;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The heartbeat that a beacon publishes. Its size is bounded, because a node can write anything. A
 * beat is invalid with more than {@value #MAX_ELEMENTS} elements in a collection, or with a boot
 * id, attribute name or attribute value of more than {@value #MAX_LENGTH} characters.
 *
 * @param boot id of the machine's boot; a new one voids all orders
 * @param sequence grows with every beat of a boot; its change is the only proof of liveness
 * @param uptime monotonic time since the boot, taken when the beat was made
 * @param sent the node's wall clock; it can cause another read, but never decides
 * @param urgent sent at once because something changed
 * @param leaving the node shuts down on purpose and has stopped what it ran
 * @param planVersion version of the plan that the node holds; empty before the first
 * @param groups the node's progress with each group's order
 * @param resources state of each service of the plan
 * @param attributes node attributes published by probes, {@value #VERSION} and {@value
 *     #REFUSED_PLAN}. Like the names of cluster, node and plan, they are kept as {@linkplain
 *     PlainText plain text}, because commands print them to a terminal
 * @param missed peers whose beats have stopped, as this node sees it
 * @param link null: the node does not use the peer link
 */
public record Beat(
    String cluster,
    String node,
    String boot,
    long sequence,
    Duration uptime,
    Instant sent,
    boolean urgent,
    boolean leaving,
    String planVersion,
    List<GroupReport> groups,
    List<ResourceReport> resources,
    Map<String, String> attributes,
    List<MissedBeat> missed,
    @Nullable LinkReport link) {

  /**
   * How many groups, resources, attributes and missed beats each a beat may have: more than the
   * largest spec can ask for.
   */
  public static final int MAX_ELEMENTS = 2_000;

  /**
   * The attribute in which a beacon reports its version, like Pacemaker's {@code #feature-set}. No
   * probe can have this name.
   */
  public static final String VERSION = "#version";

  /**
   * The attribute by which a node reports that it refuses the newest plan, with the reason. It
   * keeps the plan that it holds.
   */
  public static final String REFUSED_PLAN = "#refused-plan";

  /** The attribute that is present until every probe has run once, as after a beacon restart. */
  public static final String MEASURING = "#measuring";

  /**
   * The attribute that is present from the moment a node isolates itself until its contact with the
   * store has lasted for {@code beat.timeout}. Its value is {@value #CUT_OFF} or {@value
   * #RECOVERING}. A node's beats may arrive although it gets no reply in time.
   */
  public static final String ISOLATED = "#isolated";

  /** The node starts nothing before it has stored a beat without this value. */
  public static final String CUT_OFF = "cut-off";

  /** The node gets replies in time again. */
  public static final String RECOVERING = "recovering";

  /**
   * With a service's name appended, the attribute that says how a check fails which a spec has
   * brought while the service ran. It is present until that check passes, and the failure does not
   * count.
   */
  public static final String NEVER_PASSED = "#never-passed:";

  /** The attribute that is present while such a check has neither passed nor failed yet. */
  public static final String PROVING = "#proving";

  /** The attribute by which a member of a pool reports a {@link Notice}. */
  public static final String NOTICE = "#notice";

  /**
   * The attribute that names the machine's boot before this one. It is sent until the node has
   * applied an order, so the controller has seen it by then.
   */
  public static final String FORMER_BOOT = "#former-boot";

  /**
   * The attribute that names the {@linkplain Stamp#incarnation incarnation} of the orders that the
   * node follows. The epochs of the beat mean something only to that one.
   */
  public static final String INCARNATION = "#incarnation";

  /** The prefix of attributes that do not come from a probe. */
  private static final String BUILT_IN_PREFIX = "#";

  /** How many characters a boot id and the name and value of an attribute may have. */
  public static final int MAX_LENGTH = 256;

  private static final Instant MAX_SENT = Instant.parse("9999-01-01T00:00:00Z");
  private static final Duration MAX_UPTIME = Duration.ofDays(36_500);

  /**
   * Checks the bounds, and clips the times to the years 1970 to 9999, and to a century of uptime.
   *
   * @throws IllegalArgumentException if something is too large
   */
  public Beat {
    checkSize("groups", groups.size(), MAX_ELEMENTS);
    checkSize("resources", resources.size(), MAX_ELEMENTS);
    checkSize("attributes", attributes.size(), MAX_ELEMENTS);
    checkSize("missed beats", missed.size(), MAX_ELEMENTS);
    checkSize("characters of a boot id", boot.length(), MAX_LENGTH);
    attributes.forEach((name, value) -> {
      checkSize("characters of an attribute's name", name.length(), MAX_LENGTH);
      checkSize("characters of an attribute's value", value.length(), MAX_LENGTH);
    });
    // An age of millions of years would overflow where an alert prints it.
    sent = sent.isBefore(Instant.EPOCH) ? Instant.EPOCH : sent.isAfter(MAX_SENT) ? MAX_SENT : sent;
    uptime = uptime.isNegative() ? Duration.ZERO : Collections.min(List.of(uptime, MAX_UPTIME));
    cluster = PlainText.line(cluster, MAX_LENGTH);
    node = PlainText.line(node, MAX_LENGTH);
    planVersion = PlainText.line(planVersion, MAX_LENGTH);
    groups = List.copyOf(groups);
    resources = List.copyOf(resources);
    attributes = plain(attributes);
    missed = List.copyOf(missed);
  }

  /** Creates the beat of a node without a link. */
  public Beat(
      String cluster,
      String node,
      String boot,
      long sequence,
      Duration uptime,
      Instant sent,
      boolean urgent,
      boolean leaving,
      String planVersion,
      List<GroupReport> groups,
      List<ResourceReport> resources,
      Map<String, String> attributes,
      List<MissedBeat> missed) {
    this(
        cluster,
        node,
        boot,
        sequence,
        uptime,
        sent,
        urgent,
        leaving,
        planVersion,
        groups,
        resources,
        attributes,
        missed,
        null);
  }

  /** Returns how much later than one interval the next beat may come. */
  public Duration quietDelay(BeatSpec spec) {
    return link != null && link.isHealthy() ? spec.quietDelay() : Duration.ZERO;
  }

  private static Map<String, String> plain(Map<String, String> attributes) {
    Map<String, String> plain = new TreeMap<>();
    attributes.forEach((name, value) ->
        plain.put(PlainText.line(name, MAX_LENGTH), PlainText.line(value, MAX_LENGTH)));
    return SortedCopy.of(plain);
  }

  private static void checkSize(String what, int size, int max) {
    if (size > max) {
      throw new IllegalArgumentException(size + " " + what + ", at most " + max);
    }
  }

  /** Returns a copy that reports the version of the sending beacon. */
  public Beat sentBy(String version) {
    return with(VERSION, version);
  }

  /** Returns this beat with {@link #FORMER_BOOT}, if that is due; null: that boot is not known. */
  public Beat after(@Nullable String formerBoot) {
    return formerBoot == null || groups.stream().anyMatch(group -> group.epoch() > 0)
        ? this
        : with(FORMER_BOOT, formerBoot);
  }

  private Beat with(String attribute, String value) {
    Map<String, String> more = new TreeMap<>(attributes);
    more.put(attribute, value);
    return with(groups, more);
  }

  private Beat with(List<GroupReport> reports, Map<String, String> more) {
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
        reports,
        resources,
        more,
        missed,
        link);
  }

  /** Returns a copy with other reports of the groups. */
  public Beat withGroups(List<GroupReport> reports) {
    return with(reports, attributes);
  }

  /** Returns the value of {@link #INCARNATION}; empty: the node follows no orders. */
  public String incarnation() {
    return attributes.getOrDefault(INCARNATION, "");
  }

  /** Whether the node says that it is {@link #CUT_OFF}. */
  public boolean saysCutOff() {
    return CUT_OFF.equals(attributes.get(ISOLATED));
  }

  /** Whether the beat shows a service that a spec lacks, and that is not known to be stopped. */
  public boolean showsMoreThan(ClusterSpec spec) {
    return resources.stream()
        .anyMatch(
            s -> s.state() != ResourceReport.State.STOPPED && spec.groupOf(s.resource()).isEmpty());
  }

  /** Returns the attributes that probes published. */
  public Map<String, String> measured() {
    Map<String, String> measured = new TreeMap<>(attributes);
    measured.keySet().removeIf(name -> name.startsWith(BUILT_IN_PREFIX));
    return measured;
  }

  public Optional<GroupReport> group(String name) {
    for (GroupReport report : groups) {
      if (report.group().equals(name)) {
        return Optional.of(report);
      }
    }
    return Optional.empty();
  }

  /** Returns how the new check of a running service fails; see {@link #NEVER_PASSED}. */
  public Optional<String> neverPassed(String service) {
    return Optional.ofNullable(attributes.get(NEVER_PASSED + service));
  }

  public Optional<ResourceReport> resource(String name) {
    for (ResourceReport report : resources) {
      if (report.resource().equals(name)) {
        return Optional.of(report);
      }
    }
    return Optional.empty();
  }
}
