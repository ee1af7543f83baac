package dev.handoff.controller.record;

import dev.handoff.events.spec.SortedCopy;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The part of the record that caches what evaluations have seen. Losing it costs only a detail in
 * an alert or in {@code status}, until the next schedule.
 *
 * @param addressesCheckedAt when the cloud last showed where all addresses point; null: never
 * @param publicIps the IP address of each address that the spec names by an id, by that id
 * @param deniedCalls the calls of a failover that the cloud denied in the last dry runs
 * @param permittedRoutes the routes whose dry run has passed since the last apply, by name
 * @param controllerVersion of the function that last committed a decision; null if it is unknown
 */
@RecordBuilder
public record ObservationCache(
    @Nullable Instant addressesCheckedAt,
    Map<String, String> publicIps,
    List<DeniedCall> deniedCalls,
    List<String> permittedRoutes,
    @Nullable String controllerVersion)
    implements ObservationCacheBuilder.With {

  static final ObservationCache NONE =
      new ObservationCache(null, Map.of(), List.of(), List.of(), null);

  public ObservationCache {
    publicIps = SortedCopy.of(publicIps);
    deniedCalls = List.copyOf(deniedCalls);
    permittedRoutes = List.copyOf(permittedRoutes);
  }
}
