package dev.handoff.events;

import dev.handoff.events.json.Extensible;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What an {@link Incident} is about. Each subject has at most one open incident. */
@Extensible
public sealed interface IncidentSubject {

  /** The whole cluster, which is on hold. */
  record Cluster() implements IncidentSubject {}

  /** A group that is moving, stopped or on hold. */
  record Group(String group) implements IncidentSubject {}

  /** The routes of a group, which point to their fallback gateways. */
  record Fallback(String group) implements IncidentSubject {}

  /** A node that is unreachable. */
  record Node(String node) implements IncidentSubject {}

  /** A service that has failed on a node. */
  record Resource(String resource, String node) implements IncidentSubject {}

  /** A manual move or ban that expires soon. If it is extended, it becomes a new subject. */
  record Constraint(String group, String node, @Nullable Instant until)
      implements IncidentSubject {}

  /**
   * The condition of a warning.
   *
   * @param kind the name of the warning. It is a string, so that the incident of a later version's
   *     warning can still be resolved after a rollback
   * @param about for {@code flapping}, the subject whose incidents recur; otherwise null
   * @param detail for {@code flapping}, the problem that recurs; otherwise null
   */
  record Warning(
      String kind,
      @Nullable String group,
      @Nullable String resource,
      @Nullable String node,
      @Nullable IncidentSubject about,
      @Nullable String detail)
      implements IncidentSubject {}

  /** A type of subject that a later version has stored. */
  record Unknown(String name) implements IncidentSubject {}

  /** Returns the substitute that {@link Extensible} asks for. */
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
