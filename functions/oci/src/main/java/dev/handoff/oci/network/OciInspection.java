package dev.handoff.oci.network;

import com.oracle.bmc.core.VirtualNetwork;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.ScheduledChecks;
import dev.handoff.dispatch.preflight.CloudNetwork;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.oci.attempt.OciTimeouts;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The checks of {@code handoff doctor} that the scheduled runs repeat on Oracle Cloud. A failed
 * read is not retried, which leaves the request limits to failovers.
 */
public record OciInspection(Supplier<VirtualNetwork> network, Time time)
    implements ScheduledChecks.Inspection {

  @Override
  public List<NetworkFinding> inspect(ClusterSpec spec) {
    CloudNetwork found =
        Inspection.read(network.get(), OciTimeouts.DEFAULT.withoutReadRetries(), time, spec);
    return Stream.concat(
            new Preflight(found, null, List.of()).findings(spec).stream(),
            found.storeAccessFindings().stream())
        .toList();
  }
}
