package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.GroupReport.Progress;
import dev.handoff.events.KillReport;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Role;
import dev.handoff.events.spec.Monitor;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the beacon with a unit of a real systemd whose start lasts until the test ends it. */
class SlowUnitTest extends SingleNodeCase {
  private static final Duration SHORT = Duration.ofSeconds(2);
  private static final Duration LONG = Duration.ofMinutes(10);

  /** Counts its runs, and gets no answer while /run/mute exists. */
  private static final Monitor MONITOR =
      Monitor.immediate(
          new Monitor.Check.Command(
              List.of(
                  "sh",
                  "-c",
                  "echo >>/run/checks; [ -e /run/mute ] && sleep 99; systemctl is-active db")),
          Duration.ofMillis(500),
          SHORT,
          Monitor.OnFail.RESTART);

  @BeforeAll
  void boots() throws Exception {
    install("");
  }

  @BeforeEach
  void resetsTheUnit() throws Exception {
    node.sh("cd /run; rm -f deaf mute recovering; : >starts; : >checks");
    defineUnit("infinity");
  }

  @Test
  void aStartThatOutlastsItsTimeoutIsNotBegunAgain() throws Exception {
    beginOverdueStart();
    awaitAnotherTimeout();

    finishStart();
    assertEquals(1, countLines("/run/starts"));
  }

  @Test
  void aRestartedBeaconWaitsForTheSameStart() throws Exception {
    beginOverdueStart();
    node.sh("systemctl restart handoff-beacon");
    awaitAnotherTimeout();

    finishStart();
    assertEquals(1, countLines("/run/starts"));
  }

  @Test
  void aBackupOrderKillsAnOverdueStartAndReportsThat() throws Exception {
    node.sh("touch /run/deaf");
    beginOverdueStart();
    order(Role.BACKUP);

    assertEquals(
        List.of("it did not stop within its stop-timeout of 2s"),
        await(Progress.BACKUP).beacon().kills().stream().map(KillReport::reason).toList());
  }

  @Test
  void aStartThatSystemdHasGivenUpIsBegunAgainEvenIfItsStopHangs() throws Exception {
    defineUnit("4s");
    node.sh("touch /run/deaf");
    beginOverdueStart();

    node.await("a second start", () -> countLines("/run/starts") > 1);
  }

  @Test
  void aRestartFromOutsideThatOutlastsItsLimitsIsNotBegunAgain() throws Exception {
    serveWith(SHORT);
    node.sh("touch /run/recovering; systemctl restart --no-block db");
    awaitAnotherTimeout();

    finishStart();
    assertEquals(2, countLines("/run/starts"));
  }

  @Test
  void checksThatTimeOutAfterARestartFromOutsideDoNotCount() throws Exception {
    serveWith(LONG);
    node.sh("touch /run/mute; systemctl restart db");
    awaitThreeChecks();

    assertEquals(0, failures());
  }

  @Test
  void aHangCountsOnceTheRestartedUnitHasPassed() throws Exception {
    serveWith(LONG);
    node.sh("systemctl restart db");
    awaitThreeChecks();
    node.sh("touch /run/mute");

    awaitDetail("no answer within its timeout of 2s");
  }

  /** The start lasts while /run/recovering exists. With /run/deaf, it ignores SIGTERM. */
  private void defineUnit(String ownLimit) throws Exception {
    node.write(
        "/etc/systemd/system/db.service",
        """
        [Service]
        ExecStartPre=sh -c '[ -e /run/deaf ] && trap "" TERM; echo >>/run/starts; while [ -e /run/recovering ]; do sleep 0.1; done'
        ExecStart=sleep infinity
        TimeoutStopSec=infinity
        TimeoutStartSec=%s
        """
            .formatted(ownLimit));
    node.sh("systemctl daemon-reload");
  }

  private void serveWith(Duration startTimeout) throws Exception {
    beginAsLastNode("db", startTimeout, MONITOR);
    await(Progress.ACTIVE);
  }

  private void beginOverdueStart() throws Exception {
    node.sh("touch /run/recovering");
    beginAsLastNode("db", SHORT, MONITOR);
    await(Progress.RETRYING);
  }

  private void awaitAnotherTimeout() throws InterruptedException {
    long wanted = failures() + ResourceReport.FATAL;
    cloud.await("a start timeout", _ -> failures() >= wanted);
  }

  private void awaitThreeChecks() throws Exception {
    int wanted = countLines("/run/checks") + 3;
    node.await("three checks", () -> countLines("/run/checks") >= wanted);
  }

  private void finishStart() throws Exception {
    node.sh("rm /run/recovering");
    await(Progress.ACTIVE);
  }

  private int countLines(String file) throws Exception {
    return Integer.parseInt(node.sh("wc -l <" + file).strip());
  }
}
