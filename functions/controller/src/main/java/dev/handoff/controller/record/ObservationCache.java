package dev.handoff.controller.record;

import dev.handoff.events.spec.SortedCopy;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The part of the cluster record that caches observations of earlier evaluations. If it is lost,
 * alerts, {@code handoff status} and the choice among backups lack some details for a few minutes.
 *
 * @param addressesCheckedAt when the cloud last reported where all addresses point, or null if it
 *     never has
 * @param publicIps the IP address of each address that the spec names by an id, keyed by that id
 * @param deniedCalls the calls that a failover needs and that the cloud denied in the last dry runs
 * @param permittedRoutes the names of the routes whose dry run has passed since the last apply
 * @param sourceCheckedInterfaces the IDs of the nodes' interfaces whose {@linkplain SourceCheck
 *     source/destination check} was on when they were last read. Such a node is only the last
 *     choice, because the check may have been turned off since
 * @param missingRouteTables the IDs of the spec's route tables that the cloud did not list in the
 *     last dry runs
 * @param cloudFindings the checks of the cloud that failed in the last scheduled inspection
 * @param controllerVersion the version of the controller that last committed a decision, or null if
 *     it is unknown
 */
@RecordBuilder
public record ObservationCache(
    @Nullable Instant addressesCheckedAt,
    Map<String, String> publicIps,
    List<DeniedCall> deniedCalls,
    List<String> permittedRoutes,
    List<String> sourceCheckedInterfaces,
    List<String> missingRouteTables,
    List<CloudFinding> cloudFindings,
    @Nullable String controllerVersion)
    implements ObservationCacheBuilder.With {

  static final ObservationCache NONE =
      new ObservationCache(
          null, Map.of(), List.of(), List.of(), List.of(), List.of(), List.of(), null);

  public ObservationCache {
    publicIps = SortedCopy.of(publicIps);
    deniedCalls = List.copyOf(deniedCalls);
    permittedRoutes = List.copyOf(permittedRoutes);
    sourceCheckedInterfaces = List.copyOf(sourceCheckedInterfaces);
    missingRouteTables = List.copyOf(missingRouteTables);
    cloudFindings = List.copyOf(cloudFindings);
  }
}
