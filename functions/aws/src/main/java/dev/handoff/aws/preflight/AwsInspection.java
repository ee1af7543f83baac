package dev.handoff.aws.preflight;

import dev.handoff.aws.ec2.Ec2Calls;
import dev.handoff.dispatch.Parallel;
import dev.handoff.dispatch.ScheduledChecks;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.dispatch.preflight.NetworkFinding.Check;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.spec.ClusterSpec;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Supplier;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.lambda.LambdaClient;

/**
 * The checks of {@code handoff doctor} that the scheduled runs repeat on AWS.
 *
 * @param ec2 must not be the instance that moves addresses, whose timeouts a slow read would extend
 * @param lambda creates a client, which this class closes
 * @param installation the name of the function, and the value of the tag {@code handoff}
 */
public record AwsInspection(Ec2Calls ec2, Supplier<LambdaClient> lambda, String installation)
    implements ScheduledChecks.Inspection {

  @Override
  public List<NetworkFinding> inspect(ClusterSpec spec) {
    List<Supplier<List<NetworkFinding>>> checks =
        List.of(
            () -> checkNetwork(spec),
            () -> FallbackGateways.findProblems(spec, ec2),
            this::checkEventSource);
    return Parallel.map(checks, Supplier::get).stream().flatMap(List::stream).toList();
  }

  private List<NetworkFinding> checkNetwork(ClusterSpec spec) {
    return new Preflight(Ec2Network.readWithoutStoreRoutes(ec2, spec), installation, List.of())
        .findings(spec);
  }

  private List<NetworkFinding> checkEventSource() {
    try (LambdaClient client = lambda.get()) {
      var found = client.listEventSourceMappings(r -> r.functionName(installation + ":live"));
      return EventSources.findProblem(installation, found.eventSourceMappings()).stream().toList();
    } catch (SdkException | UncheckedIOException e) {
      return List.of(
          NetworkFinding.failedRead(
              Check.STREAM,
              "cannot read the function's event sources: " + e.getMessage(),
              "ask for lambda:ListEventSourceMappings"));
    }
  }
}
