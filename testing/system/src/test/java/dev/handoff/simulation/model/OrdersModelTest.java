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

/** Checks every state of the model of the five rules for orders with spin. */
@Requires({Tool.SPIN, Tool.GCC})
class OrdersModelTest {
  private static final SpinModel MODEL = new SpinModel("orders.pml");

  /** Only the mistakes that need a second record have one, because it makes the search longer. */
  private static final List<String> MISTAKES =
      List.of(
          "WRONG_BEAT_OF_ANY_RECORD RECORDS=2",
          "WRONG_CLAIM_WITHOUT_COMPARE RECORDS=2",
          "WRONG_NEW_RECORD_HAS_NO_HOLDERS RECORDS=2",
          "WRONG_DESTROY_DELETES RECORDS=2",
          "WRONG_RUN_WITHOUT_THE_PLAN RECORDS=1",
          "WRONG_RENAME_WHILE_HELD RECORDS=1",
          "WRONG_RESTORE_UNGUARDED RECORDS=1",
          "WRONG_RESTORE_DURING_A_WRITE RECORDS=1");

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {"RECORDS=2 COMMITS=4", "RECORDS=1 COMMITS=6", "RECORDS=1 COMMITS=4 RESTORE"})
  void nothingRunsTwiceAndNoOrdersLandAfterADestroy(String switches) throws Exception {
    String report = search(switches, "-O1");

    assertTrue(report.contains("errors: 0"), report);
    assertFalse(report.contains("not completed") || report.contains("too small"), report);
  }

  @ParameterizedTest
  @FieldSource("MISTAKES")
  void mistakeBreaksAClaim(String switches) throws Exception {
    String report = search(switches, "-O0");

    assertTrue(report.contains("assertion violated "), report);
    assertTrue(report.contains("errors: 1"), report);
  }

  @Test
  void everyMistakeOfTheModelIsTried() throws IOException {
    assertEquals(
        MODEL.mistakes(),
        MISTAKES.stream().map(switches -> switches.split(" ", -1)[0]).collect(Collectors.toSet()));
  }

  /** A search ends when all revisions are used up, so states without a successor are no error. */
  private String search(String switches, String optimization) throws Exception {
    return MODEL.search(folder, switches, optimization, "-E", "-m200000", "-w24");
  }
}
