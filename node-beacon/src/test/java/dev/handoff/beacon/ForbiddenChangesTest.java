package dev.handoff.beacon;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.Plan;
import dev.handoff.events.spec.Service;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ForbiddenChangesTest {
  private static final Service APP = Plans.process("app", List.of("/bin/app"));
  private static final Service CHANGED = Plans.process("app", List.of("/bin/app", "-v"));
  private static final Service OTHER = Plans.process("other", List.of("/bin/app", "-v"));

  private final ForbiddenChanges changes =
      new ForbiddenChanges(service -> service.equals(APP) ? null : "not allowed");

  /** Returns whether the last plan is refused after the others. */
  private boolean isRefused(Plan... plans) {
    Stream.of(plans).limit(plans.length - 1L).forEach(changes::recordAcceptedPlan);
    return changes.refusalReason(plans[plans.length - 1]).isPresent();
  }

  @Test
  void aChangedCommandIsRefused() {
    assertTrue(isRefused(Plans.of("1", APP), Plans.of("2", CHANGED)));
  }

  @Test
  void theSecondStepOfARenameIsRefused() {
    assertTrue(isRefused(Plans.of("1", APP), Plans.of("2"), Plans.of("3", OTHER)));
  }

  @Test
  void aServiceThatWasAddedWhileTheNodeWasOffIsAccepted() {
    assertFalse(isRefused(Plans.of("1", APP), Plans.of("9", APP, OTHER)));
  }

  @Test
  void aServiceThatWasForbiddenBeforeIsAccepted() {
    assertFalse(isRefused(Plans.of("1", APP, OTHER), Plans.of("2", OTHER)));
  }
}
