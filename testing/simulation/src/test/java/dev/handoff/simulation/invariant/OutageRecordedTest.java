package dev.handoff.simulation.invariant;

import static dev.handoff.simulation.invariant.CheckedCluster.SECOND_NANOS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutageRecordedTest {

  private final CheckedCluster cluster = CheckedCluster.serving(new OutageRecorded(), "");

  @ParameterizedTest
  @CsvSource({"50, true, 0", "50, false, 1", "70, true, 1"})
  void aStrayAddressNeedsNoEntryOnlyIfSomethingElseReturnsItWithinAMinute(
      int seconds, boolean isReturned, int violations) {
    addressStrays();
    requestIsUnanswered();
    cluster.nowNanos += seconds * SECOND_NANOS;
    requestIsUnanswered();
    if (isReturned) {
      addressStrays();
    }

    cluster.see(new Fact.ReportRead("shop", "web", 0, List.of()));

    assertEquals(violations, cluster.broken().size(), cluster.broken()::toString);
  }

  private void addressStrays() {
    var fault = new Fault(FaultKind.ADDRESS_STRAYS, cluster.nowNanos, 0, 0, 0, 1, 0, 0);
    cluster.see(new Fact.FaultBegan("shop", fault, ""));
  }

  private void requestIsUnanswered() {
    cluster.see(new Fact.RequestUnanswered("shop", "web", "eip", null, false, false, 0, List.of()));
  }
}
