package dev.handoff.commands.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.commands.drill.Drill.Exercise;
import dev.handoff.controller.TestRecords;
import dev.handoff.controller.explain.PlacementExplanation;
import dev.handoff.controller.memory.VirtualTime;
import dev.handoff.controller.operation.ApplyPreview;
import dev.handoff.controller.operation.Operations;
import dev.handoff.controller.port.JournalPage;
import dev.handoff.controller.port.JournalQuery;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.Probation;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.record.RuntimeConstraint.Kind;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.dashboard.SampleViews;
import dev.handoff.ui.status.BeatSnapshot;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.ClusterView.GroupView;
import dev.handoff.ui.status.ClusterView.IneligibleNode;
import dev.handoff.ui.status.ClusterView.NodeView;
import dev.handoff.ui.status.GroupState;
import dev.handoff.ui.status.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrillTest {

  private static final Duration WITHIN = Duration.ofMinutes(1);

  private final VirtualTime time = new VirtualTime(SampleViews.NOON);
  private final Cluster cluster = new Cluster();
  private final Drill drill = new Drill(cluster, time, _ -> {});

  @Test
  void movesGroupToEligibleNode() throws Exception {
    Exercise exercise = drill.prepare("web", null);
    ClusterEvent.OwnerChanged changed = drill.move(exercise, WITHIN);

    assertEquals("a", exercise.from());
    assertEquals("b", changed.to());
    assertTrue(
        cluster.commands.getFirst()
                instanceof OperatorCommand.Move(String group, String to, var lifetime, _, _)
            && group.equals("web")
            && "b".equals(to)
            && lifetime != null);
  }

  @Test
  void resourceNameSelectsItsGroup() throws Exception {
    assertEquals("web", drill.prepare("httpd", "b").group());
  }

  @Test
  void movingBackClearsManualMove() throws Exception {
    Exercise exercise = drill.prepare("web", null);
    ClusterEvent.OwnerChanged there = drill.move(exercise, WITHIN);
    ClusterEvent.OwnerChanged back = drill.moveBack(exercise, there, WITHIN);

    assertEquals("a", back.to());
    assertTrue(back.epoch() > there.epoch());
    assertEquals(
        new OperatorCommand.Clear("web", "a"),
        cluster.commands.getLast(),
        "bans from other nodes stay");
  }

  @ParameterizedTest
  @CsvSource({"PREFER, a", "PREFER, b", "MOVE, b", "AWAY, a"})
  void refusesWhileAManualMoveExists(Kind kind, String node) {
    cluster.constraints = List.of(RuntimeConstraint.withoutRequester("web", node, kind, null));

    refused("remove that first with 'handoff clear web " + node + "'");
  }

  @Test
  void anExpiredManualMoveIsNoObstacle() throws Exception {
    cluster.constraints =
        List.of(
            RuntimeConstraint.withoutRequester(
                "web", "a", Kind.PREFER, SampleViews.NOON.plus(Duration.ofMinutes(1))));
    time.pause(Duration.ofMinutes(1));

    assertEquals("b", drill.prepare("web", null).to());
  }

  @Test
  void refusesWhileANodeIsUnreachable() {
    cluster.second = NodeState.UNREACHABLE;

    refused("b is unreachable");
  }

  @Test
  void refusesWithoutEligibleNode() {
    cluster.reserve = List.of();
    cluster.ineligible =
        List.of(new IneligibleNode("b", "banned there", List.of("handoff clear web b")));

    refused("no other node could take web (b: banned there)");
  }

  @Test
  void refusesANodeThatOnlyTheLastResortWouldChoose() {
    cluster.lastResort = Map.of("b", "b takes over if a fails");

    refused("b takes over if a fails");
  }

  @Test
  void refusesIfGroupIsNotServed() {
    cluster.state = GroupState.MOVING;

    refused("web is moving, not active");
  }

  @Test
  void refusesCurrentOwnerAsTarget() {
    ClusterClientException failure =
        assertThrows(ClusterClientException.class, () -> drill.prepare("web", "a"));

    assertTrue(String.valueOf(failure.getMessage()).contains("on a already"));
    assertTrue(cluster.commands.isEmpty());
  }

  @Test
  void failsIfTheGroupDoesNotMove() throws Exception {
    Exercise exercise = drill.prepare("web", null);
    cluster.obeys = false;

    ClusterClientException failure =
        assertThrows(ClusterClientException.class, () -> drill.move(exercise, WITHIN));

    assertTrue(String.valueOf(failure.getMessage()).contains("web is not on b"));
    assertTrue(failure.isRefused(), "a failed drill exits with 1");
  }

  @Test
  void failsFastIfStartFails() throws Exception {
    Exercise exercise = drill.prepare("web", null);
    cluster.starts = false;

    ClusterClientException failure =
        assertThrows(ClusterClientException.class, () -> drill.move(exercise, WITHIN));

    String output = String.valueOf(failure.getMessage());
    assertTrue(
        output.startsWith("the switchover of web was rolled back to a, because httpd died"),
        output);
    assertTrue(failure.isRefused(), "a failed drill exits with 1");
    assertEquals(SampleViews.NOON, time.now(), "nothing was waited for");
  }

  @Test
  void waitsForTheProbationUntilItsTimeout() throws Exception {
    Exercise exercise = drill.prepare("web", null);
    cluster.probation = Probation.of("a", SampleViews.NOON);

    assertThrows(ClusterClientException.class, () -> drill.move(exercise, WITHIN));

    assertEquals(SampleViews.NOON.plus(WITHIN), time.now());
  }

  private void refused(String why) {
    ClusterClientException failure =
        assertThrows(ClusterClientException.class, () -> drill.prepare("web", null));
    assertTrue(String.valueOf(failure.getMessage()).contains(why), failure::getMessage);
    assertTrue(cluster.commands.isEmpty(), "nothing was changed");
  }

  /** A cluster that executes commands immediately. */
  private static final class Cluster implements ClusterClient {
    final List<OperatorCommand> commands = new ArrayList<>();
    final List<JournalEntry> journal = new ArrayList<>();
    NodeState second = NodeState.ONLINE;
    GroupState state = GroupState.ACTIVE;
    String owner = "a";
    long epoch = 3;
    boolean obeys = true;
    boolean starts = true;
    @Nullable Probation probation;
    List<String> reserve = List.of("b");
    Map<String, String> lastResort = Map.of();
    List<IneligibleNode> ineligible = List.of();
    List<RuntimeConstraint> constraints = List.of();

    @Override
    public ApplyPreview preview(OperatorCommand command) {
      throw new UnsupportedOperationException();
    }

    @Override
    public String operate(OperatorCommand command) {
      commands.add(command);
      if (obeys && command instanceof OperatorCommand.Move(String group, String to, _, _, _)) {
        String from = owner;
        owner = to == null ? owner : to;
        if (!starts) {
          probation =
              Probation.of(from, SampleViews.NOON)
                  .withFailedOn(owner)
                  .withFailure("httpd died")
                  .withOver(true);
          owner = from;
        }
        emit(
            new ClusterEvent.OwnerChanged(
                group,
                from,
                owner,
                ++epoch,
                new Cause.NodeEligible(owner),
                List.of(),
                Duration.ZERO,
                Duration.ofMillis(400),
                Duration.ofMillis(800),
                null));
      }
      return "done";
    }

    void emit(ClusterEvent event) {
      journal.add(
          JournalEntry.withoutIncident("shop", journal.size() + 1, SampleViews.NOON, event));
    }

    @Override
    public ClusterView status() {
      ClusterView calm = SampleViews.healthy();
      GroupView web = calm.groups().getFirst();
      GroupView group =
          new GroupView(
              web.name(),
              state,
              owner,
              epoch,
              null,
              List.of(),
              web.resources(),
              web.services(),
              true,
              reserve,
              lastResort,
              ineligible,
              reserve.isEmpty() && !ineligible.isEmpty(),
              null,
              Map.of(),
              web.availability(),
              null);
      return new ClusterView(
          calm.cluster(),
          calm.at(),
          List.of(),
          false,
          null,
          null,
          List.of(
              new NodeView(
                  "a", NodeState.ONLINE, false, Map.of(), Map.of(), null, null, null, null, null),
              new NodeView("b", second, false, Map.of(), Map.of(), null, null, null, null, null)),
          List.of(group),
          calm.addresses(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          null);
    }

    @Override
    public JournalPage readJournal(JournalQuery query) {
      return query.selectFrom(journal);
    }

    @Override
    public ClusterRecord record() {
      return Operations.create(SampleViews.SPEC, 1, SampleViews.NOON, null)
          .withConstraints(constraints)
          .withGroup(
              "web",
              TestRecords.assignment(
                      epoch, owner, "boot", new Phase.Settled(), null, List.of(), null)
                  .withProbation(probation));
    }

    @Override
    public PlacementExplanation explain(String group) {
      throw new AssertionError("a drill explains nothing");
    }

    @Override
    public BeatSnapshot newestBeats() {
      throw new AssertionError("a drill needs no heartbeats");
    }

    @Override
    public Optional<String> specText() {
      return Optional.empty();
    }

    @Override
    public String describeLocation() {
      return "a test";
    }

    @Override
    public void close() {}
  }
}
