package dev.handoff.aws;

import dev.handoff.aws.client.AwsClients;
import dev.handoff.aws.client.AwsSettings;
import dev.handoff.aws.dynamodb.DynamoDbClusterStore;
import dev.handoff.aws.dynamodb.DynamoDbJournal;
import dev.handoff.aws.dynamodb.DynamoDbNodeChannel;
import dev.handoff.aws.dynamodb.Tables;
import dev.handoff.aws.ec2.DryRuns;
import dev.handoff.aws.ec2.Ec2Addresses;
import dev.handoff.aws.ec2.Ec2Calls;
import dev.handoff.aws.ec2.Ec2Fence;
import dev.handoff.aws.ec2.Ec2Pools;
import dev.handoff.aws.ec2.Ec2Timeouts;
import dev.handoff.aws.preflight.AwsInspection;
import dev.handoff.aws.sns.SnsNotifier;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.port.AttemptTimeout;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.Dispatcher;
import dev.handoff.dispatch.EventLog;
import dev.handoff.dispatch.Metrics;
import dev.handoff.dispatch.ScheduledChecks;
import dev.handoff.dispatch.SystemTime;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Factory;
import jakarta.inject.Singleton;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.sns.SnsClient;

/**
 * Builds the Lambda function's components from its environment variables. The SDK clients that a
 * failover needs are created at startup, so that a failover does not have to wait for their
 * creation.
 */
@Factory
final class AwsWiring {

  @Singleton
  AwsSettings settings() {
    return AwsSettings.of(System.getenv());
  }

  /**
   * Returns a credentials chain that checks only the two places where Lambda puts credentials. The
   * SDK's default chain checks seven places.
   */
  @Singleton
  @Bean(preDestroy = "close")
  AwsCredentialsProviderChain credentials() {
    return AwsCredentialsProviderChain.of(
        EnvironmentVariableCredentialsProvider.create(),
        ContainerCredentialsProvider.builder().build());
  }

  @Singleton
  Time time() {
    return new SystemTime();
  }

  @Singleton
  AwsClients clients(AwsSettings settings, AwsCredentialsProvider credentials) {
    return new AwsClients(settings, credentials);
  }

  @Singleton
  @Bean(preDestroy = "close")
  DynamoDbClient dynamoDb(AwsClients clients) {
    return clients.dynamoDb();
  }

  @Singleton
  @Bean(preDestroy = "close")
  SnsClient sns(AwsClients clients) {
    return clients.sns();
  }

  @Singleton
  @Bean(preDestroy = "close")
  Ec2Client ec2(AwsClients clients) {
    return clients.ec2(Ec2Timeouts.DEFAULT.attemptTimeout());
  }

  @Singleton
  Ec2Calls ec2Calls(Ec2Client ec2, AwsClients clients, Time time) {
    return new Ec2Calls(ec2, clients.ec2(AttemptTimeout.LONGEST), Ec2Timeouts.DEFAULT, time);
  }

  @Singleton
  Ports ports(
      AwsSettings settings,
      AwsClients clients,
      DynamoDbClient db,
      Ec2Calls ec2,
      SnsClient sns,
      Time time) {
    return createPorts(settings, db, ec2, sns, time)
        .with(new Ec2Pools(ec2, clients::autoScaling, settings.tables()));
  }

  /** Creates the controller's adapters for DynamoDB, EC2 and SNS from the given clients. */
  static Ports createPorts(
      AwsSettings settings, DynamoDbClient db, Ec2Calls ec2, SnsClient sns, Time time) {
    Tables tables = new Tables(settings.tables());
    ClusterStore store = new DynamoDbClusterStore(db, tables);
    DynamoDbNodeChannel channel = new DynamoDbNodeChannel(db, settings, time);
    return Ports.withoutPools(
        store,
        channel,
        Ec2Addresses.of(ec2, settings.tables()),
        new DynamoDbJournal(db, tables),
        new SnsNotifier(sns),
        new Ec2Fence(ec2, channel::beatAge),
        time);
  }

  /**
   * Creates the SnapStart warm-up hook. The hook logs to standard output, because it runs before
   * any invocation has provided a Lambda logger.
   */
  @Singleton
  @SuppressWarnings("SystemOut")
  SnapStartWarmUp warmUp(Ports ports) {
    return new SnapStartWarmUp(ports, new EventLog(System.out::println, "checkpoint"));
  }

  /**
   * Creates the metrics publisher. It writes to standard output, because Lambda recognizes embedded
   * metrics there regardless of the function's log format.
   */
  @Singleton
  @SuppressWarnings("SystemOut")
  Metrics metrics(Time time) {
    return EmbeddedMetrics.fromEnvironment(System.getenv(), System.out::println, time);
  }

  @Singleton
  LambdaResponder responder(
      Ports ports, Ec2Calls ec2, AwsClients clients, AwsSettings settings, Metrics metrics) {
    DryRuns dryRuns = new DryRuns(ec2, settings.tables());
    var reads =
        new Ec2Calls(clients.ec2(AttemptTimeout.LONGEST), Ec2Timeouts.DEFAULT, ports.time());
    var inspection = new AwsInspection(reads, clients::lambda, settings.tables());
    var checks = new ScheduledChecks(ports.store(), dryRuns::checkFailover, inspection);
    return new LambdaResponder(new Dispatcher(ports, dryRuns::checkPermissions, checks, metrics));
  }
}
