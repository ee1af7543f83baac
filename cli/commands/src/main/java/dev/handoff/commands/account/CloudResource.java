package dev.handoff.commands.account;

import dev.handoff.events.text.PlainText;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An instance, public IP or route table that the user can choose.
 *
 * @param names what else identifies it for a person: its name, IP address or host name
 * @param attachedTo for a public IP, the ID of the interface that has it now; otherwise empty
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

  /** Returns what a person knows the resource by, such as the address of a public IP. */
  public String shortName() {
    return PlainText.line(names.isEmpty() ? id : names.getFirst(), 300);
  }

  /** Returns one line for a terminal, names first. Control characters are not passed on. */
  public String describe() {
    return PlainText.line(names.isEmpty() ? id : String.join(", ", names) + " (" + id + ")", 300);
  }
}
