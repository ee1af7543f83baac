package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Operator.Reply;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.FirstStep;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A spec gives a program another name. It is refused if nothing would wait for the old name. */
class RenamedProgramsTest {

  private static final ServiceType NGINX = new ServiceType.Systemd("nginx");
  private static final ServiceType REDIS = new ServiceType.Systemd("redis");
  private static final ServiceType PROCESS =
      new ServiceType.Supervised(List.of("app"), Map.of(), null);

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
    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));

    assertEquals(
        "the process of y would keep running unwatched beside z; run 'handoff maintenance off' before you rename it",
        refusal(spec("x", NGINX, "z", PROCESS)));
  }

  @Test
  void renamesAUnitInMaintenance() {
    cluster.operate(OperatorCommand.Maintenance.ofDefaultLifetime(true));

    assertApplies(spec("z", NGINX, "y", PROCESS));
  }

  @Test
  void swapsProgramsUnderNewNames() {
    assertApplies(spec("x2", PROCESS, "y2", NGINX));
  }

  @Test
  void knowsAUnitByItsFullNameToo() {
    ClusterSpec next = spec("z", REDIS, "y", new ServiceType.Systemd("nginx.service"));

    assertTrue(refusal(next).startsWith("y would start the program of x"));
  }

  @Test
  void addsAServiceOnlyOnceTheOwnerHasConfirmedTheDrop() {
    cluster.apply(spec("z", REDIS, "y", PROCESS));
    cluster.advance(3);

    assertTrue(cluster.record().spec().groupOf("z").isEmpty());
  }

  @Test
  void theFormerSpecCancelsTheSecondStep() {
    ClusterSpec former = cluster.record().spec();
    cluster.apply(spec("z", REDIS, "y", PROCESS));

    assertApplies(former);
  }

  @Test
  void aSecondStepThatDoesNotComePagesAndSaysWhatItWaitsFor() {
    cluster.apply(spec("z", REDIS, "y", PROCESS));
    cluster.advance(60);

    assertTrue(wasPaged("waits until node-a has stopped what the spec has dropped"));
  }

  @Test
  void aRenamedGroupOfWhichNothingIsLeftPagesToo() {
    GroupSpec web = cluster.record().spec().groups().getFirst();
    var shop =
        new GroupSpec(
            "shop",
            List.of(service("z", REDIS)),
            web.meta(),
            web.targetRole(),
            true,
            false,
            Map.of(),
            null);
    cluster.apply(cluster.record().spec().withConstraints(List.of()).withEachGroup(_ -> shop));
    cluster.advance(60);

    assertTrue(wasPaged("waits until node-a has stopped what the spec has dropped"));
  }

  private boolean wasPaged(String text) {
    return cluster.notifier.delivered().stream()
        .map(delivery -> delivery.alert().text())
        .anyMatch(mail -> mail.contains("manual group-down") && mail.contains(text));
  }

  @Test
  void anEarlierDropHoldsBackTheServiceThatALaterSpecAdds() {
    ClusterSpec next = spec("z", REDIS, "y", PROCESS);
    cluster.apply(FirstStep.of(cluster.record().spec(), next));
    cluster.advance(3);

    String reply = assertInstanceOf(Reply.Done.class, cluster.apply(next)).message();

    assertTrue(reply.contains("waits until node-a has stopped what the spec has dropped"), reply);
  }

  @Test
  void aBackupThatIsOffDoesNotDelayARename() {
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
        FirstStep.of(cluster.record().spec(), next).constraints());
  }

  /** One command is enough: the controller takes the second step. */
  private void assertApplies(ClusterSpec next) {
    cluster.apply(next);
    cluster.actors.values().forEach(TestNode::stopDropped);
    cluster.advance(2);
    assertEquals(next, cluster.record().spec());
  }

  private String refusal(ClusterSpec next) {
    return assertInstanceOf(Reply.Refused.class, cluster.apply(next)).why();
  }

  private static ClusterSpec spec(String first, ServiceType one, String second, ServiceType other) {
    return Specs.twoNodes()
        .resources(Specs.EIP, service(first, one), service(second, other))
        .spec();
  }

  private static Service service(String name, ServiceType kind) {
    Service s = Specs.service(name, Service.Runs.ACTIVE);
    return new Service(
        name, kind, s.monitors(), s.startTimeout(), s.stopTimeout(), s.runs(), null, List.of());
  }

  @Test
  void theFirstStepOfARenamedAddressHasNoOutsideCheckThatLacksIt() {
    var check =
        new OutsideCheck(
            Monitor.Check.Tcp.connectOnly("127.0.0.1", 80),
            OutsideCheck.DEFAULT_INTERVAL,
            OutsideCheck.DEFAULT_TIMEOUT,
            OutsideCheck.OnFail.ALERT);
    List<Resource> resources =
        List.of(Specs.EIP, Address.PrivateIp.inboundOnly("renamed", "10.0.0.9", 24));
    ClusterSpec next =
        cluster
            .record()
            .spec()
            .withEachGroup(group -> group.withResources(resources).withOutside(check));

    assertNull(FirstStep.of(cluster.record().spec(), next).groups().getFirst().outside());
  }
}
