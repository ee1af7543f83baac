package dev.handoff.events;

import dev.handoff.events.json.Extensible;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The subject of an {@link Incident}, such as a group or a node. Each subject has at most one open
 * incident.
 */
@Extensible
public sealed interface IncidentSubject {

  /** The subject of an incident in which the whole cluster is on hold. */
  record Cluster() implements IncidentSubject {}

  /** The subject of an incident in which a group is moving, stopped or on hold. */
  record Group(String group) implements IncidentSubject {}

  /** The subject of an incident in which a group's routes point to their fallback NAT gateways. */
  record Fallback(String group) implements IncidentSubject {}

  /** A node that is unreachable. */
  record Node(String node) implements IncidentSubject {}

  /** A service that has failed on a node. */
  record Resource(String resource, String node) implements IncidentSubject {}

  /**
   * A manual move or ban that expires soon. The expiry time is part of the subject, so an extended
   * move or ban gets a new incident.
   */
  record Constraint(String group, String node, @Nullable Instant until)
      implements IncidentSubject {}

  /**
   * Identifies the warning that opened an incident.
   *
   * <p>The last two components are used only by the {@code flapping} warning, which reports that
   * another problem keeps returning.
   *
   * @param kind the name of the warning, such as {@code group-down}. It is a string instead of an
   *     enum, so that a downgraded controller can still close incidents of kinds that it does not
   *     know
   * @param about the group, node or other subject that has the recurring problem, or null if this
   *     is not a {@code flapping} warning
   * @param detail a description of the recurring problem, or null if this is not a {@code flapping}
   *     warning
   */
  record Warning(
      String kind,
      @Nullable String group,
      @Nullable String resource,
      @Nullable String node,
      @Nullable IncidentSubject about,
      @Nullable String detail)
      implements IncidentSubject {}

  /**
   * A subject that a later version of Handoff stored, and whose type this version does not know.
   */
  record Unknown(String name) implements IncidentSubject {}

  /**
   * Returns the placeholder for a subject that this version does not know, as {@link Extensible}
   * requires.
   */
  static IncidentSubject unknown(Map<String, String> members) {
    return new Unknown(members.getOrDefault("type", "unnamed"));
  }

  /** Returns the subject as text for people, such as {@code resource httpd on node-a}. */
  default String describe() {
    return switch (this) {
      case Cluster() -> "cluster";
      case Group(String group) -> "group " + group;
      case Fallback(String group) -> "fallback " + group;
      case Node(String node) -> "node " + node;
      case Resource(String resource, String node) -> "resource " + resource + " on " + node;
      case Constraint(String group, String node, _) -> "constraint " + group + " on " + node;
      case Warning warning ->
          Stream.of(warning.kind(), warning.group(), warning.resource(), warning.node())
              .filter(Objects::nonNull)
              .collect(Collectors.joining(" "));
      case Unknown(String name) -> name;
    };
  }
}
