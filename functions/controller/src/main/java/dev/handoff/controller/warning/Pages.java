package dev.handoff.controller.warning;

import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Page;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Downtime;
import dev.handoff.events.Incident;
import dev.handoff.events.IncidentSubject;
import dev.handoff.events.Schedule;
import dev.handoff.events.Severity;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that one outage pages the operator only once. A page (the alert for a critical warning)
 * stays open until the recovery has lasted for {@link #MIN_RECOVERY_TIME}, as with {@code
 * keep_firing_for} in Prometheus. If the condition returns sooner, no new page is sent. A page that
 * has returned soon after its all-clear stays open for {@link #EXTENSION_AFTER_RETURN} longer.
 *
 * <p>Keeping a page open delays no placement and no handover. It can bring a failover forward,
 * because a group at its move limit may stop waiting for its owner while the page is open.
 */
public final class Pages {

  /** How long a problem must be known to be absent before its page is resolved. */
  static final Duration MIN_RECOVERY_TIME = Schedule.UNTIL_NEXT_RUN;

  /**
   * How much longer a page stays open if it was sent within {@link Incident#RECURRENCE_WINDOW} of
   * the last one's end. A problem that keeps returning then pages twice, instead of every few
   * minutes.
   */
  private static final Duration EXTENSION_AFTER_RETURN = Duration.ofMinutes(10);

  private Pages() {}

  /**
   * Returns the record with a {@code WarningRaised} event, and with an open page if the warning is
   * critical. Returns the record unchanged if a page for the same outage is already open and its
   * daily reminder is not due.
   */
  static ClusterRecord raiseWarning(
      ClusterRecord record, Warning warning, Duration lasted, Instant now) {
    Optional<Page> openPage = findOpenPage(record, warning);
    // Page the operator again if the group seemed to have recovered since the last page, because
    // this is probably a new outage. The last page stayed open only because it was extended, or
    // because a possibly faulty node still reported a failed outside check.
    if (openPage.filter(page -> hasSeemedServedLongEnough(page, now)).isPresent()) {
      return raiseWarning(
          closePageWithoutRecovery(record, openPage.get(), "a new outage has begun", now),
          warning,
          lasted,
          now);
    }
    if (openPage
        .filter(page -> now.isBefore(page.sentAt().plus(WarningDelay.REMINDER_INTERVAL)))
        .isPresent()) {
      return record;
    }
    ClusterRecord next = record.withEvent(now, new ClusterEvent.WarningRaised(warning, lasted));
    Instant since = openPage.map(Page::since).orElse(now.minus(lasted));
    Downtime downtime = openPage.map(Page::downtime).orElse(null);
    return warning.severity() == Severity.CRITICAL
        ? addOrReplacePage(next, new Page(warning, since, now, null, null, downtime))
        : next;
  }

  /**
   * Returns the record with a {@code WarningCleared} event. Returns the record unchanged if the
   * warning has an open page, because {@link #resolveRecovered} clears such a warning later.
   */
  static ClusterRecord clearWarning(ClusterRecord record, Warning warning, Instant now) {
    return findOpenPage(record, warning).isPresent()
        ? record
        : record.withEvent(now, new ClusterEvent.WarningCleared(warning, null, null, null));
  }

  /**
   * Updates the recovery time of each open page, and resolves the pages whose recovery has lasted
   * long enough. The record's active warnings must be up to date.
   */
  static ClusterRecord resolveRecovered(ClusterRecord record, Outages outages, Instant now) {
    ClusterRecord next = record;
    for (Page page : record.alerting().pages()) {
      next =
          page.resolvesOnlyWhenServing()
              ? updateOutagePage(next, page, outages, now)
              : updateOrResolvePage(
                  next,
                  page,
                  !page.isActiveIn(next),
                  MIN_RECOVERY_TIME.plus(outages.timeToDetectLossOfAllNodes()),
                  now);
    }
    return next;
  }

  /**
   * Closes all open pages of a cluster whose record is being deleted or replaced, because no later
   * evaluation could resolve them.
   */
  public static ClusterRecord closeAll(ClusterRecord record, String reason, Instant now) {
    ClusterRecord next = record;
    for (Page page : record.alerting().pages()) {
      next = closePageWithoutRecovery(next, page, reason, now);
    }
    return next;
  }

  /** Returns the record in which the group's open page, if it has one, counts an outage. */
  public static ClusterRecord countOutage(ClusterRecord record, ClusterEvent.OutageEnded outage) {
    return Page.find(record, WarningKind.GROUP_DOWN, outage.group())
        .map(page -> addOrReplacePage(record, page.withOutage(outage)))
        .orElse(record);
  }

  private static ClusterRecord updateOutagePage(
      ClusterRecord record, Page page, Outages outages, Instant now) {
    String group = Objects.requireNonNull(page.warning().group());
    Optional<String> stopReason = Outages.intentionalStopReason(record, group);
    if (stopReason.isPresent()) {
      return page.isActiveIn(record)
          ? record
          : closePageWithoutRecovery(record, page, stopReason.get(), now);
    }
    Instant recoveryStart = page.recoveredAt();
    // Restart the recovery timer if a service has failed since the recovery started. The current
    // status would miss a service that failed and was restarted between two evaluations.
    boolean hasFailedAgain =
        recoveryStart != null && outages.hasFailedBetween(group, recoveryStart, now);
    Page tracked = page.withSeemedServedSince(disputedRecoveryStart(page, group, outages, now));
    // Stop adding up short outages once the group has seemed to recover, because the open page
    // covers them. Only an unbroken outage then raises the warning, and pages again.
    return updateOrResolvePage(
        hasSeemedServedLongEnough(tracked, now)
            ? removeEpisodes(record, page.warning().key())
            : record,
        hasFailedAgain ? tracked.withRecoveredAt(null) : tracked,
        outages.isKnownToBeServed(group),
        MIN_RECOVERY_TIME.plus(outages.failureDetectionTime(group)),
        now);
  }

  /**
   * Returns the time since which the group has seemed to be served, although a possibly faulty node
   * reports a failed outside check. Returns null if the group is not in that state.
   *
   * <p>Once the time is {@link #MIN_RECOVERY_TIME} old, it is returned even during a new outage, so
   * that {@link #raiseWarning} sends a new page.
   */
  private static @Nullable Instant disputedRecoveryStart(
      Page page, String group, Outages outages, Instant now) {
    if (outages.isServedButDisputed(group)) {
      return Objects.requireNonNullElse(page.seemedServedSince(), now);
    }
    return hasSeemedServedLongEnough(page, now) ? page.seemedServedSince() : null;
  }

  private static boolean hasSeemedServedLongEnough(Page page, Instant now) {
    return page.seemedServedSince() != null
        && !now.isBefore(page.seemedServedSince().plus(MIN_RECOVERY_TIME));
  }

  private static ClusterRecord updateOrResolvePage(
      ClusterRecord record,
      Page page,
      boolean hasRecovered,
      Duration requiredRecoveryTime,
      Instant now) {
    if (!hasRecovered) {
      return addOrReplacePage(record, page.withRecoveredAt(null));
    }
    // Restart the recovery timer if the saved start time is in the future, because a wrong clock
    // must have written it.
    Instant recoveryStart =
        Optional.ofNullable(page.recoveredAt()).filter(now::isAfter).orElse(now);
    Instant due = recoveryStart.plus(requiredRecoveryTime);
    Page recovering = page.withRecoveredAt(recoveryStart);
    if (page.isActiveIn(record) || now.isBefore(due)) {
      return addOrReplacePage(record, recovering);
    }
    if (hasReturned(record, page) && now.isBefore(due.plus(EXTENSION_AFTER_RETURN))) {
      return addOrReplacePage(
          record,
          page.resolvesOnlyWhenServing()
              ? recovering.withSeemedServedSince(recoveryStart)
              : recovering);
    }
    return removePageAndWarning(record, page.warning().key())
        .withEvent(
            now,
            new ClusterEvent.WarningCleared(page.warning(), recoveryStart, null, page.downtime()));
  }

  private static boolean hasReturned(ClusterRecord record, Page page) {
    return record.findOpenIncident(page.warning().key()).filter(i -> i.times() > 1).isPresent();
  }

  private static ClusterRecord closePageWithoutRecovery(
      ClusterRecord record, Page page, String reason, Instant now) {
    return removePageAndWarning(record, page.warning().key())
        .withEvent(now, new ClusterEvent.WarningCleared(page.warning(), null, reason, null));
  }

  /**
   * Removes a page together with its active warning and past episodes, so that the next occurrence
   * of the problem sends a new page.
   */
  private static ClusterRecord removePageAndWarning(ClusterRecord record, IncidentSubject key) {
    var alerting = removeEpisodes(record, key).alerting();
    return record.withAlerting(
        alerting
            .withPages(
                alerting.pages().stream().filter(p -> !p.warning().key().equals(key)).toList())
            .withWarnings(
                alerting.warnings().stream().filter(w -> !w.warning().key().equals(key)).toList()));
  }

  private static ClusterRecord removeEpisodes(ClusterRecord record, IncidentSubject key) {
    var alerting = record.alerting();
    return record.withAlerting(
        alerting.withEpisodes(
            alerting.episodes().stream().filter(e -> !e.warning().key().equals(key)).toList()));
  }

  private static ClusterRecord addOrReplacePage(ClusterRecord record, Page page) {
    List<Page> pages = new ArrayList<>(record.alerting().pages());
    findOpenPage(record, page.warning())
        .ifPresentOrElse(old -> pages.set(pages.indexOf(old), page), () -> pages.add(page));
    return record.withAlerting(record.alerting().withPages(pages));
  }

  private static Optional<Page> findOpenPage(ClusterRecord record, Warning warning) {
    return record.alerting().pages().stream()
        .filter(page -> page.warning().key().equals(warning.key()))
        .findFirst();
  }
}
