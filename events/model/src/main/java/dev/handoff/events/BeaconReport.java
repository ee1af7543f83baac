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
 * The part of a {@link Beat} in which the beacon reports on itself. What does not apply is null or
 * empty, and so takes no room in the JSON. Each text is reduced to one plain line of at most
 * {@value Beat#MAX_LENGTH} characters.
 *
 * @param version the beacon's version; null: not known
 * @param previousBoot the id of the machine's boot before this one; null: not known, or the node
 *     has applied an order, so the controller has seen it
 * @param incarnation the {@linkplain Stamp#incarnation incarnation} of the orders that the node
 *     follows. The epochs in the beat count only for that one; null: it follows no orders
 * @param planRefusal why the node refuses the newest plan, and keeps the one that it holds; null:
 *     it refuses none
 * @param selfFencing null: the node is not self-fenced
 * @param notice the cloud's announcement that it will take this member of a pool away; null: none
 * @param measuring whether a probe has not run once, as after a restart of the beacon. Its
 *     attribute is missing then
 * @param shuttingDown whether the node asks to be relieved of its groups, and serves meanwhile. Its
 *     {@linkplain Beat#leaving last beat} follows
 * @param shutdownTook the time from the start of a shutdown until its exclusive services were down,
 *     less than a day; null: they are not, or it took no time. It only shows when an outage began
 * @param wavering the groups whose {@code follows} check has passed here, and has failed since, but
 *     fewer than {@value Probe.Primary#FAILURES_IN_A_TIE} times in a row
 * @param notPrimary why the last {@code follows} check did not pass here, by group, in at most
 *     {@value #MAX_REASON_LENGTH} characters each
 * @param floatingNameServer an address of the cluster that the machine uses as its name server;
 *     null: it uses none
 * @param kills the latest kill of each service that the beacon has killed recently, at most {@value
 *     KillReport#MAX_PER_BEAT}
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
    @Nullable String floatingNameServer,
    List<KillReport> kills)
    implements BeaconReportBuilder.With {

  /** Each beat of a replica carries a reason, and the store charges by size. */
  public static final int MAX_REASON_LENGTH = 130;

  /** The report that says nothing. */
  public static final BeaconReport EMPTY =
      new BeaconReport(
          null, null, null, null, null, null, false, false, null, List.of(), Map.of(), null,
          List.of());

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
    Map<String, String> reasons = new TreeMap<>();
    notPrimary.entrySet().stream()
        .limit(Beat.MAX_ELEMENTS)
        .forEach(each ->
            reasons.put(
                PlainText.line(each.getKey(), Beat.MAX_LENGTH),
                PlainText.line(each.getValue(), MAX_REASON_LENGTH)));
    notPrimary = SortedCopy.of(reasons);
  }

  private static @Nullable String sanitiseText(@Nullable String text) {
    return text == null ? null : PlainText.line(text, Beat.MAX_LENGTH);
  }

  /** Returns whether the node refuses the newest plan. */
  public boolean refusesPlan() {
    return planRefusal != null;
  }

  /** Returns whether the node is cut off from the store, or still recovers from that. */
  public boolean isSelfFenced() {
    return selfFencing != null;
  }
}
