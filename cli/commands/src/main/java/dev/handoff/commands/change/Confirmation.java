package dev.handoff.commands.change;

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

/**
 * Asks the operator for confirmation before a command interrupts a group that is serving clients,
 * or ends its protection.
 */
public final class Confirmation {
  private Confirmation() {}

  /**
   * Asks the operator for consent if the command would leave a serving group without a node.
   * Returns the command with that consent, or unchanged if no consent is needed. The controller
   * checks again when it commits the command.
   *
   * @throws InvalidInputException if the operator does not agree, or cannot be asked
   * @throws ClusterClientException if the cluster's state cannot be read
   */
  static OperatorCommand obtainConsent(
      ClusterClient cluster, OperatorCommand command, PrintWriter out)
      throws InvalidInputException, ClusterClientException {
    ApplyPreview preview = cluster.preview(command);
    requireConsent(
        preview,
        cluster.describeTarget(),
        () -> String.join("\n", preview.effects()),
        terminalReader(),
        out);
    return preview.interrupts() ? command.withConsent() : command;
  }

  /** Returns a supplier that reads one line from the terminal, or null if there is no terminal. */
  public static @Nullable Supplier<@Nullable String> terminalReader() {
    Console console =
        Optional.ofNullable(System.console()).filter(Console::isTerminal).orElse(null);
    return console == null ? null : console::readLine;
  }

  /**
   * Asks the operator for consent if the previewed change {@linkplain ApplyPreview#needsConsent
   * needs it}. Otherwise does nothing.
   *
   * @param target the cluster and its installation, which the question names
   * @param previewText supplies the text of the preview for the operator
   * @param lineReader reads a line from the terminal, and returns null at the end of the input. The
   *     supplier itself is null if there is no terminal
   * @throws InvalidInputException if the operator does not agree, or cannot be asked
   */
  public static void requireConsent(
      ApplyPreview preview,
      String target,
      Supplier<String> previewText,
      @Nullable Supplier<@Nullable String> lineReader,
      PrintWriter out)
      throws InvalidInputException {
    if (!preview.needsConsent()) {
      return;
    }
    out.println(previewText.get());
    String risk = describeRisk(preview, target);
    if (lineReader == null) {
      throw new InvalidInputException(
          "nothing was changed: %s, and there is no terminal to ask on; add --yes to do it"
              .formatted(risk));
    }
    if (!askYesOrNo(
        Character.toUpperCase(risk.charAt(0)) + risk.substring(1) + ". Go on?", lineReader, out)) {
      throw new InvalidInputException("nothing was changed");
    }
  }

  private static String describeRisk(ApplyPreview preview, String target) {
    if (!preview.endsProtection()) {
      return "clients of " + target + " may notice this";
    }
    return "this ends a protection of "
        + target
        + (preview.interrupts() ? ", and its clients may notice it" : "");
  }

  /** Returns whether the operator answers a question with yes. */
  public static boolean askYesOrNo(
      String question, Supplier<@Nullable String> lineReader, PrintWriter out) {
    out.print(question + " [y/N] ");
    out.flush();
    String line = lineReader.get();
    return line != null && line.strip().matches("(?i)y|yes");
  }
}
