package dev.handoff.beacon.host.ocf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.config.Allowed;
import dev.handoff.beacon.config.Allowed.Names;
import dev.handoff.beacon.host.driver.LateKill;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.host.secret.SecretFiles;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.OnFail;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses a scripted resource agent. */
class OcfDriverTest {

  private static final String AGENT = "test:agent";

  /** Records its environment, then prints and exits as configured. */
  private static final String SCRIPT =
      """
      #!/bin/sh
      env > "$OCF_RESKEY_folder/environment-$1"
      [ -e "$OCF_RESKEY_folder/words-$1" ] && cat "$OCF_RESKEY_folder/words-$1" >&2
      [ -e "$OCF_RESKEY_folder/exit-$1" ] && exit "$(cat "$OCF_RESKEY_folder/exit-$1")"
      exit 0
      """;

  @TempDir Path folder;

  private StateDirectory state;
  private OcfDriver driver;

  @BeforeEach
  void installsTheAgent() throws IOException {
    Path agent = folder.resolve("ocf/resource.d/test/agent");
    Files.createDirectories(agent.getParent());
    Files.writeString(agent, SCRIPT);
    assertTrue(agent.toFile().setExecutable(true));
    state = StateDirectory.open(folder.resolve("state"));
    driver = new OcfDriver(state, allowing(AGENT), SecretFiles.SYSTEM);
  }

  @AfterEach
  void closesTheStateDirectory() throws IOException {
    state.close();
  }

  @Test
  void agentGetsStandardEnvironment() throws Exception {
    driver.check(service(), new Task(1));

    List<String> environment = environment("monitor");
    assertTrue(
        environment.containsAll(
            List.of(
                "OCF_ROOT=" + folder.resolve("ocf"),
                "OCF_RA_VERSION_MAJOR=1",
                "OCF_RESOURCE_INSTANCE=web",
                "OCF_RESOURCE_PROVIDER=test",
                "OCF_RESOURCE_TYPE=agent",
                "OCF_RESKEY_folder=" + folder,
                "OCF_RESKEY_port=8080",
                "OCF_CHECK_LEVEL=10",
                "OCF_RESKEY_CRM_meta_interval=10000",
                "OCF_RESKEY_CRM_meta_timeout=3000")),
        environment.toString());
  }

  @Test
  void agentDoesNotInheritBeaconEnvironment() throws Exception {
    driver.check(service(), new Task(1));

    assertFalse(environment("monitor").stream().anyMatch(line -> line.startsWith("HOME=")));
  }

  @Test
  void anInspectionIsAProbe() throws Exception {
    driver.inspect(service(), new Task(1));

    assertTrue(environment("monitor").contains("OCF_RESKEY_CRM_meta_interval=0"));
  }

  @Test
  void eachActionHasItsOwnTimeout() throws Exception {
    driver.start(service(), new Task(1));
    driver.stop(service(), new Task(2));

    assertTrue(environment("start").contains("OCF_RESKEY_CRM_meta_timeout=20000"));
    assertTrue(environment("stop").contains("OCF_RESKEY_CRM_meta_timeout=15000"));
  }

  @Test
  void anAgentThatTheMachineDoesNotAllowIsNotRun() throws Exception {
    OcfDriver strict = new OcfDriver(state, allowing("a:b"), SecretFiles.SYSTEM);

    TaskResult outcome = strict.start(service(), new Task(1));

    assertEquals(
        TaskResult.Failed.of(
            "the beacon.yaml of this machine does not allow agent test:agent: add it to 'agents'"
                + " of 'allow' in beacon_settings, and enroll again"),
        outcome);
    assertInstanceOf(TaskResult.Unknown.class, strict.check(service(), new Task(2)));
    assertInstanceOf(InspectionResult.Unclear.class, strict.inspect(service(), new Task(3)));
    assertFalse(Files.exists(folder.resolve("environment-start")));
    assertFalse(Files.exists(folder.resolve("environment-monitor")));
  }

  @Test
  void anAgentIsNotRunWithAParameterThatTheMachineDoesNotAllow() throws Exception {
    Names others = Names.of("port", "OCF_CHECK_LEVEL=10", "folder=/elsewhere");
    OcfDriver strict = new OcfDriver(state, allowing(AGENT, others), SecretFiles.SYSTEM);

    assertEquals(
        TaskResult.Failed.of(
            "the beacon.yaml of this machine does not allow web to set 'folder': add folder=VALUE to"
                + " 'parameters' of 'allow' in beacon_settings, and enroll again"),
        strict.start(service(), new Task(1)));
    assertFalse(Files.exists(folder.resolve("environment-start")));
  }

