package dev.handoff.commands.doctor;

import dev.handoff.commands.installation.AwsDeployment;
import dev.handoff.commands.installation.AwsInstallation;
import dev.handoff.commands.installation.NoCredentialsException;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.PoolSpec;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.autoscaling.AutoScalingClient;
import software.amazon.awssdk.services.lambda.LambdaClient;
import software.amazon.awssdk.services.sns.SnsClient;

/** Checks an installation on AWS, from the user's credentials to every node's heartbeats. */
public final class Doctor {

  private final AwsInstallation installation;
  private final @Nullable String cluster;
  private final @Nullable String cliVersion;
  private final Consumer<Check> results;

  /**
   * Creates the checks for an installation on AWS.
   *
   * @param cluster the cluster to check, or null for all
   * @param cliVersion the CLI version, or null if the CLI runs from an unpackaged build
   * @param results receives each result immediately
   */
  public Doctor(
      AwsInstallation installation,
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
    try {
      installation.access().requireCredentials();
    } catch (NoCredentialsException e) {
      results.accept(Check.fail("credentials", e.problem(), e.fix()));
      return;
    }
    ClusterChecks clusters = new ClusterChecks(installation, cliVersion, results);
    clusters.reportOpenAlerts(cluster);
    checkIdentity();
    AwsDeployment deployment = installation.deployment();
    ClockSkew clock = ClockSkew.measure(installation.dynamoDb(), installation.tables());
    results.accept(clock.check());
    new TableChecks(installation.dynamoDb(), installation.tables()).run().forEach(results);
    List<ClusterSpec> specs = clusters.takeFirstReading(cluster, deployment.tables() + "-viewer");
    try (LambdaClient lambda = installation.newLambdaClient()) {
      new FunctionChecks(deployment, lambda, cliVersion)
          .run(installation.invoke(SelfTestChecks.EVENT))
          .forEach(results);
    }
    for (ClusterSpec spec : specs) {
      Preflight preflight = installation.preflight(spec, List.of());
      NetworkChecks.checkAddresses(spec, preflight).forEach(results);
      NetworkChecks.checkFallbacks(spec, installation.ec2()).forEach(results);
      String okMessage = "each node has a route to DynamoDB that does not move";
      NetworkChecks.fromFindings(
              spec, "store", preflight.network().storeAccessFindings(), okMessage)
          .forEach(results);
      for (NetworkFinding node : preflight.network().credentialFindings()) {
        results.accept(
            Check.warn("metadata", spec.cluster() + ": " + node.problem(), node.remedy()));
      }
      for (PoolSpec pool : spec.pools()) {
        try (AutoScalingClient scaling = installation.newAutoScalingClient()) {
          new PoolChecks(spec, pool, deployment.tables()).run(scaling).forEach(results);
        }
      }
    }
    try (SnsClient sns = installation.newSnsClient()) {
      new TopicChecks(sns, deployment.topic()).run(specs).forEach(results);
    }
    clusters.checkHeartbeats(clock::serverTime);
  }

  private void checkIdentity() {
    try {
      String caller = installation.access().fetchCallerArn(installation.region());
      String account = installation.deployment().account();
      results.accept(
          caller.contains(":" + account + ":")
              ? Check.ok("credentials", "you are " + caller)
              : Check.warn(
                  "credentials",
                  "you are %s, and the installation is in account %s".formatted(caller, account),
                  "choose a profile of that account (AWS_PROFILE); until then, commands that change something refuse"));
    } catch (SdkException e) {
      results.accept(
          Check.fail(
              "credentials",
              "cannot get your AWS identity: " + e.getMessage(),
              NoCredentialsException.AWS_SIGN_IN_ADVICE));
    }
  }
}
