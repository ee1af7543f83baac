package dev.handoff.beacon.host.monitor;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.host.exec.ProcessStat;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.testing.LinuxOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Against real processes. */
@LinuxOnly
class ProcessCheckTest {

  @TempDir Path folder;

  private final List<Process> started = new ArrayList<>();

  @AfterEach
  void endAll() throws InterruptedException {
    for (Process process : started) {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  void passesWithLiveProcess() throws Exception {
    assertEquals(TaskResult.OK, pidFile(sleeper().pid() + "\n", null));
    assertEquals(TaskResult.OK, pidFile(" " + sleeper().pid() + "\nand more\n/run/x\n", null));
  }

  @Test
  void failsWithoutTheFile() {
    Path file = folder.resolve("gone.pid");

    assertEquals(
        TaskResult.Failed.of("there is no " + file),
        ProcessCheck.checkPidFile(new Check.PidFile(file.toString(), null)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "\n", "no number\n", "-1\n", "0\n", "12345678901234567890\n", "12x\n"})
  void failsWhereTheFileNamesNoProcess(String content) throws Exception {
    TaskResult.Failed failed = assertInstanceOf(TaskResult.Failed.class, pidFile(content, null));

    assertTrue(failed.detail().contains("names no process"), failed::detail);
  }

  @ParameterizedTest
  @ValueSource(strings = {"password", "987654321"})
  void quotesNothingOfTheFile(String secret) throws Exception {
    TaskResult.Failed failed = assertInstanceOf(TaskResult.Failed.class, pidFile(secret, null));

    assertFalse(failed.detail().replace(file().toString(), "").contains(secret), failed::detail);
  }

  @Test
  void failsWhereTheProcessIsGone() throws Exception {
    Process process = sleeper();
    process.destroyForcibly().waitFor();

    assertEquals(
        TaskResult.Failed.of("the process of %s is gone: the file is stale".formatted(file())),
        pidFile(process.pid() + "\n", null));
  }

  @Test
  void failsWhereTheProcessIsAZombie() throws Exception {
    long zombie = zombie();

    TaskResult.Failed failed =
        assertInstanceOf(TaskResult.Failed.class, pidFile(zombie + "\n", null));

    assertTrue(failed.detail().contains("zombie"), failed::detail);
  }

  @Test
  void failsIfPidWasReused() throws Exception {
    long pid = sleeper().pid();
    Files.writeString(file(), pid + "\n");
    Files.setLastModifiedTime(file(), FileTime.from(Instant.now().minusSeconds(3600)));

    TaskResult.Failed failed = assertInstanceOf(TaskResult.Failed.class, pidFile(null));

    assertEquals(
        "the process of %s is another one (sleep), which started after the file was written"
            .formatted(file()),
        failed.detail());
  }

  @Test
  void failsWhereTheProcessHasAnotherName() throws Exception {
    long pid = sleeper().pid();

    assertEquals(TaskResult.OK, pidFile(pid + "\n", "sleep"));
    assertEquals(
        TaskResult.Failed.of(
            "the process of %s is another one: it is called sleep, not haproxy".formatted(file())),
        pidFile(pid + "\n", "haproxy"));
  }

  @Test
  void ignoresStartTimeIfNameMatches() throws Exception {
    Files.writeString(file(), sleeper().pid() + "\n");
    Files.setLastModifiedTime(file(), FileTime.from(Instant.now().minusSeconds(3600)));

    assertEquals(TaskResult.OK, pidFile("sleep"));
  }

  @Test
  void unreadableFileIsUnknown() {
    assertInstanceOf(
        TaskResult.Unknown.class,
        ProcessCheck.checkPidFile(new Check.PidFile(folder.toString(), null)),
        "a folder");
    assertInstanceOf(
        TaskResult.Unknown.class,
        ProcessCheck.checkPidFile(new Check.PidFile("/proc/self/mem\0", null)));
  }

  @Test
  void countsProcessesOfAName() throws Exception {
    Path program = program("hf-counted");
    run(program);
    run(program);

    assertEquals(TaskResult.OK, processes("hf-counted", 1));
    assertEquals(TaskResult.OK, processes("hf-counted", 2));
    assertEquals(
        TaskResult.Failed.of("2 processes are called hf-counted, at least 3 should be"),
        processes("hf-counted", 3));
  }

  @Test
  void matchesLongNameByExecutable() throws Exception {
    run(program("hf-a-name-longer-than-the-kernel-keeps"));

    assertEquals(TaskResult.OK, processes("hf-a-name-longer-than-the-kernel-keeps", 1));
  }

  @Test
  void matchesReplacedExecutable() throws Exception {
    Path program = program("hf-a-name-that-is-upgraded");
    run(program);
    Files.delete(program);

    assertEquals(TaskResult.OK, processes("hf-a-name-that-is-upgraded", 1));
  }

  @Test
  void failsWithoutAnyProcessOfTheName() {
    assertEquals(TaskResult.Failed.of("no process is called hf-nobody"), processes("hf-nobody", 1));
    assertInstanceOf(TaskResult.Failed.class, processes("hf-nob", 1));
  }

  @Test
  void countsNoZombies() throws Exception {
    Path program = program("hf-zombie");
    Process parent = start("sh", "-c", program + " 0 & exec sleep 1000");
    await("a zombie").until(() -> dead(parent) != 0);

    assertEquals(
        TaskResult.Failed.of("no process is called hf-zombie (and 1 that died: zombies)"),
        processes("hf-zombie", 1));
  }

  @Test
  void doesNotCountTheBeaconItself() throws Exception {
    Path name = Path.of("/proc/" + ProcessHandle.current().pid() + "/comm");
    String former = Files.readString(name);
    Files.writeString(name, "hf-itself");
    try {
      assertEquals(
          TaskResult.Failed.of("no process is called hf-itself"), processes("hf-itself", 1));
    } finally {
      Files.writeString(name, former);
    }
  }

  @Test
  void readsWhenTheMachineWasBooted() {
    assertEquals(
        Instant.ofEpochSecond(1_700_000_000),
        BootTime.parse(List.of("cpu  1 2 3", "btime 1700000000", "processes 5")));
    assertEquals(Instant.EPOCH, BootTime.parse(List.of()));
  }

  private Path file() {
    return folder.resolve("service.pid");
  }

  private TaskResult pidFile(String content, @Nullable String name) throws IOException {
    Files.writeString(file(), content);
    return pidFile(name);
  }

  private TaskResult pidFile(@Nullable String name) {
    return ProcessCheck.checkPidFile(new Check.PidFile(file().toString(), name));
  }

  private static TaskResult processes(String name, int atLeast) {
    return ProcessCheck.checkProcessCount(new Check.Processes(name, atLeast));
  }

  private Process sleeper() throws IOException, InterruptedException {
    Process process = start("sleep", "1000");
    awaitName(process, "sleep");
    return process;
  }

  /** A program of this name that does nothing. */
  private Path program(String name) throws IOException {
    Path program = folder.resolve(name);
    Files.copy(Path.of("/bin/sleep").toRealPath(), program);
    assertTrue(program.toFile().setExecutable(true));
    return program;
  }

  private void run(Path program) throws IOException {
    String name = program.getFileName().toString();
    awaitName(start(program.toString(), "1000"), name.substring(0, Math.min(15, name.length())));
  }

  /** A new process briefly has the name of the JVM's spawn helper. */
  private static void awaitName(Process process, String name) {
    await()
        .until(
            () -> ProcessStat.read(process.pid()).filter(s -> s.name().equals(name)).isPresent());
  }

  private Process start(String... command) throws IOException {
    Process process = new ProcessBuilder(command).start();
    started.add(process);
    return process;
  }

  /** Creates a process that its parent never reaps. */
  private long zombie() throws IOException {
    Process parent = start("sh", "-c", "true & exec sleep 1000");
    return await("a zombie").until(() -> dead(parent), child -> child != 0);
  }

  private static long dead(Process parent) {
    return parent
        .children()
        .map(ProcessHandle::pid)
        .filter(ProcessStat::isDead)
        .findFirst()
        .orElse(0L);
  }
}
