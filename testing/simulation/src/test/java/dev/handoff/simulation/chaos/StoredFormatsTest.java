package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonParser;
import dev.handoff.beacon.host.KillTimer;
import dev.handoff.beacon.host.state.FailureFile;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.FailureRecord;
import dev.handoff.beacon.loop.message.SavedLease;
import dev.handoff.controller.TestRecords;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Beat;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.events.spec.Monitor;
import dev.handoff.simulation.fault.FaultKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.NOPLogger;

/**
 * Every version reads what the releases before it have stored, as docs/reference/stability.md
 * promises. Each release has a folder in {@code src/test/resources/stored}, which is never edited.
 * These samples show that values still fit. {@code StableNamesTest} has the names of all members.
 *
 * <p>The spec must also be written exactly as before. Earlier versions reject a spec with an
 * unknown member, so storing a new key's default would stop failover during an upgrade and after a
 * rollback.
 */
class StoredFormatsTest extends ScriptedCluster {
  private static final Path STORED = Path.of("src/test/resources/stored");
  private static final Path SPEC_SAMPLES = Path.of("src/test/resources/spec-samples");
  private static final String BOOT = "boot-1";

  /** Enough seeds to reach rare states, such as a wait for the owner at the move limit. */
  private static final int SEEDS_OF_A_RELEASE = 120;

  /** Each line of such a file is one message. */
  private static final Map<String, Class<?>> MESSAGES =
      Map.of(
          "records.jsonl", ClusterRecord.class,
          "journal.jsonl", JournalEntry.class,
          "orders.jsonl", Orders.class,
          "beats.jsonl", Beat.class);

  private static final String SPEC =
      """
      cluster: c
      heartbeat: {interval: 2s, timeout: 12s}
      link: {}
      self-fencing: {after: 4s, do: stop}
      alerts: {topic: "arn:aws:sns:eu-central-1:123456789012:c"}
      nodes:
        a: {instance: i-1, interface: eni-1}
        b: {instance: i-2, interface: eni-2}
      probes:
        gateway: {type: ping, hosts: [10.0.0.1]}
      groups:
        web:
          migration-threshold: 3
          outside-check: {tcp: 80}
          resources:
            vip: {type: private-ip, address: 10.0.0.50, prefix: 24}
            httpd:
              type: systemd
              unit: httpd
              stop-timeout: 3s
              backup-check: [/usr/sbin/httpd, -t]
              monitor: {tcp: 80}
      constraints:
        - {type: location, group: web, rule: "gateway = 0", score: -INFINITY}
      """;

