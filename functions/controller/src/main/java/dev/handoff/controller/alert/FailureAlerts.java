package dev.handoff.controller.alert;

import static dev.handoff.events.text.TimeText.span;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.Severity;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.text.FailCounts;
import dev.handoff.events.text.Kebab;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The alerts about failed services and misplaced addresses. */
final class FailureAlerts {

  private static final String MAY_RUN_TWICE =
      "Handoff does not stop it either. If the group moves to another node, the service may therefore run on both.";

  private static final String EFFECT_OF_A_KILL =
      "A killed service cannot finish its requests or write its data.";

  /** Explains a kill in the mail of another event, whose steps do not cover it. */
  static final String AFTER_A_KILL =
      EFFECT_OF_A_KILL + " If it was only slow to stop, raise the timeout that this email names.";

  private FailureAlerts() {}

  static AlertContent startFailed(ClusterEvent.StartFailed failed) {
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

  static AlertContent stuck(ClusterEvent.AddressMoveRefused stuck) {
    return AlertContent.of(
            Severity.WARNING,
            "the cloud refuses to move it" + (stuck.to() == null ? "" : " to " + stuck.to()),
            """
            The cloud has refused the call that moves the address, usually because a permission or
            a tag is missing. While clients are not served, Handoff keeps trying by itself.\
            """)
        .withGroupAndNode(stuck.group(), null)
        .withWhy(List.of("the cloud's answer for " + stuck.address() + ": " + stuck.detail()));
  }

  static AlertContent drifted(ClusterEvent.DriftFound drift) {
    String place = drift.foundAt() == null ? "unassigned" : "at " + drift.foundAt();
    return AlertContent.of(
            Severity.WARNING, "something else has moved it", "Handoff is moving the address back.")
        .withGroupAndNode(drift.group(), null)
        .withWhy(List.of(drift.address() + " was found " + place));
  }

  /** Reports a failure that needs an operator. One that causes a restart is not alerted yet. */
  static @Nullable AlertContent failed(ClusterEvent.ResourceFailed failed) {
    OnFail onFail = failed.onFail();
    if (onFail == null) {
      return null;
    }
    String consequence =
        switch (onFail) {
          case STOP -> "stays stopped";
          case STANDBY -> "has put " + failed.node() + " on standby";
          case BLOCK -> "is left as it is";
          case RESTART, IGNORE -> "has failed";
        };
    return AlertContent.of(
            Severity.WARNING,
            "%s failed on %s and %s".formatted(failed.resource(), failed.node(), consequence),
            "Its monitor has on-fail: %s, so Handoff does not restart it and waits for you. %s"
                .formatted(Kebab.of(onFail), onFail == OnFail.BLOCK ? MAY_RUN_TWICE : "")
                .strip())
        .withGroupAndNode(null, failed.node())
        .withWhy(List.of(failed.detail() == null ? "The node gave no reason." : failed.detail()));
  }

  /**
   * Reports a kill that is no part of a restart or a handover, whose own alert would name it. A
   * service that is killed again and again causes one alert.
   */
  static @Nullable AlertContent killed(JournalEntry entry, ClusterEvent.ResourceKilled killed) {
    if (entry.incident() != null || killed.repeated()) {
      return null;
    }
    return AlertContent.of(
            Severity.WARNING,
            killed.resource() + " was killed on " + killed.node(),
            EFFECT_OF_A_KILL)
        .withGroupAndNode(null, killed.node())
        .withWhy(List.of(killed.reason()));
  }

  static AlertContent recovered(ClusterEvent.ResourceRecovered recovered) {
    String after = recovered.lasted().isZero() ? "at once" : "after " + span(recovered.lasted());
    String what = recovered.resource();
    if (recovered.failCount() == 0) {
      return AlertContent.of(
              Severity.INFO,
              what + " runs again on " + recovered.node() + " " + after,
              "The service is healthy, and its failures on this node have been cleared.")
          .withGroupAndNode(null, recovered.node());
    }
    String failed = what + " failed on " + recovered.node() + " and runs again " + after;
    String counts = FailCounts.of(recovered.failCount(), recovered.threshold());
    return AlertContent.of(
            Severity.INFO,
            failed + " (" + counts + ")",
            FailCounts.isFinite(recovered.threshold())
                ? """
                Handoff has restarted it on the same node. Once it has failed there %d times, which
                is its migration-threshold, the group moves to another node.\
                """
                    .formatted(recovered.threshold())
                : "Handoff has restarted it on the same node. It has no migration-threshold, so such failures never move the group.")
        .withShorterSubjects(failed, what + " was restarted on " + recovered.node())
        .withGroupAndNode(null, recovered.node());
  }
}
