package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.operation.Operations;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Pins the names and types of the fields that each command prints with {@code --json}. Scripts rely
 * on them, so a field may be added here, but not changed or removed. {@code StableNamesTest} pins
 * the nested and optional fields, and the fixed values.
 */
@SuppressWarnings("NullAway.Init") // set before each test
final class JsonOutputTest {
  private static final String SPEC =
      """
      cluster: web
      nodes: {a: {instance: i-a, interface: eni-a}, b: {instance: i-b, interface: eni-b}}
      self-fencing: {do: ignore}
      groups:
        front:
          migration-threshold: INFINITY
          resources:
            vip: {type: private-ip, address: 10.0.0.50, prefix: 24}
            httpd: {type: systemd, unit: httpd}
      """;

  private TestInstallation world;
  private String specFile;

  @BeforeEach
  void start(@TempDir Path home) throws IOException {
    Path file = Files.writeString(home.resolve("web.yaml"), SPEC);
    specFile = file.toString();
    world = new TestInstallation(home);
    var spec = assertInstanceOf(SpecResult.Valid.class, SpecReader.read(file)).spec();
    ClusterRecord created = Operations.create(spec, 1, Instant.now(), "ada");
    world.addCluster(created);
    created.outbox().forEach(world::addToJournal);
    world.front.function(call -> call.returns(Json.write(new Operator.Reply.Done("applied"))));
  }

  @AfterEach
  void stop() {
    world.close();
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          apply FILE --dry-run | preview | cluster:string differs:boolean interrupts:boolean \
          changes:array effects:array appliedBy:string appliedAt:string
          apply FILE --yes | applied | cluster:string message:string
          apply FILE --yes --wait --timeout 1s | waited | cluster:string inEffect:boolean open:array
          doctor | check | area:string outcome:string found:string fix:string
          doctor | result | ok:boolean
          explain front | explanation | group:string alerts:array why:array whyNotElsewhere:array \
          moveTriggers:array scores:array
          failcount | fail-count | name:string description:string node:string state:string \
          failCount:number threshold:number
          history | spec-applied | number:number cluster:string changes:array by:string created:boolean
          report --since 1d | availability | cluster:string group:string since:string \
          served:string planned:string unplanned:string unknown:string unrecorded:string \
          outages:array unknownTimes:array
          status | status | level:string problems:array cluster:string alerts:array \
          maintenance:boolean nodes:array groups:array addresses:array constraints:array \
          runtimeConstraints:array incidents:array warnings:array location:string
          """)
  void aLineHasItsPromisedFields(String command, String event, String fields) {
    Set<String> printed = new TreeSet<>();
    for (JsonObject line : run(command)) {
      if (line.get("event").getAsString().equals(event)) {
        line.asMap().forEach((name, value) -> printed.add(name + ":" + typeOf(value)));
      }
    }

    String promised = "at:string event:string " + fields;
    assertEquals(new TreeSet<>(List.of(promised.split(" "))), printed, world::err);
  }

  @Test
  void aGroupWithoutABackupHasAnEmptyList() {
    JsonObject group = firstOf("groups", run("status").getFirst());

    assertEquals(new JsonArray(), group.get("backups"));
    assertEquals(new JsonObject(), group.get("lastResort"));
  }

  @Test
  void anUnlimitedThresholdIsOneMillion() {
    assertEquals(new JsonPrimitive(1_000_000), run("failcount").getFirst().get("threshold"));
  }

  @Test
  void aScoreIsANumber() {
    assertEquals("number", typeOf(firstOf("scores", run("explain front").getFirst()).get("score")));
  }

  @Test
  void theListOfClustersDoesNotClaimThatTheyHaveNoAddresses() {
    assertFalse(run("status --all").getFirst().has("addresses"), world::out);
  }

  private List<JsonObject> run(String command) {
    world.handoff(
        Stream.of((command + " --json").split(" "))
            .map(word -> word.equals("FILE") ? specFile : word)
            .toArray(String[]::new));
    return world.out().lines().map(line -> JsonParser.parseString(line).getAsJsonObject()).toList();
  }

  private static JsonObject firstOf(String list, JsonObject line) {
    return line.getAsJsonArray(list).get(0).getAsJsonObject();
  }

  private static String typeOf(JsonElement value) {
    return switch (value) {
      case JsonArray _ -> "array";
      case JsonObject _ -> "object";
      case JsonPrimitive scalar when scalar.isString() -> "string";
      case JsonPrimitive scalar -> scalar.isNumber() ? "number" : "boolean";
      default -> "null";
    };
  }
}
