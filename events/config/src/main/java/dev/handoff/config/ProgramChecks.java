package dev.handoff.config;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.ResourceOptions;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that each program belongs to only one service. For example, if two services used the same
 * systemd unit, stopping one would stop the other, and each crash would be counted twice. Groups
 * that need the same program must instead share one service, which has the same name and {@code
 * runs: everywhere} in each group.
 */
record ProgramChecks(ValueChecks values, Origin groupsOrigin) {

  /**
   * A service as it is declared in one group. A shared service has one declaration in each of its
   * groups.
   */
  private record ServiceDeclaration(GroupSpec group, Service service) {
    String name() {
      return service.name();
    }

    boolean runsEverywhere() {
      return service.runs() == Service.Runs.EVERYWHERE;
    }

    /**
     * Returns the options that must be equal in all groups that share the service, because a node
     * applies them regardless of which group it owns.
     */
    List<Object> optionsThatMustMatch() {
      ResourceOptions options = group.options(name());
      return List.of(
          options.meta().migrationThreshold(), options.meta().failureTimeout(), options.managed());
    }

    /**
     * Returns the names of the services that this shared service depends on: those that the group
     * lists before it and that also run everywhere.
     */
    List<String> dependencies() {
      return serviceDeclarationsOf(group).stream()
          .takeWhile(declaration -> !declaration.name().equals(name()))
          .filter(ServiceDeclaration::runsEverywhere)
          .map(ServiceDeclaration::name)
          .toList();
    }
  }

  void check(ClusterSpec spec) {
    List<ServiceDeclaration> earlier = new ArrayList<>();
    for (GroupSpec group : spec.groups()) {
      for (ServiceDeclaration declaration : serviceDeclarationsOf(group)) {
        earlier.stream()
            .filter(first ->
                first.name().equals(declaration.name()) || isSameProgram(first, declaration))
            .findFirst()
            .ifPresent(first -> checkDuplicateService(first, declaration));
        earlier.add(declaration);
      }
    }
  }

  private static List<ServiceDeclaration> serviceDeclarationsOf(GroupSpec group) {
    return group.resources().stream()
        .filter(Service.class::isInstance)
        .map(service -> new ServiceDeclaration(group, (Service) service))
        .toList();
  }

  /**
   * Returns whether two services run the same program. Returns false if the file had read errors,
   * because all unreadable programs get the same placeholder and would appear equal.
   */
  private boolean isSameProgram(ServiceDeclaration first, ServiceDeclaration second) {
    return first.service().kind().isSameProgram(second.service().kind())
        && values.hasNoReadErrors();
  }

  private void checkDuplicateService(ServiceDeclaration first, ServiceDeclaration second) {
    Origin origin =
        groupsOrigin.child(second.group().name()).child("resources").originOfKey(second.name());
    String serviceLabel = "service " + Problems.quote(second.name());
    String firstGroupLabel = "group " + Problems.quote(first.group().name());
    if (!first.name().equals(second.name())) {
      values.reportError(
          origin,
          "%s runs the same program as %s of %s"
              .formatted(serviceLabel, Problems.quote(first.name()), firstGroupLabel),
          hintForDuplicateProgram(first, second));
    } else if (first.runsEverywhere() && second.runsEverywhere()) {
      checkSharedDefinitionsMatch(first, second, origin, serviceLabel, firstGroupLabel);
    }
  }

  private void checkSharedDefinitionsMatch(
      ServiceDeclaration first,
      ServiceDeclaration second,
      Origin origin,
      String serviceLabel,
      String firstGroupLabel) {
    if (!first.service().equals(second.service())) {
      values.reportError(
          origin,
          serviceLabel + " has another definition in " + firstGroupLabel,
          "the same keys and values in each group that shares it, or another name for another program");
    } else if (!first.optionsThatMustMatch().equals(second.optionsThatMustMatch())) {
      values.reportError(
          origin,
          serviceLabel
              + " has another migration-threshold, failure-timeout or managed in "
              + firstGroupLabel,
          "the same values in each group that shares it; those of the service replace those of its group");
    } else if (!first.dependencies().equals(second.dependencies())) {
      values.reportError(
          origin,
          serviceLabel + " depends on other services in " + firstGroupLabel,
          "list the same services that run everywhere before it in each group that shares it");
    }
  }

  private static String hintForDuplicateProgram(
      ServiceDeclaration first, ServiceDeclaration second) {
    String remedy =
        first.group().name().equals(second.group().name())
            ? "one service, whose 'monitor' may be a list"
            : "call it %s in both groups and give it 'runs: everywhere', or put all its addresses into one group"
                .formatted(Problems.quote(first.name()));
    return second.service().kind() instanceof ServiceType.Ocf
        ? remedy + "; two instances of an agent need different parameters"
        : remedy;
  }
}
