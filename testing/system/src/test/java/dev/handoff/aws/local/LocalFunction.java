package dev.handoff.aws.local;

import dev.handoff.aws.client.AwsSettings;
import dev.handoff.aws.client.AwsSettings.Endpoints;
import dev.handoff.aws.dynamodb.DynamoDbClusterStore;
import dev.handoff.aws.dynamodb.Tables;
import dev.handoff.commands.installation.FakeNode;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.testing.aws.LambdaProcess;
import dev.handoff.testing.aws.LambdaRuntimeApi;
import dev.handoff.testing.aws.LambdaRuntimeApi.Answer;
import dev.handoff.testing.aws.StreamPump;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/** The deployed zip as a running function, with DynamoDB Local as its store and its stream. */
public final class LocalFunction implements AutoCloseable {

  /** A secret key that tests search for to detect leaks. */
  public static final String SECRET = "secret-that-no-log-may-show";

  private static final String HANDLER = "dev.handoff.aws.HandoffFunction";

  private final Path task;
  private final LambdaRuntimeApi api;
  private final long startedAtNanos;
  private final LambdaProcess process;
  private final DynamoDbClient dynamoDb;
  private final DynamoDbStreamsClient streams;
  private final AwsSettings settings;
  private final StreamPump pump;
  private final FakeEventSource eventSource;

  private LocalFunction(
      Path zip, URI store, URI aws, String tables, List<String> flags, boolean fromSnapshot)
      throws IOException {
    DynamoDbLocalServer server = DynamoDbLocalServer.shared();
    eventSource = new FakeEventSource(tables);
    settings =
        new AwsSettings(
            DynamoDbLocalServer.REGION,
            DynamoDbLocalServer.ACCOUNT,
            tables,
            new Endpoints(store, aws, aws, aws, eventSource.endpoint()));
    dynamoDb = server.client(tables);
    streams =
        DynamoDbStreamsClient.builder()
            .region(settings.region())
            .credentialsProvider(DynamoDbLocalServer.TEST)
            .endpointOverride(settings.endpoints().dynamoDb())
            .httpClient(UrlConnectionHttpClient.create())
            .build();
    pump = new StreamPump(dynamoDb, streams, new Tables(settings.tables()).nodes());
    task = Files.createTempDirectory("handoff-task").toRealPath();
    LambdaProcess.unpack(zip, task);
    api = new LambdaRuntimeApi();
    Map<String, String> environment = new HashMap<>(environment(settings));
    if (fromSnapshot) {
      environment.put("AWS_LAMBDA_INITIALIZATION_TYPE", "snap-start");
    }
    long started = System.nanoTime();
    process = LambdaProcess.start(task, HANDLER, api, environment, flags);
    if (fromSnapshot) {
      api.awaitCheckpoint();
      started = System.nanoTime();
      api.restore();
    }
    startedAtNanos = started;
  }

  /** Starts the function; {@code aws} is where it finds EC2 and SNS. */
  public static LocalFunction start(URI aws, String tables) throws IOException {
    return start(aws, tables, LambdaProcess.LAMBDA_FLAGS);
  }

  /** Starts it with these flags of the JVM. */
  public static LocalFunction start(URI aws, String tables, List<String> flags) throws IOException {
    return start(artifact(), aws, tables, flags);
  }

  /** Starts any zip. */
  public static LocalFunction start(Path zip, URI aws, String tables, List<String> flags)
      throws IOException {
    return new LocalFunction(
        zip, DynamoDbLocalServer.shared().endpoint(), aws, tables, flags, false);
  }

  /**
   * Runs it up to its snapshot and resumes it. This excludes Lambda's own restore time, which no
   * local server simulates.
   */
  public static LocalFunction fromSnapshot(URI aws, String tables) throws IOException {
    return fromSnapshot(artifact(), DynamoDbLocalServer.shared().endpoint(), aws, tables);
  }

  /** Resumes any zip; {@code front} answers for EC2 and SNS, and leads to DynamoDB Local. */
  public static LocalFunction fromSnapshot(Path zip, URI front, String tables) throws IOException {
    return fromSnapshot(zip, front, front, tables);
  }

  /** Resumes any zip, with DynamoDB at {@code store}, and EC2 and SNS at {@code aws}. */
  public static LocalFunction fromSnapshot(Path zip, URI store, URI aws, String tables)
      throws IOException {
    List<String> flags = new ArrayList<>(LambdaProcess.LAMBDA_FLAGS);
    flags.add("-Dorg.crac.Core.Compat=com.amazonaws.services.lambda.crac");
    return new LocalFunction(zip, store, aws, tables, flags, true);
  }

  /** Returns the zip, whose path the build passes in. */
  public static Path artifact() {
    String path = System.getProperty("handoff.artifact", "target/handoff-aws-lambda.zip");
    Path zip = Path.of(path);
    if (!Files.isRegularFile(zip)) {
      throw new IllegalStateException(zip.toAbsolutePath() + " is missing; run the package phase");
    }
    return zip;
  }

  private static Map<String, String> environment(AwsSettings settings) {
    Endpoints endpoints = settings.endpoints();
    return Map.ofEntries(
        Map.entry("AWS_REGION", settings.region().id()),
        Map.entry("AWS_ACCESS_KEY_ID", "function"),
        Map.entry("AWS_SECRET_ACCESS_KEY", SECRET),
        Map.entry("AWS_ENDPOINT_URL_AUTO_SCALING", String.valueOf(endpoints.autoScaling())),
        Map.entry("AWS_ENDPOINT_URL_DYNAMODB", String.valueOf(endpoints.dynamoDb())),
        Map.entry("AWS_ENDPOINT_URL_EC2", String.valueOf(endpoints.ec2())),
        Map.entry("AWS_ENDPOINT_URL_LAMBDA", String.valueOf(endpoints.lambda())),
        Map.entry("AWS_ENDPOINT_URL_SNS", String.valueOf(endpoints.sns())),
        Map.entry("HANDOFF_ACCOUNT", settings.account()),
        Map.entry("HANDOFF_TABLES", settings.tables()),
        Map.entry("HANDOFF_METRICS", "true"));
  }

  /**
   * Invokes the function and waits for its answer.
   *
   * @throws IllegalStateException if there is none; the message has what the process wrote
   */
  public Answer invoke(String event) {
    try {
      return api.invoke(event).join();
    } catch (RuntimeException e) {
      throw new IllegalStateException("no answer; the function wrote:\n" + output(), e);
    }
  }

  /** The event source of the nodes' table. */
  public StreamPump pump() {
    return pump;
  }

  /** A node that talks to this function's tables. */
  public FakeNode node(ClusterSpec spec, String name) {
    NodeSpec node = spec.node(name).orElseThrow();
    String key = settings.instanceArn(String.valueOf(node.instance()));
    return new FakeNode(dynamoDb, new Tables(settings.tables()), key, spec, name);
  }

  /** Returns the stored record of a cluster. */
  public ClusterRecord record(String cluster) {
    return ((ClusterStore.Reading.Found)
            new DynamoDbClusterStore(dynamoDb, new Tables(settings.tables())).read(cluster))
        .record();
  }

  /** Returns the process's output. */
  public String output() {
    try {
      return process.output();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the {@link System#nanoTime} at which the process was started or restored. */
  public long startedAtNanos() {
    return startedAtNanos;
  }

  public long pid() {
    return process.pid();
  }

  @Override
  public void close() throws IOException {
    process.close();
    api.close();
    eventSource.close();
    streams.close();
    dynamoDb.close();
    try (Stream<Path> files = Files.walk(task)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
