package dev.handoff.events;

import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.text.PlainText;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a node has found with the {@link OutsideCheck} of a group. It is an attribute of the beat,
 * so each change is sent at once.
 *
 * @param epoch of the group's order when the check began. A report says nothing about another owner
 * @param check the {@link OutsideCheck#id} of the check
 * @param failing 0: it passes. Otherwise it fails, and the number grows for a while. A function has
 *     no timer, and these changes make it look again
 * @param detail how it fails; empty if it passes
 */
public record OutsideReport(long epoch, String check, int failing, String detail) {

  /** The start of the names of these attributes. */
  public static final String PREFIX = "#outside:";

  private static final Pattern FORMAT = Pattern.compile("([0-9]{1,18}) (\\w+) ([0-9]) ?(.*)");

  public OutsideReport {
    detail = PlainText.line(detail, 160);
  }

  /**
   * Returns the attribute's name.
   *
   * @param peer the node whose own address was asked; null: the group's shared address
   */
  public static String attribute(String group, @Nullable String peer) {
    return PREFIX + group + (peer == null ? "" : ":" + peer);
  }

  /**
   * Returns what a beat reports about a group on its owner; empty: nothing, or nothing readable.
   */
  public static Optional<OutsideReport> in(Beat beat, GroupSpec group, String owner) {
    String name = attribute(group.name(), group.sharedAddress().isPresent() ? null : owner);
    Matcher value = FORMAT.matcher(beat.attributes().getOrDefault(name, ""));
    return value.matches()
        ? Optional.of(
            new OutsideReport(
                Long.parseLong(value.group(1)),
                value.group(2),
                Integer.parseInt(value.group(3)),
                value.group(4)))
        : Optional.empty();
  }

  public boolean passes() {
    return failing == 0;
  }

  /** Returns the attribute's value. */
  public String value() {
    return (epoch + " " + check + " " + failing + " " + detail).strip();
  }
}
