package dev.handoff.controller.alert;

import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.Cause;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The names that replace the placeholders GROUP, NODE, SERVICE and UNIT in the runbook steps of one
 * alert. A runbook entry may use a placeholder in a command only if every alert of its kind
 * supplies a name for the placeholder.
 *
 * @param node the node that has the problem, or the group's owner if the event names no node
 * @param units the systemd units of the affected service, or of the whole group if the event names
 *     no service
 */
record StepNames(
    @Nullable String group, @Nullable String node, @Nullable String service, List<String> units) {

  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\b(?:GROUP|NODE|SERVICE)\\b| with '([^']+) UNIT'");

  static StepNames of(ClusterEvent event, AlertContent content, ClusterRecord record) {
    String group = content.group();
    String service = affectedService(event);
    String node = affectedNode(event, content);
    if (node == null && group != null) {
      node = record.group(group).owner();
    }
    List<String> units = new ArrayList<>();
    for (GroupSpec each : record.spec().groups()) {
      for (Service member : each.services()) {
        boolean isAffected =
            service == null ? each.name().equals(group) : member.name().equals(service);
        if (isAffected && member.kind() instanceof ServiceType.Systemd(String unit)) {
          // Quote a unit name that contains a backslash, as the names of mount units can. Otherwise
          // the shell would remove the backslash when the command is pasted.
          units.add(unit.contains("\\") ? '"' + unit + '"' : unit);
        }
      }
    }
    return new StepNames(group, node, service, units.stream().distinct().toList());
  }

  private static @Nullable String affectedService(ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.ResourceFailed failed -> failed.resource();
      case ClusterEvent.ResourceRecovered recovered -> recovered.resource();
      case ClusterEvent.ResourceKilled killed -> killed.resource();
      case ClusterEvent.WarningRaised raised -> raised.warning().resource();
      case ClusterEvent.OwnerChanged changed
          when changed.cause() instanceof Cause.ServiceFailed failed ->
          failed.resource();
      default -> null;
    };
  }

  private static @Nullable String affectedNode(ClusterEvent event, AlertContent content) {
    return switch (event) {
      case ClusterEvent.Held(_, Hold.StopFailed hold) -> hold.node();
      case ClusterEvent.Held(_, Hold.FenceRefused hold) -> hold.node();
      case ClusterEvent.Held(_, Hold.FenceUnconfirmed hold) -> hold.node();
      case ClusterEvent.OwnerChanged changed ->
          switch (changed.cause()) {
            case Cause.ServiceFailed failed -> failed.node();
            case Cause.StartFailed failed -> failed.node();
            case Cause.TakeoverFailed failed -> failed.node();
            default -> changed.from();
          };
      default -> content.node();
    };
  }

  /** Returns a line of the runbook with these names in place of its placeholders. */
  String fillPlaceholders(String line) {
    return PLACEHOLDER
        .matcher(line)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                switch (found.group()) {
                  case "GROUP" -> Objects.requireNonNullElse(group, "the group");
                  case "NODE" -> Objects.requireNonNullElse(node, "the node");
                  case "SERVICE" -> Objects.requireNonNullElse(service, "the service");
                  default -> formatCommandPerUnit(found.group(1));
                }));
  }

  /**
   * Returns a phrase such as {@code with 'COMMAND a' or 'COMMAND b'}, or an empty string if there
   * are no systemd units. Each unit gets its own command, because a combined command would also
   * kill or stop the healthy units.
   */
  private String formatCommandPerUnit(String command) {
    return units.isEmpty()
        ? ""
        : units.stream()
            .map(unit -> "'" + command + " " + unit + "'")
            .collect(Collectors.joining(" or ", " with ", ""));
  }
}
