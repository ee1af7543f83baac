package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import dev.handoff.placement.ForbiddenNodes;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Which nodes a spec forbids. This test is not in placement, because it needs the spec's reader.
 */
class ForbiddenNodesTest {
  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          b | at web, node: b, BAN
          b | at web, rule: "#uname == b", BAN
          a | at web, rule: "rack != two", BAN
          b | at php, node: b, BAN
          b | at web, node: b, score: INFINITY; at web, node: b, BAN
          - | at stats, node: b, BAN
          - | at db, node: b, BAN
          - | at web, node: b, score: -50
          - | at web, rule: "not_defined net or net < 1", BAN
          - | at web, rule: "rack == two and net < 1", BAN
          b | at web, rule: "rack == two or net < 1", BAN
          b | at db, node: b, BAN; tie web, with: db, score: INFINITY
          b | at disk, node: b, BAN; tie web, with: db, score: INFINITY; tie db, with: disk, score: INFINITY
          - | at db, node: b, BAN; tie db, with: web, score: INFINITY
          - | at db, node: b, BAN; tie web, with: db, score: 500
          - | at dump, node: b, BAN; tie web, with: db, score: INFINITY
          - | at db, node: b, BAN; tie web, with: db, score: -INFINITY
          """)
  void aBanForbidsANodeOnlyIfNoStateOfTheClusterLiftsIt(String forbidden, String constraints) {
    assertEquals(forbidden, listForbiddenNodes(read(true, constraints)));
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          b  | at web, node: a, score: 0
          a  | at web, rule: "rack == two", score: 0
          -  | at web, rule: "net > 0", score: 10
          a  | at web, rule: "rack == two and net > 0", score: 10
          ab | at web, rule: "net < 1", BAN
          ab | at httpd, node: a, score: 0
          b  | at httpd, node: a, score: 0; at php, node: a, score: 0
          """)
  void anOptInClusterForbidsTheNodesThatNoLocationCanName(String forbidden, String constraints) {
    assertEquals(forbidden, listForbiddenNodes(read(false, constraints)));
  }

  @Test
  void aRuleWithADateForbidsANodeOnlyAtThatTime() {
    Instant from = Instant.parse("2030-01-01T00:00:00Z");
    var ban =
        new Constraint.ByRule(
            "web", new Rule.Between(from, from.plusSeconds(60)), Score.MINUS_INFINITY);
    ClusterSpec spec = read(true, "at web, node: a, score: 0").withConstraints(List.of(ban));
    GroupSpec web = spec.groups().getFirst();

    assertFalse(ForbiddenNodes.isForbidden(spec, web, "a"));
    assertTrue(ForbiddenNodes.isForbiddenAt(spec, web, "a", from));
    assertFalse(ForbiddenNodes.isForbiddenAt(spec, web, "a", from.plusSeconds(60)));
  }

  private static String listForbiddenNodes(ClusterSpec spec) {
    String nodes =
        spec.nodes().stream()
            .map(NodeSpec::name)
            .filter(node -> ForbiddenNodes.isForbidden(spec, spec.groups().getFirst(), node))
            .collect(Collectors.joining());
    return nodes.isEmpty() ? "-" : nodes;
  }

  private static ClusterSpec read(boolean symmetric, String constraints) {
    String yaml =
        ("{" + constraints.replace("; ", "}, {") + "}")
            .replace("{at ", "{type: location, group: ")
            .replace("{tie ", "{type: colocation, group: ")
            .replace("BAN", "score: -INFINITY");
    String text =
        """
        cluster: c
        symmetric-cluster: %s
        self-fencing: {do: ignore}
        nodes: {a: {}, b: {attributes: {rack: two}}}
        probes: {net: {type: ping, hosts: [10.0.0.1]}}
        groups:
          web:
            resources:
              httpd: {type: systemd, unit: httpd}
              php: {type: systemd, unit: php}
              stats: {type: systemd, unit: stats, critical: false}
          db: {resources: {pg: {type: systemd, unit: pg}, dump: {type: systemd, unit: dump, critical: false}}}
          disk: {resources: {mount: {type: systemd, unit: mount}}}
        constraints: [%s]
        """
            .formatted(symmetric, yaml);
    SpecResult read = SpecReader.read("spec", text);
    return assertInstanceOf(SpecResult.Valid.class, read, read::toString).spec();
  }
}
