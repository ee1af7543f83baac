package dev.handoff.beacon.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.config.Allowed;
import dev.handoff.beacon.config.BeaconConfig;
import dev.handoff.beacon.config.LinkConfig;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.events.Plan;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.Check.Command;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.testing.LinuxOnly;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code handoff-beacon check}. */
class CheckCommandTest {

  @TempDir Path folder;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @Test
  @LinuxOnly
  void exitsWith0WhenAllChecksPass() throws Exception {
    keep(Plans.of("1", service("web", "/bin/true")));

    assertEquals(0, check());
    assertEquals(
        """
        GROUP  NAME  CHECK              OUTCOME  DETAIL
        front  web   command /bin/true  ok
        """,
        output(out));
  }

  @Test
  @LinuxOnly
  void distinguishesFailedFromUnknown() throws Exception {
    keep(Plans.of("1", service("web", "/bin/false"), service("db", "/no/such")));

    assertEquals(1, check());
    List<String> lines = output(out).lines().toList();
    assertTrue(lines.get(1).endsWith("failed   exited with 1"), lines::toString);
    assertTrue(lines.get(2).contains("unknown  cannot be run: "), lines::toString);
  }

  @Test
  void masksASecretBeforeItShortensADescription() {
    String url = "http://me:" + "hunter2".repeat(10) + "@host/";

    assertEquals(
        "http http://me:(hidden)@host/",
        CheckText.of(Monitor.Check.Http.ofUrl(url), new ServiceType.External()));
  }

  @Test
  void namesTheServicesThatTheMachineWouldNotStart() throws Exception {
    keep(Plans.of("1", Plans.process("web", List.of("/bin/sleep", "1000"))));
    BeaconConfig strict = config(folder, Allowed.NOTHING);

    assertEquals(1, CheckCommand.run(strict, new PrintStream(out), new PrintStream(err)));
    assertTrue(
        output(out).contains("web   start  refused  the beacon.yaml of this machine"), output(out));
  }

  @Test
  void showsWhatAProbeMeasures() throws Exception {
    Duration minute = Duration.ofMinutes(1);
    Probe probe =
        new Probe.Command(
            "load",
            List.of("echo", "7"),
            new Probe.Timing(minute, minute, Duration.ZERO),
            null,
            false);
    keep(plan(List.of(probe)));

    assertEquals(0, check());
    assertTrue(output(out).contains("-      load  command echo 7  ok       7\n"), output(out));
  }

  @Test
  @LinuxOnly
  void showsWhyANodeIsNotThePrimary() throws Exception {
    Duration minute = Duration.ofMinutes(1);
    var check = new Command(List.of("sh", "-c", "echo NOAUTH; exit 1"));
    keep(
        plan(
            List.of(
                new Probe.Primary("db", check, new Probe.Timing(minute, minute, Duration.ZERO)))));

    assertEquals(0, check());
    assertTrue(output(out).endsWith("not primary  exited with 1: NOAUTH\n"), output(out));
  }

  @Test
  void killsCheckThatTimesOut() throws Exception {
    Monitor slow =
        Monitor.immediate(
            new Command(List.of("sleep", "1000")),
            Duration.ofSeconds(5),
            Duration.ofMillis(100),
            Monitor.OnFail.RESTART);
    keep(Plans.of("1", Plans.service("web", new ServiceType.External(), slow)));

    assertEquals(1, check());
    assertTrue(output(out).contains("failed   no answer in time"), output(out));
  }

  @Test
  void worksBesideABeaconAndChangesNothing() throws Exception {
    try (StateDirectory beacon = StateDirectory.open(folder)) {
      beacon.savePlan(Plans.of("1", Plans.process("httpd", List.of("sleep", "1"), own())));
      Map<String, Long> before = files();

      assertEquals(1, check());
      assertTrue(output(out).contains("supervised  failed   not running"), output(out));
      assertEquals(before, files());
    }
  }

  @Test
  void saysWhatToDoWhenThereIsNoPlanYet() throws Exception {
    Path missing = folder.resolve("none");

    assertEquals(2, CheckCommand.run(config(missing), new PrintStream(out), new PrintStream(err)));
    assertTrue(output(err).contains("holds no plan yet: start the beacon"), output(err));
    assertFalse(Files.exists(missing));
  }

  private static Plan plan(List<Probe> probes) {
    return new Plan(
        "1",
        "web",
        "a",
        BeatSpec.DEFAULT,
        SelfFencing.IGNORE,
        List.of(),
        probes,
        List.of(),
        List.of(),
        List.of(),
        Map.of());
  }

  private static Monitor own() {
    return patient(new Monitor.Check.Own());
  }

  private static Resource service(String name, String program) {
    return Plans.service(name, new ServiceType.External(), patient(new Command(List.of(program))));
  }

  /** These checks run real programs, which a busy machine may start late. */
  private static Monitor patient(Monitor.Check check) {
    Duration minute = Duration.ofMinutes(1);
    return Monitor.immediate(check, minute, minute, Monitor.OnFail.RESTART);
  }

  private void keep(Plan plan) throws IOException {
    try (StateDirectory state = StateDirectory.open(folder)) {
      state.savePlan(plan);
    }
  }

  private int check() throws InterruptedException {
    return CheckCommand.run(config(folder), new PrintStream(out), new PrintStream(err));
  }

  private Map<String, Long> files() throws IOException {
    Map<String, Long> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path file : all.toList()) {
        files.put(file.toString(), Files.getLastModifiedTime(file).toMillis());
      }
    }
    return files;
  }

  private static String output(ByteArrayOutputStream stream) {
    return stream.toString(StandardCharsets.UTF_8);
  }

  private static BeaconConfig config(Path stateDirectory) {
    return config(stateDirectory, Plans.ALLOW_ALL);
  }

  private static BeaconConfig config(Path stateDirectory, Allowed allowed) {
    return new BeaconConfig(
        "web",
        "a",
        null,
        null,
        stateDirectory,
        List.of(),
        null,
        allowed,
        new BeaconConfig.TransportConfig.Http(URI.create("http://127.0.0.1:1"), "token", null),
        LinkConfig.DEFAULT);
  }
}
