package dev.handoff.tools.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the beacon and scenario schemas with their readers. SpecSchemaTest covers the spec. */
final class SchemasMatchReadersTest {

  private static final String UNKNOWN = "zzzzzz";

  /** Each row has a valid excerpt, the path of a mapping in it, and that mapping's schema. */
  private static final String MAPPINGS =
      """
      BEACON | {key: k, boot: b, reboot: [reboot], interface: ens5} | / | /
      BEACON | allow: {commands: [/bin/x], environment: any, agents: any, parameters: [a], agent-root: /o} | /allow | /properties/allow
      BEACON | transport: {type: http, url: "http://localhost", token: t} | /transport | /$defs/http
      BEACON | transport: {type: dynamodb, table: t, region: r, endpoint: "https://e", credentials: instance, paths: [ens5]} | /transport | /$defs/dynamodb
      BEACON | transport: {type: oci, region: r, stream: ocid1.stream.s, messages: "https://m", namespace: n, bucket: b, \
      function: ocid1.fnfunc.f, invoke: "https://i", evaluation-interval: 0s, credentials: instance} | /transport | /$defs/oci
      BEACON | link: {listen: 10.0.0.5, advertise: "10.0.0.5:7447"} | /link | /properties/link
      SCENARIO | off: [node-b] | / | /
      SCENARIO | steps: [kill: {node: node-a, resource: httpd}] | /steps/kill | /$defs/service
      SCENARIO | steps: [fail: {node: node-a, resource: httpd, with: 500}] | /steps/fail | /$defs/failure
      SCENARIO | steps: [stop-node: {node: node-a}] | /steps/stop-node | /$defs/node
      SCENARIO | steps: [replace-node: {node: node-a, image: broken}] | /steps/replace-node | /$defs/replacement
      SCENARIO | steps: [cut: {node: node-a, from: store}] | /steps/cut | /$defs/connection
      SCENARIO | steps: [delay: {node: node-a, by: 1s}] | /steps/delay | /$defs/delay
      SCENARIO | steps: [expect: {link: up, node: node-a}] | /steps/expect | /$defs/linkState
      SCENARIO | steps: [expect: {group: web, node: node-a, state: held, within: 1s}] | /steps/expect | /$defs/groupState
      SCENARIO | steps: [expect: {resource: httpd, node: node-a, state: failed}] | /steps/expect | /$defs/serviceState
      SCENARIO | steps: [expect: {resource: httpd, node: node-a, fail-count: INFINITY}] | /steps/expect | /$defs/failCount
      SCENARIO | steps: [expect: {address: address, node: node-a}] | /steps/expect | /$defs/address
      SCENARIO | steps: [expect: {alert: web, contains: moved}] | /steps/expect | /$defs/alert
      SCENARIO | steps: [expect: {attribute: ping, node: node-a, value: 0}] | /steps/expect | /$defs/attribute
      SCENARIO | steps: [expect: {gap: address, under: 1s}] | /steps/expect | /$defs/gap
      SCENARIO | steps: [expect: {still: 1s, group: web, node: node-a}] | /steps/expect | /$defs/still
      SCENARIO | steps: [expect: {never-two: httpd}] | /steps/expect | /$defs/neverTwo
      SCENARIO | steps: [expect: {nowhere: httpd}] | /steps/expect | /$defs/nowhere
      SCENARIO | steps: [expect: {cluster: gone}] | /steps/expect | /$defs/gone
      """;

  @TempDir private Path folder = Path.of("");

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = MAPPINGS)
  void bothKnowTheSameKeysAndChoices(
      FileFormat format, String yaml, String path, String definition) {
    JsonObject valid = format.complete(FileFormat.parse(yaml));
    JsonObject keys = at(format.schema(), definition + "/properties");

    assertAllowed(
        keys.keySet(), format, changed(valid, path, mapping -> mapping.addProperty(UNKNOWN, 1)));
    for (String key : keys.keySet()) {
      if (at(keys, key).get("enum") instanceof JsonArray choices) {
        assertAllowed(
            choices.asList().stream().map(JsonElement::getAsString).collect(Collectors.toSet()),
            format,
            changed(valid, path, mapping -> mapping.addProperty(key, UNKNOWN)));
      }
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = MAPPINGS)
  void bothAgreeOnMissingAndMistypedValues(FileFormat format, String yaml, String path) {
    JsonObject valid = format.complete(FileFormat.parse(yaml));
    assertEquals(List.of(), format.readerProblems(valid, folder));
    assertEquals(List.of(), format.schemaProblems(valid));

    for (String key : at(valid, path).keySet()) {
      for (JsonObject document :
          List.of(
              changed(valid, path, mapping -> mapping.remove(key)),
              changed(valid, path, mapping -> mapping.add(key, new JsonArray())))) {
        assertEquals(
            format.readerProblems(document, folder).isEmpty(),
            format.schemaProblems(document).isEmpty(),
            () -> format.schemaFile() + " and the reader disagree on " + document);
      }
    }
  }

  @Test
  void bothKnowTheSameSteps() {
    FileFormat format = FileFormat.SCENARIO;

    assertAllowed(
        at(format.schema(), "/$defs/step/properties").keySet(),
        format,
        format.complete(FileFormat.parse("steps: [" + UNKNOWN + ": 1]")));
  }

  @Test
  void schemaAcceptsTheExampleScenarios() {
    List<Path> examples =
        Repository.files("scenario.yaml")
            .filter(file -> file.startsWith(Repository.ROOT.resolve("infra/examples")))
            .toList();

    assertFalse(examples.isEmpty());
    for (Path file : examples) {
      assertEquals(
          List.of(),
          FileFormat.SCENARIO.schemaProblems(FileFormat.parse(Repository.read(file))),
          file.toString());
    }
  }

  /** Compares the schema's words with those that the reader offers for an unknown word. */
  private void assertAllowed(Set<String> inSchema, FileFormat format, JsonObject document) {
    String problem = format.readerProblems(document, folder).getFirst();
    assertEquals(
        new TreeSet<>(List.of(problem.replaceFirst(".*allowed: ", "").split(", ", -1))),
        new TreeSet<>(inSchema),
        "Update "
            + format.schemaFile()
            + ", then run ReferencePagesTest with -Dhandoff.golden=write");
  }

  private static JsonObject changed(JsonObject document, String path, Consumer<JsonObject> change) {
    JsonObject copy = document.deepCopy();
    change.accept(at(copy, path));
    return copy;
  }

  /** Follows a path of keys. It takes the first element of a list. */
  private static JsonObject at(JsonObject document, String path) {
    JsonObject mapping = document;
    for (String key : path.split("/", -1)) {
      if (!key.isEmpty()) {
        JsonElement value = mapping.get(key);
        mapping = (value instanceof JsonArray list ? list.get(0) : value).getAsJsonObject();
      }
    }
    return mapping;
  }
}
