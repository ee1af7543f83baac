package dev.handoff.installation.iam;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpExchange;
import dev.handoff.testing.http.LoopbackServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * DynamoDB Local with IAM in front of it, on loopback: a call is passed on only if the caller's
 * policy allows all that it needs. The caller is known by the access key that signed the call, as
 * on AWS; the signature itself is not checked.
 */
public final class GuardedDynamoDb implements AutoCloseable {

  private static final Pattern CREDENTIAL = Pattern.compile("Credential=([^/]+)/");

  private final URI behind;
  private final DynamoDbRequests requests;
  private final Map<String, Caller> callers;
  private final LoopbackServer server;
  private final HttpClient client = HttpClient.newHttpClient();
  private final List<String> allowed = new CopyOnWriteArrayList<>();

  /**
   * A role's session.
   *
   * @param context condition keys that AWS adds to its requests
   */
  public record Caller(Policy policy, Map<String, String> context) {

    private boolean may(Request request) {
      Request asked = request;
      for (Map.Entry<String, String> key : context.entrySet()) {
        asked = asked.where(key.getKey(), key.getValue());
      }
      return policy.allows(asked);
    }
  }

  /**
   * Opens the guard.
   *
   * @param tables ARN of all tables, without a table's name
   * @param partitionKey name of the attribute that the tables are partitioned by
   * @param callers by access key
   */
  public GuardedDynamoDb(
      URI behind, String tables, String partitionKey, Map<String, Caller> callers)
      throws IOException {
    this.behind = behind;
    this.requests = new DynamoDbRequests(tables, partitionKey);
    this.callers = Map.copyOf(callers);
    this.server = LoopbackServer.start(this::handle);
  }

  public URI endpoint() {
    return server.endpoint();
  }

  /** The operations that were passed on, oldest first. */
  public List<String> allowed() {
    return List.copyOf(allowed);
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      String target = exchange.getRequestHeaders().getFirst("X-Amz-Target");
      String operation = target.substring(target.indexOf('.') + 1);
      JsonObject input =
          JsonParser.parseString(new String(body, StandardCharsets.UTF_8)).getAsJsonObject();
      Caller caller = caller(exchange);
      if (requests.of(operation, input).stream().allMatch(caller::may)) {
        allowed.add(operation);
        HttpResponse<byte[]> reply = passOn(exchange, target, body);
        answer(exchange, reply.statusCode(), reply.body());
      } else {
        String refusal =
            "{\"__type\": \"com.amazon.coral.service#AccessDeniedException\","
                + " \"Message\": \"not authorized to perform: dynamodb:"
                + operation
                + "\"}";
        answer(exchange, 400, refusal.getBytes(StandardCharsets.UTF_8));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Caller caller(HttpExchange exchange) {
    Matcher key = CREDENTIAL.matcher(exchange.getRequestHeaders().getFirst("Authorization"));
    return key.find()
        ? Objects.requireNonNull(callers.get(key.group(1)), "a caller with unknown credentials")
        : new Caller(new Policy(List.of()), Map.of());
  }

  private HttpResponse<byte[]> passOn(HttpExchange exchange, String target, byte[] body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(behind.resolve("/"))
            .header("X-Amz-Target", target)
            .header("Content-Type", "application/x-amz-json-1.0")
            .header("Authorization", exchange.getRequestHeaders().getFirst("Authorization"))
            .header("X-Amz-Date", exchange.getRequestHeaders().getFirst("X-Amz-Date"))
            .POST(HttpRequest.BodyPublishers.ofByteArray(body))
            .build();
    return client.send(request, HttpResponse.BodyHandlers.ofByteArray());
  }

  private static void answer(HttpExchange exchange, int status, byte[] body) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", "application/x-amz-json-1.0");
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }

  @Override
  public void close() {
    server.close();
    client.close();
  }
}
