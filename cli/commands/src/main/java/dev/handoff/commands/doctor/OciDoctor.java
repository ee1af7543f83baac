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
 * the clocks, each cluster's network and topic, and every node's beats.
 */
public final class OciDoctor {

  private final OciInstallation installation;
  private final @Nullable String cluster;
  private final @Nullable String version;
  private final Consumer<Check> results;

  /**
   * Creates a doctor.
   *
   * @param cluster the cluster to check, or null for all
   * @param version the CLI version, or null if unpackaged
   * @param results receives each result immediately
   */
  public OciDoctor(
      OciInstallation installation,
      @Nullable String cluster,
      @Nullable String version,
      Consumer<Check> results) {
    this.installation = installation;
    this.cluster = cluster;
    this.version = version;
    this.results = results;
  }

  /** Runs all checks. */
  public void run() {
    OciDeployment deployment = installation.deployment();
    ClusterChecks clusters = new ClusterChecks(installation, version, results);
    clusters.reportOpenAlerts(cluster);
    results.accept(Check.ok("credentials", "you are " + installation.caller()));
    List<ClusterSpec> specs = clusters.read(cluster, "viewer, as in infra/policies/oci");
    // The connection is open by now, so its handshake does not count as skew.
    ClockSkew clock = ClockSkew.measure("Oracle Cloud", installation::serverDate);
    results.accept(clock.check());
    new SelfTestChecks(
            "Oracle Cloud",
            version,
            "of application " + deployment.name(),
            "compare the function's policy with infra/policies/oci")
        .of(installation.invoke(SelfTestChecks.EVENT))
        .forEach(results);
    for (ClusterSpec spec : specs) {
      network(spec);
      topic(spec, deployment);
    }
    clusters.beats(clock::now);
  }

  private void network(ClusterSpec spec) {
    Preflight preflight = installation.preflight(spec, List.of());
    NetworkChecks.of(spec, preflight).forEach(results);
    ServiceRoutes routes = installation.serviceRoutes();
    List<NetworkFinding> cutOff = new ArrayList<>(preflight.network().store());
    installation
        .deployment()
        .subnets()
        .forEach(subnet -> cutOff.addAll(routes.ofFunction(spec, subnet)));
    NetworkChecks.of(spec, "network", cutOff, "every node has a route to Oracle's services")
        .forEach(results);
  }

  private void topic(ClusterSpec spec, OciDeployment deployment) {
    String topic = spec.topic();
    String own = deployment.topic();
    if (topic == null) {
      results.accept(
          Check.warn(
              "topic",
              spec.cluster() + ": failovers send no alerts",
              "alerts: {topic: %s} in its spec".formatted(own.isEmpty() ? "OCID" : own)));
    } else if (topic.equals(own)) {
      results.accept(subscribers(spec.cluster(), topic));
    } else {
      results.accept(
          Check.warn(
              "topic",
              spec.cluster() + ": its alerts go to " + topic + ", which is not the installation's",
              "may the function publish there?"
                  + (own.isEmpty() ? "" : " Else alerts: {topic: %s}".formatted(own))));
    }
  }

  private Check subscribers(String cluster, String topic) {
    List<SubscriptionSummary.LifecycleState> states;
    try {
      states =
          installation.subscriptions(topic).stream()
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
