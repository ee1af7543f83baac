package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * The first spec meets a pair whose address is at node a. The proxy's unit cannot start there, as
 * happens if a server that was started by hand holds the port.
 */
final class ServerOutsideItsUnitTest extends ScriptedCluster {

  private static final String SPEC =
      """
      cluster: c
      alerts: {topic: "arn:aws:sns:eu-west-1:123456789012:t"}
      nodes:
        a: {instance: i-1, interface: eni-1}
        b: {instance: i-2, interface: eni-2}
      groups:
        web:
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: systemd, unit: httpd, runs: everywhere}
      """;

  private int runningFunctions;

  @Override
  void observe(Fact fact) {
    runningFunctions += fact instanceof Fact.FunctionBegan ? 1 : 0;
    runningFunctions -= fact instanceof Fact.FunctionEnded ? 1 : 0;
  }

  /** Applies the first spec, waits three minutes, and returns what repairs node a. */
  private Runnable applyFirstSpec(ClusterSpec spec) {
    spec.addresses().forEach(address -> cloud.addresses().assign("c", address, "eni-1"));
    Runnable repair = begin("a", FaultKind.START_FAILS);
    apply(spec);
    pass(Duration.ofMinutes(3));
    return repair;
  }

  private Place placeOfAddress() {
    ClusterSpec spec = record().spec();
    return cloud.addresses().place(spec, spec.addresses().findFirst().orElseThrow());
  }

  @Test
  void theAddressStays() {
    applyFirstSpec(boot(SPEC));

    pass(Duration.ofMinutes(10));

    assertEquals(new Place.AtNode("a"), placeOfAddress());
  }

  @Test
  void anAddressOfTheSameGroupThatIsAtALostNodeWaitsToo() {
    ClusterSpec spec =
        boot(
            SPEC.replace("groups:", "  c: {instance: i-3, interface: eni-3}\ngroups:")
                + "      second: {type: route, destination: 10.9.0.0/16, tables: [rtb-1]}\n");
    applyFirstSpec(spec);
    Address second = spec.addresses().toList().getLast();
    cloud.addresses().assign("c", second, "eni-3");

    begin("c", FaultKind.NODE_CRASH);
    pass(Duration.ofMinutes(15));

    assertEquals(new Place.AtNode("c"), cloud.addresses().place(spec, second));
  }

  @Test
  void thePageNamesTheStandby() {
    applyFirstSpec(boot(SPEC));

    String detail = criticalWarnings().getFirst().detail();

    assertTrue(detail.contains("'handoff standby a'"), detail);
  }

  @Test
  void aStandbyEndsTheWait() {
    applyFirstSpec(boot(SPEC));

    operate(TestRecords.standby("a"));
    pass(Duration.ofSeconds(20));

    assertEquals(new Place.AtNode("b"), placeOfAddress());
  }

  @Test
  void aMoveToAnotherNodeEndsTheWait() {
    applyFirstSpec(boot(SPEC));

    operate(TestRecords.move("web", "b", null));
    pass(Duration.ofSeconds(20));

    assertEquals(new Place.AtNode("b"), placeOfAddress());
  }

  @Test
  void aRepairEndsTheWaitWithoutAnotherPage() {
    Runnable repair = applyFirstSpec(boot(SPEC));

    repair.run();
    pass(Duration.ofMinutes(2));

    assertTrue(record().group("web").isSettled(record().spec().groups().getFirst()));
    assertEquals(1, criticalWarnings().size());
  }

  @Test
  void aRepairEndsTheWaitAlthoughALaterServiceIsAlreadyRunning() {
    ClusterSpec spec = boot(SPEC + "      worker: {type: systemd, unit: worker}\n");
    Objects.requireNonNull(machines.get("a"))
        .runsAlready(spec.groups().getFirst().services().getLast());
    Runnable repair = applyFirstSpec(spec);

    repair.run();
    pass(Duration.ofMinutes(2));

    assertFalse(record().group("web").isNew());
  }

  @Test
  void aLongWaitKeepsNoFunctionRunning() {
    applyFirstSpec(boot(SPEC));

    int idleSeconds = 0;
    for (int second = 0; second < 120; second++) {
      pass(Duration.ofSeconds(1));
      idleSeconds += runningFunctions == 0 ? 1 : 0;
    }

    assertTrue(idleSeconds > 100, idleSeconds + " s");
  }

  @Test
  void anOptionalServiceIsNotWaitedFor() {
    String exporter =
        "      exporter: {type: systemd, unit: exporter, runs: everywhere, critical: false}\n";
    ClusterSpec spec = boot(SPEC + exporter);
    spec.addresses().forEach(address -> cloud.addresses().assign("c", address, "eni-1"));
    begin("a", FaultKind.START_FAILS, 1);

    apply(spec);
    pass(Duration.ofMinutes(1));

    assertFalse(record().group("web").isNew());
  }
}
