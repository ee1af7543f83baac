package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.events.Alert;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A condition that keeps returning is one condition. */
class FlappingTest extends ScriptedCluster {
  private static final String SPEC =
      """
      cluster: c
      nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
      alerts: {topic: "arn:aws:sns:eu-west-1:123456789012:t"}
      link: {}
      groups:
        web:
          outside-check: {tcp: 80, on-fail: alert}
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd:
              type: systemd
              unit: httpd
              monitor: {tcp: 80, interval: 1s}
              runs: everywhere
              migration-threshold: 1
      """;

  private final List<Alert> mails = new ArrayList<>();

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.Received received) {
      mails.add(received.alert());
    }
  }

  @Test
  void theThirdOccurrenceOfAWarningSendsTheLastMail() {
    serve(SPEC);

    repeat(5, "a", FaultKind.CUT, 30, 60);

    assertEquals(List.of("warning", "info", "warning", "info", "warning"), severities());
    assertLastMailSays("a problem keeps returning: a cannot reach the store");
  }

  @Test
  void aNodeThatStaysAwayTheThirdTimeIsNotLastReportedAsBack() {
    serve(SPEC);
    repeat(2, "b", FaultKind.NODE_FREEZE, 20, 60);

    fault("b", FaultKind.NODE_CRASH);

    assertLastMailSays("a problem keeps returning: b is unreachable");
  }

  @Test
  void flappingIsClearedAfterHalfAnHourWithoutTheProblem() {
    serve(SPEC);
    repeat(3, "a", FaultKind.CUT, 30, 60);

    pass(Duration.ofMinutes(31));

    assertLastMailSays("warning cleared (it kept returning");
  }

  @Test
  void shortOutagesThatFollowEachOtherPageOnce() {
    serve(SPEC);

    repeat(6, "a", FaultKind.DROPS_CLIENTS, 55, 10);

    assertEquals(1, pages());
  }

  @Test
  void thatPageIsResolvedWhenTheOutagesHaveStopped() {
    serve(SPEC);
    repeat(3, "a", FaultKind.DROPS_CLIENTS, 55, 10);

    pass(Duration.ofMinutes(2));

    assertLastMailSays("alert cleared (down for ");
  }

  @Test
  void shortOutagesThatAreFarApartDoNotPage() {
    serve(SPEC);

    repeat(4, "a", FaultKind.DROPS_CLIENTS, 55, 1000);

    assertEquals(0, pages());
  }

  @Test
  void switchoversInARowDoNotPage() {
    serve(SPEC.replace("runs: everywhere", "start-timeout: 60s"));

    for (int i = 0; i < 40; i++) {
      operate(TestRecords.move("web", i % 2 == 0 ? "b" : "a", null));
      pass(Duration.ofSeconds(25));
    }

    assertEquals(0, pages());
  }

  @Test
  void aBackupThatKeepsCrashingWarnsOnce() {
    serve(SPEC);

    repeat(16, "b", FaultKind.SERVICE_CRASH, 0, 180);

    assertEquals(List.of("warning"), severities());
    assertLastMailSays("it cannot fail over");
  }

  @Test
  void pagesAndTheirResolutionsAreSentEveryTime() {
    serve(SPEC);

    repeat(4, "a", FaultKind.DROPS_CLIENTS, 90, 780);

    assertEquals(4, pages());
    assertLastMailSays("alert cleared (down for ");
  }

  @Test
  void aGroupThatKeepsFailingOverReportsTheMoveLimitOnce() {
    serve(SPEC);

    for (int i = 0; i < 9; i++) {
      repeat(
          1,
          Objects.requireNonNull(record().group("web").owner()),
          FaultKind.SERVICE_CRASH,
          0,
          180);
    }

    assertEquals(
        1, mails.stream().filter(mail -> "held".equals(mail.attributes().get("event"))).count());
  }

  private void serve(String yaml) {
    apply(boot(yaml));
    pass(Duration.ofMinutes(2));
    assertEquals("a", record().group("web").owner());
    mails.clear();
  }

  private void repeat(int times, String node, FaultKind kind, int seconds, int pauseSeconds) {
    for (int i = 0; i < times; i++) {
      Runnable end = begin(node, kind);
      pass(Duration.ofSeconds(seconds));
      end.run();
      pass(Duration.ofSeconds(pauseSeconds));
    }
  }

  private List<String> severities() {
    return mails.stream().map(mail -> mail.attributes().getOrDefault("severity", "")).toList();
  }

  private long pages() {
    return severities().stream().filter("critical"::equals).count();
  }

  private void assertLastMailSays(String words) {
    String text = mails.getLast().text();
    assertTrue(text.contains(words), text);
  }
}
