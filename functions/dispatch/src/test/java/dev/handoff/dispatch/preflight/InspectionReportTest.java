package dev.handoff.dispatch.preflight;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.port.Samples;
import dev.handoff.controller.record.CloudFinding;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.DeniedCall;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.dispatch.preflight.NetworkFinding.Check;
import dev.handoff.dispatch.preflight.NetworkFinding.Severity;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.Score;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InspectionReportTest {

  private static final ClusterSpec SPEC = Samples.spec("web", 2);
  private static final NetworkFinding PROTECTED =
      failure(Check.STOP_PROTECTION, "i-2").withNode("n2");
  private static final NetworkFinding DISABLED = failure(Check.STREAM, "nodes");

  private ClusterRecord record = Samples.record("web", 1).withSpec(SPEC);

  @Test
  void onlyAFailureThatTheCloudHasShownCounts() {
    inspect(
        NetworkFinding.warn("a caveat", ""),
        unread(Check.RESOURCES).withSeverity(Severity.FAIL),
        PROTECTED);

    assertEquals(List.of("i-2"), subjects());
  }

  @ParameterizedTest
  @CsvSource({"STOP_PROTECTION, i-2", "RESOURCES, i-2", "STREAM, nodes", "FALLBACK, ''"})
  void aFailedReadKeepsOnlyTheFindingsThatDependOnIt(Check unread, String kept) {
    inspect(PROTECTED, DISABLED);

    inspect(unread(unread));

    assertEquals(kept, String.join(" ", subjects()));
  }

  @Test
  void aNodeThatTheSpecForbidsIsNotBlamed() {
    String group = SPEC.groups().getFirst().name();
    record =
        record.withSpec(
            SPEC.withConstraints(
                List.of(new Constraint.OnNode(group, "n2", Score.MINUS_INFINITY))));

    inspect(PROTECTED);

    assertEquals(List.of(), subjects());
  }

  @Test
  void aNodeThatIsDownGetsNoFindingAndLosesNone() {
    inspect(PROTECTED);
    record = record.withNode("n2", record.node("n2").withPresence(Presence.SHUT_DOWN));

    inspect(failure(Check.ID, "eni-2").withNode("n2"));

    assertEquals(List.of("i-2"), subjects());
  }

  @Test
  void aLostTagThatADryRunReportsIsNotReportedAgain() {
    record = record.withDeniedCalls(List.of(new DeniedCall("eip", "n2", "AssociateAddress")));

    inspect(
        failure(Check.ID, "eni-1").withNode("n1"),
        failure(Check.ID, "eni-2").withNode("n2"),
        PROTECTED);

    assertEquals(List.of("eni-1", "i-2"), subjects());
  }

  @Test
  void theNumberOfFindingsIsLimited() {
    inspect(
        IntStream.range(0, 100)
            .mapToObj(i -> failure(Check.ID, "rtb-" + i))
            .toArray(NetworkFinding[]::new));

    assertEquals(InspectionReport.MAX_FINDINGS, subjects().size());
  }

  @Test
  void aFixThatDoesNotFitIsNeverCutShort() {
    inspect(NetworkFinding.fail(Check.RESOURCES, "eni-1", "it is wrong", "run " + "x".repeat(400)));

    assertEquals(
        "it is wrong; 'handoff doctor' prints the fix",
        record.observations().cloudFindings().getFirst().detail());
  }

  private static NetworkFinding failure(Check check, String subject) {
    return NetworkFinding.fail(check, subject, subject + " is wrong", "correct it");
  }

  private static NetworkFinding unread(Check check) {
    return NetworkFinding.failedRead(check, "denied", "");
  }

  private void inspect(NetworkFinding... findings) {
    record = new InspectionReport(List.of(findings)).applyTo(record);
  }

  private List<String> subjects() {
    return record.observations().cloudFindings().stream().map(CloudFinding::subject).toList();
  }
}
