package dev.handoff.beacon.host;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.host.exec.CleanProcess;
import dev.handoff.beacon.host.exec.SupervisedPid;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.SavedLease;
import dev.handoff.events.spec.Service;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.NOPLogger;

/** The real timer and real processes. Those without the mark are as runuser and su leave them. */
@Requires({Tool.LINUX, Tool.UTIL_LINUX})
class KillTimerTest {

  private static final Service WEB = Plans.process("web", List.of("web"));

  @TempDir Path folder;

  private final List<ProcessHandle> started = new ArrayList<>();
  private StateDirectory state;

  @BeforeEach
  void openTheState() throws IOException {
    state = StateDirectory.open(folder.resolve("a state"));
  }

  @AfterEach
  void leaveNothingBehind() throws IOException {
    started.forEach(ProcessHandle::destroyForcibly);
    state.close();
  }

  @Test
  void theCopyOfThePlanCountsWithoutALease() {
    KillTimer timer = new KillTimer(state, "boot-1", Map.of(), n -> n, NOPLogger.NOP_LOGGER);
    timer.savePlan(Plans.of("1", WEB));

    assertEquals(Optional.of(Plans.of("1", WEB)), timer.loadSavedPlan());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sleep 1000 & echo $!; wait",
        "setsid sleep 1000 & echo $!; wait",
        "(sleep 1000 & echo $!); exec sleep 1000"
      })
  void killsAServerThatHasLostItsMark(String script) throws IOException {
    Process leader = start(List.of("sh", "-c", script));
    long server = Long.parseLong(leader.inputReader().readLine());
    ProcessHandle.of(server).ifPresent(started::add);
    state.recordServicePid("web", SupervisedPid.of(leader.pid()));

    endTheLease();

    await().until(() -> !leader.isAlive() && !SupervisedPid.of(server).isAlive());
  }

  @Test
  void sparesAProcessThatHasReusedThePid() throws IOException {
    Process stranger = start(List.of("sleep", "1000"));
    Process marked = start(state.processMark("web").wrapCommand(List.of("sleep", "1000")));
    await().until(() -> state.processMark("web").isSetOnProcess(marked.pid()));
    state.recordServicePid("web", new SupervisedPid(stranger.pid(), 1));

    endTheLease();

    await().until(() -> !marked.isAlive());
    assertTrue(SupervisedPid.of(stranger.pid()).isAlive());
  }

  private Process start(List<String> command) throws IOException {
    Process process = CleanProcess.groupLeaderBuilder(command).start();
    started.add(process.toHandle());
    return process;
  }

  private void endTheLease() {
    SavedLease ended = new SavedLease(0, 0, false, Map.of(), Map.of(), List.of("web"));
    new KillTimer(state, "boot-1", Map.of(), nanos -> nanos, NOPLogger.NOP_LOGGER)
        .saveLease(new Action.SaveLease(ended, List.of(WEB)), Set.of());
  }
}
