package dev.handoff.beacon;

import dev.handoff.events.Plan;
import dev.handoff.events.spec.Service;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the plans that replace a service by one that the allow list forbids. For example, a spec
 * gives a running server another argument. The beacon would stop it for the restart, and then
 * refuse to start it. A service that is only added stops nothing, so its plan is accepted.
 */
final class ForbiddenChanges {
  private final Function<Service, @Nullable String> forbiddenReason;
  private List<Service> acceptedServices = List.of();

  /** Whether a plan has dropped a service, and none has added one since, as in half of a rename. */
  private boolean awaitsReplacement;

  /**
   * Begins without a plan.
   *
   * @param forbiddenReason returns why the allow list forbids a service; null: it does not
   */
  ForbiddenChanges(Function<Service, @Nullable String> forbiddenReason) {
    this.forbiddenReason = forbiddenReason;
  }

  synchronized void recordAcceptedPlan(Plan plan) {
    List<Service> newServices = servicesOf(plan);
    awaitsReplacement =
        hasServiceMissingFrom(acceptedServices, newServices)
            || (awaitsReplacement && !hasServiceMissingFrom(newServices, acceptedServices));
    acceptedServices = newServices;
  }

  /** Returns why a plan must not replace the accepted one; empty: it may. */
  synchronized Optional<String> refusalReason(Plan plan) {
    List<Service> newServices = servicesOf(plan);
    boolean mayRename = awaitsReplacement || hasServiceMissingFrom(acceptedServices, newServices);
    return newServices.stream()
        .filter(service ->
            findServiceWithSameName(service, acceptedServices)
                .map(before -> forbiddenReason.apply(before) == null)
                .orElse(mayRename && !plan.unprovenPartsOf(service.name()).added()))
        .flatMap(service -> Stream.ofNullable(forbiddenReason.apply(service)))
        .findFirst();
  }

  private static List<Service> servicesOf(Plan plan) {
    return plan.groups().stream().flatMap(group -> group.services().stream()).toList();
  }

  private static boolean hasServiceMissingFrom(List<Service> services, List<Service> others) {
    return services.stream()
        .anyMatch(service -> findServiceWithSameName(service, others).isEmpty());
  }

  private static Optional<Service> findServiceWithSameName(
      Service service, List<Service> candidates) {
    return candidates.stream().filter(other -> other.name().equals(service.name())).findFirst();
  }
}
