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
 * A condition that the controller cannot resolve by itself, and that an operator should know about.
 *
 * @param group the affected group, or null if the whole cluster or node is affected
 * @param resource the affected service or address, or null if no specific resource is affected
 * @param node the affected node, or null if no specific node is affected
 * @param detail the reason, as one line of at most {@link #MAX_DETAIL} characters, which may be
 *     empty
 * @param mild whether the {@linkplain WarningDefinition.MildCase mild case} applies, which has a
 *     longer delay or a lower severity
 * @param about for {@code flapping}, the subject of the recurring {@link Incident}. For {@code
 *     unknown-warning}, the {@link #key} under which the later version raised the warning. Null for
 *     all other kinds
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

  /** The maximum length of a detail. A longer one is cut. */
  public static final int MAX_DETAIL = 400;

  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\{(group|resource|node|about|detail)}");

  public Warning {
    detail = PlainText.line(detail, MAX_DETAIL);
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
   * Returns the placeholder for a warning that a later version stored, as {@link Extensible}
   * requires. The placeholder keeps the original key, so that clearing it resolves the incident
   * that the later version opened.
   *
   * <p>This method receives only the scalar JSON members, so a new kind of warning must be
   * identified by its group, resource and node alone.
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

  /**
   * Returns a copy with the given {@link #mild} flag, which selects a longer delay or a lower
   * severity.
   */
  public Warning withMild(boolean isMild) {
    return new Warning(kind, group, resource, node, detail, isMild, about);
  }

  /**
   * Returns the key that identifies this warning's incident. The key omits the detail text, which
   * may change while the warning lasts. The exception is a {@code flapping} warning, whose detail
   * never changes.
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

  /** Returns the severity of this warning's alert. */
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

  /**
   * Returns the template with each placeholder replaced by this warning's value, such as its group
   * or node.
   */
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
