package dev.handoff.commands.doctor;

import com.oracle.bmc.model.BmcException;
import com.oracle.bmc.ons.model.SubscriptionSummary;
import dev.handoff.commands.installation.OciDeployment;
import dev.handoff.commands.installation.OciInstallation;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.oci.network.ServiceRoutes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks an installation on Oracle Cloud: the caller, the bucket, the function and its permissions,
 * the clocks, each cluster's network and topic, and every node's heartbeats.
 */
public final class OciDoctor {

  private final OciInstallation installation;
  private final @Nullable String cluster;
  private final @Nullable String cliVersion;
  private final Consumer<Check> results;

  /**
   * Creates the checks for an installation on Oracle Cloud.
   *
   * @param cluster the cluster to check, or null for all
   * @param cliVersion the CLI version, or null if the CLI runs from an unpackaged build
   * @param results receives each result immediately
   */
  public OciDoctor(
      OciInstallation installation,
      @Nullable String cluster,
      @Nullable String cliVersion,
      Consumer<Check> results) {
    this.installation = installation;
    this.cluster = cluster;
    this.cliVersion = cliVersion;
    this.results = results;
  }

  /** Runs all checks. */
  public void run() {
    OciDeployment deployment = installation.deployment();
    ClusterChecks clusters = new ClusterChecks(installation, cliVersion, results);
    clusters.reportOpenAlerts(cluster);
    results.accept(Check.ok("credentials", "you are " + installation.callerIdentity()));
    List<ClusterSpec> specs =
        clusters.takeFirstReading(cluster, "viewer, as in infra/policies/oci");
    // Measure the clock skew only after the reads above have opened the connection. Otherwise the
    // time for the handshake would count as skew.
    ClockSkew clock = ClockSkew.measure("Oracle Cloud", installation::fetchServerDate);
    results.accept(clock.check());
    new SelfTestChecks(
            "Oracle Cloud",
            cliVersion,
            "of application " + deployment.name(),
            "compare the function's policy with infra/policies/oci")
        .checkInvocation(installation.invoke(SelfTestChecks.EVENT))
        .forEach(results);
    for (ClusterSpec spec : specs) {
      checkNetwork(spec);
      checkAlertTopic(spec, deployment);
    }
    clusters.checkHeartbeats(clock::serverTime);
  }

  private void checkNetwork(ClusterSpec spec) {
    Preflight preflight = installation.preflight(spec, List.of());
    NetworkChecks.checkAddresses(spec, preflight).forEach(results);
    ServiceRoutes routes = installation.serviceRoutes();
    List<NetworkFinding> storeRouteFindings =
        new ArrayList<>(preflight.network().storeAccessFindings());
    installation
        .deployment()
        .subnets()
        .forEach(subnet -> storeRouteFindings.addAll(routes.checkFunctionRoutes(spec, subnet)));
    NetworkChecks.fromFindings(
            spec, "network", storeRouteFindings, "every node has a route to Oracle's services")
        .forEach(results);
  }

  private void checkAlertTopic(ClusterSpec spec, OciDeployment deployment) {
    String topic = spec.topic();
    String installationTopic = deployment.topic();
    if (topic == null) {
      results.accept(
          Check.warn(
              "topic",
              spec.cluster() + ": failovers send no alerts",
              "alerts: {topic: %s} in its spec"
                  .formatted(installationTopic.isEmpty() ? "OCID" : installationTopic)));
    } else if (topic.equals(installationTopic)) {
      results.accept(checkSubscriptions(spec.cluster(), topic));
    } else {
      results.accept(
          Check.warn(
              "topic",
              spec.cluster() + ": its alerts go to " + topic + ", which is not the installation's",
              "may the function publish there?"
                  + (installationTopic.isEmpty()
                      ? ""
                      : " Else alerts: {topic: %s}".formatted(installationTopic))));
    }
  }

  private Check checkSubscriptions(String cluster, String topic) {
    List<SubscriptionSummary.LifecycleState> states;
    try {
      states =
          installation.listSubscriptions(topic).stream()
              .map(SubscriptionSummary::getLifecycleState)
              .toList();
    } catch (BmcException e) {
      return Check.warn(
          "topic",
          "%s: the subscriptions of %s cannot be read: %s"
              .formatted(cluster, topic, e.getUnmodifiedMessage()),
          "check that it exists; read access needs the policy viewer, as in infra/policies/oci");
    }
    if (states.contains(SubscriptionSummary.LifecycleState.Active)) {
      return Check.ok(
          "topic",
          cluster + ": its alerts go to " + topic + ", which has a confirmed subscription");
    }
    return states.contains(SubscriptionSummary.LifecycleState.Pending)
        ? Check.fail(
            "topic",
            cluster + ": nobody has confirmed the subscription to " + topic + " yet",
            "follow the link in the mail from Oracle; also check the spam folder")
        : Check.fail(
            "topic",
            cluster + ": " + topic + " has no subscription: alerts are not delivered",
            "set 'emails' in Terraform, and apply it");
  }
}
