package dev.handoff.commands.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.operation.ApplyPreview;
import dev.handoff.ui.InvalidInputException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfirmationTest {
  private static final ApplyPreview MOVE =
      new ApplyPreview(
          null, List.of("constraints changed"), List.of("web MOVES from a to b"), true, false);

  private static final String TARGET = "cluster web (prod)";

  private final StringWriter screen = new StringWriter();
  private final PrintWriter out = new PrintWriter(screen);

  @Test
  void showsTheInterruptionAndGoesOnAfterYes() throws Exception {
    Confirmation.requireConsent(MOVE, TARGET, MOVE::describe, () -> "y", out);

    assertEquals(
        """
        Changes
          constraints changed
        Effects
          web MOVES from a to b
        Clients of cluster web (prod) may notice this. Go on? [y/N]\
        """
            + " ",
        screen.toString());
  }

  @ParameterizedTest
  @NullAndEmptySource
  @ValueSource(strings = {"n", "yesterday"})
  void anyOtherAnswerCancels(@Nullable String answer) {
    assertThrows(
        InvalidInputException.class,
        () -> Confirmation.requireConsent(MOVE, TARGET, MOVE::describe, () -> answer, out));
  }

  @Test
  void asksNothingIfNothingIsInterrupted() throws Exception {
    Confirmation.requireConsent(
        new ApplyPreview(null, List.of("heartbeat changed"), List.of(), false, false),
        TARGET,
        () -> "",
        () -> "n",
        out);

    assertEquals("", screen.toString());
  }

  @Test
  void asksBeforeAProtectionEndsAlthoughNothingIsInterrupted() {
    var preview = new ApplyPreview(null, List.of("fence: stop -> none"), List.of(), false, true);

    assertThrows(
        InvalidInputException.class,
        () -> Confirmation.requireConsent(preview, TARGET, () -> "", () -> "n", out));

    assertEquals(
        "This ends a protection of cluster web (prod). Go on? [y/N]", screen.toString().strip());
  }

  @Test
  void withoutATerminalAnInterruptionIsShownAndRefused() {
    InvalidInputException refusal =
        assertThrows(
            InvalidInputException.class,
            () -> Confirmation.requireConsent(MOVE, TARGET, MOVE::describe, null, out));

    assertTrue(String.valueOf(refusal.getMessage()).endsWith("add --yes to do it"));
    assertEquals(MOVE.describe(), screen.toString().strip());
  }
}
