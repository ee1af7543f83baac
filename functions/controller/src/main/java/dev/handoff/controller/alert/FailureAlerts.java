package dev.handoff.controller.alert;

import static dev.handoff.events.text.TimeText.formatDuration;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.Severity;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.text.FailCounts;
import dev.handoff.events.text.Kebab;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the alerts about failed services and misplaced addresses. */
final class FailureAlerts {

  private static final String MAY_RUN_TWICE =
      "Handoff does not stop it either. If the group moves to another node, the service may therefore run on both.";

  private static final String EFFECT_OF_A_KILL =
      "A killed service cannot finish its requests or write its data.";

  /**
   * The advice that is added when an alert about another event lists killed services. The runbook
   * steps for that event do not cover kills.
   */
  static final String ADVICE_AFTER_KILL =
      EFFECT_OF_A_KILL + " If it was only slow to stop, raise the timeout that this email names.";

  private FailureAlerts() {}

  static AlertContent forStartFailed(ClusterEvent.StartFailed failed) {
    return AlertContent.of(
            Severity.WARNING,
            "it did not start on " + failed.node(),
            """
            Handoff tries another node if there is one. It does not try %s for %s again until the
            failure-timeout has passed, the node has rebooted, or you run the command below.\
            """
                .formatted(failed.node(), failed.group()))
        .withGroupAndNode(failed.group(), failed.node())
        .withWhy(List.of(failed.node() + ": " + failed.detail()));
  }

  static AlertContent forAddressMoveRefused(ClusterEvent.AddressMoveRefused event) {
    return AlertContent.of(
            Severity.WARNING,
            "the cloud refuses to move it" + (event.to() == null ? "" : " to " + event.to()),
            """
            The cloud has refused the call that moves the address, usually because a permission or
            a tag is missing. While clients are not served, Handoff keeps trying by itself.\
            """)
        .withGroupAndNode(event.group(), null)
        .withWhy(List.of("the cloud's answer for " + event.address() + ": " + event.detail()));
  }

  static AlertContent forDriftFound(ClusterEvent.DriftFound drift) {
    String place = drift.foundAt() == null ? "unassigned" : "at " + drift.foundAt();
    return AlertContent.of(
            Severity.WARNING, "something else has moved it", "Handoff is moving the address back.")
        .withGroupAndNode(drift.group(), null)
        .withWhy(List.of(drift.address() + " was found " + place));
  }

  /**
   * Returns the alert for a service failure that needs an operator, or null if Handoff handles the
   * failure itself. A restart is reported later, when the service has recovered.
   */
  static @Nullable AlertContent forResourceFailed(ClusterEvent.ResourceFailed event) {
    OnFail onFail = event.onFail();
    if (onFail == null) {
      return null;
    }
    String consequence =
        switch (onFail) {
          case STOP -> "stays stopped";
          case STANDBY -> "has put " + event.node() + " on standby";
          case BLOCK -> "is left as it is";
          case RESTART, IGNORE -> "has failed";
        };
    return AlertContent.of(
            Severity.WARNING,
            "%s failed on %s and %s".formatted(event.resource(), event.node(), consequence),
            "Its monitor has on-fail: %s, so Handoff does not restart it and waits for you. %s"
                .formatted(Kebab.of(onFail), onFail == OnFail.BLOCK ? MAY_RUN_TWICE : "")
                .strip())
        .withGroupAndNode(null, event.node())
        .withWhy(List.of(event.detail() == null ? "The node gave no reason." : event.detail()));
  }

  /**
   * Returns the alert for a service that Handoff has killed. Returns null if the kill is part of a
   * restart or a handover, whose own alert lists the kill. Also returns null for a repeated kill,
   * so that a series of kills causes only one alert.
   */
  static @Nullable AlertContent forResourceKilled(
      JournalEntry entry, ClusterEvent.ResourceKilled event) {
    if (entry.incident() != null || event.repeated()) {
      return null;
    }
    return AlertContent.of(
            Severity.WARNING, event.resource() + " was killed on " + event.node(), EFFECT_OF_A_KILL)
        .withGroupAndNode(null, event.node())
        .withWhy(List.of(event.reason()));
  }

  static AlertContent forResourceRecovered(ClusterEvent.ResourceRecovered event) {
    String after = event.lasted().isZero() ? "at once" : "after " + formatDuration(event.lasted());
    String resource = event.resource();
    if (event.failCount() == 0) {
      return AlertContent.of(
              Severity.INFO,
              resource + " runs again on " + event.node() + " " + after,
              "The service is healthy, and its failures on this node have been cleared.")
          .withGroupAndNode(null, event.node());
    }
    String subject = resource + " failed on " + event.node() + " and runs again " + after;
    String counts = FailCounts.describeCount(event.failCount(), event.threshold());
    return AlertContent.of(
            Severity.INFO,
            subject + " (" + counts + ")",
            FailCounts.isFinite(event.threshold())
                ? """
                Handoff has restarted it on the same node. Once it has failed there %d times, which
                is its migration-threshold, the group moves to another node.\
                """
                    .formatted(event.threshold())
                : "Handoff has restarted it on the same node. It has no migration-threshold, so such failures never move the group.")
        .withShorterSubjects(subject, resource + " was restarted on " + event.node())
        .withGroupAndNode(null, event.node());
  }
}
