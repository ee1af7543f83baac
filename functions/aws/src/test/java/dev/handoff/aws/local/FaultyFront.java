package dev.handoff.aws.local;

import com.sun.net.httpserver.HttpExchange;
import dev.handoff.testing.requests.AwsRecordingFront;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A loopback HTTP proxy for an AWS API server that injects scripted faults. It identifies a call by
 * {@code Action} (query protocol) or {@code X-Amz-Target} (JSON protocols).
 */
public final class FaultyFront implements AutoCloseable {

  private static final Pattern ACTION = Pattern.compile("(?:^|&)Action=([A-Za-z0-9]+)");

  /** As EC2's reference of StopInstances shows it. */
  private static final String ALREADY_STOPPING =
      "<StopInstancesResponse><instancesSet><item><instanceId>i-1</instanceId>"
          + "<currentState><code>64</code><name>stopping</name></currentState>"
          + "<previousState><code>64</code><name>stopping</name></previousState>"
          + "</item></instancesSet></StopInstancesResponse>";

  private final AwsRecordingFront front;
  private final Map<String, Deque<Fault>> next = new HashMap<>();
  private final Map<String, Fault> always = new HashMap<>();
  private final List<Call> calls = new CopyOnWriteArrayList<>();
  private final CountDownLatch closed = new CountDownLatch(1);

  /** A fault to inject. */
  public enum Fault {
    /** Answered with {@code RequestLimitExceeded} in EC2's XML; not passed on. */
    THROTTLE,
    /** Answered with {@code ThrottlingException} in DynamoDB's JSON; not passed on. */
    THROTTLE_JSON,
    /** Answered with {@code AccessDeniedException} in DynamoDB's JSON; not passed on. */
    FORBID_JSON,
    /** Answered with status 500 and no body of use; not passed on. */
    SERVER_ERROR,
    /** Answered with {@code UnauthorizedOperation} in EC2's XML; not passed on. */
    FORBID,
    /** Answered with status 401 and {@code AuthFailure} in EC2's XML; not passed on. */
    AUTH_FAILURE,
    /** Answered with {@code UnsupportedOperation} in EC2's XML; not passed on. */
    UNSUPPORTED,
    /** Answered with 200 and the beginning of a body that never ends; not passed on. */
    STALL,
    /** Answered with {@code DryRunOperation} in EC2's XML; not passed on. */
    DRY_RUN,
    /** Answered with {@code IncorrectInstanceState} in EC2's XML; not passed on. */
    WRONG_STATE,
    /** StopInstances answered as for an instance that is stopping already; not passed on. */
    STOPPING,
    /** CompleteLifecycleAction answered as its reference shows; moto lacks that call. */
    HOOK_COMPLETED,
    /** The same call refused, as for an instance that waits for no hook. */
    NO_HOOK,
    /** Passed on; then the connection is cut instead of an answer. */
    LOSE_REPLY,
    /** Not passed on and never answered, until this front is closed. */
    HANG,
    /** Answered with 200 and a text that is no XML; not passed on. */
    GARBAGE
  }

  /** A received call, with any result. */
  public record Call(String action, String body) {}

  private FaultyFront(URI behind) {
    front = AwsRecordingFront.before(behind, this::handle);
  }

  /** Starts a front on a free loopback port. */
  public static FaultyFront before(URI behind) {
    return new FaultyFront(behind);
  }

  public URI endpoint() {
    return front.endpoint();
  }

  /** Fails the next calls of an action, one fault each. */
  public synchronized void next(String action, Fault... faults) {
    next.computeIfAbsent(action, name -> new ArrayDeque<>()).addAll(List.of(faults));
  }

  /** Fails all calls of an action until {@link #heal}. */
  public synchronized void always(String action, Fault fault) {
    always.put(action, fault);
  }

  /** Clears all faults and recorded calls. */
  public synchronized void heal() {
    next.clear();
    always.clear();
    calls.clear();
  }

