package dev.handoff.tools.lab;

import dev.handoff.aws.client.AwsClients;
import dev.handoff.aws.client.AwsSettings;
import dev.handoff.aws.client.CallLimits;
import dev.handoff.aws.dynamodb.DynamoDbClusterStore;
import dev.handoff.aws.dynamodb.DynamoDbJournal;
import dev.handoff.aws.dynamodb.DynamoDbNodeChannel;
import dev.handoff.aws.dynamodb.Tables;
import dev.handoff.aws.ec2.Ec2Addresses;
import dev.handoff.aws.ec2.Ec2Calls;
import dev.handoff.aws.ec2.Ec2Fence;
import dev.handoff.aws.ec2.Ec2Timeouts;
import dev.handoff.aws.sns.SnsNotifier;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.Fence;
import dev.handoff.controller.port.Notifier;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.Alert;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.lab.cloud.EmbeddedFence;
import dev.handoff.lab.cloud.LabCloud;
import dev.handoff.lab.net.Forwarder;
import dev.handoff.lab.net.LabLink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.sns.SnsClient;

/**
 * Runs the lab on the AWS adapters. EC2 and SNS use an API server. DynamoDB uses DynamoDB Local,
 * because compare-and-swap must be real. Created resources stay on the server for inspection.
 */
final class AwsCloud implements LabCloud {

  private static final String TABLES = "handoff";

  /** A test server can be slow to create its first instance. */
  private static final Duration PROVISION_TIMEOUT = Duration.ofMinutes(2);

  private static final int ATTEMPTS = 5;

  /**
   * A test server completes a call before it responds, so moves need less spacing than on AWS.
   * There, a call may take effect seconds after it timed out.
   */
  private static final Ec2Timeouts LIMITS =
      new Ec2Timeouts(
          Ec2Timeouts.DEFAULT.attemptTimeout(),
          Ec2Timeouts.DEFAULT.changeRetryLimit(),
          Ec2Timeouts.DEFAULT.readRetryLimit(),
          Duration.ofSeconds(1));

  private static final StaticCredentialsProvider CREDENTIALS =
      StaticCredentialsProvider.create(
          AwsBasicCredentials.create(AwsApiServer.ACCESS_KEY, AwsApiServer.SECRET_KEY));

  private final AwsApiServer server;
  private final LocalDynamoDb local;
  private final AwsSettings settings;
  private final DynamoDbClient dynamoDb;
  private final SnsClient sns;
  private final Ec2Client ec2;
  private final UrgentStream stream;
  private final Listeners listeners;
  private final Time time = new SystemTime();
  private final Map<String, Forwarder> links = new ConcurrentHashMap<>();
  private final List<String> notes = new ArrayList<>();

  /** The callbacks of this cloud. */
  record Listeners(
      Consumer<Alert> alerts,
      Consumer<dev.handoff.events.Beat> urgent,
      Consumer<String> trouble,
      Function<String, Optional<EmbeddedFence.Machine>> machines) {}

  /**
   * Connects to a server.
   *
   * @throws IOException if DynamoDB Local cannot be started
   */
  AwsCloud(AwsApiServer server, Listeners listeners) throws IOException {
    this.server = server;
    this.listeners = listeners;
    local = LocalDynamoDb.start(TABLES);
    settings = server.settings(TABLES, local.endpoint());
    AwsClients clients = new AwsClients(settings, CREDENTIALS);
    dynamoDb = clients.dynamoDb();
    sns = clients.sns();
    ec2 = clients.ec2(LIMITS.attemptTimeout());
    Tables tables = new Tables(TABLES);
    DynamoDbStreamsClient streams =
        CallLimits.retrying(ATTEMPTS, LIMITS.attemptTimeout(), LIMITS.changeRetryLimit())
            .configure(
                DynamoDbStreamsClient.builder(), settings.region(), local.endpoint(), CREDENTIALS)
            .build();
    String arn = dynamoDb.describeTable(d -> d.tableName(tables.nodes())).table().latestStreamArn();
    stream = new UrgentStream(streams, arn, listeners.urgent(), listeners.trouble());
    stream.start();
  }

