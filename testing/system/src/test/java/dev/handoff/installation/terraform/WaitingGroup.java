package dev.handoff.installation.terraform;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import dev.handoff.testing.aws.Ec2Metadata;
import dev.handoff.testing.http.LoopbackServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.services.autoscaling.AutoScalingClient;
import software.amazon.awssdk.services.autoscaling.model.AutoScalingGroup;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.ResourceType;
import software.amazon.awssdk.services.ec2.model.ResponseLaunchTemplateData;
import software.amazon.awssdk.services.ec2.model.Tag;

/**
 * A stand-in for an Auto Scaling group that boots machines and waits for its lifecycle hooks. moto
 * stores the group, its launch template and its hooks, but completes no hook and has no instance
 * refresh. Those two calls are written from the API reference of CompleteLifecycleAction and
 * StartInstanceRefresh; all others go on to moto.
 */
final class WaitingGroup implements AutoCloseable {

  static final String NAME = "web";

  private static final Pattern COMPLETION =
      Pattern.compile("(?=.*LifecycleHookName=([^&]+))(?=.*InstanceId=([^&]+)).*Result=CONTINUE");

  private final LoopbackServer server;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final URI moto;
  private final Ec2Client ec2;
  private final AutoScalingClient scaling;
  private final Machines machines;
  private final Map<String, Member> members = new ConcurrentHashMap<>();

  /** Each entry is the name of a hook and an instance ID. */
  private final Set<String> waiting = ConcurrentHashMap.newKeySet();

  private final Set<String> aboutToWait = ConcurrentHashMap.newKeySet();
  private volatile boolean refreshing;

  private record Member(Instance instance, Ec2Metadata metadata) {}

  WaitingGroup(URI moto, Ec2Client ec2, AutoScalingClient scaling, Machines machines)
      throws IOException {
    this.moto = moto;
    this.ec2 = ec2;
    this.scaling = scaling;
    this.machines = machines;
    server = LoopbackServer.start(this::answer);
  }

  URI endpoint() {
    return server.endpoint();
  }

  Instance instance(String machine) {
    return Objects.requireNonNull(members.get(machine), machine).instance();
  }

  /** Returns the machine that has this network interface. */
  String machineAt(String eni) {
    return members.keySet().stream()
        .filter(name -> interfaceOf(name).equals(eni))
        .findFirst()
        .orElseThrow();
  }

  String interfaceOf(String machine) {
    return instance(machine).networkInterfaces().getFirst().networkInterfaceId();
  }

  /** Returns the version of the launch template that the group names now. */
  ResponseLaunchTemplateData template() {
    var named = group().launchTemplate();
    return ec2.describeLaunchTemplateVersions(
            r -> r.launchTemplateId(named.launchTemplateId()).versions(named.version()))
        .launchTemplateVersions()
        .getFirst()
        .launchTemplateData();
  }

  List<String> hooks() {
    return scaling
        .describeLifecycleHooks(r -> r.autoScalingGroupName(NAME))
        .lifecycleHooks()
        .stream()
        .map(hook -> hook.lifecycleHookName())
        .toList();
  }

  /** Launches the machine lbN with all that the launch template and the group give an instance. */
  void launch(String machine) throws IOException, InterruptedException {
    ResponseLaunchTemplateData template = template();
    AutoScalingGroup group = group();
    Instance instance =
        ec2.runInstances(r ->
                r.imageId(template.imageId())
                    .minCount(1)
                    .maxCount(1)
                    .subnetId(group.vpcZoneIdentifier())
                    .privateIpAddress("10.251.0.1" + machine.substring(2))
                    .securityGroupIds(template.securityGroupIds())
                    .iamInstanceProfile(p -> p.name(template.iamInstanceProfile().name())))
            .instances()
            .getFirst();
    String id = instance.instanceId();
    if (hooks().contains("handoff-launch")) {
      aboutToWait.add("handoff-launch " + id);
    }
    scaling.attachInstances(r -> r.autoScalingGroupName(NAME).instanceIds(id));
    for (var tag : group.tags()) {
      if (tag.propagateAtLaunch()) {
        ec2.createTags(
            r -> r.resources(id).tags(Tag.builder().key(tag.key()).value(tag.value()).build()));
      }
    }
    String eni = instance.networkInterfaces().getFirst().networkInterfaceId();
    template.tagSpecifications().stream()
        .filter(tags -> tags.resourceType() == ResourceType.NETWORK_INTERFACE)
        .forEach(tags -> ec2.createTags(r -> r.resources(eni).tags(tags.tags())));
    byte[] userData = Base64.getDecoder().decode(template.userData());
    members.put(machine, new Member(instance, machines.launch(machine, id, userData)));
  }

