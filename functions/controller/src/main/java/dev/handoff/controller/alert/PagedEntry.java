package dev.handoff.controller.alert;

import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.WarningKind;
import dev.handoff.events.text.Kebab;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the runbook entry that explains an alert. The runbook is the manual's page "I was paged".
 */
public final class PagedEntry {

  /** The path of the runbook, both in the repository and in the manual. */
  public static final String PAGE = "docs/guides/paged.md";

  /**
   * Matches the start of a runbook step: its number, its optional condition (group 1) and its first
   * letter (group 2).
   */
  private static final Pattern STEP =
      Pattern.compile("\\d\\. (?:If the email says '([^']+)', )?(.)");

  private PagedEntry() {}

  /**
   * Returns the anchor of the runbook entry for an event. The anchor is the kind of the warning,
   * hold or event, and is also the alert's name in its JSON, its attributes and {@code handoff
   * history --kind}. An event that ends a problem shares the entry of the event that started the
   * problem.
   */
  public static String anchorFor(ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.WarningRaised raised -> Kebab.of(raised.warning().kind());
      case ClusterEvent.WarningCleared cleared -> Kebab.of(cleared.warning().kind());
      case ClusterEvent.Held held -> Kebab.of(held.hold().getClass());
      case ClusterEvent.HoldEnded ended -> Kebab.of(ended.hold().getClass());
      case ClusterEvent.NodeReturned _ -> Kebab.of(ClusterEvent.NodeUnreachable.class);
      case ClusterEvent.FallbackEnded _ -> Kebab.of(ClusterEvent.FallbackBegun.class);
      case ClusterEvent.OwnerChanged changed when changed.cause() instanceof Cause.Drift ->
          Kebab.of(ClusterEvent.DriftFound.class);
      case ClusterEvent.OwnerChanged changed when changed.cause() instanceof Cause.MoveFailed ->
          Kebab.of(WarningKind.MOVE_FAILED);
      case ClusterEvent.OwnerChanged changed when changed.cause() instanceof Cause.TakeoverFailed ->
          Kebab.of(WarningKind.TAKEOVER_FAILED);
      default -> Kebab.of(event.getClass());
    };
  }

  /** Returns the {@code handoff manual} command that prints the runbook entry for an event. */
  static String manualCommandFor(ClusterEvent event) {
    return "handoff manual " + anchorFor(event);
  }

  /**
   * Returns the numbered runbook steps for an event. A step that starts with "If the email says" is
   * included only if the email contains the quoted text, so that the reader does not have to check
   * the condition.
   *
   * @param emailText the text of the email above the steps
   */
  static List<String> applicableSteps(ClusterEvent event, String emailText) {
    List<String> steps = new ArrayList<>();
    int number = 0;
    boolean applies = true;
    for (String line : readRunbookEntry(event)) {
      Matcher step = STEP.matcher(line);
      if (step.lookingAt()) {
        applies = step.group(1) == null || emailText.contains(step.group(1));
        if (applies) {
          number++;
          steps.add(
              number + ". " + step.group(2).toUpperCase(Locale.ROOT) + line.substring(step.end()));
        }
      } else if (applies) {
        steps.add(line);
      }
    }
    return steps;
  }

  private static List<String> readRunbookEntry(ClusterEvent event) {
    String heading = "# " + anchorFor(event);
    return Runbook.STEPS
        .lines()
        .dropWhile(line -> !line.equals(heading))
        .skip(1)
        .takeWhile(line -> !line.startsWith("# "))
        .toList();
  }
}
