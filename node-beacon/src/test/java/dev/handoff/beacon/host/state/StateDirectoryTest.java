package dev.handoff.beacon.host.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.host.exec.SupervisedPid;
import dev.handoff.events.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateDirectoryTest {

  @TempDir Path folder;

  private Path root;
  private StateDirectory state;

  @BeforeEach
  void opens() throws IOException {
    root = folder.resolve("a/b");
    state = StateDirectory.open(root);
  }

  @AfterEach
  void closes() throws IOException {
    state.close();
  }

  @Test
  void planThatCannotBeSavedLeavesNoOlderOneBehind() throws IOException {
    state.savePlan(Plans.of("1"));
    Files.createDirectory(root.resolve("plan.json.next"));

    assertThrows(IOException.class, () -> state.savePlan(Plans.of("2")));

    assertEquals(Optional.empty(), state.loadPlan());
  }

  /** A stop deletes these files before it is reported, so a hung disk would block the move. */
  @Test
  void theRecordOfAStartIsKeptInTheRuntimeDirectory() throws IOException {
    Path runtime = folder.resolve("run");
    try (StateDirectory state = StateDirectory.open(folder.resolve("disk"), runtime)) {
      state.recordStartCommandPid("web", new SupervisedPid(12, 34));
      state.recordPassSinceStart("web");
    }

    assertTrue(Files.exists(runtime.resolve("services/web.start")));
    assertTrue(Files.exists(runtime.resolve("services/web.passed")));
  }

  @Test
  void serviceNameCannotEscapeFolder() throws Exception {
    try (StateDirectory state = StateDirectory.open(folder.resolve("named"))) {
      assertThrows(IllegalArgumentException.class, () -> state.logFile("../../escaped"));
      assertThrows(IllegalArgumentException.class, () -> state.findServicePid("../../escaped"));
      assertThrows(
          IllegalArgumentException.class,
          () -> state.recordServicePid("/tmp/escaped", new SupervisedPid(1, 1)));
    }
  }

  @Test
  void eachBeaconOfABootLearnsTheBootBeforeIt() {
    assertNull(state.recordBootAndGetPrevious("boot-1"));
    assertEquals("boot-1", state.recordBootAndGetPrevious("boot-2"));
    assertEquals("boot-1", state.recordBootAndGetPrevious("boot-2"));
    assertEquals("boot-2", state.recordBootAndGetPrevious("boot-3"));
  }

  @Test
  void ignoresPidFileOfAnotherBoot() throws Exception {
    Files.writeString(root.resolve("services/web.pid"), "12 34 another-boot\n");

    assertEquals(Optional.empty(), state.findServicePid("web"));
  }

  @Test
  void ignoresMarksOfAnotherBoot() throws Exception {
    Files.writeString(root.resolve("services/web.running"), "another-boot\n");
    Files.writeString(root.resolve("services/web.stopping"), "another-boot\n");

    assertFalse(state.runningCommands().contains("web"));
    assertFalse(state.unfinishedStops().contains("web"));
  }

  @Test
  void keepsAMarkInMemoryIfItCannotBeSaved() throws Exception {
    Files.createDirectory(root.resolve("services/web.stopping"));

    state.unfinishedStops().add("web");

    assertTrue(state.unfinishedStops().contains("web"));
  }

  @Test
  void anOperatorCanEndTheWaitForAStopByDeletingItsMark() throws Exception {
    state.unfinishedStops().add("web");

    Files.delete(root.resolve("services/web.stopping"));

    assertFalse(state.unfinishedStops().contains("web"));
  }

  @Test
  void keepsThePlan() throws Exception {
    Plan plan = Plans.of("v1", Plans.process("web", List.of("web")));
    assertEquals(Optional.empty(), state.loadPlan());

    state.savePlan(plan);

    assertEquals(Optional.of(plan), state.loadPlan());
  }

  @Test
  void ignoresUnreadablePlan() throws Exception {
    Files.writeString(root.resolve("plan.json"), "{}");

    assertEquals(Optional.empty(), state.loadPlan());
  }

  @Test
  void consumesKeepServicesFlag() throws Exception {
    assertFalse(state.consumeKeepServicesFlag());
    Files.createFile(root.resolve("keep-services"));

    assertTrue(state.consumeKeepServicesFlag());
    assertFalse(state.consumeKeepServicesFlag());
  }

  @Test
  void isReadableForItsOwnerOnly() throws Exception {
    assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(root)));
  }

  @Test
  void isForOneBeaconAtATime() {
    IOException thrown = assertThrows(IOException.class, () -> StateDirectory.open(root));

    assertEquals(root + " is in use by another beacon", thrown.getMessage());
  }

  @Test
  void ignoresCorruptPidFile() throws Exception {
    String valid = new SupervisedPid(12, 34).toPidFileText();
    Files.writeString(root.resolve("services/web.pid"), valid.replace("12 34 ", "12 abc "));

    assertEquals(Optional.empty(), state.findServicePid("web"));
  }
}
