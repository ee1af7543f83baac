package dev.handoff.tools.acceptance.aws;

import dev.handoff.controller.port.Time;
import dev.handoff.tools.acceptance.Poller;
import dev.handoff.tools.acceptance.Poller.PollResult;
import dev.handoff.tools.acceptance.Testbed.ReceivedAlert;
import dev.handoff.ui.client.ClusterClientException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * Checks the filter policy for pages in docs/handbook/notifications.md, by comparing a queue that
 * has this filter with one that has none.
 *
 * <p>The filter matches message attributes. AWS's guide says that SNS does not send attributes with
 * {@code MessageStructure=json}, which alerts use. If that is true, the filter drops every alert.
 */
final class PagerFilter {

  /** Allows for a run of the schedule, which comes once a minute, and for the all-clear's delay. */
  private static final Duration ALERT_TIMEOUT = Duration.ofMinutes(5);

  /** How much later the filtered queue may get an alert than the other one. */
  private static final Duration DELIVERY_TIMEOUT = Duration.ofMinutes(1);

  private final AlertQueue unfiltered;
  private final AlertQueue filtered;
  private final Poller poller;

  PagerFilter(AlertQueue unfiltered, AlertQueue filtered, Time time) {
    this.unfiltered = unfiltered;
    this.filtered = filtered;
    this.poller = new Poller(time);
  }

  /**
   * Returns the page {@code all-unreachable}, once the unfiltered queue has it.
   *
   * @throws ClusterClientException if it does not arrive in time
   */
  ReceivedAlert awaitPage() throws ClusterClientException {
    return await(
        "the page all-unreachable is sent",
        unfiltered,
        ALERT_TIMEOUT,
        alert -> isCritical(alert) && alert.field("alert").equals("all-unreachable"));
  }

  /**
   * Waits for the page's all-clear, and returns what the filter has passed and dropped.
   *
   * @throws ClusterClientException if the filter has dropped the page or its all-clear, or has
   *     passed a message that is neither critical nor the end of a problem. It is also thrown if no
   *     warning was sent, because the filter then had nothing to drop
   */
  String verify(ReceivedAlert page) throws ClusterClientException {
    ReceivedAlert allClear =
        await(
            "the all-clear is sent",
            unfiltered,
            ALERT_TIMEOUT,
            alert ->
                resolves(alert) && alert.field("incident.id").equals(page.field("incident.id")));
    awaitBehindFilter("the page", page);
    awaitBehindFilter("the all-clear", allClear);
    List<String> leaked =
        filtered.readAll().stream()
            .filter(PagerFilter::mustBeDropped)
            .map(ReceivedAlert::subject)
            .toList();
    if (!leaked.isEmpty()) {
      throw new ClusterClientException("the filter has passed what must not page: " + leaked, true);
    }
    long warnings =
        unfiltered.readAll().stream()
            .filter(alert -> mustBeDropped(alert) && alert.field("severity").equals("warning"))
            .count();
    if (warnings == 0) {
      throw new ClusterClientException("no warning was sent, so the filter had none to drop", true);
    }
    return "it passed a page and its all-clear, and dropped each warning (%d)".formatted(warnings);
  }

  private void awaitBehindFilter(String what, ReceivedAlert sent) throws ClusterClientException {
    await(
        "the filter passes %s, which arrived without the filter".formatted(what),
        filtered,
        DELIVERY_TIMEOUT,
        alert -> alert.field("id").equals(sent.field("id")));
  }

  private ReceivedAlert await(
      String what, AlertQueue queue, Duration timeout, Predicate<ReceivedAlert> isWanted)
      throws ClusterClientException {
    return poller.until(
        what,
        timeout,
        () -> {
          List<ReceivedAlert> arrived = queue.readAll();
          return arrived.stream()
              .filter(isWanted)
              .findFirst()
              .map(PollResult::found)
              .orElseGet(
                  () -> PollResult.missing("other messages in that queue: " + arrived.size()));
        });
  }

  /** A completed failover has the severity warning, but passes because it ends a problem. */
  private static boolean mustBeDropped(ReceivedAlert alert) {
    return !isCritical(alert) && !resolves(alert);
  }

  private static boolean isCritical(ReceivedAlert alert) {
    return alert.field("severity").equals("critical");
  }

  private static boolean resolves(ReceivedAlert alert) {
    return alert.field("resolves").equals("true");
  }
}
