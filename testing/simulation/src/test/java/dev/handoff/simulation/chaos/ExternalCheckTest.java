package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.simulation.fault.FaultKind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An external service, as the import writes it for a check of keepalived, fails on the backup. */
final class ExternalCheckTest extends ScriptedCluster {
  private static final String HEAD =
      """
      cluster: c
      link: {}
      nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
      groups:
        web:
          resources:
      """;

  private static final String ELASTIC = "      ip: {type: elastic-ip, allocation: eipalloc-1}\n";
  private static final String PRIVATE =
      "      ip: {type: private-ip, address: 10.0.0.50, prefix: 24}\n";
  private static final String CHECK =
      "      httpd: {type: external, runs: everywhere, monitor: {tcp: 80, interval: 3s}, migration-threshold: 1, failure-timeout: 10s}\n";

  private void serveBesideAFailingBackup(String resources) {
    apply(boot(HEAD + resources));
    pass(Duration.ofMinutes(2));
    failCheckOn("b");
    assertAddressAt("a");
  }

  private void failCheckOn(String node) {
    List<Service> services = record().spec().groups().getFirst().services();
    begin(
        node,
        FaultKind.SERVICE_AILS,
        services.stream().map(Service::name).toList().indexOf("httpd"));
    pass(Duration.ofMinutes(2));
  }

  private void assertAddressAt(String node) {
    ClusterSpec spec = record().spec();
    assertEquals(
        new Place.AtNode(node),
        cloud.addresses().place(spec, spec.addresses().findFirst().orElseThrow()));
  }

  @ParameterizedTest
  @ValueSource(strings = {ELASTIC, PRIVATE})
  void afterTheAddressItDoesNotBarTheLastNode(String address) {
    serveBesideAFailingBackup(address + CHECK);

    begin("a", FaultKind.NODE_CRASH);
    pass(Duration.ofSeconds(8));

    assertAddressAt("b");
  }

  @Test
  void theLastNodeKeepsTheAddressOnItsInterfaceWhileTheCheckFails() {
    serveBesideAFailingBackup(PRIVATE + CHECK);
    begin("a", FaultKind.NODE_CRASH);
    pass(Duration.ofSeconds(20));

    for (int second = 0; second < 300; second++) {
      assertEquals(ResourceReport.State.RUNNING, reportedState("b", "ip"), "second " + second);
      pass(Duration.ofSeconds(1));
    }
  }

  @Test
  void beforeTheAddressItBarsEvenTheLastNode() {
    serveBesideAFailingBackup(CHECK + ELASTIC);

    fault("a", FaultKind.NODE_CRASH);

    assertAddressAt("a");
  }

  @Test
  void anOwnerThatFailsItTooKeepsTheAddress() {
    serveBesideAFailingBackup(PRIVATE + CHECK);

    failCheckOn("a");

    assertEquals(1, record().group("web").epoch());
  }

  @Test
  void standbyAsksBeforeItSendsTheGroupThere() {
    serveBesideAFailingBackup(PRIVATE + CHECK);

    String reply = operate(new OperatorCommand.Standby("a", false)).toString();

    assertTrue(
        reply.contains("web goes to b, which MAY NOT ANSWER clients: httpd is not healthy there"),
        reply);
    assertFalse(record().node("a").standby());
  }

  @Test
  void anUnmanagedGroupMonitorsIt() {
    apply(boot(HEAD + ELASTIC + CHECK + "    managed: false\n"));

    pass(Duration.ofMinutes(1));

    assertEquals(ResourceReport.State.RUNNING, reportedState("a", "httpd"));
  }

  @Test
  void itsFailuresUnderAnotherToolDoNotDecideTheFirstPlacement() {
    String spec = HEAD + ELASTIC + CHECK.replace("10s", "1h");
    apply(boot(spec + "    managed: false\n"));
    pass(Duration.ofMinutes(1));
    fault("a", FaultKind.SERVICE_AILS).run();
    pass(Duration.ofMinutes(1));
    assertEquals(1, record().node("a").failures("httpd").count());

    apply(spec);
    pass(Duration.ofMinutes(1));

    assertAddressAt("a");
  }

  private ResourceReport.State reportedState(String node, String service) {
    return assertInstanceOf(NodeReading.Heard.class, readings().get(node))
        .beat()
        .resource(service)
        .orElseThrow()
        .state();
  }

  @Test
  void itsFailureExpiresAfterItsRecoveryHoweverLongTheOutageWas() {
    apply(boot(HEAD + ELASTIC + CHECK.replace("10s", "5m")));
    pass(Duration.ofMinutes(2));
    Runnable end = begin("b", FaultKind.SERVICE_AILS);
    pass(Duration.ofMinutes(15));

    end.run();

    pass(Duration.ofMinutes(4));
    assertEquals(1, record().node("b").failures("httpd").count());
    pass(Duration.ofMinutes(3));
    assertEquals(0, record().node("b").failures("httpd").count());
  }
}
