package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Operator;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Notice;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Rule;
import dev.handoff.events.spec.Score;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A voluntary move of the group web stops no other group that serves. */
class FollowerTest {
  private static final Specs POOL = Specs.twoMembers();

  private static Constraint with(String group, String other) {
    return new Constraint.Colocation(group, other, Score.INFINITY, null);
  }

  private static Constraint onlyOn(String group, String node) {
    return new Constraint.ByRule(
        group,
        new Rule.Compare("#uname", Rule.Operator.NE, node, Rule.Type.STRING),
        Score.MINUS_INFINITY);
  }

  private static ClusterSpec spec(Specs specs, List<String> others, Constraint... constraints) {
    ClusterSpec spec = specs.spec();
    List<GroupSpec> groups = new ArrayList<>(spec.groups());
    others.forEach(name -> groups.add(specs.group(name, name + "-app")));
    return spec.withNodesAndGroups(spec.nodes(), groups).withConstraints(List.of(constraints));
  }

  private static TestCluster relayFollowingOnOneNode(Specs specs) {
    return TestCluster.serving(
        spec(specs, List.of("relay"), with("relay", "web"), onlyOn("relay", "i-1")));
  }

  /** Returns the owners by the names of their groups, once all moves are over. */
  private static String owners(TestCluster cluster) {
    cluster.advance(8);
    cluster.schedule();
    cluster.advance(8);
    return cluster.record().groups().entrySet().stream()
        .map(group -> group.getKey() + "=" + group.getValue().owner())
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @EnumSource(Notice.class)
  void aDrainWaitsForAFollowerThatCannotLeave(Notice notice) {
    TestCluster cluster = relayFollowingOnOneNode(POOL);

    cluster.node("i-1").notice(notice);

    assertEquals("relay=i-1 web=i-1", owners(cluster));
  }

  @Test
  void explainSaysWhyBothStay() {
    TestCluster cluster = relayFollowingOnOneNode(POOL);

    cluster.node("i-1").notice(Notice.REBALANCE);
    cluster.advance(8);

    String why = cluster.explain("web").why().toString() + cluster.explain("relay").why();
    assertTrue(why.contains("the move would interrupt another group"), why);
    assertTrue(why.contains("relay stays on i-1"), why);
  }

  @Test
  void aDrainWaitsForTheEndOfAChainAndTriesNoThirdNode() {
    TestCluster cluster =
        TestCluster.serving(
            spec(
                POOL.nodes("i-1", "i-2", "i-3"),
                List.of("relay", "tape"),
                with("relay", "web"),
                with("tape", "relay"),
                onlyOn("tape", "i-1")));

    cluster.node("i-1").notice(Notice.REBALANCE);

    assertEquals("relay=i-1 tape=i-1 web=i-1", owners(cluster));
  }

  @Test
  void aDrainStillMovesAGroupThatNothingFollows() {
    TestCluster cluster =
        TestCluster.serving(
            spec(
                POOL,
                List.of("relay", "solo"),
                with("relay", "web"),
                onlyOn("relay", "i-1"),
                new Constraint.ByRule(
                    "solo",
                    new Rule.Compare("#uname", Rule.Operator.EQ, "i-1", Rule.Type.STRING),
                    new Score(9))));

    cluster.node("i-1").notice(Notice.REBALANCE);

    assertEquals("relay=i-1 solo=i-2 web=i-1", owners(cluster));
  }

  @Test
  void aDrainStopsNoGroupThatIsOrderedAfterAFollower() {
    TestCluster cluster =
        TestCluster.serving(
            spec(
                POOL,
                List.of("relay", "tape"),
                with("relay", "web"),
                onlyOn("relay", "i-1"),
                onlyOn("tape", "i-2"),
                new Constraint.Order("relay", "tape", true, null)));

    cluster.node("i-1").notice(Notice.REBALANCE);

    assertEquals("relay=i-1 tape=i-2 web=i-1", owners(cluster));
  }

  @Test
  void aBetterScoreEvictsNoGroupThatHasNowhereToGo() {
    Constraint apart = new Constraint.Colocation("relay", "web", Score.MINUS_INFINITY, false);
    Constraint pinned = onlyOn("relay", "node-b");
    TestCluster cluster =
        TestCluster.serving(spec(Specs.twoNodes(), List.of("relay"), apart, pinned));

    cluster.apply(
        spec(
            Specs.twoNodes(),
            List.of("relay"),
            apart,
            pinned,
            new Constraint.OnNode("web", "node-b", new Score(5000))));

    assertEquals("relay=node-b web=node-a", owners(cluster));
  }

  @Test
  void standbyMovesTheGroupAlthoughItsFollowerStops() {
    TestCluster cluster = relayFollowingOnOneNode(POOL);

    cluster.operate(new OperatorCommand.Standby("i-1", true));

    assertEquals("relay=null web=i-2", owners(cluster));
  }

  @Test
  void anOperatorWhoAgreesMovesTheGroupAndIsToldThatItsFollowerStops() {
    TestCluster cluster = relayFollowingOnOneNode(POOL);

    String reply = cluster.operate(TestRecords.move("web", null, null).withConsent()).toString();
    cluster.advance(8);

    assertTrue(reply.contains("no node may run relay"), reply);
    assertTrue(
        cluster.events(ClusterEvent.OwnerChanged.class).stream()
            .anyMatch(change -> change.to().equals("i-2")));
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "i-2")
  void aMoveThatStopsAFollowerNeedsConsent(@Nullable String target) {
    TestCluster cluster = bannedRelayWithoutInfluence();

    String why = refusal(cluster, TestRecords.move("web", target, null));

    assertTrue(why.matches("nothing was changed: relay STOPS.*add --yes to do it"), why);
    assertEquals("relay=i-1 web=i-1", owners(cluster));
  }

  @Test
  void aMoveNeedsConsentWhileADrainWaitsForTheFollower() {
    TestCluster cluster = relayFollowingOnOneNode(POOL);
    cluster.node("i-1").notice(Notice.REBALANCE);
    cluster.advance(8);

    String why = refusal(cluster, TestRecords.move("web", null, null));

    assertTrue(why.contains("relay STOPS"), why);
  }

  @Test
  void aDrillThatStopsAFollowerIsRefusedAndNamesTheMove() {
    TestCluster cluster = bannedRelayWithoutInfluence();

    String why = refusal(cluster, new OperatorCommand.Move("web", "i-2", null, true, false));

    assertTrue(why.endsWith("but 'handoff move web i-2 --yes' does it"), why);
  }

  @Test
  void aRefusedMoveAdvisesClearingTheGroupThatHasTheBan() {
    TestCluster cluster = TestCluster.serving(spec(POOL, List.of("relay"), with("relay", "web")));
    cluster.operate(TestRecords.ban("relay", "i-2", null));

    String why = refusal(cluster, TestRecords.move("web", "i-2", null));

    assertTrue(why.endsWith("run 'handoff clear relay i-2' first"), why);
  }

  private static TestCluster bannedRelayWithoutInfluence() {
    var follows = new Constraint.Colocation("relay", "web", Score.INFINITY, false);
    TestCluster cluster = TestCluster.serving(spec(POOL, List.of("relay"), follows));
    cluster.operate(TestRecords.ban("relay", "i-2", null));
    return cluster;
  }

  private static String refusal(TestCluster cluster, OperatorCommand command) {
    return assertInstanceOf(Operator.Reply.Refused.class, cluster.operate(command)).why();
  }
}
