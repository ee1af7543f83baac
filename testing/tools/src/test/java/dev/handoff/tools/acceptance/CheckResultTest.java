package dev.handoff.tools.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.tools.acceptance.CheckResult.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CheckResultTest {

  private static dev.handoff.commands.doctor.Check found(
      dev.handoff.commands.doctor.Check.Outcome outcome) {
    return new dev.handoff.commands.doctor.Check("network", outcome, "a tag is missing", null);
  }

  @Test
  void doctorWarningPasses() {
    assertEquals(
        new CheckResult(AcceptanceCheck.DOCTOR, Outcome.PASSED, "1 checks without a failure"),
        CheckResult.ofDoctor(List.of(found(dev.handoff.commands.doctor.Check.Outcome.WARN))));
  }

  @Test
  void doctorFailureIncludesItsArea() {
    assertEquals(
        new CheckResult(AcceptanceCheck.DOCTOR, Outcome.FAILED, "network: a tag is missing"),
        CheckResult.ofDoctor(
            List.of(
                found(dev.handoff.commands.doctor.Check.Outcome.OK),
                found(dev.handoff.commands.doctor.Check.Outcome.FAIL))));
  }
}
