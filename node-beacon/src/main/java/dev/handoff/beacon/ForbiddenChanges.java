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
  private final Function<Service, @Nullable String> forbidden;
  private List<Service> held = List.of();

  /** Whether a plan has dropped a service, and none has added one since, as in half of a rename. */
  private boolean awaitsSuccessor;

  /**
   * Begins without a plan.
   *
   * @param forbidden returns why the allow list forbids a service; null: it does not
   */
  ForbiddenChanges(Function<Service, @Nullable String> forbidden) {
    this.forbidden = forbidden;
  }

  synchronized void accepted(Plan plan) {
    List<Service> next = services(plan);
    awaitsSuccessor = hasMore(held, next) || (awaitsSuccessor && !hasMore(next, held));
    held = next;
  }

  /** Returns why a plan must not replace the accepted one; empty: it may. */
  synchronized Optional<String> refusal(Plan plan) {
    List<Service> next = services(plan);
    boolean mayRename = awaitsSuccessor || hasMore(held, next);
    return next.stream()
        .filter(service ->
            namesake(service, held)
                .map(before -> forbidden.apply(before) == null)
                .orElse(mayRename && !plan.unproven(service.name()).added()))
        .flatMap(service -> Stream.ofNullable(forbidden.apply(service)))
        .findFirst();
  }

  private static List<Service> services(Plan plan) {
    return plan.groups().stream().flatMap(group -> group.services().stream()).toList();
  }

  private static boolean hasMore(List<Service> these, List<Service> others) {
    return these.stream().anyMatch(service -> namesake(service, others).isEmpty());
  }

  private static Optional<Service> namesake(Service service, List<Service> among) {
    return among.stream().filter(other -> other.name().equals(service.name())).findFirst();
  }
}
