package dev.handoff.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A misspelt key is one mistake, however much else depends on that key. */
class TypoTest {

  private static final String SPEC =
      """
      cluster: shop
      nodes:
        lb1: {instance: i-0aaa, interface: eni-0aaa}
        lb2: {instance: i-0bbb, interface: eni-0bbb}
      groups:
        web:
          resources:
            eip: {type: elastic-ip, allocation: eipalloc-0ccc}
            second: {type: elastic-ip, allocation: eipalloc-0ddd, private-ip: {lb1: 10.0.1.21, lb2: 10.0.2.21}}
            internal: {type: route, destination: 192.168.100.1/32, tables: [rtb-0aaa], loopback: true}
            haproxy: {type: systemd, unit: haproxy}
            backend: {type: external, monitor: {http: "http://127.0.0.1/"}}
      constraints:
        - {type: location, group: web, node: lb1, score: 50}
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cluster",
        "nodes",
        "interface",
        "groups",
        "resources",
        "allocation",
        "private-ip",
        "destination",
        "unit",
        "monitor",
        "http",
        "node",
        "score"
      })
  void aMisspeltKeyGetsOneMessage(String key) {
    String typo = key + key.charAt(key.length() - 1);

    List<String> found = wrong(SPEC.replaceFirst(key + ":", typo + ":"));

    assertEquals(
        List.of("unknown key '" + typo + "'"),
        found.stream().map(text -> text.replaceFirst(" in .*", "")).toList());
  }

  @Test
  void aMistakeThatDoesNotFollowFromTheTypoIsReportedToo() {
    String spec = SPEC.replace("tables:", "tabels:").replace(", unit: haproxy", "");

    assertEquals(
        List.of("unknown key 'tabels' in route 'internal'", "systemd 'haproxy' has no 'unit'"),
        wrong(spec));
  }

  @Test
  void aWrongGuessOfTheKeyAddsNoMessage() {
    String spec = SPEC.replace("unit: haproxy", "unit: haproxy, sort: first");

    assertEquals(List.of("unknown key 'sort' in systemd 'haproxy'"), wrong(spec));
  }

  private static List<String> wrong(String yaml) {
    return assertInstanceOf(SpecResult.Invalid.class, SpecReader.read("f", yaml))
        .problems()
        .stream()
        .map(SpecProblem::message)
        .toList();
  }
}
