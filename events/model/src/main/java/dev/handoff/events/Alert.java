package dev.handoff.events;

import dev.handoff.events.spec.SortedCopy;
import java.util.Map;

/**
 * A notification, derived from one journal entry. It is sent until it has been delivered at least
 * once; receivers drop duplicates by the id. The controller's package {@code alert} writes the
 * text.
 *
 * @param id of the journal entry
 * @param subject a one-line summary, see {@link #subjectLine}
 * @param text for people
 * @param json for machines: the fields of the journal entry, and those of the alert
 * @param attributes for subscribers' filters
 */
public record Alert(
    String id,
    String cluster,
    String subject,
    String text,
    String json,
    Map<String, String> attributes) {

  /** How long a subject may be. SNS refuses longer ones, and mail programs cut them. */
  public static final int MAX_SUBJECT_LENGTH = 99;

  public Alert {
    subject = subjectLine(subject);
    attributes = SortedCopy.of(attributes);
  }

  /**
   * One line of at most {@value #MAX_SUBJECT_LENGTH} printable ASCII characters, cut if it must be.
   */
  public static String subjectLine(String text) {
    String line = text.replaceAll("\\p{Cntrl}", " ").replaceAll("[^ -~]", "?");
    return line.length() <= MAX_SUBJECT_LENGTH
        ? line
        : line.substring(0, MAX_SUBJECT_LENGTH - 3) + "...";
  }
}
