package dev.handoff.testbed;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import dev.handoff.testing.requests.AwsRecordingFront;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/**
 * The endpoint of EC2 and SNS. moto answers the calls. This class adds their {@link Delays}, makes
 * the {@link Vpc} follow each change, stops machines, and keeps the mails.
 *
 * <p>It also corrects moto where EC2's reference says otherwise: a dry run changes nothing, a
 * reassigned private IP leaves its former interface, and an Elastic IP keeps the private IP that it
 * was associated with. Of IAM it has one rule: an Elastic IP cannot be moved if its tag, or that of
 * the target interface, was deleted.
 */
public final class AwsApi implements AutoCloseable {

  /** The least time that a call takes if it changes nothing. */
  private static final Duration READ = Duration.ofMillis(100);

  private static final Pattern ADDRESS = Pattern.compile("(?s)<item>.*?</item>");

  private final AwsAccount account;
  private final Vpc vpc;
  private final Power power;
  private final AwsRecordingFront front;
  private final ScheduledExecutorService network = Executors.newSingleThreadScheduledExecutor();
  private final List<Future<?>> changes = new CopyOnWriteArrayList<>();
  private final AtomicInteger unanswered = new AtomicInteger();
  private final List<Mail> mails = new CopyOnWriteArrayList<>();
  private final Map<String, String> privateIpByAllocation = new ConcurrentHashMap<>();
  private final Map<String, String> interfaceByPrivateIp = new ConcurrentHashMap<>();
  private final Set<String> untagged = ConcurrentHashMap.newKeySet();
  private final List<Change> accepted = new CopyOnWriteArrayList<>();
  private volatile Delays delays = Delays.USUAL;
  private volatile Duration elasticIpLag = Duration.ZERO;
  private volatile Instant lastChange = Instant.EPOCH;
  private volatile boolean isEc2Down;

  /** What StopInstances and StartInstances do to a machine. */
  interface Power {
    void cut(Host node) throws IOException, InterruptedException;

    void shutDown(Host node) throws IOException, InterruptedException;

    void restore(Host node) throws IOException, InterruptedException;
  }

  AwsApi(AwsAccount account, Vpc vpc, Power power) {
    this.power = power;
    this.account = account;
    this.vpc = vpc;
    front = AwsRecordingFront.before(account.moto, this::handle);
  }

  public URI endpoint() {
    return front.endpoint();
  }

  public void setDelays(Delays delays) {
    this.delays = delays;
  }

  /** Makes the packets of an Elastic IP follow a move this much later than those of a route. */
  public void setElasticIpLag(Duration lag) {
    elasticIpLag = lag;
  }

  /** While EC2 is down, it answers each call with status 503. */
  public void setEc2Down(boolean isDown) {
    isEc2Down = isDown;
  }

  /** Returns all mails so far, the oldest first. */
  public List<Mail> mails() {
    return List.copyOf(mails);
  }

  /** Returns when the latest call arrived that changes an address. */
  public Instant lastChange() {
    return lastChange;
  }

  /** A call that has changed an address, with its parameters in AWS's query protocol. */
  public record Change(Instant at, Map<String, String> parameters) {}

  /** Returns all changes so far, the oldest first. */
  public List<Change> changes() {
    return List.copyOf(accepted);
  }

  /** Returns whether a change is unanswered, or the packets have not followed it yet. */
  public boolean isMoving() {
    return unanswered.get() > 0 || !changes.stream().allMatch(Future::isDone);
  }

  private void handle(AwsRecordingFront moto, HttpExchange exchange, byte[] body)
      throws IOException, InterruptedException {
    Call call = Call.of(new String(body, UTF_8));
    if (call.action().equals("Publish")) {
      mails.add(
          new Mail(
              call.attribute("event"),
              call.attribute("severity"),
              call.get("Subject"),
              call.get("Message")));
      AwsRecordingFront.answer(exchange, moto.passOn(exchange, body));
    } else if (isEc2Down) {
      refuse(exchange, 503, "Unavailable");
    } else if (call.action().equals("AssociateAddress")
        && (untagged.contains(call.get("AllocationId"))
            || untagged.contains(call.get("NetworkInterfaceId")))) {
      refuse(exchange, 403, "UnauthorizedOperation");
    } else if (call.get("DryRun").equals("true")) {
      refuse(exchange, 412, "DryRunOperation");
    } else if (call.action().startsWith("Describe")) {
      read(call, moto, exchange, body);
    } else if (call.action().matches("(Create|Delete)Tags")) {
      untagged.remove(call.get("ResourceId.1"));
      if (call.action().equals("DeleteTags")) {
        untagged.add(call.get("ResourceId.1"));
      }
      AwsRecordingFront.answer(exchange, moto.passOn(exchange, body));
    } else if (call.action().matches("GetCallerIdentity|Get.*Attributes|List.*")) {
      AwsRecordingFront.answer(exchange, moto.passOn(exchange, body));
    } else if (call.action().equals("StartInstances")) {
      power.restore(account.nodeWith(call.get("InstanceId.1")));
      AwsRecordingFront.answer(exchange, moto.passOn(exchange, body));
    } else if (call.action().equals("StopInstances")) {
      // moto shows the instance as stopped at once, so the machine must be off by then.
      stop(call);
      AwsRecordingFront.answer(exchange, moto.passOn(exchange, body));
    } else {
      lastChange = Instant.now();
      change(call, moto, exchange, body);
    }
  }

