package dev.handoff.beacon.transport.aws;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.handoff.beacon.transport.ServerClock;
import dev.handoff.beacon.transport.StoreHttp;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Against a fake that refuses late and early signatures as AWS's page "Troubleshoot Signature
 * Version 4 signing" says. DynamoDB Local checks none.
 */
class DynamoDbCallTest {

  private static final Duration TOLERANCE = Duration.ofMinutes(5);
  private static final DateTimeFormatter AMZ_DATE =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  private final List<Integer> answers = new ArrayList<>();
  private HttpServer fake;

  @BeforeEach
  void opensTheFake() throws IOException {
    fake = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    fake.createContext("/", this::answer);
    fake.start();
  }

  @AfterEach
  void closesTheFake() {
    fake.stop(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-PT1H", "PT6M", "P400D"})
  void firstCallSucceedsDespiteClockSkew(Duration ahead) throws Exception {
    DynamoDbCall call = call(ahead);

    call.send("UpdateItem", new JsonObject());
    call.send("UpdateItem", new JsonObject());

    assertEquals(List.of(400, 200, 200), answers);
  }

  @Test
  void doesNotRetryOtherErrors() {
    DynamoDbCall call = call(Duration.ZERO);

    Refusal thrown = assertThrows(Refusal.class, () -> call.send("Scan", new JsonObject()));

    assertTrue(thrown.toString().contains("AccessDeniedException"), thrown::toString);
    assertEquals(List.of(400), answers);
  }

  private DynamoDbCall call(Duration ahead) {
    URI endpoint = URI.create("http://127.0.0.1:" + fake.getAddress().getPort());
    return new DynamoDbCall(
        new CachedValue<>(() -> endpoint),
        "eu-central-1",
        () -> new AwsKeys("lab", "secret", null),
        new StoreHttp(List.of()),
        new ServerClock(() -> Instant.now().plus(ahead)));
  }

  private void answer(HttpExchange exchange) throws IOException {
    exchange.getRequestBody().readAllBytes();
    String date = Objects.requireNonNull(exchange.getRequestHeaders().getFirst("X-Amz-Date"));
    Instant signed = AMZ_DATE.parse(date, Instant::from);
    if (Duration.between(signed, Instant.now()).abs().compareTo(TOLERANCE) > 0) {
      refuse(exchange, "InvalidSignatureException", "Signature expired: " + date);
    } else if (exchange.getRequestHeaders().getFirst("X-Amz-Target").endsWith(".Scan")) {
      refuse(exchange, "AccessDeniedException", "not authorized");
    } else {
      reply(exchange, 200, "{}");
    }
  }

  private void refuse(HttpExchange exchange, String type, String message) throws IOException {
    reply(
        exchange,
        400,
        "{\"__type\": \"com.amazon.coral.service#%s\", \"message\": \"%s\"}"
            .formatted(type, message));
  }

  private void reply(HttpExchange exchange, int status, String body) throws IOException {
    answers.add(status);
    try (exchange) {
      byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(status, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }
}
