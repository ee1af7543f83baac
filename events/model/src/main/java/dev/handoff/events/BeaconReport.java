package dev.handoff.events;

import dev.handoff.events.json.OmittedIfFalse;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.SortedCopy;
import dev.handoff.events.text.PlainText;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of a heartbeat ({@link Beat}) in which the beacon reports its own state. Components that
 * do not apply are null or empty, so the JSON omits them. Each string is sanitised to one line of
 * at most {@value Beat#MAX_LENGTH} characters.
 *
 * @param version the beacon's version, or null if it is unknown
 * @param previousBoot the id of the machine's previous boot, or null if it is unknown. It is also
 *     null once the node has applied an order, because the controller has seen the id by then
 * @param incarnation the {@linkplain Stamp#incarnation id of the cluster record} whose orders the
 *     node follows, or null if the node has no orders. The epochs in the heartbeat are valid only
 *     for that record
 * @param planRefusal the reason why the node rejects the newest plan and keeps its current plan, or
 *     null if the node rejects no plan
 * @param selfFencing the node's self-fencing state, or null if the node has not fenced itself
 * @param notice the cloud's advance notice that it will take this pool member out of service, or
 *     null if there is no notice
 * @param measuring whether a probe is still waiting for its first result, for example after a
 *     restart of the beacon. The probe's attribute is missing until then
 * @param shuttingDown whether the node is shutting down and asks the controller to move its groups
 *     away. The node keeps serving in the meantime, and later sends its {@linkplain Beat#leaving
 *     final heartbeat}
 * @param shutdownTook the time from the start of the shutdown until the node's exclusive services
 *     had stopped (less than a day), or null if they have not stopped or stopped instantly. It is
 *     used only to determine when an outage started
 * @param wavering the groups whose {@code follows} check passed on this node and is now failing,
 *     but has failed fewer than {@value Probe.Primary#FAILURES_IN_A_TIE} times in a row, or for
 *     less than {@link Probe.Primary#FAILING_TIME_IN_A_TIE}
 * @param notPrimary for each group, the reason why its last {@code follows} check did not pass on
 *     this node, in at most {@value #MAX_REASON_LENGTH} characters
 * @param probeErrors for each probe that has never worked or has stopped working, the reason. The
 *     probe's last value may still be published
 * @param floatingNameServer the cluster's floating IP that the machine uses as its name server, or
 *     null if it uses none
 * @param kills the most recent SIGKILL of each service that the beacon has killed recently, at most
 *     {@value KillReport#MAX_PER_BEAT} in total
 * @param firstFailedBeat the sequence number at which the node's heartbeats began to fail, if they
 *     have lately failed for a whole interval, and otherwise null. The node could neither read
 *     orders nor report meanwhile
 * @param upFor for each exclusive program of a group with an outside check, the time since it came
 *     up, if that is less than its start timeout. It may not answer from outside yet
 */
@RecordBuilder
public record BeaconReport(
    @Nullable String version,
    @Nullable String previousBoot,
    @Nullable String incarnation,
    @Nullable String planRefusal,
    @Nullable SelfFencingState selfFencing,
    @Nullable Notice notice,
    @OmittedIfFalse boolean measuring,
    @OmittedIfFalse boolean shuttingDown,
    @Nullable Duration shutdownTook,
    List<String> wavering,
    Map<String, String> notPrimary,
    Map<String, String> probeErrors,
    @Nullable String floatingNameServer,
    List<KillReport> kills,
    @Nullable Long firstFailedBeat,
    Map<String, Duration> upFor)
    implements BeaconReportBuilder.With {

  /**
   * The maximum length of a reason in {@link #notPrimary}, in characters. The limit is low because
   * a database replica sends its reason with every heartbeat, and the store charges by size.
   */
  public static final int MAX_REASON_LENGTH = 130;

  /** A report in which every component is null, false or empty. */
  public static final BeaconReport EMPTY =
      new BeaconReport(
          null, null, null, null, null, null, false, false, null, List.of(), Map.of(), Map.of(),
          null, List.of(), null, Map.of());

  public BeaconReport {
    version = sanitiseText(version);
    previousBoot = sanitiseText(previousBoot);
    incarnation = sanitiseText(incarnation);
    planRefusal = sanitiseText(planRefusal);
    floatingNameServer = sanitiseText(floatingNameServer);
    shutdownTook = Beat.plausibleDurationOrNull(shutdownTook);
    kills = kills.stream().limit(KillReport.MAX_PER_BEAT).toList();
    wavering =
        wavering.stream()
            .limit(Beat.MAX_ELEMENTS)
            .map(name -> PlainText.line(name, Beat.MAX_LENGTH))
            .toList();
    notPrimary = sanitiseReasons(notPrimary, MAX_REASON_LENGTH);
    probeErrors = sanitiseReasons(probeErrors, Beat.MAX_LENGTH);
    upFor = sanitiseDurations(upFor);
  }

  private static Map<String, Duration> sanitiseDurations(Map<String, Duration> durations) {
    Map<String, Duration> sanitised = new TreeMap<>();
    durations.entrySet().stream()
        .limit(Beat.MAX_ELEMENTS)
        .filter(each -> !each.getValue().isNegative())
        .forEach(each ->
            sanitised.put(
                PlainText.line(each.getKey(), Beat.MAX_LENGTH),
                Duration.ofSeconds(each.getValue().toSeconds())));
    return SortedCopy.of(sanitised);
  }

  private static Map<String, String> sanitiseReasons(Map<String, String> reasons, int maxLength) {
    Map<String, String> sanitised = new TreeMap<>();
    reasons.entrySet().stream()
        .limit(Beat.MAX_ELEMENTS)
        .forEach(each ->
            sanitised.put(
                PlainText.line(each.getKey(), Beat.MAX_LENGTH),
                PlainText.line(each.getValue(), maxLength)));
    return SortedCopy.of(sanitised);
  }

  private static @Nullable String sanitiseText(@Nullable String text) {
    return text == null ? null : PlainText.line(text, Beat.MAX_LENGTH);
  }

  /** Returns whether the node refuses the newest plan. */
  public boolean refusesPlan() {
    return planRefusal != null;
  }

  /**
   * Returns whether the node has fenced itself after losing contact with the store, and has not
   * fully recovered yet.
   */
  public boolean isSelfFenced() {
    return selfFencing != null;
  }
}