  @Override
  public ClusterSpec prepare(ClusterSpec spec) {
    ClusterSpec provided;
    try (Ec2Client provisioningClient =
        new AwsClients(settings, CREDENTIALS).ec2(PROVISION_TIMEOUT)) {
      Ec2Provision provision = new Ec2Provision(provisioningClient);
      provided = provision.provide(spec);
      notes.addAll(provision.notes());
    }
    String topic = sns.createTopic(t -> t.name(AwsApiServer.topicName(spec))).topicArn();
    notes.add("alerts: " + topic);
    return provided.withTopic(topic);
  }

  @Override
  public Ports ports() {
    Tables tables = new Tables(TABLES);
    ClusterStore store = new DynamoDbClusterStore(dynamoDb, tables);
    DynamoDbNodeChannel channel = new DynamoDbNodeChannel(dynamoDb, settings, time);
    Ec2Calls calls = new Ec2Calls(ec2, LIMITS, time);
    return Ports.withoutPools(
        store,
        channel,
        Ec2Addresses.of(calls, TABLES),
        new DynamoDbJournal(dynamoDb, tables),
        notifier(),
        killing(new Ec2Fence(calls, channel::beatAge)),
        time);
  }

  private Notifier notifier() {
    SnsNotifier notifier = new SnsNotifier(sns);
    return (topic, alert) -> {
      Notifier.Delivery delivery = notifier.send(topic, alert);
      if (delivery instanceof Notifier.Delivery.Delivered) {
        listeners.alerts().accept(alert);
      }
      return delivery;
    };
  }

  /** Returns a fence that kills a node's processes once EC2 reports it off. */
  private Fence killing(Fence fence) {
    return (node, current) -> {
      Fence.Fenced fenced = fence.powerOff(node, current);
      if (fenced instanceof Fence.Fenced.Off) {
        listeners.machines().apply(node.name()).ifPresent(EmbeddedFence.Machine::powerOff);
      }
      return fenced;
    };
  }

  @Override
  public Map<String, String> transportConfig(ClusterSpec spec, String node) {
    NodeSpec known = spec.node(node).orElseThrow();
    return Map.of(
        "type",
        "dynamodb",
        "table",
        new Tables(TABLES).nodes(),
        "region",
        settings.region().id(),
        "endpoint",
        "http://127.0.0.1:" + link(node).port(),
        "credentials",
        "static",
        "access-key",
        AwsApiServer.ACCESS_KEY,
        "secret-key",
        AwsApiServer.SECRET_KEY,
        "key",
        ports().channel().key(spec, known));
  }

  /** Returns the node's own link to DynamoDB, which can be cut. */
  private Forwarder link(String node) {
    return links.computeIfAbsent(
        node,
        name -> {
          try {
            Forwarder link = Forwarder.open(0);
            link.pointTo(
                new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), local.endpoint().getPort()));
            return link;
          } catch (IOException e) {
            throw new UncheckedIOException("cannot open a link to DynamoDB for " + name, e);
          }
        });
  }

  @Override
  public void setConnected(String node, LabLink from, boolean connected) {
    if (from == LabLink.PEERS) {
      if (connected) {
        return; // Such a cut cannot exist here.
      }
      throw new UnsupportedOperationException(
          "on DynamoDB a node reads its peers' heartbeats where it writes its own: cut it from the"
              + " store, or use the embedded cloud");
    }
    link(node).setBlackhole(!connected);
  }

  @Override
  public List<String> notes() {
    List<String> all = new ArrayList<>(notes);
    all.add(
        "on "
            + server.endpoint()
            + ", region "
            + settings.region().id()
            + "; resources are kept there");
    return all;
  }

  @Override
  public void close() {
    stream.close();
    links.values().forEach(Forwarder::close);
    ec2.close();
    sns.close();
    dynamoDb.close();
    local.close();
  }
}
