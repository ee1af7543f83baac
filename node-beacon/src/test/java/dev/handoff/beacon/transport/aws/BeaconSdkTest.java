package dev.handoff.beacon.transport.aws;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpExchange;
import dev.handoff.beacon.config.BeaconConfig.Credentials;
import dev.handoff.beacon.config.BeaconConfig.TransportConfig;
import dev.handoff.beacon.transport.Beats;
import dev.handoff.beacon.transport.StoreUnavailableException;
import dev.handoff.beacon.transport.Transport.Reply;
import dev.handoff.events.Plan;
import dev.handoff.testing.http.LoopbackServer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.helpers.NOPLogger;

/** Against a fake that gives the answers which DynamoDB Local never gives. */
class BeaconSdkTest {

  private static final String ORDERS_ONLY = "{\"Responses\": {\"nodes\": []}}";

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private volatile Function<String, Answer> answers = _ -> new Answer(200, "{}");
  private LoopbackServer fake;
  private DynamoDbTransport transport;

  /** A status of zero closes the connection without an answer. */
  private record Answer(int status, String body) {}

  @BeforeEach
  void opensTheFake() throws IOException {
    fake = LoopbackServer.start(this::answer);
    URI endpoint = fake.endpoint();
    Credentials keys = new Credentials.Static("lab", "secret", null);
    var config = new TransportConfig.DynamoDb("nodes", "eu-central-1", endpoint, keys, List.of());
    transport =
        new DynamoDbTransport(
            BeaconSdk.createDynamoDbClient(config, NOPLogger.NOP_LOGGER), "nodes", () -> "a");
  }

  @AfterEach
  void closesTheFake() {
    fake.close();
  }

  @ParameterizedTest
  @CsvSource({"400, ThrottlingException", "400, AccessDeniedException", "500, InternalServerError"})
  void reportsARefusedBeatWithoutRepeatingIt(int status, String code) {
    answers =
        _ -> new Answer(status, "{\"__type\": \"x#%s\", \"message\": \"no\"}".formatted(code));

    Reply reply = transport.publish(Beats.beat(1, false));

    assertEquals(new Reply.Failed("UpdateItem was refused: " + code + ": no"), reply);
    assertEquals(1, requests.size());
  }

  @Test
  void namesTheStatusOfAnErrorPage() {
    answers = _ -> new Answer(502, "<html>bad gateway</html>");

    Reply reply = transport.publish(Beats.beat(1, false));

    assertEquals(new Reply.Failed("UpdateItem was refused: status 502"), reply);
  }

  @Test
  void anEmptyAnswerDoesNotMeanThatThereAreNoOrders() {
    assertThrows(StoreUnavailableException.class, transport::readOrders);
  }

  @ParameterizedTest
  @CsvSource({"0, ''", "200, not JSON", "500, {}"})
  void readsTheOrdersAloneAfterAnyFailureWithThePeers(int status, String body) {
    answers =
        request ->
            request.contains("the-peer") ? new Answer(status, body) : new Answer(200, ORDERS_ONLY);

    Optional<Reply> reply =
        transport.publishAndReadPeers(
            Beats.beat(1, false), List.of(new Plan.Peer("b", "the-peer")));

    assertEquals(Optional.of(new Reply.Acknowledged(null, null)), reply);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      requests.add(request);
      Answer answer = answers.apply(request);
      if (answer.status != 0) {
        byte[] bytes = answer.body.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(answer.status, bytes.length);
        exchange.getResponseBody().write(bytes);
      }
    }
  }
}
