package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.operation.Admission;
import dev.handoff.controller.operation.SizeLimits;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Score;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Input that the command line never sends, but other callers of the function can. */
class AdmissionTest {

  private static final ClusterSpec GOOD = Specs.twoNodes().spec();

  private final TestCluster cluster = new TestCluster(GOOD);

  private static String why(Operator.Reply reply) {
    return assertInstanceOf(Operator.Reply.Refused.class, reply).why();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "\"interval\":\"PT1S\" | \"interval\":\"PT0S\" | heartbeat interval cannot be",
        "\"timeout\":\"PT4S\" | \"timeout\":\"-PT4S\" | heartbeat timeout cannot be",
        "\"window\":\"PT1H\" | \"window\":\"PT9223372036854775807S\" | the window of limits",
        "\"stopTimeout\":\"PT1S\" | \"stopTimeout\":\"-PT1S\" | cannot be PT-1S",
        "\"name\":\"node-b\" | \"name\":\"node-a\" | 'node-a' is declared twice",
        "\"name\":\"node-b\" | \"name\":\"b\\u001b[2J\" | b\\u001b[2J",
        "\"name\":\"httpd\" | \"name\":\"eip\" | 'eip' is declared twice",
        "\"name\":\"web\" | \"name\":\"\" | the name of a group",
        "\"targetRole\" | \"resources\":[],\"targetRole\" | the resources of group 'web' must not be empty"
      })
  void specThatCannotBeEvaluatedIsNotStored(String good, String bad, String why)
      throws MalformedMessageException {
    String json = Json.write(GOOD);
    assertTrue(json.contains(good), json);

    String refused = why(cluster.apply(Json.read(json.replace(good, bad), ClusterSpec.class)));

    assertTrue(refused.contains(why), refused);
    assertInstanceOf(Reading.Absent.class, cluster.store.read("cluster-1"));
  }

  @Test
  void refusedSpecLeavesARunningClusterUnchanged() {
    TestCluster serving = TestCluster.serving(GOOD);
    ClusterRecord before = serving.record();
    ClusterSpec empty =
        GOOD.withNodesAndGroups(
            GOOD.nodes(), List.of(GOOD.groups().getFirst().withResources(List.of())));

    String refused = why(serving.apply(empty));

    assertTrue(refused.contains("the resources of group 'web' must not be empty"), refused);
    assertEquals(before, serving.record());
  }

  @Test
  void colocationsThatCannotBeFollowedInBoundedTimeAreRefused() {
    String refused = why(cluster.apply(Specs.twoNodes().diamonds(24)));

    assertTrue(refused.contains("colocations fan out and meet again"), refused);
    assertInstanceOf(Reading.Absent.class, cluster.store.read("cluster-1"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2  | 33 | 33  | has 33 groups, at most 32
          2  | 1  | 129 | has 129 resources, at most 128
          33 | 1  | 1   | has 33 nodes, at most 32
          16 | 1  | 20  | has 21 groups, resources and probes for 16 nodes, at most 20
          """)
  void newSpecBeyondALimitIsRefused(int nodes, int groups, int resources, String why) {
    String refused = refusalOfNewSpec(LargestSpec.build(nodes, groups, resources));

    assertTrue(refused.contains(why), refused);
  }

  @Test
  void aPoolCountsAsTheNodesThatMayJoinIt() {
    String refused = refusalOfNewSpec(Specs.twoMembers().crowded(9));

    assertTrue(refused.contains("for pools that may grow to 16 nodes, at most 20"), refused);
  }

  @Test
  void newSpecWithOneByteTooManyIsRefused() {
    ClusterSpec largest = LargestSpec.MOST_NODES.spec();

    String refused = refusalOfNewSpec(largest.withTopic(largest.topic() + "x"));

    assertTrue(refused.contains("has 65537 bytes as JSON, at most 65536"), refused);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aChainOfColocationsThroughTheLargestSpecIsValid(boolean followsPrevious) {
    ClusterSpec spec = LargestSpec.build(2, SizeLimits.MAX_GROUPS, SizeLimits.MAX_RESOURCES);
    List<GroupSpec> groups = followsPrevious ? spec.groups() : spec.groups().reversed();
    List<Constraint> chain = new ArrayList<>();
    for (int i = 1; i < groups.size(); i++) {
      chain.add(
          new Constraint.Colocation(
              groups.get(i).name(), groups.get(i - 1).name(), Score.INFINITY, null));
    }

    assertEquals("none", refusalOfNewSpec(spec.withConstraints(chain)));
  }

  private static String refusalOfNewSpec(ClusterSpec spec) {
    return Admission.refusalReason(spec, TestCluster.NOON).orElse("none");
  }

  @Test
  void specLargerThanHalfAnItemIsRefused() {
    String refused = why(cluster.apply(Specs.twoNodes().crowded(1_500)));

    assertTrue(refused.contains("split the cluster"), refused);
  }
}
