package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.operation.ApplyPreview;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.testing.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A random spec serves, and is edited at random. The preview must announce all that follows. */
final class PreviewPromiseTest extends ScriptedCluster {
  /** The values that each key of a draft can have. The first is the usual one. */
  private static final Map<String, List<String>> KEYS = keys();

  private static final List<String> SERVICES = List.of("httpd", "db", "jobs");

  private final List<Fact.ServiceChanged> changes = new ArrayList<>();

  private static Map<String, List<String>> keys() {
    Map<String, List<String>> keys = new LinkedHashMap<>();
    for (String name : List.of("httpd", "db", "jobs")) {
      keys.put(name + ".name", List.of(name, name + "2", ""));
      keys.put(
          name + ".type",
          List.of(
              "type: systemd, unit: " + name,
              "type: systemd, unit: other-" + name,
              "type: process, command: [/bin/" + name + "]",
              "type: external"));
      keys.put(
          name + ".monitor",
          List.of(
              "monitor: {tcp: 80}",
              "monitor: {tcp: 82, interval: 2s}",
              "monitor: {tcp: 80, on-fail: stop}"));
      keys.put(name + ".runs", List.of("", "runs: everywhere"));
      keys.put(name + ".timeouts", List.of("", "start-timeout: 30s", "stop-timeout: 5s"));
      keys.put(
          name + ".other",
          List.of(
              "",
              "port: 80",
              "backup-check: [/bin/true]",
              "critical: false",
              "migration-threshold: 1",
              "target-role: stopped",
              "managed: false"));
    }
    keys.put("order", List.of("0", "1"));
    keys.put("address", List.of("eipalloc-1", "eipalloc-2"));
    keys.put(
        "web",
        List.of(
            "",
            "overlap: true",
            "priority: 5",
            "resource-stickiness: 0",
            "failure-timeout: 1m",
            "target-role: stopped",
            "managed: false"));
    keys.put(
        "constraint",
        List.of(
            "",
            "{type: location, group: web, node: b, score: 100}",
            "{type: location, group: web, node: a, score: -INFINITY}",
            "{type: colocation, group: batch, with: web, score: INFINITY}",
            "{type: order, first: web, then: batch}"));
    keys.put(
        "cluster",
        List.of(
            "",
            "heartbeat: {interval: 2s, timeout: 15s}",
            "self-fencing: stop",
            "fence: stop",
            "limits: {max-moves: 2}",
            "defaults: {resource-stickiness: 200}"));
    return keys;
  }

  private static String yaml(Map<String, String> draft) {
    List<String> web = new ArrayList<>(List.of(service(draft, "db"), service(draft, "httpd")));
    if ("1".equals(draft.get("order"))) {
      Collections.reverse(web);
    }
    return """
    cluster: c
    %s
    nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
    groups:
      web: {%s}
      batch: {resources: {%s}}
    constraints: [%s]
    """
        .formatted(
            draft.get("cluster"),
            join(
                String.valueOf(draft.get("web")),
                "resources: {%s}"
                    .formatted(
                        join(
                            "ip: {type: elastic-ip, allocation: " + draft.get("address") + "}",
                            web.get(0),
                            web.get(1)))),
            service(draft, "jobs"),
            draft.get("constraint"));
  }

  private static String service(Map<String, String> draft, String id) {
    String name = String.valueOf(draft.get(id + ".name"));
    String keys =
        join(
            KEYS.keySet().stream()
                .filter(key -> key.startsWith(id + ".") && !key.endsWith(".name"))
                .map(draft::get)
                .toArray(String[]::new));
    return name.isEmpty() ? "" : name + ": {" + keys + "}";
  }

