package dev.handoff.commands;

import dev.handoff.aws.client.AwsSettings;
import dev.handoff.aws.dynamodb.DynamoDbClusterStore;
import dev.handoff.aws.dynamodb.DynamoDbJournal;
import dev.handoff.aws.dynamodb.Tables;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.commands.installation.AwsFront;
import dev.handoff.commands.installation.FakeNode;
import dev.handoff.controller.operation.Operations;
import dev.handoff.controller.port.Time;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.command.LabCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * An installation on loopback, with tables in DynamoDB Local, a function supplied by the test, and
 * user credentials.
 */
final class TestInstallation implements AutoCloseable {

  /** All output is checked for this value. */
  static final String SECRET = "secret-that-nobody-may-see";

  private static final String NOWHERE = "http://127.0.0.1:1";
  private static final AtomicInteger COUNT = new AtomicInteger();

  final AwsFront front = new AwsFront();
  final String tables;
  final Map<String, String> environment = new HashMap<>();
  final Path file;
  Time time = new SystemTime();
  private final DynamoDbClient dynamoDb;
  private final Map<String, String> formerly = new HashMap<>();
  private String out = "";
  private String err = "";

  TestInstallation(Path home) {
    this(home, "deployed" + COUNT.incrementAndGet());
  }

  TestInstallation(Path home, String tables) {
    this.tables = tables;
    DynamoDbLocalServer server = DynamoDbLocalServer.shared();
    dynamoDb = server.client(tables);
    environment.put("AWS_ENDPOINT_URL", NOWHERE);
    environment.put("AWS_ENDPOINT_URL_DYNAMODB", server.endpoint().toString());
    for (String service : new String[] {"LAMBDA", "STS", "EC2", "SNS"}) {
      environment.put("AWS_ENDPOINT_URL_" + service, front.endpoint().toString());
    }
    set("user.home", home.toString());
    set("aws.accessKeyId", "operator");
    set("aws.secretAccessKey", SECRET);
    file = home.resolve("deployment.json");
    try {
      Files.writeString(file, deployment());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sets a system property until this installation is closed. */
  void set(String property, String value) {
    formerly.put(property, String.valueOf(System.setProperty(property, value)));
  }

  /** Returns the deployment output. */
  String deployment() {
    return """
    {"region": "%s", "account": "%s", "tables": "%s", "function": "%s", "topic": "%s"}\
    """
        .formatted(
            DynamoDbLocalServer.REGION, DynamoDbLocalServer.ACCOUNT, tables, function(), topic());
  }

  String function() {
    return "arn:aws:lambda:%s:%s:function:%s:live"
        .formatted(DynamoDbLocalServer.REGION, DynamoDbLocalServer.ACCOUNT, tables);
  }

  String topic() {
    return "arn:aws:sns:%s:%s:%s-alerts"
        .formatted(DynamoDbLocalServer.REGION, DynamoDbLocalServer.ACCOUNT, tables);
  }

  /** Stores a new cluster. */
  void addCluster(ClusterSpec spec) {
    addCluster(Operations.create(spec, 1, Instant.now(), null));
  }

  void addCluster(ClusterRecord record) {
    new DynamoDbClusterStore(dynamoDb, new Tables(tables))
        .commit(record.spec().cluster(), 0, record);
  }

  /** Stores a new cluster that was applied from one text, with a text beside its record. */
  void addCluster(ClusterSpec spec, String applied, String stored) {
    var store = new DynamoDbClusterStore(dynamoDb, new Tables(tables));
    store.commit(
        spec.cluster(), 0, Operations.create(spec, 1, Instant.now(), null).withSpecText(applied));
    store.writeSpecText(spec.cluster(), stored);
  }

  void addToJournal(JournalEntry entry) {
    new DynamoDbJournal(dynamoDb, new Tables(tables)).append(List.of(entry));
  }

  FakeNode node(ClusterSpec spec, String name) {
    URI nowhere = URI.create("http://127.0.0.1:1");
    AwsSettings settings =
        new AwsSettings(
            DynamoDbLocalServer.REGION,
            DynamoDbLocalServer.ACCOUNT,
            tables,
            new AwsSettings.Endpoints(
                DynamoDbLocalServer.shared().endpoint(), nowhere, nowhere, nowhere, nowhere));
    String key = settings.instanceArn(String.valueOf(spec.node(name).orElseThrow().instance()));
    return new FakeNode(dynamoDb, new Tables(tables), key, spec, name);
  }

  /** Runs {@code handoff} with the deployment's file. */
  int handoff(String... args) {
    String[] all = new String[args.length + 2];
    System.arraycopy(args, 0, all, 0, args.length);
    all[args.length] = "--deployment";
    all[args.length + 1] = file.toString();
    return run(all);
  }

  /** Runs {@code handoff} with exactly these arguments. */
  int run(String... args) {
    StringWriter reported = new StringWriter();
    StringWriter wrong = new StringWriter();
    CommandLine line =
        Handoff.commandLineFor(
            new Subcommands(environment, time, LabCommand::new, List.of()), args);
    line.setOut(new PrintWriter(reported, true));
    line.setErr(new PrintWriter(wrong, true));
    int code = line.execute(args);
    out = reported.toString();
    err = wrong.toString();
    if ((out + err).contains(SECRET)) {
      throw new AssertionError("the secret key was printed:\n" + out + err);
    }
    return code;
  }

  /** Returns the last command's output. */
  String out() {
    return out;
  }

  /** Returns the last command's error output. */
  String err() {
    return err;
  }

  @Override
  public void close() {
    formerly.forEach((property, value) -> {
      if (value.equals("null")) {
        System.clearProperty(property);
      } else {
        System.setProperty(property, value);
      }
    });
    front.close();
    dynamoDb.close();
  }
}
