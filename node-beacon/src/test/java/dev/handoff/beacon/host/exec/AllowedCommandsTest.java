package dev.handoff.beacon.host.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.config.Allowed;
import dev.handoff.beacon.config.Allowed.Names;
import dev.handoff.beacon.host.exec.CommandRun.Result;
import dev.handoff.events.spec.ServiceType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AllowedCommandsTest {

  @TempDir Path folder;

  @Test
  void runsAllowedProgram() throws Exception {
    assertEquals(
        new Result.Exited(0, "hello"),
        allowing("/bin/echo").run(List.of("/bin/echo", "hello"), new Task(1)));
  }

  @Test
  void rejectsUnlistedProgram() throws Exception {
    assertEquals(
        new Result.NotRun(
            "the beacon.yaml of this machine does not allow [\"/bin/sh\", \"-c\", \"true\"]: add it to 'commands' of"
                + " 'allow' in beacon_settings, and enroll again"),
        allowing("/bin/echo").run(List.of("/bin/sh", "-c", "true"), new Task(1)));
  }

  @Test
  void aCommandLineAllowsItself() throws Exception {
    assertEquals(
        new Result.Exited(0, "a b"),
        allowingOnly("/bin/echo", "a", "b").run(List.of("/bin/echo", "a", "b"), new Task(1)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"/bin/echo", "/bin/echo|a", "/bin/echo|a|b|c", "/bin/echo|a b", "/bin/true|a|b"})
  void aCommandLineAllowsNoOther(String other) {
    assertNotNull(
        allowingOnly("/bin/echo", "a", "b").refusalReason(List.of(other.split("\\|", -1)), null));
  }

  private static AllowedCommands allowingOnly(String... line) {
    Names none = Names.NONE;
    return new AllowedCommands(
        new Allowed(none, Set.of(List.of(line)), none, none, none, none, Allowed.AGENT_ROOT));
  }

  @Test
  void unlistedProgramWritesNothing() throws Exception {
    Path log = folder.resolve("log");

    Result result = allowing("/bin/true").runLogged(List.of("/bin/echo", "x"), log, new Task(1));

    assertEquals(Result.NotRun.class, result.getClass());
    assertEquals(false, log.toFile().exists());
  }

  @Test
  void resolvesBareNameBeforeChecking() {
    String found = Programs.find("echo", null).orElseThrow().toString();

    assertNull(allowing(found).refusalReason(List.of("echo"), null));
    assertNotNull(allowing("/opt/echo").refusalReason(List.of("echo"), null));
  }

  @Test
  void aFolderAllowsWhatIsInIt() {
    assertNull(allowing("/bin/").refusalReason(List.of("/bin/echo"), null));
    assertNotNull(allowing("/bin").refusalReason(List.of("/bin/echo"), null));
  }

  @Test
  void pathCannotEscapeAllowedFolder() {
    assertNotNull(allowing("/usr/lib/").refusalReason(List.of("/usr/lib/../bin/env"), null));
  }

  /** The text of the path says {@code tool}; the system runs {@code other/tool}. */
  @Test
  void linkCannotSubstituteAnotherProgram() throws Exception {
    Path inner = Files.createDirectories(folder.resolve("other/inner"));
    Files.createSymbolicLink(folder.resolve("link"), inner);
    Path tool = Files.writeString(folder.resolve("tool"), "#!/bin/sh\n");
    Path other = Files.writeString(folder.resolve("other/tool"), "#!/bin/sh\n");
    assertTrue(tool.toFile().setExecutable(true) && other.toFile().setExecutable(true));

    assertNull(allowing(tool.toString()).refusalReason(List.of(tool.toString()), null));
    assertNotNull(allowing(tool.toString()).refusalReason(List.of(folder + "/link/../tool"), null));
  }

  @Test
  void aRelativePathStartsFromTheDirectoryOfTheService() {
    assertNull(allowing("/bin/echo").refusalReason(List.of("bin/echo"), "/"));
    assertNotNull(allowing("/opt/bin/echo").refusalReason(List.of("bin/echo"), "/"));
  }

  @Test
  void rejectsUnlistedVariableBeforeStart() {
    assertEquals(
        "the beacon.yaml of this machine does not allow web to set 'BASH_ENV': add BASH_ENV=VALUE to"
            + " 'environment' of 'allow' in beacon_settings, and enroll again",
        allowing("/bin/echo").allowListViolation("web", echo("BASH_ENV", "/tmp/script")));
  }

  @Test
  void allowedVariableAcceptsAnyValue() {
    assertNull(
        allowing(Names.of("PORT"), "/bin/echo").allowListViolation("web", echo("PORT", "80")));
  }

  @Test
  void variableWithFixedValueRejectsOthers() {
    AllowedCommands commands = allowing(Names.of("MODE=live"), "/bin/echo");

    assertNull(commands.allowListViolation("web", echo("MODE", "live")));
    assertNotNull(commands.allowListViolation("web", echo("MODE", "test")));
  }

  private static ServiceType.Supervised echo(String variable, String value) {
    return new ServiceType.Supervised(List.of("/bin/echo"), Map.of(variable, value), null);
  }

  @Test
  void reportsMissingProgram() {
    assertEquals(
        "there is no program /no/such",
        allowing("/no/such").refusalReason(List.of("/no/such"), null));
  }

  @Test
  void forbidsANameThatIsNotOnTheSearchPath() {
    String violation = allowing("/usr/sbin/nginx").allowListViolation(List.of("ngnix"), null);

    assertTrue(String.valueOf(violation).startsWith("there is no program ngnix"), violation);
  }

  private static AllowedCommands allowing(String... programs) {
    return allowing(Names.NONE, programs);
  }

  private static AllowedCommands allowing(Names environment, String... programs) {
    return new AllowedCommands(
        new Allowed(
            Names.of(programs),
            Set.of(),
            environment,
            Names.NONE,
            Names.NONE,
            Names.NONE,
            Allowed.AGENT_ROOT));
  }
}
