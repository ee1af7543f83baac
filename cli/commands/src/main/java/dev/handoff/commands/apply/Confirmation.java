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
  public static OperatorCommand obtainConsent(
      ClusterClient cluster, OperatorCommand command, PrintWriter out)
      throws InvalidInputException, ClusterClientException {
    ApplyPreview preview = cluster.preview(command);
    requireConsent(preview, () -> String.join("\n", preview.effects()), terminalReader(), out);
    return preview.interrupts() ? command.withConsent() : command;
  }

  /** Returns what reads a line from the terminal; null: there is none. */
  static @Nullable Supplier<@Nullable String> terminalReader() {
    Console console =
        Optional.ofNullable(System.console()).filter(Console::isTerminal).orElse(null);
    return console == null ? null : console::readLine;
  }

  /**
   * Returns if the spec interrupts nothing, or if the operator agrees.
   *
   * @param previewText the preview as the operator is to see it
   * @param lineReader reads a line from the terminal, null at the end of the input; null: there is
   *     no terminal
   * @throws InvalidInputException if the operator does not agree, or cannot be asked
   */
  static void requireConsent(
      ApplyPreview preview,
      Supplier<String> previewText,
      @Nullable Supplier<@Nullable String> lineReader,
      PrintWriter out)
      throws InvalidInputException {
    if (!preview.interrupts()) {
      return;
    }
    out.println(previewText.get());
    if (lineReader == null) {
      throw new InvalidInputException(
          "nothing was changed: clients would notice this, and there is no terminal to ask on;"
              + " add --yes to do it");
    }
    if (!askYesOrNo("Clients will notice this. Go on?", lineReader, out)) {
      throw new InvalidInputException("nothing was changed");
    }
  }

  /** Returns whether the operator answers a question with yes. */
  static boolean askYesOrNo(
      String question, Supplier<@Nullable String> lineReader, PrintWriter out) {
    out.print(question + " [y/N] ");
    out.flush();
    String line = lineReader.get();
    return line != null && line.strip().matches("(?i)y|yes");
  }
}
