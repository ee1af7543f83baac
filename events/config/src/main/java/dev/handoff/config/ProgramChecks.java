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
record ProgramChecks(ValueChecks values, Origin groupsOrigin) {

  /** A service, as one group has it. */
  private record ServiceDeclaration(GroupSpec group, Service service) {
    String name() {
      return service.name();
    }

    boolean runsEverywhere() {
      return service.runs() == Service.Runs.EVERYWHERE;
    }

    /** Returns the options by which a node treats the service, whichever group it owns. */
    List<Object> optionsThatMustMatch() {
      ResourceOptions options = group.options(name());
      return List.of(
          options.meta().migrationThreshold(), options.meta().failureTimeout(), options.managed());
    }

    /** Returns the services that must run before this one, which runs everywhere. */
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

  /** The reader puts the same placeholder for all programs that it cannot read. */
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
