package dev.handoff.controller.warning;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class FindingsTest {

  private static final Warning ON_A = Warning.of(WarningKind.CANNOT_STOP, "web", "httpd", "a", "");
  private static final Warning ON_B = Warning.of(WarningKind.CANNOT_STOP, "web", "httpd", "b", "");
  private static final ActiveWarning PENDING =
      ActiveWarning.unannounced(ON_A, Instant.EPOCH, null, List.of());
  private static final ActiveWarning RAISED = PENDING.withAlert(ON_A, Instant.EPOCH);

  private final Findings findings = new Findings();

  @Test
  void aConditionThatNothingReportsEndsItsWarning() {
    findings.addNotKnown(ON_B);

    assertEquals(List.of(), listKeptOpen());
  }

  @Test
  void aConditionThatIsNotKnownKeepsOnlyARaisedWarning() {
    findings.addNotKnown(ON_A);

    assertEquals(List.of(RAISED), listKeptOpen());
  }

  @Test
  void aConditionThatWasNotCheckedAlsoKeepsItsAge() {
    findings.addNotChecked(_ -> true);

    assertEquals(List.of(PENDING, RAISED), listKeptOpen());
  }

  @Test
  void evidenceOutweighsMissingEvidence() {
    findings.addNotChecked(_ -> true);
    findings.addPresent(ON_A.withMild(true));

    assertEquals(new Findings.Answer.Present(ON_A.withMild(true)), findings.answerFor(RAISED));
  }

  private List<ActiveWarning> listKeptOpen() {
    return List.of(PENDING, RAISED).stream().filter(findings::keepsOpen).toList();
  }
}
