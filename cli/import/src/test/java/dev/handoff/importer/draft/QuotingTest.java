package dev.handoff.importer.draft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

final class QuotingTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "", "no", "~", "089", "a:b", "a:", "-", "a,b", "#x", "*a", "<<", "a\nb", "\"\\", "\0",
        "\u2028", "é"
      })
  void aScalarKeepsItsValueInAFlowSequence(String text) {
    List<?> read = new Yaml().load("[" + Quoting.toYamlScalar(text) + "]");
    assertEquals(List.of(text), read);
  }

  @ParameterizedTest
  @ValueSource(strings = {"y", "N"})
  void quotesWhatOnlyTerraformTakesForABoolean(String text) {
    assertEquals('"' + text + '"', Quoting.toYamlScalar(text));
  }
}
