package dev.handoff.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.OutsideCheck;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class PlanChecksTest {

  static Stream<Path> good() {
    return SpecFiles.in("good").stream();
  }

  @ParameterizedTest
  @MethodSource("good")
  void acceptsThePlanOfEverySpecThatTheReaderAccepts(Path file) {
    assertEquals(List.of(), PlanChecks.findProblems(plan(file)));
  }

  /** Columns: a part of a valid plan's JSON, its replacement, and a part of the error. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "name":"unit"              | "name":"../../unit"           | the name of a resource
          "name":"unit"              | "name":"agent"                | is declared twice
          "agent":"heartbeat:apache" | "agent":"heartbeat:../../../x"| the agent of service 'agent'
          "unit":"httpd.service"     | "unit":"-H.root@host"         | the unit of service 'unit'
          "PORT":"8080"              | "PO=RT":"8080"               | a variable of service
          "timeout":"PT1M30S"        | "timeout":"PT9999999H"        | beat timeout
          """)
  void refusesWhatTheReaderWouldRefuse(String right, String wrong, String problem)
      throws Exception {
    String json = Json.write(plan(SpecFiles.good("everything-aws")));
    assertTrue(json.contains(right), () -> right + " is not in " + json);

    List<String> problems =
        PlanChecks.findProblems(Json.read(json.replace(right, wrong), Plan.class));

    assertTrue(problems.toString().contains(problem), problems::toString);
  }

  private static Plan plan(Path file) {
    ClusterSpec spec = assertInstanceOf(SpecResult.Valid.class, SpecReader.read(file)).spec();
    String first = spec.nodes().isEmpty() ? "i-0aaaaaaaaaaaaaaaa" : spec.nodes().getFirst().name();
    return new Plan(
        "1",
        spec.cluster(),
        first,
        spec.beat(),
        spec.selfFencing(),
        spec.groups(),
        spec.probes(),
        spec.options(),
        List.of(new Plan.Peer(first, "arn:aws:ec2:eu-central-1:123456789012:instance/i-1")),
        List.of(),
        Map.of());
  }

  /** An owner's plan omits new resources until the other nodes have reported them down. */
  @Test
  void acceptsAPlanThatOmitsWhatItsGroupsNeed() {
    Plan plan = plan(SpecFiles.good("everything-aws"));
    var check =
        new OutsideCheck(
            Monitor.Check.Tcp.connectOnly("127.0.0.1", 80),
            OutsideCheck.DEFAULT_INTERVAL,
            OutsideCheck.DEFAULT_TIMEOUT,
            OutsideCheck.OnFail.ALERT);
    var reduced =
        new Plan(
            "1",
            plan.cluster(),
            plan.node(),
            new BeatSpec(plan.beat().interval(), plan.beat().timeout(), null),
            plan.selfFencing(),
            plan.groups().stream()
                .map(group -> group.withResources(List.of()).withOutside(check))
                .toList(),
            plan.probes(),
            plan.options(),
            plan.watch(),
            List.of(),
            Map.of());

    assertEquals(List.of(), PlanChecks.findProblems(reduced));
  }
}
