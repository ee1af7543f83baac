package dev.handoff.beacon.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.config.Allowed;
import dev.handoff.beacon.config.Allowed.Names;
import dev.handoff.beacon.config.BeaconConfig;
import dev.handoff.beacon.config.LinkConfig;
import dev.handoff.beacon.host.secret.SecretFiles;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.Measurement;
import dev.handoff.beacon.loop.message.MonitorTarget;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.events.text.Secrets;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what programs receive of a secret, and what the loop receives of their output. */
@SuppressWarnings("NullAway.Init") // set before each test
final class HostSecretsTest {

  private static final String REFERENCE = Secrets.FOLDER + "db";
  private static final String MISSING =
      REFERENCE + " is missing: create it, with the value of passwd";

  @TempDir private Path folder;

  private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
  private final BlockingQueue<Event> exits = new LinkedBlockingQueue<>();
  private StateDirectory state;
  private Host host;
  private Path secret;

  @BeforeEach
  void createsAHostThatAllowsOnlyTheShell() throws IOException {
    secret = Files.createDirectory(folder.resolve("secrets")).resolve("db");
    Files.writeString(secret, "marker42\n");
    Names settings = Names.of("passwd=" + REFERENCE, "old_password");
    Allowed allowed =
        new Allowed(
            Names.of("/bin/sh"), Set.of(), settings, Names.NONE, Names.ANY, settings, folder);
    var store = new BeaconConfig.TransportConfig.Http(URI.create("http://127.0.0.1:1"), "t", null);
    BeaconConfig config =
        new BeaconConfig(
            "web", "a", null, null, folder, List.of(), null, allowed, store, LinkConfig.DEFAULT);
    state = StateDirectory.open(folder.resolve("state"));
    host =
        new Host(
            state,
            config,
            new SecretFiles(folder.resolve("secrets")),
            event -> (event instanceof Event.ProcessExited ? exits : events).add(event),
            _ -> {});
  }

  @AfterEach
  void closesTheStateDirectory() throws IOException {
    state.close();
  }

  @Test
  void anAgentGetsTheFileAsItIsAtEachRun() throws Exception {
    Service db = agent("[ \"$OCF_RESKEY_passwd\" = rotated ]", Map.of("passwd", REFERENCE));
    assertInstanceOf(TaskResult.Failed.class, check(db, new Check.Own()));

    Files.writeString(secret, "rotated\n");

    assertEquals(TaskResult.OK, check(db, new Check.Own()));
    assertEquals(TaskResult.OK, start(db));
  }

  @Test
  void withoutItsFileAnAgentIsNeitherFailedNorStopped() throws Exception {
    Service db = agent("exit 7", Map.of("passwd", REFERENCE));

    Files.delete(secret);

    assertEquals(new TaskResult.Unknown(MISSING), check(db, new Check.Own()));
    assertEquals(new InspectionResult.Unclear(MISSING), inspect(db));
    assertEquals(TaskResult.Failed.of(MISSING), start(db));
    host.stop(new Action.Stop(1, db, false));
    assertEquals(TaskResult.Failed.of(MISSING), next(Event.StopEnded.class).outcome());
    assertEquals(MISSING, host.findRefusedSetting(db));
  }

  @Test
  void aBackupWithoutTheFileOfAProcessSaysSo() throws Exception {
    Service app = process("exit 0");
    assertNull(host.findRefusedSetting(app));

    Files.delete(secret);

    assertEquals(new InspectionResult.IsStopped(MISSING, null, null), inspect(app));
    assertEquals(MISSING, host.refusalReason(app));
    assertEquals(MISSING, host.findRefusedSetting(app));
  }

  @Test
  void aFileThatTheAllowListDoesNotNameIsNotLookedFor() throws Exception {
    Service db = agent("exit 0", Map.of("passwd", Secrets.FOLDER + "other"));

    assertEquals(
        "the beacon.yaml of this machine does not allow db to set 'passwd': add passwd=VALUE to"
            + " 'parameters' of 'allow' in beacon_settings, and enroll again",
        host.refusalReason(db));
  }

  @Test
  void anAgentsOutputLosesTheFileAndThePasswordOfAnOldSpec() throws Exception {
    Files.writeString(secret, "marker42\tmarker43\nmarker44\n");
    Service db =
        agent(
            "echo \"tried $OCF_RESKEY_passwd and $OCF_RESKEY_old_password\"; exit 1",
            Map.of("passwd", REFERENCE, "old_password", "marker45"));
    String masked = "test:db failed (1): tried (hidden)?(hidden) | (hidden) and (hidden)";

    assertEquals(masked, start(db).detail());
    assertEquals(masked, check(db, new Check.Own()).detail());
    assertEquals("validate-all: " + masked, host.checkSetup(db).getFirst().text());
  }

