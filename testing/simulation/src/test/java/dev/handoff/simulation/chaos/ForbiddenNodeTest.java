package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.serving.Serving;
import dev.handoff.controller.serving.Takeover;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.simulation.fault.FaultKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node that the spec forbids is treated alike, however the spec spells the ban. */
class ForbiddenNodeTest extends ScriptedCluster {
  private static final String SPEC =
      """
      cluster: c
      link: {}
      nodes:
        a: {instance: i-1, interface: eni-1}
        b: {instance: i-2, interface: eni-2}
        c: {instance: i-3, interface: eni-3}
      groups:
        web:
          resources:
            ip: {type: elastic-ip, allocation: eipalloc-1}
            httpd: {type: systemd, unit: httpd, monitor: {haproxy: {}, interval: 1s}, runs: everywhere}
      """;

  private static final Duration LONGEST_OUTAGE = Duration.ofSeconds(15);

  @ParameterizedTest
  @EnumSource
  void theFirstStartDoesNotWaitForIt(BanSpelling spelling) {
    ClusterSpec spec = bootForbidding(spelling, "c");
    begin("c", FaultKind.CHECK_UNKNOWN);
    pass(Duration.ofSeconds(10));

    apply(spec);
    pass(LONGEST_OUTAGE);

    assertTrue(isServed());
  }

  @ParameterizedTest
  @EnumSource
  void itIsNotBlamedForAServiceThatItDoesNotNeed(BanSpelling spelling) {
    ClusterSpec spec = bootForbidding(spelling, "c");
    begin("c", FaultKind.CHECK_UNKNOWN);

    apply(spec);
    pass(Duration.ofMinutes(5));

    assertEquals(List.of(), events(ClusterEvent.WarningRaised.class));
  }

  @ParameterizedTest
  @EnumSource
  void anAdoptedGroupFailsOverAlthoughItCannotCheckItsService(BanSpelling spelling) {
    ClusterSpec spec = bootForbidding(spelling, "c");
    begin("c", FaultKind.CHECK_UNKNOWN);
    Service httpd = spec.groups().getFirst().services().getFirst();
    spec.addresses().forEach(address -> cloud.addresses().assign("c", address, "eni-1"));
    Objects.requireNonNull(machines.get("a")).runsAlready(httpd);
    pass(Duration.ofSeconds(10));
    apply(spec);
    pass(Duration.ofMinutes(5));

    begin("a", FaultKind.NODE_CRASH);
    pass(LONGEST_OUTAGE);

    assertEquals("b", record().group("web").owner());
    assertTrue(isServed());
  }

  @ParameterizedTest
  @EnumSource
  void aGroupThatIsConfinedToOneNodeLacksNoBackup(BanSpelling spelling) {
    ClusterSpec spec = bootForbidding(spelling, "b", "c");

    apply(spec);
    pass(Duration.ofMinutes(20));

    Takeover takeover =
        new Serving(record(), readings(), Map.of(), evidence().now())
            .takeover(spec.groups().getFirst());
    assertFalse(takeover.backup().isMissing());
    assertNull(takeover.obstacle());
    assertEquals(List.of(), events(ClusterEvent.WarningRaised.class));
  }

  @ParameterizedTest
  @EnumSource
  void aManualMoveToItIsRefused(BanSpelling spelling) {
    apply(bootForbidding(spelling, "c"));
    pass(Duration.ofMinutes(2));

    Operator.Reply reply = operate(TestRecords.move("web", "c", null));

    assertInstanceOf(Operator.Reply.Refused.class, reply);
  }

  @ParameterizedTest
  @EnumSource
  void theAddressDoesNotGoToItEvenIfNoOtherNodeIsLeft(BanSpelling spelling) {
    apply(bootForbidding(spelling, "b", "c"));
    pass(Duration.ofMinutes(2));

    begin("a", FaultKind.NODE_CRASH);
    pass(Duration.ofMinutes(2));

    assertEquals(List.of("a"), targetsOfHandovers());
  }

  @ParameterizedTest
  @EnumSource
  void anOwnerThatWasForbiddenLaterGetsNoAddressAfterItsReboot(BanSpelling spelling) {
    ClusterSpec spec = bootForbidding(spelling, "b", "c");
    apply(spec);
    pass(Duration.ofMinutes(2));
    apply(spelling.forbid(spec, spec.groups().getFirst(), List.of(spec.node("a").orElseThrow())));
    pass(Duration.ofMinutes(2));

    begin("a", FaultKind.NODE_REBOOT);
    pass(Duration.ofMinutes(2));

    assertEquals(List.of("a"), targetsOfHandovers());
  }

  @ParameterizedTest
  @EnumSource
  void anOwnerThatWasForbiddenLaterDoesNotGetAStrayAddressBack(BanSpelling spelling) {
    ClusterSpec spec = bootForbidding(spelling, "b", "c");
    apply(spec);
    pass(Duration.ofMinutes(2));
    apply(spelling.forbid(spec, spec.groups().getFirst(), List.of(spec.node("a").orElseThrow())));
    pass(Duration.ofMinutes(6));

    spec.addresses().forEach(address -> cloud.addresses().assign("c", address, "eni-other"));
    pass(Duration.ofMinutes(3));

    assertNull(record().group("web").owner());
  }

  @ParameterizedTest
  @EnumSource
  void aNewGroupThatIsAllowedNowherePages(BanSpelling spelling) {
    apply(bootForbidding(spelling, "a", "b", "c"));
    pass(Duration.ofMinutes(3));

    assertEquals(
        List.of(WarningKind.GROUP_DOWN), criticalWarnings().stream().map(Warning::kind).toList());
  }

  private List<String> targetsOfHandovers() {
    return events(ClusterEvent.HandoverBegun.class).stream()
        .flatMap(begun -> Stream.ofNullable(begun.to()))
        .toList();
  }

  private ClusterSpec bootForbidding(BanSpelling spelling, String... nodes) {
    return boot(
        SPEC,
        spec ->
            spelling.forbid(
                spec,
                spec.groups().getFirst(),
                List.of(nodes).stream().map(node -> spec.node(node).orElseThrow()).toList()));
  }
}
