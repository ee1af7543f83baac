package dev.handoff.oci;

import com.oracle.bmc.auth.BasicAuthenticationDetailsProvider;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.Dispatcher;
import dev.handoff.dispatch.Metrics;
import dev.handoff.dispatch.ScheduledChecks;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.oci.attempt.OciTimeouts;
import dev.handoff.oci.attempt.RetryingCaller;
import dev.handoff.oci.client.Credentials;
import dev.handoff.oci.client.OciClients;
import dev.handoff.oci.client.OciSettings;
import dev.handoff.oci.compute.OciFence;
import dev.handoff.oci.monitoring.HealthMetrics;
import dev.handoff.oci.network.DryRunUpdates;
import dev.handoff.oci.network.OciAddresses;
import dev.handoff.oci.network.OciInspection;
import dev.handoff.oci.notifications.OciNotifier;
import dev.handoff.oci.objectstorage.Bucket;
import dev.handoff.oci.objectstorage.NodeObjects;
import dev.handoff.oci.objectstorage.ObjectStorageClusterStore;
import dev.handoff.oci.objectstorage.ObjectStorageJournal;
import dev.handoff.oci.streaming.StreamingNodeChannel;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Factory;
import jakarta.inject.Singleton;

/**
 * Builds the OCI function's components from its configuration. SDK clients are created lazily,
 * because not every evaluation needs the network and notification clients.
 */
@Factory
final class OciWiring {

  @Singleton
  OciSettings settings() {
    return OciSettings.of(System.getenv());
  }

  @Singleton
  AcceptedCalls acceptedCalls() {
    return AcceptedCalls.fromEnvironment(System.getenv());
  }

  @Singleton
  BasicAuthenticationDetailsProvider credentials() {
    return Credentials.of(System.getenv());
  }

  @Singleton
  @Bean(preDestroy = "close")
  OciClients clients(OciSettings settings, BasicAuthenticationDetailsProvider credentials) {
    return new OciClients(settings, credentials);
  }

  @Singleton
  Time time() {
    return new SystemTime();
  }

  @Singleton
  Ports ports(OciClients clients, Time time, AcceptedCalls accepted) {
    RetryingCaller calls =
        accepted == AcceptedCalls.COMMANDS
            ? RetryingCaller.forOperators(time)
            : new RetryingCaller(time);
    Bucket bucket = new Bucket(clients, calls);
    ClusterStore store = new ObjectStorageClusterStore(bucket, time);
    return Ports.withoutPools(
        store,
        new StreamingNodeChannel(clients, calls, new NodeObjects(bucket), time),
        OciAddresses.of(clients::virtualNetwork, OciTimeouts.DEFAULT, time),
        new ObjectStorageJournal(bucket),
        new OciNotifier(clients),
        new OciFence(clients::compute, OciTimeouts.DEFAULT, time),
        time);
  }

  @Singleton
  FunctionResponder responder(Ports ports, OciClients clients, Time time, AcceptedCalls accepted) {
    return new FunctionResponder(
        new Dispatcher(
            ports,
            spec ->
                new DryRunUpdates(clients.virtualNetwork(), clients.compute(), time)
                    .checkPermissions(spec),
            new ScheduledChecks(
                ports.store(),
                ScheduledChecks.DryRun.NONE,
                new OciInspection(clients::virtualNetwork, time)),
            Metrics.NONE),
        accepted,
        new HealthMetrics(clients, time)::post);
  }
}
