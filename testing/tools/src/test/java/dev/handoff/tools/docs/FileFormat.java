package dev.handoff.tools.docs;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.handoff.beacon.config.ConfigReader;
import dev.handoff.beacon.config.ConfigResult;
import dev.handoff.config.OpenChoice;
import dev.handoff.config.SpecProblem;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.lab.scenario.ScenarioReader;
import dev.handoff.lab.scenario.ScenarioResult;
import dev.handoff.ui.Variables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** A YAML format that users write, with its JSON Schema and the product's reader. */
enum FileFormat {
  CLUSTER(
      "cluster-spec",
      """
      cluster: shop
      nodes:
        node-a: {instance: i-0a, interface: eni-0a}
        node-b: {instance: i-0b, interface: eni-0b}
      probes: {ping: {type: ping, hosts: [10.0.0.1]}}
      groups:
        web:
          resources:
            address: {type: elastic-ip, allocation: eipalloc-0c}
            httpd: {type: systemd, unit: httpd, stop-timeout: 1s}
      """),
  BEACON(
      "beacon",
      """
      cluster: shop
      node: node-a
      state-directory: /var/lib/handoff
      transport: {type: dynamodb, table: handoff-nodes, region: eu-central-1}
      """),
  SCENARIO("scenario", "{spec: cluster.yaml, steps: [{wait: 1s}]}");

  private static final SchemaRegistry REGISTRY =
      SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);

  private final String schemaName;
  private final String base;

  FileFormat(String schemaName, String base) {
    this.schemaName = schemaName;
    this.base = base;
  }

  static JsonObject parse(String yaml) {
    Object tree =
        new Load(LoadSettings.builder().setSchema(new CoreSchema()).build()).loadFromString(yaml);
    return new GsonBuilder().serializeNulls().create().toJsonTree(tree).getAsJsonObject();
  }

  Path schemaFile() {
    return Repository.ROOT.resolve(
        "events/config/src/main/resources/dev/handoff/config/" + schemaName + ".schema.json");
  }

  JsonObject schema() {
    return JsonParser.parseString(Repository.read(schemaFile())).getAsJsonObject();
  }

  /** Adds the top-level keys that an excerpt omits. */
  JsonObject complete(JsonObject excerpt) {
    JsonObject document = parse(base);
    if (this == CLUSTER && !(excerpt.has("cluster") && excerpt.has("groups"))) {
      // Only a whole spec has to show its choice of protection.
      document.add("self-fencing", parse("do: ignore"));
    }
    excerpt.asMap().forEach(document::add);
    return document;
  }

  List<String> schemaProblems(JsonObject document) {
    return REGISTRY
        .getSchema(Repository.read(schemaFile()), InputFormat.JSON)
        .validate(document.toString(), InputFormat.JSON)
        .stream()
        .map(Object::toString)
        .toList();
  }

  /** Writes the document into a temporary folder, and reads it as the product does. */
  List<String> readerProblems(JsonObject document, Path folder) {
    try {
      Files.writeString(folder.resolve("cluster.yaml"), CLUSTER.base);
      Path file =
          Files.writeString(Files.createTempFile(folder, "example", ".yaml"), document.toString());
      List<SpecProblem> problems =
          switch (this) {
            case CLUSTER ->
                switch (SpecReader.read("example", document.toString())) {
                  case SpecResult.Invalid invalid -> invalid.problems();
                  case SpecResult.Valid valid ->
                      valid.openChoices().stream().map(OpenChoice::question).toList();
                };
            case BEACON ->
                ConfigReader.read(file, Map.of()) instanceof ConfigResult.Invalid invalid
                    ? invalid.problems()
                    : List.of();
            case SCENARIO ->
                ScenarioReader.read(file, new Variables(Map.of()))
                        instanceof ScenarioResult.Invalid invalid
                    ? invalid.problems()
                    : List.of();
          };
      return problems.stream().map(SpecProblem::toString).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
