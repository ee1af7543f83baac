package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a new spec changes takes effect at once, and is not mixed up with the former spec. */
class NewDefinitionTest extends ScriptedCluster {
  private static final String SPEC =
      """
      cluster: c
      heartbeat: {interval: 2s, timeout: 15s}
      nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
      groups:
        web:
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: process, command: [/bin/httpd]}
      constraints:
        - {type: location, group: web, node: a, score: 100}
      """;
  private static final String PROBED =
      SPEC
          + """
            - {type: location, group: web, rule: "not defined ping or ping < 1", score: -INFINITY}
          probes: {ping: {type: ping, hosts: [192.168.0.1]}}
          """;

  private final List<Fact> facts = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({"eipalloc-1, eipalloc-2", "eni-1, eni-3"})
  void changedAddressOrInterfaceIsAssignedAtOnceAndIsNoDrift(String before, String after) {
    start(SPEC);
    cloud.addresses().create(new Address.ElasticIp("ip", "eipalloc-2", null, Map.of()));
    facts.clear();

    apply(SPEC.replace(before, after));
    pass(Duration.ofSeconds(10));

    ClusterSpec spec = record().spec();
    assertEquals(
        new Place.AtNode("a"),
        cloud.addresses().place(spec, spec.addresses().findFirst().orElseThrow()));
    pass(Duration.ofMinutes(2));
    assertEquals(List.of(), events(ClusterEvent.DriftFound.class));
    assertEquals(List.of(), stops());
  }

  @Test
  void newAddressThatDoesNotExistStopsNothing() {
    start(SPEC);
    facts.clear();

    apply(SPEC.replace("eipalloc-1", "eipalloc-9"));
    pass(Duration.ofMinutes(3));

    assertEquals(1, events(ClusterEvent.AddressMoveRefused.class).size());
    assertEquals(List.of(), stops());
  }

  @Test
  void failuresEndWithTheDefinitionThatCausedThem() {
    failEverywhere();

    apply(SPEC.replace("/bin/httpd", "/bin/apache"));
    pass(Duration.ofSeconds(15));

    assertEquals(
        0,
        record().node("a").failures("httpd").count()
            + record().node("b").failures("httpd").count());
    assertEquals(1, running("httpd").size());
  }

  @Test
  void failuresOutliveAChangeOfSomethingElse() {
    failEverywhere();

    apply(SPEC.replace("score: 100", "score: 200"));
    pass(Duration.ofSeconds(15));

    assertTrue(record().node("b").failures("httpd").count() > 0);
  }

  @Test
  void aNewCheckThatPassesOnTheBackupCountsOnTheOwner() {
    String plain = SPEC.replace("[/bin/httpd]", "[/bin/httpd], runs: everywhere");
    apply(boot(plain));
    pass(Duration.ofMinutes(3));
    begin("a", FaultKind.SERVICE_FAILS);

    apply(plain.replace("everywhere", "everywhere, monitor: {http: \"http://127.0.0.1/\"}"));
    pass(Duration.ofMinutes(2));

    assertEquals(1, record().node("a").failures("httpd").count());
  }

  @Test
  void ruleOfANewProbeStopsNothingBeforeTheProbeHasReported() {
    start(SPEC);
    facts.clear();

    apply(PROBED);
    pass(Duration.ofMinutes(2));

    assertEquals(List.of(), stops());
  }

  @Test
  void ruleOfANewProbeAppliesOnceTheProbeHasReported() {
    start(SPEC);
    begin("a", FaultKind.GATEWAY_LOST);

    apply(PROBED);
    pass(Duration.ofSeconds(20));

    assertEquals("b", record().group("web").owner());
  }

  private void failEverywhere() {
    start(SPEC);
    Runnable endOnA = begin("a", FaultKind.START_FAILS);
    Runnable endOnB = begin("b", FaultKind.START_FAILS);
    fault("a", FaultKind.SERVICE_CRASH);
    endOnA.run();
    endOnB.run();
  }

  @Override
  void observe(Fact fact) {
    facts.add(fact);
  }

  private List<Fact> stops() {
    return facts.stream()
        .filter(fact -> fact instanceof Fact.ServiceChanged changed && !changed.running())
        .toList();
  }

  @Test
  void aGroupIsReportedAsDownIfItsOwnerRefusesThePlanWithItsOnlyService() {
    apply(boot(SPEC));
    pass(Duration.ofMinutes(1));
    apply(SPEC.replace("httpd: {type: process, command: [/bin/httpd]}", ""));
    pass(Duration.ofMinutes(1));
    begin("a", FaultKind.PLAN_REFUSED);

    apply(SPEC);
    pass(Duration.ofMinutes(2));

    assertTrue(
        events(ClusterEvent.WarningRaised.class).stream()
            .anyMatch(raised -> raised.warning().kind() == WarningKind.GROUP_DOWN));
  }
}
