package dev.handoff.commands.apply;

import dev.handoff.controller.operation.ApplyPreview;
import dev.handoff.events.OperatorCommand;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import java.io.Console;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes sure that a person has agreed before a command interrupts a served group. */
public final class Confirmation {
  private Confirmation() {}

  /**
   * Returns the command to send: as it is if it leaves each served group a node, or else with the
   * operator's consent. The controller checks again when it commits the command.
   *
   * @throws InvalidInputException if the operator does not agree, or cannot be asked
   * @throws ClusterClientException if the cluster's state cannot be read
   */
  public static OperatorCommand ask(ClusterClient cluster, OperatorCommand command, PrintWriter out)
      throws InvalidInputException, ClusterClientException {
    ApplyPreview preview = cluster.preview(command);
    ask(preview, () -> String.join("\n", preview.effects()), terminal(), out);
    return preview.interrupts() ? command.withConsent() : command;
  }

  /** Returns what reads a line from the terminal; null: there is none. */
  static @Nullable Supplier<@Nullable String> terminal() {
    Console console =
        Optional.ofNullable(System.console()).filter(Console::isTerminal).orElse(null);
    return console == null ? null : console::readLine;
  }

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
              + " add --yes to do it");
    }
    if (!agrees("Clients will notice this. Go on?", answer, out)) {
      throw new InvalidInputException("nothing was changed");
    }
  }

  /** Returns whether the operator answers a question with yes. */
  static boolean agrees(String question, Supplier<@Nullable String> answer, PrintWriter out) {
    out.print(question + " [y/N] ");
    out.flush();
    String line = answer.get();
    return line != null && line.strip().matches("(?i)y|yes");
  }
}
