package dev.handoff.controller.record;

import java.util.List;

/**
 * The recent changes of the spec that the nodes have not confirmed yet. Until they do, their
 * heartbeats refer to the previous definitions.
 *
 * @param services the names of the services whose definition has changed
 * @param probes the names of the new probes
 */
public record PendingChanges(List<String> services, List<String> probes) {
  public static final PendingChanges NONE = new PendingChanges(List.of(), List.of());

  public PendingChanges {
    services = List.copyOf(services);
    probes = List.copyOf(probes);
  }

  public boolean isEmpty() {
    return services.isEmpty() && probes.isEmpty();
  }
}