  /**
   * Takes one step of an instance refresh that launches before it terminates. It fails where Auto
   * Scaling would let a hook time out.
   *
   * @param schedule runs the controller's scheduled evaluation
   */
  void replace(String old, String successor, Runnable schedule) throws Exception {
    if (!refreshing) {
      throw new IllegalStateException("nobody has started an instance refresh");
    }
    launch(successor);
    awaitHook("handoff-launch " + instance(successor).instanceId(), 600, schedule);

    String id = instance(old).instanceId();
    if (hooks().contains("handoff-terminate")) {
      waiting.add("handoff-terminate " + id);
    }
    Objects.requireNonNull(members.get(old))
        .metadata()
        .show("autoscaling/target-lifecycle-state", "Terminated");
    awaitHook("handoff-terminate " + id, 120, schedule);
    machines.get(old).cutPower();
    scaling.terminateInstanceInAutoScalingGroup(
        r -> r.instanceId(id).shouldDecrementDesiredCapacity(true));
  }

  private void awaitHook(String hook, int timeoutSeconds, Runnable schedule) {
    await(hook)
        .atMost(Duration.ofSeconds(timeoutSeconds))
        .pollInterval(Duration.ofSeconds(5))
        .until(() -> {
          schedule.run();
          return !aboutToWait.contains(hook) && !waiting.contains(hook);
        });
  }

  private AutoScalingGroup group() {
    return scaling
        .describeAutoScalingGroups(r -> r.autoScalingGroupNames(NAME))
        .autoScalingGroups()
        .getFirst();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      Matcher completion = COMPLETION.matcher(body);
      if (body.contains("Action=StartInstanceRefresh")) {
        refreshing = true;
        reply(
            exchange,
            200,
            result("StartInstanceRefresh", "<InstanceRefreshId>1</InstanceRefreshId>"));
      } else if (completion.lookingAt()) {
        complete(exchange, completion.group(1) + " " + completion.group(2));
      } else {
        forward(exchange, body);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The worst case: a launch hook begins to wait just after the first attempt to complete it. */
  private void complete(HttpExchange exchange, String hook) throws IOException {
    if (waiting.remove(hook)) {
      reply(exchange, 200, result("CompleteLifecycleAction", ""));
      return;
    }
    if (aboutToWait.contains(hook)) {
      waiting.add(hook);
      aboutToWait.remove(hook);
    }
    reply(
        exchange,
        400,
        "<ErrorResponse><Error><Type>Sender</Type><Code>ValidationError</Code><Message>No active"
            + " Lifecycle Action found</Message></Error></ErrorResponse>");
  }

  private void forward(HttpExchange exchange, String body)
      throws IOException, InterruptedException {
    var request = HttpRequest.newBuilder(moto).POST(HttpRequest.BodyPublishers.ofString(body));
    for (String header : List.of("Authorization", "Content-Type")) {
      request.header(header, exchange.getRequestHeaders().getFirst(header));
    }
    var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    reply(exchange, response.statusCode(), response.body());
  }

  private static String result(String action, String content) {
    return "<%1$sResponse><%1$sResult>%2$s</%1$sResult></%1$sResponse>".formatted(action, content);
  }

  private static void reply(HttpExchange exchange, int status, String body) throws IOException {
    byte[] bytes = body.getBytes(UTF_8);
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  @Override
  public void close() {
    server.close();
    http.shutdownNow();
  }
}
