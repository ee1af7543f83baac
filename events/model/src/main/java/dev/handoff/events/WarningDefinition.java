package dev.handoff.events;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The texts, severity and timing of one {@link WarningKind}. Titles and subjects may contain the
 * placeholders {@code {group}}, {@code {resource}}, {@code {node}} and {@code {detail}}, which
 * {@link Warning#fillPlaceholders} replaces.
 *
 * @param title the condition in a few words, as {@code status} and the history show it
 * @param delay how long the condition must last before it is alerted
 * @param occurrences the number of events after which the alert is sent, or 0 if the condition is
 *     not a series of events
 * @param mild the case with a longer delay or a lower severity, or null if the delay and the
 *     severity are always the same
 * @param subject the description for the alert's subject line, which already names the group
 * @param meaning the consequences, for the alert's body. The remedies are in docs/guides/paged.md
 * @param endSubject the subject of the alert that reports the end of the condition
 * @param endAdvice the body of the alert that reports the end of the condition
 */
@RecordBuilder
public record WarningDefinition(
    Severity severity,
    String title,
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
   * @param when the phrase that describes this case in the manual, as in "15 min <i>if a node is on
   *     standby</i>"
   */
  public record MildCase(String when, Duration delay, Severity severity) {}

  /** A flag that controls where a warning is shown, or when the controller raises and clears it. */
  public enum Trait {
    /**
     * {@code handoff status} lists the warning separately. A warning without this trait is already
     * visible in the status line of its group or node.
     */
    LISTED_IN_STATUS,

    /**
     * The condition is normal for a short time, so {@code handoff status} shows the warning only
     * after its delay has passed.
     */
    NORMAL_AT_FIRST,
    /**
     * The warning's delay is extended by the time that a restart of the group may take, because a
     * restart can cause the condition.
     */
    ALLOWS_A_RESTART,
    /**
     * The nodes keep invoking the controller until the warning is raised, so that the alert does
     * not wait for the next scheduled evaluation.
     */
    URGENT,
    /** A raised warning is not cleared merely because its node has stopped sending heartbeats. */
    STAYS_WHILE_UNREACHABLE,
    /** Short occurrences of the condition accumulate towards the warning's delay. */
    ADDS_UP,
    /**
     * Placement or handovers read this warning, so a change of its condition or its delay can
     * change where and when a group moves.
     */
    AFFECTS_DECISIONS,
    /**
     * The warning only reminds the operator of a manual setting, so its alert does not list a
     * recent spec change as a possible cause.
     */
    REMINDER
  }

  /** Returns a definition without a delay, whose alert subjects are derived from the title. */
  static WarningDefinition of(Severity severity, String title) {
    return new WarningDefinition(
        severity,
        title,
        Duration.ZERO,
        0,
        null,
        title,
        "",
        describeEnd(severity) + " (" + title + ")",
        "The problem that this alert reported is over.",
        Set.of());
  }

  /** Returns "alert cleared" for a critical alert, and "warning cleared" for any other severity. */
  public static String describeEnd(Severity severity) {
    return severity == Severity.CRITICAL ? "alert cleared" : "warning cleared";
  }

  WarningDefinition withTraits(Trait... newTraits) {
    return withTraits(Set.of(newTraits));
  }

  /**
   * Returns the severity of the mild case if {@code isMild} is true and a mild case is defined, and
   * the normal severity otherwise.
   */
  public Severity severity(boolean isMild) {
    return isMild && mild != null ? mild.severity() : severity;
  }

  /**
   * Returns the alert delay of the mild case if {@code isMild} is true and a mild case is defined,
   * and the normal delay otherwise.
   */
  public Duration delay(boolean isMild) {
    return isMild && mild != null ? mild.delay() : delay;
  }
}