  private static String join(String... parts) {
    return Arrays.stream(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
  }

  /** Returns a valid draft that differs in up to so many keys. */
  private static Map<String, String> edited(Map<String, String> draft, int edits, Random random) {
    List<String> keys = List.copyOf(KEYS.keySet());
    while (true) {
      Map<String, String> next = new LinkedHashMap<>(draft);
      for (int i = 0; i < edits; i++) {
        String key = keys.get(random.nextInt(keys.size()));
        List<String> values = Objects.requireNonNull(KEYS.get(key));
        next.put(key, values.get(random.nextInt(values.size())));
      }
      if (!next.equals(draft)
          && canBeSimulated(draft, next)
          && SpecReader.read("spec", yaml(next)) instanceof SpecResult.Valid) {
        return next;
      }
    }
  }

  /**
   * Nobody starts a service that becomes external on another node, or under another name. And the
   * checkers take no unmanaged service as a reason to stay on a forbidden node.
   */
  private static boolean canBeSimulated(Map<String, String> draft, Map<String, String> next) {
    Predicate<String> isKept = key -> Objects.equals(draft.get(key), next.get(key));
    return !(yaml(next).contains("managed: false") && yaml(next).contains("-INFINITY"))
        && SERVICES.stream()
            .filter(id -> service(next, id).contains("external") && !isKept.test(id + ".type"))
            .allMatch(
                id -> Stream.of(id + ".name", id + ".runs", "constraint", "web").allMatch(isKept));
  }

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("handoff.edits", Level.cases(8, 60)));
  }

  @Override
  void observe(Fact fact) {
    if (fact instanceof Fact.ServiceChanged changed) {
      changes.add(changed);
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void eachStopStartAndMoveWasAnnounced(int seed) {
    Random random = new Random((Long.getLong("handoff.seed", 0) + seed) * 7919);
    Map<String, String> first = edited(usual(), 5, random);
    Map<String, String> second = edited(first, 1 + random.nextInt(3), random);
    ClusterSpec spec = boot(yaml(first));
    List.of("eipalloc-1", "eipalloc-2").stream()
        .filter(id -> !id.equals(first.get("address")))
        .forEach(id -> cloud.addresses().create(new Address.ElasticIp("ip", id, null, Map.of())));
    apply(spec);
    pass(Duration.ofMinutes(4));
    ApplyPreview preview = preview(yaml(second));
    int movesBefore = moves().size();
    startExternalServices(yaml(second));
    changes.clear();

    apply(yaml(second));
    pass(Duration.ofMinutes(4));

    String story =
        "%n%s%n%s%n%s%n%s".formatted(yaml(first), yaml(second), preview.describe(), changes);
    assertEquals(List.of(), history.violations(), story);
    for (Fact.ServiceChanged change : changes) {
      assertTrue(
          isAnnounced(change, preview, List.of(first, second)),
          change + " was not announced" + story);
    }
    for (String group : moves().subList(movesBefore, moves().size())) {
      assertTrue(says(preview, group + " (MOVES|starts) .*"), group + " has moved" + story);
    }
  }

  /** Starts each external service that runs nowhere yet, as its operator would. */
  private void startExternalServices(String yaml) {
    ((SpecResult.Valid) SpecReader.read("spec", yaml))
        .spec().groups().stream()
            .flatMap(group -> group.services().stream())
            .filter(service -> service.kind() instanceof ServiceType.External)
            .filter(service -> machines.values().stream().noneMatch(m -> m.runs(service.name())))
            .forEach(service -> machines.values().forEach(m -> m.runsAlready(service)));
  }

  private List<String> moves() {
    return events(ClusterEvent.OwnerChanged.class).stream()
        .filter(moved -> moved.from() != null && !moved.from().equals(moved.to()))
        .map(ClusterEvent.OwnerChanged::group)
        .toList();
  }

  /** A line about a group covers those of its services that do not run everywhere. */
  private static boolean isAnnounced(
      Fact.ServiceChanged change, ApplyPreview preview, List<Map<String, String>> drafts) {
    String id = SERVICES.stream().filter(change.service()::contains).findFirst().orElseThrow();
    String verbs = change.running() ? "starts|RESTARTS|MOVES" : "stops|STOPS|RESTARTS|MOVES";
    String group = id.equals("jobs") ? "batch" : "web";
    boolean everywhere =
        drafts.stream().allMatch(draft -> service(draft, id).contains("everywhere"));
    String subject = everywhere ? id + "2?" : id + "2?|" + group;
    return says(preview, "(%s) (%s|is TAKEN OVER).*".formatted(subject, verbs));
  }

  private static boolean says(ApplyPreview preview, String pattern) {
    return preview.effects().stream().anyMatch(line -> line.matches(pattern));
  }

  @Test
  void aServiceThatBecomesExternalKeepsRunning() {
    Map<String, String> draft = usual();
    start(yaml(draft));
    changes.clear();

    draft.put("httpd.type", "type: external");
    apply(yaml(draft));
    pass(Duration.ofMinutes(2));

    assertEquals(List.of(), changes);
  }

  @Test
  void theServicesAfterARenamedOneStopBeforeIt() {
    Map<String, String> draft = usual();
    start(yaml(draft));
    changes.clear();

    draft.put("db.name", "db2");
    apply(yaml(draft));
    pass(Duration.ofMinutes(2));

    assertEquals(
        List.of("httpd", "db", "db", "httpd"),
        changes.stream().map(Fact.ServiceChanged::service).toList());
  }

  private static Map<String, String> usual() {
    Map<String, String> draft = new LinkedHashMap<>();
    KEYS.forEach((key, values) -> draft.put(key, values.getFirst()));
    return draft;
  }
}
