package dev.handoff.tools.acceptance.aws;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.handoff.aws.client.CallLimits;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.aws.sns.SubscribedQueue;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.text.Kebab;
import dev.handoff.installation.Policies;
import dev.handoff.testbed.AwsAccount;
import dev.handoff.testbed.Build;
import dev.handoff.testbed.Delays;
import dev.handoff.testbed.Host;
import dev.handoff.testbed.LambdaService;
import dev.handoff.testbed.Relay;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.OnDemand;
import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.MotoServer;
import dev.handoff.testing.http.LoopbackServer;
import dev.handoff.testing.requests.AwsRecordingFront;
import dev.handoff.tools.Tools;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sns.SnsClient;

/**
 * Runs the whole command {@code handoff acceptance} with its code for a real AWS account, against
 * the test bed. The spec, the service and the client are those of the Terraform module. {@link
 * AccountServices} are fakes. The run takes minutes, so it is on demand.
 */
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP, Tool.IPROUTE2, Tool.NFTABLES, Tool.MOTO})
@OnDemand
@SuppressWarnings("NullAway.Init") // set by the test
final class AcceptanceOnTheTestBedIT {

  private static final Path MODULE =
      Policies.root().toAbsolutePath().resolve("infra/terraform/acceptance");
  private static final Duration LAG = Duration.ofSeconds(3);
  private static final String ROUTED = "192.168.200.1";
  private static final String PRIVATE_IP = "10.0.1.50";

  private TestBed bed;

  @AfterEach
  void leavesNothingBehind() throws Exception {
    if (bed != null) {
      bed.close();
    }
  }

  @Test
  void theRunPassesWhatTheTestBedHasAndMeasuresTheLagOfPackets() throws Exception {
    install();

    Program.Result run = runTheCommand();

    System.out.println(run.output());
    JsonObject report =
        JsonParser.parseString(
                Files.readString(bed.folder().resolve("handoff-acceptance/report.json")))
            .getAsJsonObject();
    Map<String, String> failed = new TreeMap<>();
    for (JsonElement result : report.getAsJsonArray("results")) {
      if (result.getAsJsonObject().get("outcome").getAsString().equals("failed")) {
        failed.put(
            result.getAsJsonObject().get("check").getAsString(),
            result.getAsJsonObject().get("detail").getAsString());
      }
    }
    // The test bed has no AWS CLI on its nodes, and no function that Lambda's API could describe.
    // moto reports 0 confirmed subscriptions for every topic, although it delivers to them.
    assertEquals(List.of("doctor", "own-heartbeat-only"), List.copyOf(failed.keySet()));
    assertLinesMatch(
        List.of(
            "function: it does not exist: .*",
            "stream: it does not exist: .*",
            "topic: .* has no subscription: .*"),
        List.of(failed.getOrDefault("doctor", "").split("; ", -1)));
    assertTrue(
        failed.getOrDefault("own-heartbeat-only", "").endsWith("aws: not found"), failed::toString);
    assertTrue(run.output().contains("it passed a page and its all-clear"), run::output);
    assertFalse(
        bed.lambda().log().contains(Kebab.of(ClusterEvent.NodeShutDown.class)),
        "the stopped node has said goodbye");
    assertEquals(4, report.getAsJsonArray("failovers").size());
    List<Long> lags = new ArrayList<>();
    for (JsonElement failover : report.getAsJsonArray("failovers")) {
      for (JsonElement arrival : failover.getAsJsonObject().getAsJsonArray("arrivals")) {
        assertTrue(arrival.getAsJsonObject().has("accepted"), arrival::toString);
        // A node that is only cut off from the store goes on serving, so its clients may not wait.
        if (arrival.getAsJsonObject().get("lag") instanceof JsonPrimitive lag) {
          lags.add(Duration.parse(lag.getAsString()).toMillis());
        }
      }
    }
    assertTrue(lags.size() >= 9, lags::toString);
    lags.forEach(lag -> assertTrue(Math.abs(lag - LAG.toMillis()) < 1_500, lags::toString));
  }

  private void install() throws Exception {
    bed = TestBed.boot(List.of(Host.NODE_A, Host.NODE_B_BESIDE_A), "python3");
    for (VirtualMachine node : bed.nodes()) {
      bed.vpc().turnOffSourceCheck(node.host());
      node.sh(Files.readString(MODULE.resolve("nodes/service.sh")));
    }
    bed.deploy(Build.OWN, LambdaService.Start.FROM_SNAPSHOT);
    bed.enroll("acceptance", "");
    for (VirtualMachine node : bed.nodes()) {
      node.sh("systemctl enable handoff-beacon");
    }
    bed.api().setDelays(new Delays(Delays.USUAL.answer(), LAG));
  }

