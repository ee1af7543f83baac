package dev.handoff.tools.acceptance.aws;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpServer;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.console.installation.AwsAccess;
import dev.handoff.controller.port.Time;
import dev.handoff.status.client.ClusterClientException;
import dev.handoff.tools.acceptance.aws.AwsApi.Service;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.regions.Region;

/** moto never throttles. This server answers as AWS documents its common errors. */
final class AwsApiTest {

  private static final String THROTTLED =
      "{\"__type\": \"ThrottlingException\", \"message\": \"Rate exceeded\"}";
  private static final String DENIED =
      "{\"__type\": \"AccessDeniedException\", \"message\": \"not authorized\"}";

  private final Deque<String> errors = new ArrayDeque<>();
  private final List<Duration> pauses = new ArrayList<>();
  private HttpServer server;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          String error = errors.poll();
          byte[] body = (error == null ? "{}" : error).getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(error == null ? 200 : 400, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private JsonObject lookUp() throws ClusterClientException {
    String url = "http://127.0.0.1:" + server.getAddress().getPort();
    AwsAccess access =
        new AwsAccess(Map.of("AWS_ENDPOINT_URL", url), DynamoDbLocalServer.CREDENTIALS);
    try (AwsApi api =
        new AwsApi(access, Region.EU_CENTRAL_1, DynamoDbLocalServer.ACCOUNT, new NotedPauses())) {
      return api.call(Service.CLOUDTRAIL, "LookupEvents", Map.of());
    }
  }

  private final class NotedPauses implements Time {
    @Override
    public Instant now() {
      return Instant.EPOCH;
    }

    @Override
    public long nanos() {
      return 0;
    }

    @Override
    public void pause(Duration duration) {
      pauses.add(duration);
    }
  }

  @Test
  void retriesThrottledCallAfterAPause() throws ClusterClientException {
    errors.addAll(List.of(THROTTLED, THROTTLED));

    assertEquals(new JsonObject(), lookUp());
    assertEquals(2, pauses.size());
  }

  @Test
  void doesNotRetryDeniedCall() {
    errors.add(DENIED);

    assertThrows(ClusterClientException.class, this::lookUp);
    assertEquals(List.of(), pauses);
  }
}
