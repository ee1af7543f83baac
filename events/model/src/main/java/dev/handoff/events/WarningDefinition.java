package dev.handoff.events;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Everything about one {@link WarningKind} except the code that finds its condition. Titles and
 * subjects may hold the placeholders {@code {group}}, {@code {resource}}, {@code {node}} and {@code
 * {detail}}, which {@link Warning#fillPlaceholders} replaces.
 *
 * @param title the condition in a few words, as {@code status} and the history show it
 * @param condition the condition as the manual's table explains it, in Markdown
 * @param delay how long the condition must last before it is alerted
 * @param occurrences how often it must have happened, if it is a series of events; otherwise 0
 * @param mild null: the delay and the severity are always the same
 * @param subject the condition for a mail's subject, which has named the group already
 * @param meaning the consequences, for the mail. What to do is in docs/guides/paged.md
 * @param endSubject the subject of the mail that says that the condition is over
 * @param endAdvice the text of that mail
 */
@RecordBuilder
public record WarningDefinition(
    Severity severity,
    String title,
    String condition,
    Duration delay,
    int occurrences,
    @Nullable MildCase mild,
    String subject,
    String meaning,
    String endSubject,
    String endAdvice,
    Set<Trait> traits)
    implements WarningDefinitionBuilder.With {

  public WarningDefinition {
    traits = Set.copyOf(traits);
  }

  /**
   * A case of the condition that is alerted later, or with a lower severity.
   *
   * @param when completes a sentence of the manual, as in "15 min <i>if a node is on standby</i>"
   */
  public record MildCase(String when, Duration delay, Severity severity) {}

  /** Where a warning shows, and how the controller keeps it. */
  public enum Trait {
    /** {@code status} lists it. Without this, the line of its group or node already shows it. */
    LISTED_IN_STATUS,

    /**
     * The condition is normal during its delay, so {@code status} shows it only once it is raised.
     */
    NORMAL_AT_FIRST,
    /** The delay begins after the time that a restart of the group may take. */
    ALLOWS_A_RESTART,
    /** Nodes keep calling the controller until it is raised, so it need not await the schedule. */
    URGENT,
    /** Once it is raised, it does not end merely because its node sends no beats. */
    STAYS_WHILE_UNREACHABLE,
    /** Episodes that are shorter than the delay add up, if they follow each other closely. */
    ADDS_UP,
    /** It only recalls what an operator has set, so its mail blames no change of the spec. */
    REMINDER
  }

  /** Returns a definition that is alerted at once, and whose subjects are made of its title. */
  static WarningDefinition of(Severity severity, String title) {
    return new WarningDefinition(
        severity,
        title,
        "",
        Duration.ZERO,
        0,
        null,
        title,
        "",
        describeEnd(severity) + " (" + title + ")",
        "The problem that this alert reported is over.",
        Set.of());
  }

  /** Returns the words for the end of an alert. A critical alert is not called a warning. */
  public static String describeEnd(Severity severity) {
    return severity == Severity.CRITICAL ? "alert cleared" : "warning cleared";
  }

  WarningDefinition withTraits(Trait... newTraits) {
    return withTraits(Set.of(newTraits));
  }

  /** Returns the severity of the mild case, or of the usual one. */
  public Severity severity(boolean isMild) {
    return isMild && mild != null ? mild.severity() : severity;
  }

  /** Returns the delay of the mild case, or of the usual one. */
  public Duration delay(boolean isMild) {
    return isMild && mild != null ? mild.delay() : delay;
  }
}
