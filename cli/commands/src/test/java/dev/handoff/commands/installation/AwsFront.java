package dev.handoff.commands.installation;

import com.sun.net.httpserver.HttpExchange;
import dev.handoff.testing.http.LoopbackServer;
import dev.handoff.testing.requests.AwsRequestRecorder;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Fakes Lambda's Invoke, STS's GetCallerIdentity and SNS's GetTopicAttributes on loopback. The test
 * supplies the function. Other calls are denied in Lambda's or EC2's error format.
 */
public final class AwsFront implements AutoCloseable {

  /** The identity that STS returns. */
  public static final String CALLER = "arn:aws:sts::123456789012:assumed-role/operator/ann";

  private static final String LAMBDA = "/2015-03-31/";
  private static final String INVOKE = LAMBDA + "functions/";

  private final LoopbackServer server;
  private final Map<String, String> described = new ConcurrentHashMap<>();
  private final List<Invoked> invoked = new CopyOnWriteArrayList<>();
  private volatile UnaryOperator<Lambda> function =
      call -> call.answers(404, Map.of("x-amzn-ErrorType", "ResourceNotFoundException"), "{}");
  private volatile String addresses = "";
  private volatile boolean knowsCaller = true;
  private volatile String subscriptions = "SubscriptionsConfirmed";

  /** A received Invoke call. */
  public record Invoked(String path, String event) {}

  /**
   * An Invoke call and its response.
   *
   * @param status null: the connection is cut instead
   */
  public record Lambda(
      String event, @Nullable Integer status, Map<String, String> headers, String body) {

    public Lambda answers(int status, Map<String, String> headers, String body) {
      return new Lambda(event, status, headers, body);
    }

    /** Sets the function's result. */
    public Lambda returns(String payload) {
      return answers(200, Map.of(), payload);
    }

    public Lambda cut() {
      return new Lambda(event, null, Map.of(), "");
    }
  }

  public AwsFront() {
    server = LoopbackServer.start(this::handle);
  }

  public URI endpoint() {
    return server.endpoint();
  }

  /** Sets the Invoke handler. */
  public void function(UnaryOperator<Lambda> wanted) {
    function = wanted;
  }

  /** Stubs a Lambda path and query below the API version. Other paths are denied. */
  public void describes(String path, String json) {
    described.put(path, json);
  }

  /** Makes DescribeAddresses show one Elastic IP, with the tag of an installation. */
  public void tagsElasticIp(String allocation, String installation) {
    addresses =
        """
        <DescribeAddressesResponse><addressesSet><item><allocationId>%s</allocationId>
        <tagSet><item><key>handoff</key><value>%s</value></item></tagSet>
        </item></addressesSet></DescribeAddressesResponse>
        """
            .formatted(allocation, installation);
  }

  /** Makes GetCallerIdentity fail. */
  public void forgetCaller() {
    knowsCaller = false;
  }

  /** Marks the topic's only subscription as pending. */
  public void leaveSubscriptionPending() {
    subscriptions = "SubscriptionsPending";
  }

  /** Returns the received Invoke calls, oldest first. */
  public List<Invoked> invoked() {
    return List.copyOf(invoked);
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] bytes = exchange.getRequestBody().readAllBytes();
      AwsRequestRecorder.record(
          exchange.getRequestMethod(),
          exchange.getRequestURI(),
          exchange.getRequestHeaders()::getFirst,
          bytes);
      String body = new String(bytes, StandardCharsets.UTF_8);
      String path = exchange.getRequestURI().getRawPath();
      if (path.startsWith(INVOKE) && path.endsWith("/invocations")) {
        invoked.add(new Invoked(path, body));
        answer(exchange, function.apply(new Lambda(body, null, Map.of(), "")));
      } else if (body.contains("Action=GetCallerIdentity") && knowsCaller) {
        send(
            exchange,
            200,
            "<GetCallerIdentityResponse><GetCallerIdentityResult><Arn>"
                + CALLER
                + "</Arn></GetCallerIdentityResult></GetCallerIdentityResponse>");
      } else if (body.contains("Action=GetTopicAttributes")) {
        send(
            exchange,
            200,
            "<GetTopicAttributesResponse><GetTopicAttributesResult><Attributes><entry><key>"
                + subscriptions
                + "</key><value>1</value></entry></Attributes></GetTopicAttributesResult>"
                + "</GetTopicAttributesResponse>");
      } else if (body.contains("Action=DescribeAddresses") && !addresses.isEmpty()) {
        send(exchange, 200, addresses);
      } else if (path.startsWith(LAMBDA)) {
        String asked = exchange.getRequestURI().toString().substring(LAMBDA.length());
        String known = described.get(asked);
        if (known != null) {
          send(exchange, 200, known);
          return;
        }
        exchange.getResponseHeaders().set("x-amzn-ErrorType", "AccessDeniedException");
        send(exchange, 403, "{\"Message\": \"not with this role\"}");
      } else {
        send(
            exchange,
            403,
            "<Response><Errors><Error><Code>UnauthorizedOperation</Code><Message>You are not"
                + " authorized.</Message></Error></Errors></Response>");
      }
    }
  }

  private static void answer(HttpExchange exchange, Lambda call) throws IOException {
    if (call.status() != null) {
      call.headers().forEach(exchange.getResponseHeaders()::set);
      send(exchange, call.status(), call.body());
    }
  }

  private static void send(HttpExchange exchange, int status, String body) throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  @Override
  public void close() {
    server.close();
  }
}
