package dev.handoff.events;

import dev.handoff.events.json.Extensible;
import dev.handoff.events.json.OmittedIfFalse;
import dev.handoff.events.text.Kebab;
import dev.handoff.events.text.PlainText;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A condition that the controller does not end by itself, and that a person should know of.
 *
 * @param group the affected group; null: the whole cluster or node
 * @param resource the affected service or address; null: none in particular
 * @param node the affected node; null: none in particular
 * @param detail the reason as one line of at most 400 characters; may be empty
 * @param mild whether this is the {@linkplain WarningDefinition.MildCase mild case} of its kind
 * @param about for {@code flapping}, the subject of the {@link Incident} that returns; for {@code
 *     unknown-warning}, the {@link #key} that its own version gave it; otherwise null
 */
@Extensible
public record Warning(
    WarningKind kind,
    @Nullable String group,
    @Nullable String resource,
    @Nullable String node,
    String detail,
    @OmittedIfFalse boolean mild,
    @Nullable IncidentSubject about) {

  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\{(group|resource|node|about|detail)}");

  public Warning {
    detail = PlainText.line(detail, 400);
  }

  /** Returns a warning that has the usual severity of its kind, and refers to no other incident. */
  public static Warning of(
      WarningKind kind,
      @Nullable String group,
      @Nullable String resource,
      @Nullable String node,
      String detail) {
    return new Warning(kind, group, resource, node, detail, false, null);
  }

  /**
   * Returns the substitute that {@link Extensible} asks for. It keeps its key, so that its end
   * resolves the incident that the later version has opened. Only scalar members are known here, so
   * a new kind of warning must be identified by its group, resource and node alone.
   */
  public static Warning unknown(Map<String, String> members) {
    Warning parsed =
        new Warning(
            WarningKind.UNKNOWN_WARNING,
            members.get("group"),
            members.get("resource"),
            members.get("node"),
            members.getOrDefault("detail", ""),
            false,
            null);
    IncidentSubject key = parsed.incidentKeyForKind(members.getOrDefault("kind", "unnamed"));
    return new Warning(
        parsed.kind, parsed.group, parsed.resource, parsed.node, parsed.detail, false, key);
  }

  /** Returns a copy that is, or is not, the mild case of its kind. */
  public Warning withMild(boolean isMild) {
    return new Warning(kind, group, resource, node, detail, isMild, about);
  }

  /**
   * Returns the subject of this warning's incident, which identifies the condition while its detail
   * changes. The detail of {@code flapping} never changes, and is part of its key.
   */
  public IncidentSubject key() {
    return kind == WarningKind.UNKNOWN_WARNING && about != null
        ? about
        : incidentKeyForKind(Kebab.of(kind));
  }

  private IncidentSubject incidentKeyForKind(String kindName) {
    return new IncidentSubject.Warning(
        kindName, group, resource, node, about, about == null ? null : detail);
  }

  /** Returns the severity of its alert. */
  public Severity severity() {
    return kind.definition().severity(mild);
  }

  /** Returns the condition in a few words, without its detail. */
  public String title() {
    return fillPlaceholders(kind.definition().title());
  }

  /** Returns the title and the detail. */
  public String describe() {
    return detail.isEmpty() ? title() : title() + ": " + detail;
  }

  /** Returns a text of its definition, with this warning's values in place of the placeholders. */
  public String fillPlaceholders(String template) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(
            found -> Matcher.quoteReplacement(Objects.toString(placeholderValue(found.group(1)))));
  }

  private @Nullable String placeholderValue(String placeholder) {
    return switch (placeholder) {
      case "group" -> group;
      case "resource" -> resource;
      case "node" -> node;
      case "about" -> about == null ? null : about.describe();
      default -> detail;
    };
  }
}