  @Test
  void agentNameCannotEscapeRoot() {
    OcfAgent outside = new OcfAgent("test:../../../bin/true", folder.resolve("ocf"));

    assertThrows(IllegalArgumentException.class, outside::programPath);
    assertThrows(
        IllegalArgumentException.class,
        new OcfAgent("test:..", folder.resolve("ocf"))::programPath);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 8, 190, 191})
  void promotedAndDegradedWorkToo(int code) throws Exception {
    exits("monitor", code);

    assertEquals(TaskResult.OK, driver.check(service(), new Task(1)));
    assertEquals(new InspectionResult.Runs(null), driver.inspect(service(), new Task(2)));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 9, 42})
  void everyOtherAnswerOfAMonitorIsAFailure(int code) throws Exception {
    exits("monitor", code);

    assertInstanceOf(TaskResult.Failed.class, driver.check(service(), new Task(1)));
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 7})
  void notRunningOrNotInstalledCountsAsStopped(int code) throws Exception {
    exits("monitor", code);

    assertEquals(
        InspectionResult.IsStopped.withoutFindings(), driver.inspect(service(), new Task(1)));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 9, 42})
  void failedServiceCountsAsRunning(int code) throws Exception {
    exits("monitor", code);

    assertEquals(new InspectionResult.Runs(null), driver.inspect(service(), new Task(1)));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 6})
  void agentErrorIsInconclusive(int code) throws Exception {
    exits("monitor", code);

    assertInstanceOf(InspectionResult.Unclear.class, driver.inspect(service(), new Task(1)));
  }

  @Test
  void failedStopSucceedsIfServiceIsDown() throws Exception {
    exits("stop", 1);
    exits("monitor", 7);

    assertEquals(TaskResult.OK, driver.stop(service(), new Task(1)));
  }

  @Test
  void aKilledStopThatExitsWithZeroProvesNothing() throws Exception {
    LateKill kill = new LateKill(folder);
    Files.writeString(
        folder.resolve("ocf/resource.d/test/agent"),
        "#!/bin/sh\n[ $1 = stop ] || exit 1\n" + kill.stopScript());

    assertInstanceOf(TaskResult.Failed.class, kill.run(task -> driver.stop(service(), task)));
  }

  @Test
  @Timeout(60)
  void aMonitorThatHangsAfterAFailedStopIsKilled() throws Exception {
    Files.writeString(
        folder.resolve("ocf/resource.d/test/agent"),
        "#!/bin/sh\n[ $1 = stop ] && exit 1\nexec sleep 1000\n");
    Service service = Plans.service("web", new ServiceType.Ocf(AGENT, Map.of()));

    assertEquals(TaskResult.Failed.of("test:agent failed (1)"), driver.stop(service, new Task(1)));
  }

  @Test
  void failedStopFailsIfServiceRuns() throws Exception {
    exits("stop", 1);
    Files.writeString(folder.resolve("words-stop"), "it holds on\n");

    assertEquals(
        TaskResult.Failed.of("test:agent failed (1): it holds on"),
        driver.stop(service(), new Task(1)));
  }

  @Test
  void reportsAgentExitReason() throws Exception {
    exits("monitor", 7);
    String text = "INFO: looking\nocf-exit-reason:No process state file found\n";
    Files.writeString(folder.resolve("words-monitor"), text);

    assertEquals(
        TaskResult.Failed.of(
            "test:agent says that the service does not run (7): No process state file found"),
        driver.check(service(), new Task(1)));
  }

  @Test
  void startReportsReasonFromLog() throws Exception {
    exits("start", 6);
    Files.writeString(folder.resolve("words-start"), "ocf-exit-reason:no configfile\n");

    assertEquals(
        TaskResult.Failed.of("test:agent is not configured as it needs to be (6): no configfile"),
        driver.start(service(), new Task(1)));
  }

  @Test
  void missingAgentIsInconclusive() throws Exception {
    Files.delete(folder.resolve("ocf/resource.d/test/agent"));

    assertInstanceOf(TaskResult.Unknown.class, driver.check(service(), new Task(1)));
    assertInstanceOf(InspectionResult.Unclear.class, driver.inspect(service(), new Task(2)));
    assertInstanceOf(TaskResult.Failed.class, driver.start(service(), new Task(3)));
  }

  private void exits(String action, int code) throws IOException {
    Files.writeString(folder.resolve("exit-" + action), Integer.toString(code));
  }

  private List<String> environment(String action) throws IOException {
    return Files.readAllLines(folder.resolve("environment-" + action));
  }

  private Allowed allowing(String agent) {
    return allowing(agent, Names.ANY);
  }

  private Allowed allowing(String agent, Names parameters) {
    return new Allowed(
        Names.NONE,
        Set.of(),
        Names.NONE,
        Names.NONE,
        Names.of(agent),
        parameters,
        folder.resolve("ocf"));
  }

  private Service service() {
    Map<String, String> parameters =
        Map.of("folder", folder.toString(), "port", "8080", "OCF_CHECK_LEVEL", "10");
    Monitor monitor =
        Monitor.immediate(
            new Monitor.Check.Own(), Duration.ofSeconds(10), Duration.ofSeconds(3), OnFail.RESTART);
    return new Service(
        "web",
        new ServiceType.Ocf("ocf:" + AGENT, parameters),
        List.of(monitor),
        Duration.ofSeconds(20),
        Duration.ofSeconds(15),
        Service.Runs.ACTIVE,
        80,
        List.of());
  }
}
