package dev.handoff.commands.account;

import dev.handoff.events.text.PlainText;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An instance, public IP or route table that the user can choose.
 *
 * @param names the resource's human-readable identifiers, such as its name, IP address or host name
 * @param attachedTo the ID of the interface that a public IP is assigned to, or an empty string for
 *     an unassigned IP and for other resources
 */
public record CloudResource(String id, List<String> names, String attachedTo) {

  static CloudResource of(String id, String attachedTo, @Nullable String... names) {
    return new CloudResource(
        id,
        Arrays.stream(names)
            .map(name -> Objects.requireNonNullElse(name, ""))
            .filter(name -> !name.isEmpty())
            .toList(),
        attachedTo);
  }

  /** Returns whether the text is exactly the resource's ID or one of its names. */
  public boolean matches(String text) {
    return id.equals(text) || names.contains(text);
  }

  /**
   * Returns the resource's first name, such as the address of a public IP, or its ID if it has no
   * name.
   */
  public String shortName() {
    return PlainText.line(names.isEmpty() ? id : names.getFirst(), 300);
  }

  /**
   * Returns the resource's names and ID as one line without control characters, so that it is safe
   * to print in a terminal.
   */
  public String describe() {
    return PlainText.line(names.isEmpty() ? id : String.join(", ", names) + " (" + id + ")", 300);
  }
}
