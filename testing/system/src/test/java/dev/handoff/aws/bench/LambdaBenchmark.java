package dev.handoff.aws.bench;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.aws.client.LocalSettings;
import dev.handoff.aws.dynamodb.Tables;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.aws.local.LocalFunction;
import dev.handoff.commands.installation.FakeNode;
import dev.handoff.controller.port.Samples;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.testing.aws.LambdaRuntimeApi.Answer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * Not a test, and run by no build unless it is named: cold and warm time of the deployed zip under
 * AWS's own runtime interface client, with DynamoDB Local as its store, and the memory that it
 * takes. Prints figures and judges nothing: they depend on the machine.
 *
 * <pre>
 * ./mvnw -q -pl testing/system -am package -Dtest=LambdaBenchmark \
 *     -Dsurefire.failIfNoSpecifiedTests=false
 * </pre>
 */
class LambdaBenchmark {

  private static final int COLD = 6;
  private static final int WARM_UP = 200;
  private static final int WARM = 300;
  private static final String SCHEDULE = "{\"source\":\"aws.scheduler\"}";

  private static final String TABLES = "bench";

  /** An idle evaluation calls neither EC2 nor SNS. */
  private static final URI NOWHERE = URI.create("http://127.0.0.1:1");

  private final ClusterSpec spec =
      Samples.spec("web", Samples.spec("web", 2).nodes(), List.of(service()));

  @Test
  @SuppressWarnings("SystemOut")
  void measure() throws IOException {
    Path artifact = LocalFunction.artifact();
    System.out.printf("artifact: %,d bytes%n", Files.size(artifact));
    try (DynamoDbClient client = DynamoDbLocalServer.shared().client(TABLES)) {
      List<FakeNode> nodes = List.of(node(client, "n1"), node(client, "n2"));
      prepare(nodes);
      for (StartMode birth : StartMode.values()) {
        measure(birth, nodes);
      }
      try (LocalFunction function = LocalFunction.start(NOWHERE, TABLES)) {
        invokeOften(function, nodes, WARM_UP);
        print(
            "warm: event to answer, DynamoDB Local's time included",
            invokeOften(function, nodes, WARM));
        System.out.printf("resident memory: %s%n", resident(function.pid()));
      }
    }
  }

  /** How a process is started. */
  private enum StartMode {
    PLAIN("plain JVM, no archive of classes") {
      @Override
      LocalFunction start() throws IOException {
        return LocalFunction.start(NOWHERE, TABLES, List.of("-Xshare:off"));
      }
    },
    CDS("as Lambda starts it: archive of the JDK's classes, C1, serial GC") {
      @Override
      LocalFunction start() throws IOException {
        return LocalFunction.start(NOWHERE, TABLES);
      }
    },
    PRIMED("from a snapshot after the priming, Lambda's own time to restore not included") {
      @Override
      LocalFunction start() throws IOException {
        return LocalFunction.fromSnapshot(NOWHERE, TABLES);
      }
    };

    private final String text;

    StartMode(String text) {
      this.text = text;
    }

    abstract LocalFunction start() throws IOException;
  }

  @SuppressWarnings("SystemOut")
  private static void measure(StartMode birth, List<FakeNode> nodes) throws IOException {
    double[] cold = new double[COLD];
    double[] processor = new double[COLD];
    String resident = "";
    for (int i = 0; i < COLD; i++) {
      nodes.forEach(node -> node.beat(false));
      try (LocalFunction function = birth.start()) {
        double before = cpuMillis(function.pid());
        check(function.invoke(SCHEDULE));
        cold[i] = millisSince(function.startedAtNanos());
        processor[i] = cpuMillis(function.pid()) - (birth == StartMode.PRIMED ? before : 0);
        resident = resident(function.pid());
      }
    }
    System.out.println(birth.text);
    print("  to the first answer, one 2-node cluster", cold);
    print("  processor time of the same, which depends less on a busy machine", processor);
    System.out.printf("  resident memory: %s%n", resident);
  }

  private static double[] invokeOften(LocalFunction function, List<FakeNode> nodes, int times) {
    double[] millis = new double[times];
    for (int i = 0; i < times; i++) {
      nodes.forEach(node -> node.beat(false));
      long start = System.nanoTime();
      check(function.invoke(SCHEDULE));
      millis[i] = millisSince(start);
    }
    return millis;
  }

  /** Creates a served two-node cluster without an address, so every evaluation is idle. */
  private void prepare(List<FakeNode> nodes) throws IOException {
    nodes.forEach(node -> node.beat(false));
    JsonObject operation = new JsonObject();
    operation.addProperty("cluster", "web");
    operation.addProperty("by", "benchmark");
    operation.add(
        "command",
        JsonParser.parseString(
            Json.write(OperatorCommand.Apply.ofSpec(spec), OperatorCommand.class)));
    JsonObject event = new JsonObject();
    event.add("operator", operation);
    try (LocalFunction function = LocalFunction.start(NOWHERE, TABLES)) {
      check(function.invoke(event.toString()));
      for (int i = 0; i < 3; i++) {
        nodes.forEach(FakeNode::obey);
        nodes.forEach(node -> node.beat(false));
        check(function.invoke(SCHEDULE));
      }
    }
  }

  private FakeNode node(DynamoDbClient client, String name) {
    String instance = String.valueOf(Samples.node(spec, name).instance());
    String key = LocalSettings.of(TABLES).instanceArn(instance);
    return new FakeNode(client, new Tables(TABLES), key, spec, name);
  }

  private static Service service() {
    return new Service(
        "httpd",
        new ServiceType.External(),
        List.of(),
        Duration.ofSeconds(5),
        Duration.ofSeconds(5),
        Service.Runs.ACTIVE,
        null,
        List.of());
  }

  private static void check(Answer answer) {
    if (answer.failed()) {
      throw new IllegalStateException(answer.body());
    }
  }

  private static double millisSince(long start) {
    return Duration.ofNanos(System.nanoTime() - start).toNanos() / 1e6;
  }

  @SuppressWarnings("SystemOut")
  static void print(String what, double[] millis) {
    Arrays.sort(millis);
    System.out.printf(
        "%s: median %.1f ms, best %.1f, worst %.1f (of %d)%n",
        what, millis[millis.length / 2], millis[0], millis[millis.length - 1], millis.length);
  }

  static double cpuMillis(long pid) {
    return ProcessHandle.of(pid)
        .flatMap(process -> process.info().totalCpuDuration())
        .map(Duration::toMillis)
        .orElse(0L);
  }

  private static String resident(long pid) throws IOException {
    Path status = Path.of("/proc/" + pid + "/status");
    if (!Files.isReadable(status)) {
      return "unknown on this system";
    }
    return Files.readAllLines(status).stream()
        .filter(line -> line.startsWith("VmRSS"))
        .map(line -> line.substring("VmRSS:".length()).strip())
        .findFirst()
        .orElse("unknown");
  }
}
