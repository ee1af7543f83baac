package dev.handoff.beacon.host.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.config.Allowed;
import dev.handoff.beacon.config.Allowed.Names;
import dev.handoff.beacon.host.driver.BackupChecks;
import dev.handoff.beacon.host.driver.CommandDriver;
import dev.handoff.beacon.host.driver.ServiceDriver;
import dev.handoff.beacon.host.driver.SupervisedDriver;
import dev.handoff.beacon.host.exec.CommandRun.Result;
import dev.handoff.beacon.host.ocf.OcfDriver;
import dev.handoff.beacon.host.secret.SecretFiles;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.events.text.Secrets;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Root runs no program that another user can write, whatever {@code allow} says. */
@Requires(Tool.ROOT)
class ProgramsOfRootTest {

  private static final int NOBODY = 65534;

  private final AllowedCommands anything = new AllowedCommands(Plans.ALLOW_ALL);

  @TempDir Path folder;

  private StateDirectory state;
  private Path script;

  @BeforeEach
  void installsAScript() throws IOException {
    state = StateDirectory.open(folder.resolve("state"));
    script = script("resource.d/test/script", "/bin/sh");
  }

  @AfterEach
  void closesTheStateDirectory() throws IOException {
    state.close();
  }

  @Test
  void checksTheOwnerAtEveryRun() throws Exception {
    assertEquals(new Result.Exited(0, ""), run(script));
    Files.delete(trace());

    giveAway(script);

    assertRefused(script, assertInstanceOf(Result.NotRun.class, run(script)).reason());
  }

  @Test
  void refusesAFileOfRootInAnotherUsersFolder() throws Exception {
    Path home = giveAway(folder.resolve("resource.d"));

    assertRefused(home, assertInstanceOf(Result.NotRun.class, run(script)).reason());
  }

  @Test
  void refusesAnotherUsersLinkInAStickyFolder() throws Exception {
    Files.setAttribute(folder, "unix:mode", 01777);
    Path link = giveAway(Files.createSymbolicLink(folder.resolve("link"), script));

    assertRefused(link, assertInstanceOf(Result.NotRun.class, run(link)).reason());
  }

  @Test
  void refusesAScriptOfRootWithAnotherUsersInterpreter() throws Exception {
    Path outer = script("outer", giveAway(script) + " -e");

    assertRefused(script, assertInstanceOf(Result.NotRun.class, run(outer)).reason());
  }

  @Test
  void runsAScriptThatFindsItsInterpreterWithEnv() throws Exception {
    assertEquals(new Result.Exited(0, ""), run(script("portable", "/usr/bin/env sh")));
  }

  @Test
  void refusesAProcess() throws Exception {
    ServiceType kind =
        new ServiceType.Supervised(List.of("test/script"), Map.of(), folder + "/resource.d");

    assertRefusesToStart(
        new SupervisedDriver(state, anything, SecretFiles.SYSTEM, (_, _) -> {}), kind);
  }

  @Test
  void refusesAnAgent() throws Exception {
    Allowed agents =
        new Allowed(Names.NONE, Set.of(), Names.NONE, Names.NONE, Names.ANY, Names.ANY, folder);

    assertRefusesToStart(
        new OcfDriver(state, agents, SecretFiles.SYSTEM),
        new ServiceType.Ocf("test:script", Map.of()));
  }

  @Test
  void refusesASecretFileThatAnotherUserCouldHaveWritten() throws Exception {
    Path file = giveAway(Files.writeString(folder.resolve("db"), "content"));
    String reference = Secrets.FOLDER + "db";

    assertEquals(
        "%s is not trusted: %s belongs to nobody (chown -h root %s)"
            .formatted(reference, file, file),
        new SecretFiles(folder).findProblem(Map.of("passwd", reference)).orElseThrow());
  }

  @Test
  void doesNotStartAHookThatItCouldNotStop() throws Exception {
    List<String> start = List.of("touch", trace().toString());
    ServiceType kind = new ServiceType.Command(start, List.of(script.toString()), List.of("true"));

    assertRefusesToStart(new CommandDriver(state, anything), kind);
  }

  @Test
  void aMissingStartCommandDoesNotHideAnUnsafeStopCommand() throws Exception {
    List<String> stop = List.of(giveAway(script).toString());
    ServiceType kind = new ServiceType.Command(List.of("/data/start"), stop, List.of("true"));

    String obstacle = findStartObstacle(new CommandDriver(state, anything), kind);

    assertRefused(script, String.valueOf(obstacle));
  }

  @Test
  void anInterpreterOnADiskThatIsNotMountedIsNoObstacleForABackup() throws Exception {
    Path mountPoint = giveAway(Files.createDirectory(folder.resolve("data")));
    List<String> command = List.of(script("serve", mountPoint + "/venv/python").toString());
    ServiceType kind = new ServiceType.Supervised(command, Map.of(), null);

    assertNull(
        findStartObstacle(
            new SupervisedDriver(state, anything, SecretFiles.SYSTEM, (_, _) -> {}), kind));
  }

  @Test
  void runsTheProgramThatItCheckedWhateverPathTheSpecSets() throws Exception {
    giveAway(script("home/true", "/bin/sh"));
    ServiceType kind =
        new ServiceType.Supervised(List.of("true"), Map.of("PATH", folder + "/home"), null);
    CompletableFuture<String> exit = new CompletableFuture<>();

    new SupervisedDriver(state, anything, SecretFiles.SYSTEM, (_, detail) -> exit.complete(detail))
        .start(Plans.service("web", kind), new Task(1));

    assertEquals("exited with 0", exit.get(30, TimeUnit.SECONDS));
    assertFalse(Files.exists(trace()));
  }

  private void assertRefusesToStart(ServiceDriver driver, ServiceType kind) throws Exception {
    Service service = Plans.service("web", kind);
    giveAway(script);
    TaskResult started = driver.start(service, new Task(1));

    assertRefused(script, assertInstanceOf(TaskResult.Failed.class, started).detail());
    assertRefused(script, String.valueOf(findStartObstacle(driver, kind)));
  }

  private @Nullable String findStartObstacle(ServiceDriver driver, ServiceType kind)
      throws InterruptedException {
    return new BackupChecks(anything).findStartObstacle(Plans.service("web", kind), driver, 0);
  }

  private void assertRefused(Path culprit, String why) {
    assertTrue(why.endsWith(" belongs to nobody (chown -h root " + culprit + ")"), why);
    assertFalse(Files.exists(trace()), "the program ran");
  }

  /** Monitors, probes and the reboot command all run like this. */
  private static Result run(Path program) throws InterruptedException {
    return CommandRun.run(List.of(program.toString()), new Task(1));
  }

  private Path script(String name, String interpreter) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!" + interpreter + "\n: >" + trace() + "\n");
    return Files.setAttribute(file, "unix:mode", 0755);
  }

  private Path trace() {
    return folder.resolve("it-ran");
  }

  private static Path giveAway(Path path) throws IOException {
    return Files.setAttribute(path, "unix:uid", NOBODY, LinkOption.NOFOLLOW_LINKS);
  }
}
