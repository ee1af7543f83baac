package dev.handoff.tools.docs;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.gson.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.yaml.snakeyaml.Yaml;

/** The configuration and output that the documentation shows match the product. */
final class DocumentedExamplesTest {

  @TempDir private Path folder = Path.of("");

  @Test
  void yamlBlocksPassSchemaAndReader() {
    MarkdownPage.checkAll(
        page -> page.blocks("ya?ml(?! prometheus| ansible| cloud-init| github).*"),
        block -> yamlProblems(block.text()),
        "A YAML block must hold top-level keys of cluster.yaml, beacon.yaml or scenario.yaml."
            + " FileFormat adds the omitted keys (group web, nodes node-a and node-b).");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "heartbeat: {interval: 5s, timeout: 6s}",
        "{cluster: c, groups: {g: {resources: {db: {type: systemd, unit: db}}}}}",
        "allow: {command: any}",
        "steps: [{explain: missing}]",
        "monitor: {tcp: 80}",
        "heartbeat: {"
      })
  void wrongYamlIsReported(String yaml) {
    assertFalse(yamlProblems(yaml).isEmpty());
  }

  @Test
  void examplesForOtherToolsAreYaml() {
    MarkdownPage.checkAll(
        page -> page.blocks("yaml (ansible|cloud-init|github)"),
        block -> new Yaml().load(block.text()) == null ? List.of("it is empty") : List.of(),
        "The block must be YAML.");
  }

  @Test
  void terraformExamplesUseDeclaredVariables() {
    MarkdownPage.checkAll(
        page -> page.blocks("hcl"),
        block ->
            matches("(?ms)^module (.*?)^}", block.text())
                .flatMap(DocumentedExamplesTest::unknownVariables)
                .toList(),
        "The module's variables.tf does not declare these arguments.");
  }

  @Test
  void quotationsMatchTheirSource() {
    MarkdownPage.checkAll(
        page -> page.blocks("\\w+ from=.*"),
        block ->
            Repository.contains(
                    Pattern.quote(block.info().replaceFirst(".*from=", "")), block.text())
                ? List.of()
                : List.of(block.info()),
        "These blocks quote a file that has changed. Copy the text from that file again.");
  }

  private List<String> yamlProblems(String yaml) {
    JsonObject excerpt;
    try {
      excerpt = FileFormat.parse(yaml);
    } catch (YamlEngineException | IllegalStateException e) {
      return List.of("not a YAML mapping: " + e.getMessage());
    }
    for (FileFormat format : FileFormat.values()) {
      if (format.schema().getAsJsonObject("properties").keySet().containsAll(excerpt.keySet())) {
        JsonObject document = format.complete(excerpt);
        List<String> problems = format.readerProblems(document, folder);
        return problems.isEmpty() ? format.schemaProblems(document) : problems;
      }
    }
    return List.of("no schema has the top-level keys " + excerpt.keySet());
  }

  private static Stream<String> unknownVariables(String module) {
    String declared =
        matches("source *= \".*/([\\w-]+)", module)
            .map(name ->
                Repository.read(
                    Repository.ROOT.resolve("infra/terraform/" + name + "/variables.tf")))
            .collect(Collectors.joining());
    return matches("(?m)^  (?!source|providers)(\\w+) *=", module)
        .filter(name -> !declared.contains("variable \"" + name + "\""));
  }

  private static Stream<String> matches(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1));
  }
}
