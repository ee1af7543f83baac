package dev.handoff.beacon.host.systemd;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.LinuxOnly;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Uses real processes and a fake systemd. */
@LinuxOnly
class UnitWatchTest {

  private final List<Process> started = new ArrayList<>();
  private final AtomicReference<UnitProperties> unit = new AtomicReference<>();
  private final AtomicInteger asked = new AtomicInteger();
  private final LinkedBlockingQueue<String> reported = new LinkedBlockingQueue<>();
  private final UnitWatch watch =
      new UnitWatch(
          () -> {
            asked.incrementAndGet();
            return unit.get();
          },
          () -> reported.add("down"),
          () -> reported.add("restarted"));

  @AfterEach
  void endAll() throws InterruptedException {
    watch.stop();
    for (Process process : started) {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  void reportsUnitDownAfterMainProcessExits() throws Exception {
    Process main = sleeper();
    unit.set(state("active", main.pid()));
    Thread.startVirtualThread(watch);
    awaitRequests(1);

    unit.set(state("failed", 0));
    main.destroyForcibly();

    assertEquals("down", reported.take());
  }

  @Test
  void reportsASecondExitOnceItIsResumed() throws Exception {
    unit.set(state("inactive", 0));
    watch.run();
    Process main = sleeper();
    unit.set(state("active", main.pid()));
    watch.resume();
    awaitRequests(2);

    unit.set(state("failed", 0));
    main.destroyForcibly();

    await().until(() -> reported.size() == 2);
  }

  @Test
  void doesNotQuerySystemdWhileProcessLives() throws Exception {
    unit.set(state("active", sleeper().pid()));
    Thread.startVirtualThread(watch);
    awaitRequests(1);

    await().during(UnitWatch.POLL_INTERVAL.multipliedBy(4)).until(() -> asked.get() == 1);
  }

  @Test
  void followsReplacementProcess() throws Exception {
    Process first = sleeper();
    Process second = sleeper();
    unit.set(state("active", first.pid()));
    Thread.startVirtualThread(watch);
    awaitRequests(1);

    unit.set(state("active", second.pid()));
    first.destroyForcibly();
    awaitRequests(2);
    assertTrue(reported.isEmpty(), reported::toString);
    unit.set(state("inactive", 0));
    second.destroyForcibly();

    assertEquals("down", reported.take());
  }

  @Test
  void reportsARestartThatItHasNotSeenDown() throws Exception {
    Process first = sleeper();
    unit.set(activeSince(1, first));
    Thread.startVirtualThread(watch);
    awaitRequests(1);

    unit.set(activeSince(2, sleeper()));
    first.destroyForcibly();

    await().until(() -> List.copyOf(reported).equals(List.of("restarted")));
  }

  private static UnitProperties activeSince(long micros, Process main) {
    return UnitProperties.parse(
        "ActiveState=active\nActiveEnterTimestampMonotonic=%d\nMainPID=%d"
            .formatted(micros, main.pid()));
  }

  @Test
  void reportsNothingDuringTransition() throws Exception {
    Process first = sleeper();
    unit.set(state("active", first.pid()));
    Thread.startVirtualThread(watch);
    awaitRequests(1);

    unit.set(state("activating", 0));
    first.destroyForcibly();
    awaitRequests(4);
    assertTrue(reported.isEmpty(), reported::toString);
    unit.set(state("failed", 0));

    assertEquals("down", reported.take());
  }

  @Test
  void leavesAUnitAloneThatHasNoProcess() throws Exception {
    unit.set(state("active", 0));
    CountDownLatch returned = new CountDownLatch(1);
    Thread.startVirtualThread(() -> {
      watch.run();
      returned.countDown();
    });

    assertTrue(returned.await(60, TimeUnit.SECONDS));
    assertTrue(reported.isEmpty(), reported::toString);
  }

  @Test
  void reportsNothingAfterWatchEnds() throws Exception {
    Process main = sleeper();
    unit.set(state("active", main.pid()));
    Thread thread = Thread.startVirtualThread(watch);
    awaitRequests(1);

    watch.stop();
    unit.set(state("inactive", 0));
    main.destroyForcibly();

    thread.join();
    assertTrue(reported.isEmpty(), reported::toString);
  }

  @Test
  void readsWhatSystemctlShows() {
    UnitProperties failed =
        UnitProperties.parse("Result=exit-code | ExecMainCode=1 | ExecMainStatus=3");
    UnitProperties killed = UnitProperties.parse("Result=signal\nExecMainCode=2\nExecMainStatus=9");
    UnitProperties dumped =
        UnitProperties.parse("Result=core-dump\nExecMainCode=3\nExecMainStatus=11");

    assertEquals(", result exit-code, its main process exited with 3", failed.describeLastExit());
    assertEquals(
        ", result signal, its main process was killed by SIGKILL", killed.describeLastExit());
    assertEquals(
        ", result core-dump, its main process was killed by SIGSEGV and dumped core",
        dumped.describeLastExit());
    assertEquals("", UnitProperties.parse("Result=success\nExecMainCode=0").describeLastExit());
    assertEquals("", UnitProperties.parse("no such thing").describeLastExit());
    assertFalse(UnitProperties.parse("ActiveState=activating\nMainPID=7").isDown());
    assertEquals(7, UnitProperties.parse("ActiveState=active\nMainPID=7").mainPid());
  }

  private static UnitProperties state(String active, long pid) {
    return new UnitProperties(Map.of("ActiveState", active, "MainPID", Long.toString(pid)));
  }

  private void awaitRequests(int count) {
    await().until(() -> asked.get() >= count);
  }

  private Process sleeper() throws IOException {
    Process process = new ProcessBuilder("sleep", "1000").start();
    started.add(process);
    return process;
  }
}
