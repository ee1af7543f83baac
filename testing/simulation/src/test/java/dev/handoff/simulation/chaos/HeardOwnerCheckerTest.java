package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.simulation.invariant.Violation;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The checker is told that an owner in failsafe mode has stopped its service. */
class HeardOwnerCheckerTest extends ScriptedCluster {

  @BeforeEach
  void cutTheOwnerOff() {
    start(
        """
        cluster: c
        link: {}
        isolation: {after: 4s, do: stop}
        nodes: {a: {}, b: {}}
        groups:
          web: {resources: {httpd: {type: process, command: [/bin/httpd], stop-timeout: 1s}}}
        """);
    fault("a", FaultKind.CUT);
  }

  @AfterEach
  @Override
  void noInvariantIsBroken() {
    functions.end();
  }

  @Test
  void stopOfAnOwnerThatAllPeersHearIsAViolation() {
    assertEquals(List.of("heard-owner-serves"), brokenByAStop());
  }

  @Test
  void stopAfterAFaultOfTheLinkIsAccepted() {
    begin("a", FaultKind.LINK_CUT);

    assertEquals(List.of(), brokenByAStop());
  }

  @Test
  void servicesThatEndWithTheirMachineAreNoViolation() {
    Objects.requireNonNull(machines.get("a")).lose();

    assertEquals(List.of(), history.violations());
  }

  private List<String> brokenByAStop() {
    history.emit(new Fact.ServiceChanged("c", "a", "httpd", false));
    return history.violations().stream().map(Violation::invariant).toList();
  }
}
