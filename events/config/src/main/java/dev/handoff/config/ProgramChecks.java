package dev.handoff.config;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.ResourceOptions;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps one rule: <em>a program belongs to one service</em>. Two services of one unit would stop it
 * for each other, and count each crash twice. So groups that need the same program share its
 * service: each names it alike, and it runs everywhere.
 */
record ProgramChecks(ValueChecks values, Origin groups) {

  /** A service, as one group has it. */
  private record Use(GroupSpec group, Service service) {
    String name() {
      return service.name();
    }

    boolean isEverywhere() {
      return service.runs() == Service.Runs.EVERYWHERE;
    }

    /** Returns the options by which a node treats the service, whichever group it owns. */
    List<Object> treatment() {
      ResourceOptions options = group.options(name());
      return List.of(
          options.meta().migrationThreshold(), options.meta().failureTimeout(), options.managed());
    }

    /** Returns the services that must run before this one, which runs everywhere. */
    List<String> dependencies() {
      return uses(group).stream()
          .takeWhile(use -> !use.name().equals(name()))
          .filter(Use::isEverywhere)
          .map(Use::name)
          .toList();
    }
  }

  void check(ClusterSpec spec) {
    List<Use> earlier = new ArrayList<>();
    for (GroupSpec group : spec.groups()) {
      for (Use use : uses(group)) {
        earlier.stream()
            .filter(first -> first.name().equals(use.name()) || isSameProgram(first, use))
            .findFirst()
            .ifPresent(first -> compare(first, use));
        earlier.add(use);
      }
    }
  }

  private static List<Use> uses(GroupSpec group) {
    return group.resources().stream()
        .filter(Service.class::isInstance)
        .map(service -> new Use(group, (Service) service))
        .toList();
  }

  /** The reader puts the same placeholder for all programs that it cannot read. */
  private boolean isSameProgram(Use first, Use second) {
    return first.service().kind().isSameProgram(second.service().kind()) && values.isReadable();
  }

  private void compare(Use first, Use second) {
    Origin at = groups.key(second.group().name()).key("resources").name(second.name());
    String what = "service " + Problems.quoted(second.name());
    String group = "group " + Problems.quoted(first.group().name());
    if (!first.name().equals(second.name())) {
      values.report(
          at,
          "%s runs the same program as %s of %s"
              .formatted(what, Problems.quoted(first.name()), group),
          remedy(first, second));
    } else if (first.isEverywhere() && second.isEverywhere()) {
      compareShared(first, second, at, what, group);
    }
  }

  private void compareShared(Use first, Use second, Origin at, String what, String group) {
    if (!first.service().equals(second.service())) {
      values.report(
          at,
          what + " has another definition in " + group,
          "the same keys and values in each group that shares it, or another name for another program");
    } else if (!first.treatment().equals(second.treatment())) {
      values.report(
          at,
          what + " has another migration-threshold, failure-timeout or managed in " + group,
          "the same values in each group that shares it; those of the service replace those of its group");
    } else if (!first.dependencies().equals(second.dependencies())) {
      values.report(
          at,
          what + " depends on other services in " + group,
          "list the same services that run everywhere before it in each group that shares it");
    }
  }

  private static String remedy(Use first, Use second) {
    String remedy =
        first.group().name().equals(second.group().name())
            ? "one service, whose 'monitor' may be a list"
            : "call it %s in both groups and give it 'runs: everywhere', or put all its addresses into one group"
                .formatted(Problems.quoted(first.name()));
    return second.service().kind() instanceof ServiceType.Ocf
        ? remedy + "; two instances of an agent need different parameters"
        : remedy;
  }
}
