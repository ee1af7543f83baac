package dev.handoff.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A program belongs to one service, which several groups may share. */
class ProgramChecksTest {
  private static final String NGINX = "nginx: {type: systemd, unit: nginx, runs: everywhere}";

  private static List<String> problems(String left, String right, String more) {
    String yaml =
        """
        cluster: c
        nodes: {a: {}, b: {}}
        groups:
          left: {resources: {%s}}
          right: {resources: {%s}}
        %s
        """
            .formatted(left, right, more);
    return switch (SpecReader.read("f", yaml)) {
      case SpecResult.Valid valid -> SpecChecks.findProblems(valid.spec());
      case SpecResult.Invalid invalid -> invalid.problems().stream().map(Object::toString).toList();
    };
  }

  @Test
  void aUnitInTwoExclusiveServicesIsRefusedWithTheWayToWriteIt() {
    assertEquals(
        List.of(
            "f:5:23: service 'two' runs the same program as 'one' of group 'left'; call it 'one' in both groups"
                + " and give it 'runs: everywhere', or put all its addresses into one group"),
        problems("one: {type: systemd, unit: nginx}", "two: {type: systemd, unit: nginx}", ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          type: systemd, unit: n | type: systemd, unit: n.service | 1
          type: systemd, unit: n | type: systemd, unit: n.socket | 0
          type: systemd, unit: n | type: systemd, unit: n, runs: everywhere | 1
          type: systemd, unit: n, runs: everywhere | type: systemd, unit: n, runs: everywhere | 1
          type: ocf, agent: "h:a", parameters: {p: x} | type: ocf, agent: "ocf:h:a", parameters: {p: x} | 1
          type: ocf, agent: "h:a", parameters: {p: x} | type: ocf, agent: "h:a", parameters: {p: z} | 0
          type: process, command: [/bin/a] | type: process, command: [/bin/a], stop-timeout: 1s | 1
          type: process, command: [/bin/a] | type: process, command: [/bin/a], directory: /srv | 0
          type: command, start: [/a], stop: [/b], monitor: {command: [/d]} | type: command, start: [/a], stop: [/b], monitor: {command: [/c]} | 1
          type: external, monitor: {tcp: 1} | type: external, monitor: {tcp: 1} | 0
          """)
  void twoServicesAreRefusedOnlyIfTheirProgramIsTheSame(String one, String two, int errors) {
    List<String> problems = problems("one: {" + one + "}", "two: {" + two + "}", "");

    assertEquals(errors, problems.size(), problems::toString);
    assertTrue(problems.stream().allMatch(p -> p.contains("the same program")), problems::toString);
  }

  @Test
  void groupsShareAServiceThatRunsEverywhere() {
    String check = ", db: {type: external, runs: everywhere, monitor: {tcp: 1}}";

    assertEquals(List.of(), problems(NGINX + check, NGINX + check, ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nginx: {type: systemd, unit: nginx} | share a service that has 'runs: everywhere' in each
          nginx: {type: systemd, unit: nginx, runs: everywhere, monitor: {tcp: 80}} | another definition
          nginx: {type: systemd, unit: nginx, runs: everywhere, migration-threshold: 1} | another migration-threshold
          nginx: {type: systemd, unit: nginx, runs: everywhere, managed: false} | or managed
          db: {type: systemd, unit: db, runs: everywhere}, nginx: {type: systemd, unit: nginx, runs: everywhere} | depends on other services
          """)
  void groupsMustAgreeOnAServiceThatTheyShare(String right, String error) {
    List<String> problems = problems(NGINX, right, "");

    assertEquals(1, problems.size(), problems::toString);
    assertTrue(problems.getFirst().contains(error), problems::toString);
  }

  @Test
  void aConstraintCannotNameASharedService() {
    assertEquals(
        List.of(
            "f:6:39: 'nginx' is in several groups, so a constraint cannot name it; one of left, right"),
        problems(NGINX, NGINX, "constraints: [{type: location, group: nginx, node: a, score: 1}]"));
  }
}