  static List<Path> releases() throws IOException {
    try (Stream<Path> folders = Files.list(STORED)) {
      return folders.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void nothingThatAReleaseHasStoredInTheCloudIsLost(Path release)
      throws IOException, MalformedMessageException {
    for (Map.Entry<String, Class<?>> file : MESSAGES.entrySet()) {
      for (String line : Files.readAllLines(release.resolve(file.getKey()))) {
        assertKept(file.getKey(), line, Json.read(line, file.getValue()));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"outage", "guess", "ownerWait", "pages"})
  void theRecordsOfTheFirstReleaseIncludeTheStatesOfAnIncident(String member) throws IOException {
    String records = Files.readString(STORED.resolve("0.1.0/records.jsonl"));

    assertTrue(records.contains('"' + member + "\":"), "no sample has " + member);
  }

  @ParameterizedTest
  @MethodSource("releases")
  void theSameYamlIsStoredExactlyAsAReleaseStoredIt(Path release) throws IOException {
    for (SpecSample sample : SpecSample.find(release.resolve("specs"), "*.yaml")) {
      assertSameJson(
          sample,
          applyUpgradeSteps(release, sample, String.join("\n", sample.recordedJson())),
          String.join("\n", sample.presentJson()));
    }
  }

  /**
   * Returns a release's JSON with the deliberate changes since, each of which has an upgrade step
   * in the changelog. Since 0.2.0, an outside check without {@code on-fail} is stored with {@code
   * move}, a value that every version knows.
   */
  private static String applyUpgradeSteps(Path release, SpecSample sample, String json)
      throws IOException {
    boolean storedAlertByDefault =
        Set.of("before-0.1.0", "0.1.0").contains(release.getFileName().toString())
            && !Files.readString(sample.yaml()).contains("on-fail: alert");
    return storedAlertByDefault
        ? json.replace("\"onFail\":\"alert\"", "\"onFail\":\"move\"")
        : json;
  }

  /** The controller rewrites the stored spec with every commit, and copies it into the plans. */
  @ParameterizedTest
  @MethodSource("releases")
  void aSpecThatAReleaseHasStoredIsRewrittenUnchanged(Path release)
      throws IOException, MalformedMessageException {
    for (SpecSample sample : SpecSample.find(release.resolve("specs"), "*.yaml")) {
      String stored = sample.recordedJson().getFirst();

      assertSameJson(sample, stored, Json.write(Json.read(stored, ClusterSpec.class)));
    }
  }

  @Test
  void everyRecordOfTheSpecHasASampleWithoutItsOptionalKeys()
      throws IOException, ReflectiveOperationException {
    Set<Class<?>> missing = SpecRecords.reachableFrom(ClusterSpec.class, Plan.class);
    for (SpecSample sample : SpecSample.find(SPEC_SAMPLES, "defaults*.yaml")) {
      missing.removeAll(SpecRecords.findWithoutOptionalValues(sample.readRecords()));
    }

    assertEquals(
        Set.of(), missing, "Add each with only its required keys to spec-samples/defaults*.yaml");
  }

  /** A beacon takes a file that it cannot read for a missing one, so nothing else would notice. */
  @ParameterizedTest
  @MethodSource("releases")
  void anUpgradedBeaconFindsItsPlanItsFailuresAndItsLease(Path release, @TempDir Path folder)
      throws IOException {
    Path stored = release.resolve("beacon");
    for (String file : List.of("plan.json", "failures.json", "lease")) {
      Files.copy(stored.resolve(file), folder.resolve(file));
    }

    try (StateDirectory state = StateDirectory.open(folder)) {
      assertKept(
          "plan", Files.readString(stored.resolve("plan.json")), state.loadPlan().orElseThrow());
      assertKept(
          "failures",
          member(Files.readString(stored.resolve("failures.json")), "services"),
          new FailureFile(folder, BOOT).read());
      SavedLease lease = timer(state).loadSavedLease();
      assertNotNull(lease, "the lease is not read");
      assertKept(
          "lease", member(Files.readAllLines(stored.resolve("lease")).getLast(), "lease"), lease);
    }
  }

  /** With {@code -Dhandoff.stored=VERSION}, the samples are kept. See internals/release.md. */
  @Test
  void thisVersionReadsTheSamplesThatItWouldAdd(
      @TempDir Path scratch, @TempDir Path writer, @TempDir Path reader)
      throws IOException, MalformedMessageException {
    String version = System.getProperty("handoff.stored");
    Path release = version == null ? scratch : Files.createDirectory(STORED.resolve(version));

    storeSamples(release, writer, version == null ? 1 : SEEDS_OF_A_RELEASE);
    Path specs = Files.createDirectory(release.resolve("specs"));
    for (SpecSample sample : SpecSample.find(SPEC_SAMPLES, "*.yaml")) {
      sample.recordIn(specs);
    }

    aSpecThatAReleaseHasStoredIsRewrittenUnchanged(release);
    nothingThatAReleaseHasStoredInTheCloudIsLost(release);
    anUpgradedBeaconFindsItsPlanItsFailuresAndItsLease(release, reader);
  }

  private void storeSamples(Path release, Path folder, int seeds) throws IOException {
    List<Object> messages = new ArrayList<>(MessageSamples.collect(seeds));
    start(SPEC);
    fault("a", FaultKind.SERVICE_CRASH).run();
    operate(TestRecords.move("web", "b", Lifetime.of(Duration.ofHours(1))));
    messages.add(record());
    pass(Duration.ofMinutes(1));
    messages.addAll(messagesNow());
    Runnable powerOn = begin("b", FaultKind.NODE_CRASH);
    pass(Duration.ofSeconds(8));
    messages.addAll(messagesNow());
    pass(Duration.ofMinutes(5));
    messages.addAll(messagesNow());
    // The returning node cannot reach the new owner, so the group moves on a guess.
    machines.keySet().forEach(node -> begin(node, FaultKind.PORT_BLOCKED));
    powerOn.run();
    pass(Duration.ofMinutes(3));
    messages.addAll(messagesNow());
    messages.addAll(cloud.journal("c"));
    for (Map.Entry<String, Class<?>> file : MESSAGES.entrySet()) {
      Files.write(
          release.resolve(file.getKey()),
          messages.stream()
              .filter(file.getValue()::isInstance)
              .map(Json::write)
              .distinct()
              .toList());
    }

    try (StateDirectory state = StateDirectory.open(folder)) {
      Plan plan = Objects.requireNonNull(cloud.mailbox("c/a").plan());
      state.savePlan(plan);
      var failures =
          new FailureRecord(2, 1, Monitor.OnFail.STOP, 2, "exited with 1", false, "1", null);
      new FailureFile(folder, BOOT).save(Map.of("httpd", failures));
      var lease =
          new SavedLease(4, 9, true, Map.of("web", 3L), Map.of("web", 2L), List.of("httpd"));
      timer(state).saveLease(new Action.SaveLease(lease, List.of()), Set.of());
    }
    Path beacon = Files.createDirectory(release.resolve("beacon"));
    for (String file : List.of("plan.json", "failures.json", "lease")) {
      Files.copy(folder.resolve(file), beacon.resolve(file));
    }
  }

  private List<Object> messagesNow() {
    List<Object> messages = new ArrayList<>(List.of(record()));
    readings()
        .forEach((node, reading) -> {
          messages.add(assertInstanceOf(NodeReading.Heard.class, reading).beat());
          messages.add(Objects.requireNonNull(cloud.mailbox("c/" + node).orders()));
        });
    return messages;
  }

  private static KillTimer timer(StateDirectory state) {
    return new KillTimer(state, BOOT, Map.of(), nanos -> nanos, NOPLogger.NOP_LOGGER);
  }

  private static String member(String json, String name) {
    return JsonParser.parseString(json).getAsJsonObject().get(name).toString();
  }

  /**
   * Compares the exact text, because stored hashes depend on the order of members. The text is
   * split at each object, so that a failure shows only the part that differs.
   */
  private static void assertSameJson(SpecSample sample, String stored, String now) {
    assertArrayEquals(
        stored.split("\\{", -1),
        now.split("\\{", -1),
        sample.yaml() + " is stored differently. See 'Add a key to the spec' in CONTRIBUTING.md");
  }

  /**
   * Reading alone proves little: a reader ignores unknown members, and takes a missing list for an
   * empty one. So what was read is written again, and must have all that was stored.
   */
  private static void assertKept(String what, String stored, Object read) {
    assertContains(what, JsonParser.parseString(stored), JsonParser.parseString(Json.write(read)));
  }

  private static void assertContains(String path, JsonElement stored, JsonElement now) {
    if (stored.isJsonObject() && now.isJsonObject()) {
      Map<String, JsonElement> members = now.getAsJsonObject().asMap();
      stored
          .getAsJsonObject()
          .asMap()
          .forEach((name, value) ->
              assertContains(
                  path + "." + name, value, members.getOrDefault(name, JsonNull.INSTANCE)));
    } else if (stored.isJsonArray() && now.isJsonArray()) {
      assertEquals(stored.getAsJsonArray().size(), now.getAsJsonArray().size(), path);
      for (int i = 0; i < stored.getAsJsonArray().size(); i++) {
        assertContains(
            path + "[" + i + "]", stored.getAsJsonArray().get(i), now.getAsJsonArray().get(i));
      }
    } else {
      assertEquals(stored, now, path);
    }
  }
}
