package dev.handoff.config;

import static java.util.stream.Collectors.joining;

import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.events.text.Durations;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Reads {@code heartbeat}, {@code link} and {@code self-fencing}. With self-fencing, it computes an
 * omitted {@code after} and {@code timeout}. Each keeps its usual default wherever that is valid,
 * so that a file is stored the same way as by earlier versions.
 */
final class TimingReader {

  /** The longest timeout that is computed. A slower failover has to be written into the spec. */
  static final Duration MAX_COMPUTED_TIMEOUT = Duration.ofMinutes(2);

  private final Problems problems;
  private final Place selfFencingPlace;
  private final Duration interval;
  private final @Nullable LinkSpec link;

  // The values as they are written, or null if the file omits them.
  private final @Nullable Duration timeout;
  private final @Nullable Duration after;
  private final SelfFencing.@Nullable Action action;

  TimingReader(Fields topLevel, Problems problems) {
    this.problems = problems;
    Optional<Fields> heartbeat = readSection(topLevel, "heartbeat", problems);
    interval =
        heartbeat.map(f -> f.readOptionalDuration("interval")).orElse(BeatSpec.DEFAULT.interval());
    timeout = heartbeat.map(f -> f.readOptionalDuration("timeout")).orElse(null);
    heartbeat.ifPresent(Fields::reportUnknownKeys);

    link = readSection(topLevel, "link", problems).map(TimingReader::readPeerLink).orElse(null);

    Optional<Fields> selfFencing = readSection(topLevel, "self-fencing", problems);
    selfFencingPlace = topLevel.placeOf("self-fencing");
    after = selfFencing.map(f -> f.readOptionalDuration("after")).orElse(null);
    action = selfFencing.map(f -> f.readOptionalEnum("do", SelfFencing.Action.class)).orElse(null);
    selfFencing.ifPresent(Fields::reportUnknownKeys);
  }

  private static Optional<Fields> readSection(Fields topLevel, String key, Problems problems) {
    Node node = topLevel.optionalValue(key);
    return node == null ? Optional.empty() : Optional.of(Fields.of(node, key, problems));
  }

  private static LinkSpec readPeerLink(Fields fields) {
    LinkSpec link =
        new LinkSpec(
            fields.readInteger("port", LinkSpec.DEFAULT.port()),
            fields.readDuration("interval", LinkSpec.DEFAULT.interval()),
            fields.readDuration("timeout", LinkSpec.DEFAULT.timeout()));
    fields.reportUnknownKeys();
    return link;
  }

  SelfFencing selfFencing() {
    return selfFencingWith(action == null ? SelfFencing.Action.IGNORE : action);
  }

  /** Returns the heartbeat settings, and reports a computed timeout that is too long. */
  BeatSpec beat(List<GroupSpec> groups) {
    BeatSpec beat = beatWith(selfFencing(), groups);
    if (isComputedTooLong(beat)) {
      reportTimeoutTooLong(beat.timeout(), findSlowestToStop(groups).orElseThrow());
    }
    return beat;
  }

  /**
   * Returns the spec that the file would give with {@code do: stop}, or empty if that file would be
   * refused.
   */
  Optional<ClusterSpec> tryWithSelfFencing(ClusterSpec spec) {
    SelfFencing rule = selfFencingWith(SelfFencing.Action.STOP);
    ClusterSpec changed = spec.withSelfFencing(rule).withBeat(beatWith(rule, spec.groups()));
    return !isComputedTooLong(changed.beat()) && SpecChecks.findProblems(changed).isEmpty()
        ? Optional.of(changed)
        : Optional.empty();
  }

  /**
   * Returns the heartbeat timeout that these groups would need with {@code do: stop} and a computed
   * delay.
   */
  Duration timeoutNeededForSelfFencing(List<GroupSpec> groups) {
    return computeTimeout(new SelfFencing(computeDelay(), SelfFencing.Action.STOP), groups);
  }

  private boolean isComputedTooLong(BeatSpec beat) {
    return timeout == null && beat.timeout().compareTo(MAX_COMPUTED_TIMEOUT) > 0;
  }

  private SelfFencing selfFencingWith(SelfFencing.Action chosen) {
    Duration omitted =
        chosen == SelfFencing.Action.IGNORE ? SelfFencing.IGNORE.after() : computeDelay();
    return new SelfFencing(after == null ? omitted : after, chosen);
  }

  /** Returns a delay for self-fencing that outlasts one lost heartbeat and a failed link. */
  private Duration computeDelay() {
    return Stream.of(interval, link == null ? Duration.ZERO : link.timeout())
        .filter(TimingReader::isInRange)
        .map(time -> time.multipliedBy(2))
        .reduce(SelfFencing.IGNORE.after(), TimingReader::longer);
  }

  private BeatSpec beatWith(SelfFencing rule, List<GroupSpec> groups) {
    return new BeatSpec(interval, timeout == null ? computeTimeout(rule, groups) : timeout, link);
  }

  /**
   * Returns the usual timeout if a self-fencing node can stop each group within it. Otherwise
   * returns the whole seconds that the node needs, also for the lease of an address.
   */
  private static Duration computeTimeout(SelfFencing rule, List<GroupSpec> groups) {
    Duration usual = BeatSpec.DEFAULT.timeout();
    return findSlowestToStop(groups)
        .filter(_ -> rule.action() != SelfFencing.Action.IGNORE && isInRange(rule.after()))
        .map(group -> rule.maxTimeUntilStopped(group.stopTime()))
        .filter(needed -> needed.compareTo(usual) > 0)
        .map(needed -> longer(needed, rule.minTimeoutForLease()))
        .map(needed -> needed.plusSeconds(1).minusNanos(1).truncatedTo(ChronoUnit.SECONDS))
        .orElse(usual);
  }

  private static Optional<GroupSpec> findSlowestToStop(List<GroupSpec> groups) {
    return groups.stream()
        .filter(group -> group.resources().stream().allMatch(TimingReader::hasStopTimeoutInRange))
        .max(Comparator.comparing(GroupSpec::stopTime));
  }

  private static boolean hasStopTimeoutInRange(Resource resource) {
    return !(resource instanceof Service service) || isInRange(service.stopTimeout());
  }

  /** Returns whether a time is worth computing with. {@link SpecChecks} reports a longer one. */
  private static boolean isInRange(Duration time) {
    return time.compareTo(ValueChecks.HOUR) <= 0;
  }

  private static Duration longer(Duration one, Duration other) {
    return Collections.max(List.of(one, other));
  }

  private void reportTimeoutTooLong(Duration needed, GroupSpec slowest) {
    String stopTimeouts =
        slowest.exclusiveServices().stream()
            .filter(service -> !(service.kind() instanceof ServiceType.External))
            .map(s -> Problems.quote(s.name()) + " " + Durations.format(s.stopTimeout()))
            .collect(joining(", "));
    problems.add(
        selfFencingPlace,
        "with self-fencing, a failover from a dead owner would wait %s, because a node waits %s and then needs the stop-timeouts of group %s (%s)"
            .formatted(
                Durations.format(needed),
                Durations.format(selfFencing().after()),
                Problems.quote(slowest.name()),
                stopTimeouts.isEmpty() ? "none" : stopTimeouts),
        "a timeout above %s is not computed: shorten these times, use fencing instead, or accept the wait with 'timeout: %s' under 'heartbeat'"
            .formatted(Durations.format(MAX_COMPUTED_TIMEOUT), Durations.format(needed)));
  }
}
