package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Plan;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.ResourceOptions;
import dev.handoff.events.spec.Service;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A spec adds a service to a group that is served: it may run on the other node already. */
class AddedServiceTest {

  private static final Resource HTTPD = Specs.service("httpd", Service.Runs.ACTIVE);
  private static final Resource WORKER = Specs.service("worker", Service.Runs.ACTIVE);
  private static final ClusterSpec BEFORE = Specs.twoNodes().resources(Specs.EIP, HTTPD).spec();
  private static final ClusterSpec AFTER =
      Specs.twoNodes().resources(Specs.EIP, HTTPD, WORKER).spec();

  private final TestCluster cluster = TestCluster.serving(AFTER);

  @Test
  void ownersPlanOmitsTheServiceUntilTheOtherNodeReportsIt() {
    addWorkerWhileNodeBIsSlow();

    assertFalse(namesWorker("node-a"));
    assertTrue(namesWorker("node-b"), "what runs there is stopped");

    answer();
    assertTrue(namesWorker("node-a"));
    assertEquals(planOf("node-a").version(), cluster.orders("node-a").planVersion());
  }

  /** A beacon refuses such a plan, and the service would never start. */
  @Test
  void ownersPlanOmitsTheOptionsOfTheServiceToo() {
    GroupSpec group = AFTER.groups().getFirst();
    var optional = new ResourceOptions(group.meta(), group.targetRole(), true, false);
    var withOptions =
        new GroupSpec(
            group.name(),
            group.resources(),
            group.meta(),
            group.targetRole(),
            true,
            false,
            Map.of("worker", optional),
            null);
    dropWorker();
    cluster.advance(2);
    cluster.node("node-b").knowsNoPlan(true);
    cluster.advance(1);

    cluster.apply(AFTER.withNodesAndGroups(AFTER.nodes(), List.of(withOptions)));

    assertFalse(namesWorker("node-a"));
    assertEquals(Map.of(), planOf("node-a").groups().getFirst().own());
  }

  @Test
  void applyWaitsForTheProbeAndPublishesBothPlans() {
    dropWorker();
    cluster.advance(2);
    cluster.node("node-b").takesOverThePlanIn(3);
    cluster.advance(1);

    addWorker();

    assertTrue(namesWorker("node-a"));
    assertEquals(planOf("node-a").version(), cluster.orders("node-a").planVersion());
  }

  @Test
  void existingServicesKeepRunningDuringTheProbe() {
    addWorkerWhileNodeBIsSlow();

    assertTrue(planOf("node-a").groups().getFirst().resource("httpd").isPresent());
    assertTrue(cluster.node("node-a").isActive("web"));
    assertTrue(cluster.phase() instanceof Phase.Settled, cluster.phase().toString());
  }

  @Test
  void newOwnersPlanOmitsTheServiceAndTheFormerOwnerStopsIt() {
    addWorkerWhileNodeBIsSlow();
    cluster.node("node-a").reports(ResourceReport.basic("worker", State.RUNNING, 0, null));
    cluster.advance(1);
    cluster.node("node-a").ignoresOrders(true);

    cluster.operate(TestRecords.ban("web", "node-a", null));

    assertTrue(namesWorker("node-a"));
    cluster.node("node-a").ignoresOrders(false);
    cluster.node("node-a").knowsNoPlan(true);
    cluster.advance(3);
    assertEquals("node-b", cluster.owner());
    assertFalse(namesWorker("node-b"));
  }

  @Test
  void serviceOfTheFirstSpecIsManagedAtOnce() {
    cluster.operate(
        OperatorCommand.Apply.ofSpec(Specs.twoNodes().resources(HTTPD, WORKER, Specs.EIP).spec()));

    assertTrue(namesWorker("node-a"));
  }

  @Test
  void addedServiceWaitsWhileItRunsOnAnotherNode() {
    dropWorker();
    cluster.node("node-b").cannotStop("web");
    cluster.advance(2);

    addWorker();

    assertFalse(namesWorker("node-a"));
  }

  @Test
  void addedServiceWaitsForANodeThatShutDownWithItRunning() {
    dropWorker();
    cluster.node("node-b").cannotStop("web");
    cluster.node("node-b").leaveEverythingRunning();

    addWorker();

    assertFalse(namesWorker("node-a"));
  }

  @Test
  void aServiceChangesItsGroupOnlyInTwoStepsEvenOnTheSameNode() {
    Specs specs = Specs.twoNodes();

    cluster.apply(specs.beside(specs.group("jobs", "worker")));

    assertTrue(cluster.record().describeWaitForSecondStep("jobs").isPresent());
  }

  /** node-b is slow to apply the plan that names the new service. */
  private void addWorkerWhileNodeBIsSlow() {
    dropWorker();
    cluster.advance(2);
    cluster.node("node-b").knowsNoPlan(true);
    cluster.advance(1);
    addWorker();
    cluster.advance(2);
  }

  private void dropWorker() {
    cluster.apply(BEFORE);
    cluster.node("node-a").reports(ResourceReport.basic("worker", State.STOPPED, 0, null));
    cluster.advance(1);
  }

  private void addWorker() {
    assertInstanceOf(Operator.Reply.Done.class, cluster.apply(AFTER));
  }

  private void answer() {
    cluster.node("node-b").knowsNoPlan(false);
    cluster.advance(2);
    cluster.evaluate();
  }

  private boolean namesWorker(String node) {
    return planOf(node).groups().getFirst().resource("worker").isPresent();
  }

  private Plan planOf(String node) {
    NodeSpec spec = cluster.spec.node(node).orElseThrow();
    return cluster.channel.plan(cluster.spec, spec).orElseThrow();
  }
}