  /** The calls of an action that arrived, oldest first. */
  public List<Call> calls(String action) {
    return calls.stream().filter(call -> call.action().equals(action)).toList();
  }

  /** All calls that arrived, oldest first. */
  public List<Call> calls() {
    return List.copyOf(calls);
  }

  private void handle(AwsRecordingFront passing, HttpExchange exchange, byte[] body)
      throws IOException, InterruptedException {
    String action = action(exchange, body);
    calls.add(new Call(action, new String(body, StandardCharsets.UTF_8)));
    switch (faultFor(action)) {
      case null -> AwsRecordingFront.answer(exchange, passing.passOn(exchange, body));
      case THROTTLE ->
          answer(exchange, 503, ec2Error("RequestLimitExceeded", "Request limit exceeded."));
      case THROTTLE_JSON -> answer(exchange, 400, jsonError("ThrottlingException"));
      case FORBID_JSON -> answer(exchange, 400, jsonError("AccessDeniedException"));
      case SERVER_ERROR -> answer(exchange, 500, "injected by a test");
      case FORBID ->
          answer(
              exchange,
              403,
              ec2Error("UnauthorizedOperation", "You are not authorized to do this."));
      case AUTH_FAILURE ->
          answer(exchange, 401, ec2Error("AuthFailure", "Credentials not validated."));
      case UNSUPPORTED ->
          answer(exchange, 400, ec2Error("UnsupportedOperation", "A one-time spot instance."));
      case STALL -> {
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write('<');
        exchange.getResponseBody().flush();
        awaitClose();
      }
      case DRY_RUN ->
          answer(
              exchange,
              412,
              ec2Error("DryRunOperation", "Request would have succeeded, but DryRun is set."));
      case WRONG_STATE ->
          answer(exchange, 400, ec2Error("IncorrectInstanceState", "Not in this state."));
      case STOPPING -> answer(exchange, 200, ALREADY_STOPPING);
      case HOOK_COMPLETED ->
          answer(
              exchange,
              200,
              "<CompleteLifecycleActionResponse><CompleteLifecycleActionResult/></CompleteLifecycleActionResponse>");
      case NO_HOOK ->
          answer(
              exchange,
              400,
              "<ErrorResponse><Error><Type>Sender</Type><Code>ValidationError</Code><Message>No active Lifecycle Action found</Message></Error></ErrorResponse>");
      case GARBAGE -> answer(exchange, 200, "<html>injected by a test");
      case LOSE_REPLY -> passing.passOn(exchange, body);
      case HANG -> awaitClose();
    }
  }

  private void awaitClose() throws InterruptedException {
    closed.await();
  }

  private static String action(HttpExchange exchange, byte[] body) {
    String target = exchange.getRequestHeaders().getFirst("X-Amz-Target");
    if (target != null) {
      return target.substring(target.indexOf('.') + 1);
    }
    Matcher matcher = ACTION.matcher(new String(body, StandardCharsets.UTF_8));
    return matcher.find() ? matcher.group(1) : "";
  }

  private synchronized @Nullable Fault faultFor(String action) {
    Deque<Fault> scripted = next.get(action);
    return scripted == null || scripted.isEmpty() ? always.get(action) : scripted.poll();
  }

  private static void answer(HttpExchange exchange, int status, String text) throws IOException {
    AwsRecordingFront.answer(exchange, status, text.getBytes(StandardCharsets.UTF_8));
  }

  private static String jsonError(String type) {
    return "{\"__type\":\"com.amazonaws.dynamodb.v20120810#" + type + "\"}";
  }

  private static String ec2Error(String code, String message) {
    return "<Response><Errors><Error><Code>%s</Code><Message>%s</Message></Error></Errors>"
            .formatted(code, message)
        + "<RequestID>injected-by-a-test</RequestID></Response>";
  }

  @Override
  public void close() {
    closed.countDown();
    front.close();
  }
}
