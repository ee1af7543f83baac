package dev.handoff.lab.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.config.SpecResult;
import dev.handoff.ui.Variables;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The warning of {@code validate} and the lab about a group that the spec allows on no node. */
class SpecFileWarningsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | true  | NODES | {AT g, node: a, BAN}, {AT t, node: b, BAN}
          true  | true  | NODES | {AT g, rule: "defined #uname", BAN}
          false | true  | NODES | {AT g, node: a, BAN}
          true  | false | NODES |
          true  | false | NODES | {AT t, node: a, score: 10}
          false | false | NODES | {AT g, node: a, score: 10}
          true  | false | POOL  |
          false | false | POOL  | {AT g, rule: "zone eq x", score: 10}
          false | true  | POOL  | {AT g, rule: "zone ne x", BAN}
          """)
  void warnsHoweverTheBanIsSpelled(
      boolean warns, boolean symmetric, String nodes, @Nullable String bans) throws IOException {
    String yaml =
        """
        cluster: c
        groups:
          g: {resources: {s: {type: systemd, unit: s}, t: {type: systemd, unit: t}}}
        symmetric-cluster: %s
        %s
        constraints: [%s]
        """
            .formatted(symmetric, nodes, bans == null ? "" : bans)
            .replace("NODES", "nodes: {a: , b: }")
            .replace("POOL", "pools: {p: {auto-scaling-group: web}}")
            .replace("AT", "type: location, group:")
            .replace("BAN", "score: -INFINITY");

    SpecResult result =
        SpecFile.read(new ByteArrayInputStream(yaml.getBytes(UTF_8)), new Variables(Map.of()));

    String warning =
        "standard input:3:3: warning: group 'g' may run nowhere: the spec allows it on no node"
            + (symmetric
                ? ""
                : "; with 'symmetric-cluster: false', a location must name the group or its first"
                    + " resource");
    assertEquals(
        warns ? List.of(warning) : List.of(),
        assertInstanceOf(SpecResult.Valid.class, result, result::toString).warnings());
  }
}
