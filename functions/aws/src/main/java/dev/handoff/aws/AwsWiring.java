package dev.handoff.aws;

import dev.handoff.aws.client.AwsClients;
import dev.handoff.aws.client.AwsSettings;
import dev.handoff.aws.dynamodb.DynamoDbClusterStore;
import dev.handoff.aws.dynamodb.DynamoDbFleet;
import dev.handoff.aws.dynamodb.DynamoDbJournal;
import dev.handoff.aws.dynamodb.DynamoDbNodeChannel;
import dev.handoff.aws.dynamodb.Tables;
import dev.handoff.aws.ec2.DryRuns;
import dev.handoff.aws.ec2.Ec2Addresses;
import dev.handoff.aws.ec2.Ec2Fence;
import dev.handoff.aws.ec2.Ec2Query;
import dev.handoff.aws.ec2.Ec2Timeouts;
import dev.handoff.aws.sns.SnsNotifier;
import dev.handoff.controller.Ports;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.Dispatcher;
import dev.handoff.dispatch.EventLog;
import dev.handoff.dispatch.Metrics;
import dev.handoff.dispatch.SystemTime;
import io.micronaut.context.BeanProvider;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Factory;
import jakarta.inject.Singleton;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.sns.SnsClient;

/**
 * Builds the function from its environment. Beans are created lazily: an evaluation that moves
 * nothing needs neither EC2 nor SNS.
 */
@Factory
final class AwsWiring {

  @Singleton
  AwsSettings settings() {
    return AwsSettings.of(System.getenv());
  }

  /** Checks the two places where Lambda puts credentials. The SDK's default chain checks seven. */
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
  Ec2Query ec2(AwsSettings settings, AwsCredentialsProvider credentials) {
    return new Ec2Query(settings, credentials, Ec2Timeouts.DEFAULT.attempt());
  }

  @Singleton
  Ports ports(
      AwsSettings settings,
      DynamoDbClient db,
      Ec2Query ec2,
      BeanProvider<SnsClient> sns,
      Time time) {
    Tables tables = new Tables(settings.tables());
    ClusterStore store = new DynamoDbClusterStore(db, tables);
    return new Ports(
        store,
        new DynamoDbNodeChannel(db, settings, time),
        new Ec2Addresses(ec2, Ec2Timeouts.DEFAULT, time),
        new DynamoDbJournal(db, tables),
        // The first alert creates the SNS client, because it is the slowest bean.
        (topic, alert) -> new SnsNotifier(sns.get()).send(topic, alert),
        new Ec2Fence(ec2, Ec2Timeouts.DEFAULT, time),
        new DynamoDbFleet(db, tables, store),
        time);
  }

  /** Logs to standard output, because it runs before any invocation. */
  @Singleton
  @SuppressWarnings("SystemOut")
  SnapStartWarmUp warmUp(Ports ports) {
    return new SnapStartWarmUp(ports, new EventLog(System.out::println, "checkpoint"));
  }

  /** Uses standard output, where Lambda finds embedded metrics with any log format. */
  @Singleton
  @SuppressWarnings("SystemOut")
  Metrics metrics(Time time) {
    return EmbeddedMetrics.of(System.getenv(), System.out::println, time);
  }

  @Singleton
  LambdaResponder responder(Ports ports, Ec2Query ec2, Metrics metrics) {
    return new LambdaResponder(new Dispatcher(ports, new DryRuns(ec2)::of, metrics));
  }
}
