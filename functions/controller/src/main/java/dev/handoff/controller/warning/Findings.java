package dev.handoff.controller.warning;

import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.events.IncidentSubject;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.GroupSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * What one evaluation has found out about the conditions of warnings. A condition that nothing has
 * reported is absent.
 */
final class Findings {

  /** The answer for one warning's condition. */
  sealed interface Answer {

    /** The condition is true, with this detail and severity. */
    record Present(Warning warning) implements Answer {}

    /** The condition is false, so its warning ends. */
    record Absent() implements Answer {}

    /**
     * The cluster's state allows no answer, for example because the node is rebooting. A raised
     * warning stays open without reminders, so that nobody gets a false all-clear. The delay of any
     * other begins again, because this state can last for hours.
     */
    record NotKnown() implements Answer {}

    /** This evaluation has not read the evidence, so the warning stays exactly as it is. */
    record NotChecked() implements Answer {}
  }

  private final List<Warning> present = new ArrayList<>();
  private final List<Predicate<ActiveWarning>> notKnown = new ArrayList<>();
  private final List<Predicate<ActiveWarning>> notChecked = new ArrayList<>();

  void addPresent(Warning warning) {
    present.add(warning);
  }

  /** Reports the condition with the key of the given warning as {@link Answer.NotKnown}. */
  void addNotKnown(Warning warning) {
    addNotKnown(active -> active.warning().key().equals(warning.key()));
  }

  /** Reports a group's conditions of one kind as {@link Answer.NotKnown}. */
  void addNotKnown(WarningKind kind, GroupSpec group) {
    addNotKnown(
        active -> active.warning().kind() == kind && group.name().equals(active.warning().group()));
  }

  void addNotKnown(Predicate<ActiveWarning> warnings) {
    notKnown.add(warnings);
  }

  void addNotChecked(Predicate<ActiveWarning> warnings) {
    notChecked.add(warnings);
  }

  /** Returns the conditions that are true, in the order in which they were found. */
  List<Warning> present() {
    return List.copyOf(present);
  }

  /** Returns the answer for a tracked warning. Evidence that the condition is true comes first. */
  Answer answerFor(ActiveWarning active) {
    IncidentSubject key = active.warning().key();
    for (Warning warning : present.reversed()) {
      if (warning.kind() == active.warning().kind() && warning.key().equals(key)) {
        return new Answer.Present(warning);
      }
    }
    if (notChecked.stream().anyMatch(matcher -> matcher.test(active))) {
      return new Answer.NotChecked();
    }
    return notKnown.stream().anyMatch(matcher -> matcher.test(active))
        ? new Answer.NotKnown()
        : new Answer.Absent();
  }

  /** Returns whether a warning stays open although its condition was not seen. */
  boolean keepsOpen(ActiveWarning active) {
    return switch (answerFor(active)) {
      case Answer.NotChecked _ -> true;
      case Answer.NotKnown _ -> active.raised() != null;
      case Answer.Present _, Answer.Absent _ -> false;
    };
  }
}
