package dev.handoff.packages.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.OperatorCommand;
import dev.handoff.testbed.Build;
import dev.handoff.testbed.Delays;
import dev.handoff.testbed.Host;
import dev.handoff.testbed.StoredCluster;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * Plants secrets in a spec as 0.1.0 stored it, in secret files and in programs' output. Lets every
 * program fail or be refused, and then searches everything that Handoff stores, sends and prints.
 *
 * <p>Each secret begins with {@code planted-}, followed by its place: {@code spec}, {@code file} or
 * {@code output}. Only the stored spec and the plans may contain those of the spec.
 */
@SuppressWarnings("NullAway.Init") // set at the start of the test
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP, Tool.IPROUTE2, Tool.NFTABLES, Tool.MOTO, Tool.CURL})
class PlantedSecretsTest {

  private static final String CLUSTER = "web";
  private static final Pattern SECRET = Pattern.compile(".{0,80}planted-.{0,20}");

  /** The words of a command for each recognised form, with {@code %s} for the secret. */
  private static final List<List<String>> FORMS =
      List.of(
          List.of("check", "--password=%s"),
          List.of("check", "--password", "%s"),
          List.of("PGPASSWORD=%s", "psql"),
          List.of("apiKey=%s"),
          List.of("check", "db://app:%s@host/"),
          List.of("check", "http://host/?token=%s"),
          List.of("check", "{\"secret\": \"%s\"}"),
          List.of("mysql", "-p%s"),
          List.of("redis-cli", "-a", "%s"),
          List.of("sshpass", "-p", "%s"),
          List.of("ldapwhoami", "-w", "%s"),
          List.of("curl", "-u", "me:%s"),
          List.of("curl", "-H", "Authorization: Bearer %s"),
          List.of("curl", "-H", "X-Auth-Token: %s"));

  private static final String ALLOW =
      """
      allow:
        commands: [/srv/]
        agents: [test:talker]
        parameters: [login=/etc/handoff/secrets/db, old_password, url]
        environment: [LOGIN=/etc/handoff/secrets/app, API_TOKEN]
      """;

  /** A service writes its own log, which the beacon can therefore not mask. */
  private static final String OWN_FILES =
      "grep -rah '' /var/lib/handoff /run/handoff /etc/handoff --exclude-dir=logs --exclude-dir=secrets";

  private TestBed bed;
  private StoredCluster cluster;

  /** Everything that was seen, by its place. The store's items are collected as they change. */
  private final Map<String, Set<String>> seen = new TreeMap<>();

  @AfterEach
  void leavesNothingBehind() throws Exception {
    if (bed != null) {
      bed.close();
    }
  }

  @Test
  void noSecretLeavesItsNode() throws Exception {
    boot();
    String alerts = "alerts: {topic: \"%s\"}\n".formatted(bed.account().topic());
    String spec = alerts + Fixtures.read("planted-secrets.yaml") + groupsForTheForms();
    applyAsTheFirstRelease(spec);
    bed.await(
        "the services",
        () ->
            List.of("agent", "process", "hook", "unit", "talkers").stream()
                .allMatch(this::isActive));
    for (VirtualMachine node : bed.nodes()) {
      see(
          "command lines",
          node.run("cat /proc/[0-9]*/cmdline").output().replace("planted-spec", ""));
    }

    for (VirtualMachine node : bed.nodes()) {
      node.sh("touch /srv/fail");
    }
    Awaitility.await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(() -> assertEquals(List.of(), missingQuotations()));
    bed.await("a failover", () -> cluster.record().group("agent").epoch() > 1);
    bed.lambda().runSchedule();
    collectEverything(spec);

    assertEquals(List.of(), findSecrets());
    for (String place :
        List.of(
            "record",
            "journal",
            "mails",
            "status",
            "history",
            "report",
            "dashboard",
            "beacon's log",
            "check")) {
      assertTrue(
          textOf(place).contains("(hidden)"), () -> place + " quotes nothing: " + textOf(place));
    }
  }

  private void boot() throws Exception {
    bed = TestBed.boot(List.of(Host.NODE_A, Host.NODE_B_BESIDE_A), "");
    bed.api().setDelays(Delays.SHORT);
    bed.deploy(Build.OWN);
    bed.enroll(CLUSTER, ALLOW);
    cluster = bed.stored(CLUSTER);
    for (VirtualMachine node : bed.nodes()) {
      node.sh(Fixtures.read("planted-secrets.sh"));
      node.write("/etc/handoff/secrets/db", "planted-file-db\n");
      node.write("/etc/handoff/secrets/app", "planted-file-app\nplanted-file-second-line\n");
      for (int i = 0; i < FORMS.size(); i++) {
        node.write("/srv/form" + i, String.join(" ", FORMS.get(i)).formatted("planted-output"));
      }
    }
  }

