package dev.handoff.controller.warning;

import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Page;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.IncidentSubject;
import dev.handoff.events.Severity;
import dev.handoff.events.Warning;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Sends one page for one outage. A critical warning stays open in the pager until its recovery has
 * lasted for {@link #RECOVERY}, as with {@code keep_firing_for} in Prometheus. If the condition
 * returns before that, no new page is sent.
 *
 * <p>This class only decides which events are written. Placement and handovers read the active
 * warnings, which begin and end with their conditions, so a page that is held changes no decision.
 */
public final class Pages {

  /** How long a problem must be known to have been gone before its page is resolved. */
  static final Duration RECOVERY = Duration.ofSeconds(50);

  private Pages() {}

  /** Adds the event for a raised warning, unless its page is open and needs no reminder yet. */
  static ClusterRecord raise(ClusterRecord record, Warning warning, Duration lasted, Instant now) {
    Optional<Page> open = find(record, warning);
    // The operator has probably ended the first outage, so the next one has to wake them again.
    if (open.filter(page -> hasSeemedServed(page, now)).isPresent()) {
      return raise(close(record, open.get(), "a new outage has begun", now), warning, lasted, now);
    }
    if (open.filter(page -> now.isBefore(page.sentAt().plus(WarningDelay.REMINDER))).isPresent()) {
      return record;
    }
    ClusterRecord next = record.withEvent(now, new ClusterEvent.WarningRaised(warning, lasted));
    Instant since = open.map(Page::since).orElse(now.minus(lasted));
    return warning.severity() == Severity.CRITICAL
        ? store(next, new Page(warning, since, now, null, null))
        : next;
  }

  /** Adds the event for a warning that has ended. A page is left to {@link #resolveRecovered}. */
  static ClusterRecord clear(ClusterRecord record, Warning warning, Instant now) {
    return find(record, warning).isPresent()
        ? record
        : record.withEvent(now, new ClusterEvent.WarningCleared(warning, null, null));
  }

  /**
   * Tracks the recovery of each open page, and resolves those whose recovery has lasted. The
   * record's active warnings must be up to date.
   */
  static ClusterRecord resolveRecovered(ClusterRecord record, Outages outages, Instant now) {
    ClusterRecord next = record;
    for (Page page : record.alerting().pages()) {
      next =
          page.awaitsService()
              ? trackOutage(next, page, outages, now)
              : trackRecovery(
                  next,
                  page,
                  !page.isActiveIn(next),
                  RECOVERY.plus(outages.timeToMissAllNodes()),
                  now);
    }
    return next;
  }

  /**
   * Closes all pages of a record that is being deleted, because nothing would resolve them later.
   */
  public static ClusterRecord closeAll(ClusterRecord record, String why, Instant now) {
    ClusterRecord next = record;
    for (Page page : record.alerting().pages()) {
      next = close(next, page, why, now);
    }
    return next;
  }

  private static ClusterRecord trackOutage(
      ClusterRecord record, Page page, Outages outages, Instant now) {
    String group = Objects.requireNonNull(page.warning().group());
    Optional<String> unwanted = Outages.whyNotWanted(record, group);
    if (unwanted.isPresent()) {
      return page.isActiveIn(record) ? record : close(record, page, unwanted.get(), now);
    }
    Instant began = page.recoveredAt();
    // A service can fail and be restarted between two evaluations. Its recovery then starts again.
    boolean hadABreak = began != null && outages.hasFailedBetween(group, began, now);
    Page tracked = page.withDisputedSince(disputedSince(page, group, outages, now));
    return trackRecovery(
        record,
        hadABreak ? tracked.withRecoveredAt(null) : tracked,
        outages.isKnownToBeServed(group),
        RECOVERY.plus(outages.detectionTime(group)),
        now);
  }

  /**
   * Returns the start of a disputed recovery. One that has lasted is kept during the next outage.
   */
  private static @Nullable Instant disputedSince(
      Page page, String group, Outages outages, Instant now) {
    if (outages.isServedButDisputed(group)) {
      return Objects.requireNonNullElse(page.disputedSince(), now);
    }
    return hasSeemedServed(page, now) ? page.disputedSince() : null;
  }

  private static boolean hasSeemedServed(Page page, Instant now) {
    return page.disputedSince() != null && !now.isBefore(page.disputedSince().plus(RECOVERY));
  }

  private static ClusterRecord trackRecovery(
      ClusterRecord record, Page page, boolean hasRecovered, Duration required, Instant now) {
    if (!hasRecovered) {
      return store(record, page.withRecoveredAt(null));
    }
    // A time in the future was written by a wrong clock.
    Instant began = Optional.ofNullable(page.recoveredAt()).filter(now::isAfter).orElse(now);
    return page.isActiveIn(record) || now.isBefore(began.plus(required))
        ? store(record, page.withRecoveredAt(began))
        : remove(record, page.warning().key())
            .withEvent(now, new ClusterEvent.WarningCleared(page.warning(), began, null));
  }

  private static ClusterRecord close(ClusterRecord record, Page page, String why, Instant now) {
    return remove(record, page.warning().key())
        .withEvent(now, new ClusterEvent.WarningCleared(page.warning(), null, why));
  }

  /** Removes a page with all traces of its warning, so that the next occurrence pages again. */
  private static ClusterRecord remove(ClusterRecord record, IncidentSubject key) {
    var all = record.alerting();
    return record.withAlerting(
        all.withPages(all.pages().stream().filter(p -> !p.warning().key().equals(key)).toList())
            .withWarnings(
                all.warnings().stream().filter(w -> !w.warning().key().equals(key)).toList())
            .withEpisodes(
                all.episodes().stream().filter(e -> !e.warning().key().equals(key)).toList()));
  }

  private static ClusterRecord store(ClusterRecord record, Page page) {
    List<Page> pages = new ArrayList<>(record.alerting().pages());
    find(record, page.warning())
        .ifPresentOrElse(old -> pages.set(pages.indexOf(old), page), () -> pages.add(page));
    return record.withAlerting(record.alerting().withPages(pages));
  }

  private static Optional<Page> find(ClusterRecord record, Warning warning) {
    return record.alerting().pages().stream()
        .filter(page -> page.warning().key().equals(warning.key()))
        .findFirst();
  }
}
