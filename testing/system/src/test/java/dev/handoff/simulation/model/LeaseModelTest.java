package dev.handoff.simulation.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks every state of the model of invariant 4 with spin. The model explains itself. */
@Requires({Tool.SPIN, Tool.GCC})
class LeaseModelTest {

  private static final SpinModel MODEL = new SpinModel("lease.pml");

  /** The link makes the search longer, so only the mistakes that need it have it. */
  private static final List<String> MISTAKES =
      List.of(
          "WRONG_RESTART",
          "WRONG_EXTENDED_STOP",
          "WRONG_NEWEST_TIMING",
          "WRONG_PLAN_NOT_SAVED",
          "WRONG_COUNT_FROM_REPLY",
          "WRONG_ORDER_STAYS",
          "WRONG_NO_RELEASE LINK",
          "WRONG_NO_HOLD LINK",
          "WRONG_LONGER_AT_ONCE LINK",
          "WRONG_TRUST_ANNOUNCEMENT LINK");

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"LONG=3 BEATS=4", "LINK"})
  void serviceNeverRunsTwice(String switches) throws Exception {
    String report = MODEL.search(folder, switches, "-O1", "-w22");

    assertTrue(report.contains("errors: 0"), report);
    assertFalse(report.contains("Search not completed") || report.contains("too small"), report);
    // A model in which the peer never takes over would pass, too. Only the ends of the endless
    // loops may be out of reach.
    assertEquals(
        List.of(),
        report
            .lines()
            .filter(line -> line.contains(", state ") && !line.contains("-end-"))
            .toList());
  }

  @ParameterizedTest
  @FieldSource("MISTAKES")
  void mistakeRunsTheServiceTwice(String switches) throws Exception {
    String report = MODEL.search(folder, switches, "-O0", "-w22");

    assertTrue(report.contains("assertion violated  !(runs)"), report);
  }

  @Test
  void everyMistakeOfTheModelIsTried() throws IOException {
    assertEquals(
        MODEL.mistakes(),
        MISTAKES.stream().map(switches -> switches.split(" ", -1)[0]).collect(Collectors.toSet()));
  }
}
