package dev.handoff.events;

import dev.handoff.events.spec.SortedCopy;
import java.util.Map;

/**
 * A notification, derived from one journal entry. An alert is delivered at least once, so receivers
 * must use its id to drop duplicates. The controller's package {@code alert} writes the text.
 *
 * @param id the id of the journal entry
 * @param subject a one-line summary, see {@link #subjectLine}
 * @param text the human-readable message
 * @param json the machine-readable message, with the fields of both the journal entry and the alert
 * @param attributes the message attributes by which subscribers can filter alerts
 */
public record Alert(
    String id,
    String cluster,
    String subject,
    String text,
    String json,
    Map<String, String> attributes) {

  /**
   * The maximum length of a subject, in characters. SNS rejects longer subjects, and mail clients
   * truncate them.
   */
  public static final int MAX_SUBJECT_LENGTH = 99;

  public Alert {
    subject = subjectLine(subject);
    attributes = SortedCopy.of(attributes);
  }

  /**
   * Converts the text to one line of printable ASCII, truncated to {@value #MAX_SUBJECT_LENGTH}
   * characters.
   */
  public static String subjectLine(String text) {
    String line = text.replaceAll("\\p{Cntrl}", " ").replaceAll("[^ -~]", "?");
    return line.length() <= MAX_SUBJECT_LENGTH
        ? line
        : line.substring(0, MAX_SUBJECT_LENGTH - 3) + "...";
  }
}
