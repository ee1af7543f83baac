package dev.handoff.beacon.host.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.config.Allowed;
import dev.handoff.beacon.host.exec.AllowedCommands;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup check that tests for a configuration file. */
class BackupChecksTest {

  private final BackupChecks checks = new BackupChecks(new AllowedCommands(Plans.ALLOW_ALL));

  @Test
  void failureIsReportedUntilItIsFixed(@TempDir Path folder) throws Exception {
    Path config = folder.resolve("app.conf");
    assertEquals("backup-check exited with 1", obstacle(config, 0));

    Files.createFile(config);

    assertNull(obstacle(config, 1));
  }

  @Test
  void goodResultIsKeptForAMinute(@TempDir Path folder) throws Exception {
    Path config = Files.createFile(folder.resolve("app.conf"));
    obstacle(config, 0);

    Files.delete(config);

    assertNull(obstacle(config, 50));
    assertNotNull(obstacle(config, 59), "the inspection of the next minute may come a bit early");
  }

  @Test
  void warningIsNoObstacleAndEndsWithItsCause(@TempDir Path folder) throws Exception {
    Path output = Files.writeString(folder.resolve("output"), "fine\nwarning: it lags behind\n");
    Service service = service("cat", output.toString());
    assertNull(checks.findStartObstacle(service, new ExternalDriver(), 0));
    assertEquals("it lags behind", checks.lastWarning(service));

    Files.writeString(output, "fine\n");
    checks.findStartObstacle(service, new ExternalDriver(), Duration.ofMinutes(1).toNanos());

    assertNull(checks.lastWarning(service));
  }

  @Test
  void checkThatIsNotAllowedIsReportedButIsNoObstacle() throws Exception {
    BackupChecks strict = new BackupChecks(new AllowedCommands(Allowed.NOTHING));

    assertNull(strict.findStartObstacle(service("false"), new ExternalDriver(), 0));
    assertTrue(String.valueOf(strict.skipReason(service("false"))).contains("does not allow"));
  }

  @Test
  void aStartThatIsNotAllowedIsAnObstacle() throws Exception {
    String obstacle = obstacleToAStartBy("/data/start", Allowed.NOTHING);

    assertTrue(String.valueOf(obstacle).contains("does not allow [\"/data/start\"]"), obstacle);
  }

  @Test
  void anAllowedProgramOnADiskThatIsNotMountedIsNoObstacle() throws Exception {
    assertNull(obstacleToAStartBy("/data/start", Plans.ALLOW_ALL));
  }

  @Test
  void aProgramThatIsNotExecutableIsAnObstacle(@TempDir Path folder) throws Exception {
    Path program = Files.createFile(folder.resolve("start"));

    assertEquals(
        "%s is not executable (chmod +x %s)".formatted(program, program),
        obstacleToAStartBy(program.toString(), Plans.ALLOW_ALL));
  }

  private static @Nullable String obstacleToAStartBy(String program, Allowed allowed)
      throws InterruptedException {
    var commands = new AllowedCommands(allowed);
    List<String> command = List.of(program);
    Service service = Plans.service("app", new ServiceType.Command(command, command, command));
    return new BackupChecks(commands)
        .findStartObstacle(
            service,
            new CommandDriver(StateDirectory.openReadOnly(Path.of("/nonexistent")), commands),
            0);
  }

  @Test
  void missingProgramIsAnObstacle() throws Exception {
    assertEquals(
        "backup-check cannot be run: there is no program no-such-server",
        checks.findStartObstacle(service("no-such-server"), new ExternalDriver(), 0));
  }

  @Test
  void aRunningServiceIsNotCheckedAgainWhileAnEarlierCheckIsStuck() throws Exception {
    Service service = service();
    List<Optional<String>> meanwhile = new ArrayList<>();
    InvocationHandler stuck =
        (_, _, _) -> {
          meanwhile.add(checks.findRestartObstacle(service, new ExternalDriver(), new Task(2)));
          return Optional.empty();
        };
    var driver =
        (ServiceDriver)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ServiceDriver.class}, stuck);

    checks.findRestartObstacle(service, driver, new Task(1));

    assertEquals(
        Optional.of("the previous check of its programs has not ended"), meanwhile.getFirst());
    assertEquals(
        Optional.empty(), checks.findRestartObstacle(service, new ExternalDriver(), new Task(3)));
  }

  private @Nullable String obstacle(Path config, int second) throws InterruptedException {
    return checks.findStartObstacle(
        service("test", "-e", config.toString()),
        new ExternalDriver(),
        Duration.ofSeconds(second).toNanos());
  }

  private static Service service(String... check) {
    Duration limit = Duration.ofMinutes(1);
    return new Service(
        "app",
        new ServiceType.External(),
        List.of(),
        limit,
        limit,
        Service.Runs.ACTIVE,
        null,
        List.of(check));
  }
}