  @Test
  void aPasswordThatIsRotatedDuringAnActionIsStillMasked() throws Exception {
    Service db =
        agent(
            "echo rotated >%s; echo \"tried $OCF_RESKEY_passwd\"; exit 1".formatted(secret),
            Map.of("passwd", REFERENCE));

    assertEquals("test:db failed (1): tried (hidden)", start(db).detail());
  }

  @Test
  void noExitOfAProcessQuotesAPasswordThatHasBeenRotated() throws Exception {
    start(process("echo rotated >%s; echo \"tried $passwd\"; exit 1".formatted(secret)));
    assertTrue(nextExit().endsWith(": tried (hidden)"));
    assertEquals("tried marker42\n", Files.readString(state.logFile("app")));

    start(process("exit 1"));

    assertFalse(nextExit().contains("marker"));
  }

  @Test
  void aSecretThatTheLimitOfTheOutputCutsIsNotQuoted() throws Exception {
    Files.writeString(secret, "start" + "marker".repeat(1000));
    Service db = agent("echo \"$OCF_RESKEY_passwd\"; exit 1", Map.of("passwd", REFERENCE));
    String detail = "test:db failed (1): (a line that is too long to quote)";

    assertEquals(detail, start(db).detail());
    assertEquals(detail, check(db, new Check.Own()).detail());
  }

  @Test
  void aRefusalQuotesACommandWithoutItsSecrets() throws Exception {
    Check refused = new Check.Command(List.of("/usr/bin/env", "redis-cli", "-a", "x y", "ping"));

    String detail = check(external(refused), refused).detail();

    assertTrue(
        detail.contains(
            "[\"/usr/bin/env\", \"redis-cli\", \"-a\", \"(hidden)\", \"ping\"]: add it"),
        detail);
  }

  @Test
  void aChecksOutputLosesItsOwnPasswordAndTheRecognisedForms() throws Exception {
    Check command =
        new Check.Command(
            shell("echo \"warning: ${0#*=} $(cat $1)\"", "--password=marker42", secret.toString()));
    Files.writeString(secret, "db://app:marker43@host");

    assertEquals(
        new TaskResult.Ok("(hidden) db://app:(hidden)@host"), check(external(command), command));
  }

  @Test
  void aProbesValueAndErrorAreMasked() throws Exception {
    assertEquals(new Measurement.Value("token=(hidden)"), probe(shell("echo token=marker42")));
    assertEquals(
        new Measurement.Unknown("one number or word was expected, not: bad (hidden)"),
        probe(shell("echo bad ${0#*=}", "--password=marker42")));
  }

  @Test
  void aProbesValueMayContainWhatOnlyLooksLikeASecretInItsCommand() throws Exception {
    assertEquals(new Measurement.Value("zone-a"), probe(shell("echo zone-a", "--key=zone")));
  }

  private Service agent(String script, Map<String, String> parameters) throws IOException {
    Path program = Files.createDirectories(folder.resolve("resource.d/test")).resolve("db");
    Files.writeString(program, "#!/bin/sh\n" + script + "\n");
    assertTrue(program.toFile().setExecutable(true));
    return Plans.service("db", new ServiceType.Ocf("test:db", parameters));
  }

  private static Service process(String script) {
    return Plans.service(
        "app", new ServiceType.Supervised(shell(script), Map.of("passwd", REFERENCE), null));
  }

  private static Service external(Check check) {
    return Plans.service("web", new ServiceType.External(), Plans.monitor(check));
  }

  private static List<String> shell(String script, String... arguments) {
    return Stream.concat(Stream.of("/bin/sh", "-c", script), Stream.of(arguments)).toList();
  }

  private TaskResult start(Service service) throws InterruptedException {
    host.start(new Action.Start(1, service));
    return next(Event.StartEnded.class).outcome();
  }

  private InspectionResult inspect(Service service) throws InterruptedException {
    host.inspect(new Action.Inspect(1, service, false));
    return next(Event.Inspected.class).finding();
  }

  private TaskResult check(Service service, Check check) throws InterruptedException {
    host.monitor(
        new Action.RunMonitor(1, new MonitorTarget.LocalService(service), Plans.monitor(check)));
    return next(Event.Monitored.class).outcome();
  }

  private Measurement probe(List<String> command) throws InterruptedException {
    var timing = new Probe.Timing(Duration.ofMinutes(1), Duration.ofSeconds(30), Duration.ZERO);
    host.probe(new Action.RunProbe(1, new Probe.Command("p", command, timing, null, false)));
    return next(Event.Probed.class).measurement();
  }

  private String nextExit() throws InterruptedException {
    return assertInstanceOf(Event.ProcessExited.class, exits.poll(1, TimeUnit.MINUTES)).detail();
  }

  private <T extends Event> T next(Class<T> type) throws InterruptedException {
    return assertInstanceOf(type, events.poll(1, TimeUnit.MINUTES));
  }
}
