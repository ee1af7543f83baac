package dev.handoff.commands.doctor;

import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.controller.serving.Serving;
import dev.handoff.controller.serving.Takeover;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks whether each group is served and can fail over, by the same rules as {@code handoff
 * status}.
 */
final class VerdictChecks {

  private static final String AREA = "failover";
  private static final String STATUS = "handoff status";

  private VerdictChecks() {}

  static List<Check> checkGroups(ClusterSpec spec, Serving serving) {
    return spec.groups().stream()
        .flatMap(group ->
            Stream.concat(
                Stream.of(checkGroup(spec.cluster(), group, serving)),
                warnIfOutsideCheckNeverPassed(spec.cluster(), group, serving).stream()))
        .toList();
  }

  private static Optional<Check> warnIfOutsideCheckNeverPassed(
      String cluster, GroupSpec group, Serving serving) {
    ServiceStatus service = serving.statusOf(group);
    return group.outside() == null
            || !service.isServed()
            || serving.hasOutsideCheckPassedOnOwner(group)
        ? Optional.empty()
        : Optional.of(
            Check.warn(
                AREA,
                "%s: the outside-check of %s has never passed on %s"
                    .formatted(cluster, group.name(), service.node()),
                "allow its port between the nodes, in security groups and host firewalls; until then it protects nothing there"));
  }

  private static Check checkGroup(String cluster, GroupSpec group, Serving serving) {
    ServiceStatus service = serving.statusOf(group);
    Takeover takeover = serving.takeover(group);
    String state = cluster + ": " + service.describeAsSentence(group.name());
    if (service.outage() == ServiceStatus.Outage.TRANSIENT) {
      return Check.warn(AREA, state, "a start or a handover is under way: " + STATUS);
    }
    if (takeover.obstacle() != null) {
      String why =
          Objects.requireNonNullElseGet(takeover.suspension(), takeover::describeBarredNodes);
      return Check.fail(AREA, state + ", and cannot fail over (" + why + ")", suggestFix(takeover));
    }
    if (service.outage() == ServiceStatus.Outage.LASTING) {
      return Check.fail(AREA, state, STATUS);
    }
    if (service.outage() == null && !service.isServed()) {
      return Check.warn(AREA, state, "the route returns when a node has proved healthy: " + STATUS);
    }
    return Check.ok(
        AREA,
        service.isServed() && group.managed() && !takeover.candidates().isEmpty()
            ? state + ", and can fail over to " + String.join(" or ", takeover.candidates())
            : state);
  }

  private static String suggestFix(Takeover takeover) {
    if (takeover.backup() == Takeover.Backup.BLOCKED_BY_CLOUD) {
      return "see the lines on permissions and the network; the schedule notices a repair";
    }
    return takeover.barred().stream()
        .flatMap(bar -> bar.remedies().stream())
        .findFirst()
        .orElse(STATUS);
  }
}