  /** The command runs on a host of the internet, which reaches the Elastic IP as a laptop would. */
  private Program.Result runTheCommand() throws Exception {
    Path seen = bed.folder().resolve("seen.json");
    List<String> client =
        bed.vpc()
            .of(Host.CLIENTS)
            .command(
                "env",
                "no_proxy=*",
                "python3",
                MODULE + "/nodes/client.py",
                seen.toString(),
                "http://" + ROUTED + "/",
                "http://" + PRIVATE_IP + "/");
    Process polling = new ProcessBuilder(client).start();
    bed.<AutoCloseable>own(polling::destroy);
    URI moto = MotoServer.shared().endpoint();
    SubscribedQueue pages = bed.own(new SubscribedQueue(moto, bed.account().topic()));
    pages.setFilterPolicy(PagerFilterTest.readFilterOfTheManual());
    writeOutputs(
        bed.own(new SubscribedQueue(moto, bed.account().topic())).queueUrl(), pages.queueUrl());

    String fakes =
        reachable(bed.own(LoopbackServer.start(new AccountServices(bed, seen)::answer)).endpoint());
    Map<String, String> environment =
        new TreeMap<>(Map.of("AWS_ACCESS_KEY_ID", "test", "AWS_SECRET_ACCESS_KEY", "test"));
    environment.put("AWS_ENDPOINT_URL", reachable(moto));
    environment.put("AWS_ENDPOINT_URL_EC2", reachable(bed.api().endpoint()));
    environment.put("AWS_ENDPOINT_URL_LAMBDA", reachable(lambda()));
    environment.put(
        "AWS_ENDPOINT_URL_DYNAMODB", reachable(DynamoDbLocalServer.shared().endpoint()));
    List.of("SSM", "CLOUDTRAIL", "CLOUDWATCH_LOGS")
        .forEach(service -> environment.put("AWS_ENDPOINT_URL_" + service, fakes));
    environment.put("no_proxy", "*");
    String java = System.getProperty("java.home") + "/bin/java";
    return Program.of(
            bed.vpc()
                .of(Host.INTERNET)
                .command(
                    java,
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    Program.classPath(),
                    Tools.class.getName(),
                    "acceptance",
                    "outputs.json"))
        .with(environment)
        .run(bed.folder());
  }

  /** Passes invocations on. For a function without concurrency, it sends the alarm at once. */
  private URI lambda() {
    AwsRecordingFront.Handler handler =
        (front, exchange, body) -> {
          String path = exchange.getRequestURI().getPath();
          if (path.endsWith("/invocations")) {
            AwsRecordingFront.answer(exchange, front.passOn(exchange, body));
          } else if (path.endsWith("/concurrency")) {
            sendAlarm();
            LoopbackServer.reply(exchange, 200, "{}");
          } else {
            exchange.getResponseHeaders().add("X-Amzn-ErrorType", "ResourceNotFoundException");
            LoopbackServer.reply(exchange, 404, "{}");
          }
        };
    return bed.own(AwsRecordingFront.before(bed.lambda().endpoint(), handler)).endpoint();
  }

  private void sendAlarm() {
    try (SnsClient sns =
        CallLimits.singleAttempt(Duration.ofMinutes(1))
            .configure(
                SnsClient.builder(),
                DynamoDbLocalServer.REGION,
                MotoServer.shared().endpoint(),
                DynamoDbLocalServer.TEST)
            .build()) {
      sns.publish(r ->
          r.topicArn(bed.account().topic()).subject("ALARM: \"controller-silent\"").message("{}"));
    }
  }

  private String reachable(URI server) throws IOException, InterruptedException {
    bed.own(new Relay(bed.vpc().of(Host.INTERNET), "127.0.0.1", server.getPort(), _ -> server));
    return server.toString();
  }

  /** Writes what {@code terraform output -json} would print. */
  private void writeOutputs(String queue, String filteredQueue) throws IOException {
    String nodes =
        "  node-a: {instance: i-0aaa, interface: eni-0aaa}\n  node-b: {instance: i-0bbb, interface: eni-0bbb}\n";
    String spec =
        Files.readString(MODULE.resolve("aws/cluster.yaml.tftpl"))
            .replaceFirst("(?s)%\\{ for .*endfor ~}\n", nodes);
    Map<String, String> variables =
        Map.of(
            "cluster", "acceptance",
            "allocation", "eipalloc-0ccc",
            "destination", ROUTED + "/32",
            "table", "rtb-0aaa",
            "private_ip", PRIVATE_IP,
            "prefix", "24",
            "topic", bed.account().topic());
    for (var variable : variables.entrySet()) {
      spec = spec.replace("${" + variable.getKey() + "}", variable.getValue());
    }
    Map<String, Object> outputs = new TreeMap<>();
    Map.of(
            "deployment",
            JsonParser.parseString(Files.readString(bed.folder().resolve("deployment.json"))),
            "spec",
            bed.account().withIds(spec),
            "public_ip",
            AwsAccount.ELASTIC_IP,
            "alerts",
            queue,
            "pages",
            filteredQueue,
            "client",
            AccountServices.CLIENT)
        .forEach((name, value) -> outputs.put(name, Map.of("value", value)));
    Files.writeString(bed.folder().resolve("outputs.json"), new Gson().toJson(outputs));
  }
}