  /** EC2 shuts the system down gracefully unless it is told to skip that, even with Force. */
  private void stop(Call call) throws IOException, InterruptedException {
    Host node = account.nodeWith(call.get("InstanceId.1"));
    if (call.get("SkipOsShutdown").equals("true")) {
      power.cut(node);
    } else {
      power.shutDown(node);
    }
  }

  private static void refuse(HttpExchange exchange, int status, String code)
      throws IOException, InterruptedException {
    Thread.sleep(READ);
    String error = "<Response><Errors><Error><Code>" + code + "</Code></Error></Errors></Response>";
    AwsRecordingFront.answer(exchange, status, error.getBytes(UTF_8));
  }

  private void read(Call call, AwsRecordingFront moto, HttpExchange exchange, byte[] body)
      throws IOException, InterruptedException {
    long began = System.nanoTime();
    HttpResponse<byte[]> reply = moto.passOn(exchange, body);
    String text = new String(reply.body(), UTF_8);
    if (call.action().equals("DescribeAddresses")) {
      text = ADDRESS.matcher(text).replaceAll(item -> withPrivateIp(item.group()));
    }
    Thread.sleep(READ.minusNanos(System.nanoTime() - began));
    AwsRecordingFront.answer(exchange, reply.statusCode(), text.getBytes(UTF_8));
  }

  private String withPrivateIp(String item) {
    for (var association : privateIpByAllocation.entrySet()) {
      if (item.contains(association.getKey())) {
        return item.replaceFirst("<privateIpAddress>[^<]*</privateIpAddress>", "")
            .replace(
                "<item>",
                "<item><privateIpAddress>" + association.getValue() + "</privateIpAddress>");
      }
    }
    return item;
  }

  private void change(Call call, AwsRecordingFront moto, HttpExchange exchange, byte[] body)
      throws IOException, InterruptedException {
    unanswered.incrementAndGet();
    try {
      Thread.sleep(delays.answer());
      HttpResponse<byte[]> reply = moto.passOn(exchange, body);
      if (reply.statusCode() == 200) {
        accepted.add(new Change(Instant.now(), call.parameters()));
        Runnable effect = accept(call);
        Duration lag = call.action().equals("AssociateAddress") ? elasticIpLag : Duration.ZERO;
        changes.add(
            network.schedule(effect, delays.packets().plus(lag).toNanos(), TimeUnit.NANOSECONDS));
      }
      AwsRecordingFront.answer(exchange, reply);
    } finally {
      unanswered.decrementAndGet();
    }
  }

  /** Records a change that moto has made, and returns what it does to the network. */
  private Runnable accept(Call call) {
    String target = call.get("NetworkInterfaceId");
    return switch (call.action()) {
      case "AssociateAddress" -> {
        String named = call.get("PrivateIpAddress");
        String privateIp = named.isEmpty() ? account.nodeWith(target).primary() : named;
        privateIpByAllocation.put(call.get("AllocationId"), privateIp);
        yield () -> vpc.associate(account.addressOf(call.get("AllocationId")), privateIp);
      }
      case "AssignPrivateIpAddresses" -> {
        String address = call.get("PrivateIpAddress.1");
        String former = interfaceByPrivateIp.put(address, target);
        if (former != null && !former.equals(target)) {
          account.ec2.unassignPrivateIpAddresses(
              r -> r.networkInterfaceId(former).privateIpAddresses(address));
        }
        yield () -> vpc.assign(address, account.nodeWith(target));
      }
      case "CreateRoute", "ReplaceRoute" -> {
        Host nextHop =
            call.get("NatGatewayId").isEmpty() ? account.nodeWith(target) : TestBed.NAT_GATEWAY;
        yield () -> vpc.route(call.get("DestinationCidrBlock"), nextHop);
      }
      default -> throw new IllegalStateException("the test bed cannot follow " + call);
    };
  }

  @Override
  public void close() {
    front.close();
    network.shutdownNow();
  }

  /** The parameters of a call in AWS's query protocol. */
  private record Call(Map<String, String> parameters) {

    static Call of(String form) {
      Map<String, String> parameters = new HashMap<>();
      for (String pair : form.split("&", -1)) {
        String[] parts = pair.split("=", 2);
        parameters.put(parts[0], URLDecoder.decode(parts[parts.length - 1], UTF_8));
      }
      return new Call(parameters);
    }

    String action() {
      return Objects.requireNonNull(parameters.get("Action"));
    }

    /** Returns a parameter; empty if it is absent. */
    String get(String name) {
      return parameters.getOrDefault(name, "");
    }

    String attribute(String name) {
      return parameters.keySet().stream()
          .filter(key -> key.endsWith(".Name") && get(key).equals(name))
          .map(key -> get(key.replace(".Name", ".Value.StringValue")))
          .findFirst()
          .orElse("");
    }
  }
}
