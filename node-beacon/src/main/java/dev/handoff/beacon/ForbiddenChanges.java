package dev.handoff.beacon;

import dev.handoff.events.Plan;
import dev.handoff.events.spec.Service;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Detects plans that change a service into one that this machine's allowlist forbids, or whose
 * secret file it lacks. The beacon refuses such plans.
 *
 * <p>For example, if a spec gives a running server a forbidden argument, the beacon would stop the
 * server for the restart, and then refuse to start it. A plan that only adds a forbidden service
 * stops nothing, so it is accepted, unless it may be the second step of renaming a service.
 */
final class ForbiddenChanges {
  private final Function<Service, @Nullable String> forbiddenReason;
  private List<Service> acceptedServices = List.of();

  /**
   * Whether a plan has removed a service and no later plan has added one. This is the state between
   * the two steps of renaming a service.
   */
  private boolean awaitsReplacement;

  /**
   * Creates a detector that has not accepted any plan yet.
   *
   * @param forbiddenReason returns why this machine forbids a service, or null if the service is
   *     allowed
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

  /** Returns why the beacon must refuse a new plan, or empty if the plan is acceptable. */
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
