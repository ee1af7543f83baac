package dev.handoff.console.acceptance;

import dev.handoff.cli.text.DurationFormat;
import dev.handoff.console.acceptance.CheckResult.Outcome;
import dev.handoff.controller.port.Time;
import dev.handoff.status.client.ClusterClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Makes the checks of a cluster that runs, one after the other. */
final class Checks {

  private static final List<AcceptanceCheck> FAILOVERS =
      List.of(
          AcceptanceCheck.OPERATOR_MOVE,
          AcceptanceCheck.SERVICE_KILLED,
          AcceptanceCheck.STORE_CUT_OFF,
          AcceptanceCheck.NODE_STOPPED);

  /** Machines boot, fetch the package and install it. */
  private static final Duration BOOT = Duration.ofMinutes(10);

  private static final Duration URGENT = Duration.ofSeconds(2);
  private static final Duration MAIL = Duration.ofMinutes(1);

  private final Testbed testbed;
  private final FailoverPlayer player;
  private final Poller waiting;
  private final Time time;
  private final Consumer<String> progress;
  private final Consumer<CheckResult> results;
  private final List<Failover> failovers = new ArrayList<>();
  private boolean alertMissing;

  Checks(Testbed testbed, Time time, Consumer<String> progress, Consumer<CheckResult> results) {
    this.testbed = testbed;
    this.time = time;
    this.player = new FailoverPlayer(testbed, time);
    this.waiting = new Poller(time);
    this.progress = progress;
    this.results = results;
  }

  /**
   * Makes those that the run has no result of yet.
   *
   * @param measured receives all failovers whenever there is a new one
   * @throws Failure if the cluster does not start
   */
  void run(Run run, Consumer<List<Failover>> measured) throws ClusterClientException {
    failovers.addAll(run.failovers());
    alertMissing = run.hasFailed(AcceptanceCheck.ALERTS);
    progress.accept("waiting until the cluster is healthy");
    Instant begin = time.now();
    player.ready(BOOT);
    if (!run.has(AcceptanceCheck.START)) {
      pass(
          AcceptanceCheck.START,
          "after " + DurationFormat.describe(Duration.between(begin, time.now())));
    }
    for (AcceptanceCheck check : FAILOVERS) {
      if (!run.has(check)) {
        failover(check);
        measured.accept(failovers);
      }
    }
    urgent();
    testbed.checkCloud(results);
    Failover.AcceptedCalls calls = acceptedCalls();
    measured.accept(failovers.stream().map(failover -> failover.accepting(calls)).toList());
  }

  private void pass(AcceptanceCheck check, String detail) {
    results.accept(new CheckResult(check, Outcome.PASSED, detail));
  }

  private void failover(AcceptanceCheck check) {
    progress.accept(check.title() + " ...");
    try {
      // What has arrived by now is about something else.
      boolean mailbox = testbed.alerts().isPresent();
      Failover failover = player.play(check).accepting(acceptedCalls());
      failovers.add(failover);
      pass(
          check,
          "%s -> %s, clients waited %s at most"
              .formatted(
                  failover.from(), failover.to(), DurationFormat.describe(failover.waited())));
      if (mailbox && check != AcceptanceCheck.OPERATOR_MOVE) {
        alert(failover);
      }
    } catch (ClusterClientException e) {
      results.accept(CheckResult.failed(check, String.valueOf(e.getMessage())));
    }
  }

  /** A failover has not failed because the cloud's record of calls cannot be read. */
  private Failover.AcceptedCalls acceptedCalls() {
    try {
      return testbed.acceptedCalls();
    } catch (ClusterClientException e) {
      progress.accept("not known when the cloud accepted the calls: " + e.getMessage());
      return (address, from, until) -> Optional.empty();
    }
  }

  private void urgent() {
    failovers.stream()
        .filter(failover -> failover.check() == AcceptanceCheck.SERVICE_KILLED)
        .findFirst()
        .ifPresentOrElse(
            failover -> {
              String detail = "decided after " + DurationFormat.describe(failover.reported());
              if (failover.reported().compareTo(URGENT) <= 0) {
                pass(AcceptanceCheck.URGENT_HEARTBEAT, detail);
              } else {
                results.accept(CheckResult.failed(AcceptanceCheck.URGENT_HEARTBEAT, detail));
              }
            },
            () ->
                results.accept(
                    new CheckResult(
                        AcceptanceCheck.URGENT_HEARTBEAT,
                        Outcome.NOT_CHECKED,
                        "there was no failover of a killed service")));
  }

  /** An alert about a failover names the new node. One that is missing is not made good later. */
  private void alert(Failover failover) {
    if (alertMissing) {
      return;
    }
    try {
      String subject =
          waiting.until("an alert names the failover", MAIL, () -> alertAbout(failover));
      pass(AcceptanceCheck.ALERTS, "for example: " + subject);
    } catch (ClusterClientException e) {
      alertMissing = true;
      results.accept(
          CheckResult.failed(
              AcceptanceCheck.ALERTS,
              "%s: %s".formatted(failover.check().title(), e.getMessage())));
    }
  }

  /** For example: {@code front moved node-a -> node-b}. */
  private Poller.Look<String> alertAbout(Failover failover) throws ClusterClientException {
    List<String> arrived = testbed.alerts().orElse(List.of());
    return arrived.stream()
        .filter(subject -> subject.contains("-> " + failover.to()))
        .findFirst()
        .map(Poller.Look::found)
        .orElseGet(() -> Poller.Look.missing("arrived: " + arrived));
  }
}
