package dev.handoff.commands.apply;

import dev.handoff.controller.operation.ApplyPreview;
import dev.handoff.ui.InvalidInputException;
import java.io.PrintWriter;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes sure that a person has agreed before {@code apply} interrupts a served group. */
final class ApplyQuestion {
  private ApplyQuestion() {}

  /**
   * Returns if the spec interrupts nothing, or if the operator agrees.
   *
   * @param shown the preview as the operator is to see it
   * @param answer reads a line from the terminal, null at the end of the input; null: there is no
   *     terminal
   * @throws InvalidInputException if the operator does not agree, or cannot be asked
   */
  static void ask(
      ApplyPreview preview,
      Supplier<String> shown,
      @Nullable Supplier<@Nullable String> answer,
      PrintWriter out)
      throws InvalidInputException {
    if (!preview.interrupts()) {
      return;
    }
    out.println(shown.get());
    if (answer == null) {
      throw new InvalidInputException(
          "nothing was changed: clients would notice this, and there is no terminal to ask on;"
              + " add --yes to apply it");
    }
    out.print("Clients will notice this. Apply it? [y/N] ");
    out.flush();
    String line = answer.get();
    if (line == null || !line.strip().matches("(?i)y|yes")) {
      throw new InvalidInputException("nothing was changed");
    }
  }
}
