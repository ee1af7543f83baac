package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.change.DropBeforeAdd;
import dev.handoff.controller.evaluation.Operator.Reply;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.Kind;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.Service;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A spec gives a program another name. It is refused if nothing would wait for the old name. */
class RenamedProgramsTest {

  private static final Kind NGINX = new Kind.Systemd("nginx");
  private static final Kind REDIS = new Kind.Systemd("redis");
  private static final Kind PROCESS = new Kind.Supervised(List.of("app"), Map.of(), null);

  private final TestCluster cluster = TestCluster.serving(spec("x", NGINX, "y", PROCESS));

  @Test
  void refusesAProgramUnderANameThatIsInUse() {
    assertEquals(
        "y would start the program of x before that has stopped; give both services names that the current spec does not use",
        refusal(spec("z", REDIS, "y", NGINX)));
  }

  @Test
  void refusesANewNameWhileTheOldOneGetsAnotherProgram() {
    assertTrue(refusal(spec("x", REDIS, "z", NGINX)).startsWith("z would start the program of x"));
  }

  @Test
  void refusesToRenameAProcessInMaintenance() {
    cluster.operate(new OperatorCommand.Maintenance(true));

    assertEquals(
        "the process of y would keep running unwatched beside z; run 'handoff maintenance off' before you rename it",
        refusal(spec("x", NGINX, "z", PROCESS)));
  }

  @Test
  void renamesAUnitInMaintenance() {
    cluster.operate(new OperatorCommand.Maintenance(true));

    assertApplies(spec("z", NGINX, "y", PROCESS));
  }

  @Test
  void swapsProgramsUnderNewNames() {
    assertApplies(spec("x2", PROCESS, "y2", NGINX));
  }

  @Test
  void knowsAUnitByItsFullNameToo() {
    ClusterSpec next = spec("z", REDIS, "y", new Kind.Systemd("nginx.service"));

    assertTrue(refusal(next).startsWith("y would start the program of x"));
  }

  @Test
  void refusesToDropOneServiceAndAddAnotherInOneStep() {
    assertTrue(refusal(spec("z", REDIS, "y", PROCESS)).startsWith("z may be the same program"));
  }

  @Test
  void refusesToAddAServiceUntilTheOwnerHasConfirmedAnEarlierDrop() {
    ClusterSpec next = spec("z", REDIS, "y", PROCESS);
    cluster.apply(DropBeforeAdd.firstStep(cluster.record(), next));
    cluster.advance(3);

    assertTrue(refusal(next).contains("only when node-a has confirmed"));
  }

  @Test
  void aStandbyThatIsOffDoesNotDelayARename() {
    cluster.node("node-b").leave();
    cluster.evaluate();

    assertApplies(spec("z", NGINX, "y", PROCESS));
  }

  @Test
  void aLocationOfTheRenamedServiceKeepsItsGroupInPlaceDuringTheFirstStep() {
    ClusterSpec next =
        spec("z", NGINX, "y", PROCESS)
            .withConstraints(List.of(new Constraint.OnNode("z", "node-a", Score.INFINITY)));

    assertEquals(
        List.of(new Constraint.OnNode("web", "node-a", Score.INFINITY)),
        DropBeforeAdd.firstStep(cluster.record(), next).constraints());
  }

  private void assertApplies(ClusterSpec next) {
    cluster.apply(DropBeforeAdd.firstStep(cluster.record(), next));
    cluster.actors.values().forEach(TestNode::stopDropped);
    cluster.advance(2);
    cluster.apply(next);
    assertEquals(next, cluster.record().spec());
  }

  private String refusal(ClusterSpec next) {
    return assertInstanceOf(Reply.Refused.class, cluster.apply(next)).why();
  }

  private static ClusterSpec spec(String first, Kind one, String second, Kind other) {
    return Specs.twoNodes()
        .resources(Specs.EIP, service(first, one), service(second, other))
        .spec();
  }

  private static Service service(String name, Kind kind) {
    Service s = Specs.service(name, Service.Runs.ACTIVE);
    return new Service(name, kind, s.monitors(), s.startTimeout(), s.stopTimeout(), s.runs(), null);
  }

  @Test
  void theFirstStepOfARenamedAddressHasNoOutsideCheckThatLacksIt() {
    var check =
        new OutsideCheck(
            new Monitor.Check.Tcp("127.0.0.1", 80),
            OutsideCheck.INTERVAL,
            OutsideCheck.TIMEOUT,
            OutsideCheck.OnFail.ALERT);
    List<Resource> resources = List.of(Specs.EIP, new Address.PrivateIp("renamed", "10.0.0.9", 24));
    ClusterSpec next =
        cluster.record().spec().with(group -> group.with(resources).checkedBy(check));

    assertNull(DropBeforeAdd.firstStep(cluster.record(), next).groups().getFirst().outside());
  }
}