  /** Returns a group whose checks print each form, and one whose refused checks contain each. */
  private static String groupsForTheForms() {
    StringBuilder talkers = new StringBuilder("  talkers:\n    resources:\n");
    StringBuilder refused = new StringBuilder("  refused:\n    resources:\n");
    for (int i = 0; i < FORMS.size(); i++) {
      List<String> command = new ArrayList<>(List.of("/bin/true", "said-refusal" + i));
      FORMS.get(i).forEach(word -> command.add(word.formatted("planted-spec")));
      talkers.append(serviceWithCheck("talker" + i, List.of("/srv/say", "form" + i)));
      refused.append(serviceWithCheck("refused" + i, command));
    }
    return talkers.append(refused).toString();
  }

  private static String serviceWithCheck(String name, List<String> command) {
    return "      %s: {type: external, runs: everywhere, start-timeout: 2s, monitor: {command: %s, interval: 2s}}\n"
        .formatted(name, new Gson().toJson(command));
  }

  /** Stores the spec without today's command, which would refuse its passwords. */
  private void applyAsTheFirstRelease(String text) {
    String withIds = bed.account().withIds(text);
    SpecResult read = SpecReader.read("cluster.yaml", withIds);
    var spec = assertInstanceOf(SpecResult.Valid.class, read, read::toString).spec();
    String reply = bed.lambda().send(CLUSTER, OperatorCommand.Apply.ofFile(spec, withIds));
    assertTrue(cluster.exists(), reply);
    see("reply to apply", reply);
  }

  private boolean isActive(String group) {
    return bed.nodes().stream().anyMatch(node -> cluster.servesOn(group, node));
  }

  /** Returns the programs that no heartbeat has quoted yet. */
  private List<String> missingQuotations() {
    collectStore();
    List<String> expected =
        new ArrayList<>(
            List.of("agent ", "process ", "hook ", "unit ", "probe ", "backup ", "value:"));
    IntStream.range(0, FORMS.size())
        .forEach(i -> expected.addAll(List.of("form" + i + " ", "refusal" + i + "\\")));
    String beats = textOf("beat");
    return expected.stream().filter(name -> !beats.contains("said-" + name)).toList();
  }

  private void collectStore() {
    for (Map<String, AttributeValue> item : cluster.items()) {
      AttributeValue key = item.containsKey("kind") ? item.get("kind") : item.get("entry");
      String place = String.valueOf(key == null ? null : key.s()).replaceFirst("#.*", "");
      item.forEach((name, value) -> see(place, withoutTheSpec(place, name, value)));
    }
  }

  /** Returns an attribute's text, without the spec's own secrets if it is a copy of the spec. */
  private static String withoutTheSpec(String place, String name, AttributeValue value) {
    if (place.equals("record") && name.equals("record")) {
      JsonObject record = JsonParser.parseString(value.s()).getAsJsonObject();
      return record.remove("spec").toString().replace("planted-spec", "") + record;
    }
    String text = value.toString();
    return place.matches("plan|spec") ? text.replace("planted-spec", "") : text;
  }

  private void collectEverything(String spec) throws Exception {
    collectStore();
    see("mails", bed.api().mails().toString());
    see("function's log", bed.lambda().log());
    for (String command :
        List.of(
            "status",
            "status --json",
            "history",
            "history --json",
            "failcount",
            "doctor",
            "report agent -o -",
            "report --since 1h -o -",
            "report --since 1h --json")) {
      see(command.split(" ", 2)[0], bed.handoff(command).output());
    }
    for (String group : List.of("agent", "process", "hook", "unit", "url", "talkers", "refused")) {
      see("explain", bed.handoff("explain " + group + " --json").orFail().output());
    }
    see("explain", bed.handoff("explain agent --scores").orFail().output());
    collectPreview(spec);
    see("dashboard", bed.shell(Fixtures.read("read-dashboard.sh")).orFail().output());
    for (VirtualMachine node : bed.nodes()) {
      see("beacon's log", node.sh("journalctl -u handoff-beacon"));
      see("check", node.run("handoff-beacon check").output());
      see("beacon's files", node.sh(OWN_FILES + " --exclude='*plan.json*'"));
      see("beacon's files", node.sh(OWN_FILES).replace("planted-spec", ""));
    }
  }

  /** Previews the edit that takes the passwords out of the spec. */
  private void collectPreview(String spec) throws IOException {
    String cleaned =
        spec.substring(0, spec.indexOf("  refused:"))
            .replaceAll("//\\w+:planted-spec-\\w+@", "//")
            .replaceAll("planted-spec-\\w+", "/etc/handoff/secrets/new");
    Files.writeString(bed.folder().resolve("cleaned.yaml"), bed.account().withIds(cleaned));
    String preview = bed.handoff("apply cleaned.yaml --dry-run").output();
    assertTrue(preview.contains("old_password"), preview);
    see("preview", preview);
  }

  private void see(String place, String text) {
    seen.computeIfAbsent(place, _ -> new LinkedHashSet<>()).add(text);
  }

  private String textOf(String place) {
    return String.join("\n", seen.getOrDefault(place, Set.of()));
  }

  /** Returns the first secret in each place, with the text before it. */
  private List<String> findSecrets() {
    return seen.keySet().stream()
        .filter(place -> textOf(place).contains("planted-"))
        .flatMap(place ->
            SECRET.matcher(textOf(place)).results().limit(1).map(m -> place + ": " + m.group()))
        .toList();
  }
}
