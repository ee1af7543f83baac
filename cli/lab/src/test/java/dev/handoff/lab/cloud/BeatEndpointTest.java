package dev.handoff.lab.cloud;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.memory.MemoryNodeChannel;
import dev.handoff.controller.port.Samples;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.http.LocalHttpServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class BeatEndpointTest {

  private final ClusterSpec spec = Samples.spec("web", 2);
  private final MemoryNodeChannel channel = new MemoryNodeChannel();
  private final List<Beat> urgent = new CopyOnWriteArrayList<>();
  private final LocalHttpServer server;
  private final String token;

  BeatEndpointTest() throws IOException {
    server = LocalHttpServer.open();
    BeatEndpoint endpoint = new BeatEndpoint(server, channel, urgent::add);
    token = endpoint.registerNode("web", "n1");
  }

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void pollReturnsTheOrders() throws Exception {
    assertEquals("[]", get("/orders", token).body());

    channel.send(spec, Samples.node(spec, "n1"), Samples.orders(3), null);

    assertEquals(Json.write(List.of(Samples.orders(3))), get("/orders", token).body());
  }

  @Test
  void aBeatBeforeAnyOrdersComesBackEmpty() {
    assertEquals(204, post("/beats", token, Json.write(beat("n1", false))).statusCode());
  }

  @Test
  void aBeatComesBackWithTheOrders() throws MalformedMessageException {
    channel.send(spec, Samples.node(spec, "n1"), Samples.orders(3), null);

    HttpResponse<String> reply = post("/beats", token, Json.write(beat("n1", false)));

    assertEquals(Samples.orders(3), Json.read(reply.body(), Orders.class));
  }

  @Test
  void onlyUrgentBeatsArePassedOn() {
    post("/beats", token, Json.write(beat("n1", false)));
    post("/beats", token, Json.write(beat("n1", true)));

    assertEquals(List.of(beat("n1", true)), urgent);
  }

  @Test
  void tokenIsValidForOneNode() {
    HttpResponse<String> reply = post("/beats", token, Json.write(beat("n2", true)));

    assertEquals(403, reply.statusCode());
    assertTrue(channel.beatOf("web.n2").isEmpty());
    assertEquals(List.of(), urgent);
  }

  @Test
  void rejectsUnknownToken() {
    assertEquals(403, post("/beats", "guessed", Json.write(beat("n1", true))).statusCode());
    assertEquals(403, post("/peers", "guessed", "[\"web.n1\"]").statusCode());
    assertEquals(403, get("/plans/web.n1", "guessed").statusCode());
  }

  @Test
  void malformedBeatIsRejectedAndNotStored() {
    assertEquals(400, post("/beats", token, "{}").statusCode());
    assertTrue(channel.beatOf("web.n1").isEmpty());
  }

  @Test
  void peersOfTheSameClusterCanBeWatched() {
    post("/beats", token, Json.write(beat("n1", false)));
    channel.storeBeat("other.n1", Json.write(Samples.beat("other", "n1", 4)));

    HttpResponse<String> reply = post("/peers", token, "[\"web.n1\",\"web.n2\",\"other.n1\"]");

    Beat sent = beat("n1", false);
    assertEquals(
        "[{\"key\":\"web.n1\",\"boot\":\"%s\",\"sequence\":%d}]"
            .formatted(sent.boot(), sent.sequence()),
        reply.body());
  }

  @Test
  void aNodeFetchesItsOwnPlanOnly() throws MalformedMessageException {
    Plan plan = Samples.plan("p1", spec, Samples.node(spec, "n1"));
    channel.publish(spec, Samples.node(spec, "n1"), plan);
    channel.publish(spec, Samples.node(spec, "n2"), plan);

    assertEquals(plan, Json.read(get("/plans/web.n1", token).body(), Plan.class));
    assertEquals(403, get("/plans/web.n2", token).statusCode());
  }

  private static Beat beat(String node, boolean isUrgent) {
    Beat sample = Samples.beat("web", node, 7);
    return Beat.builder("web", node, sample.boot())
        .sequence(7)
        .uptime(sample.uptime())
        .urgent(isUrgent)
        .planVersion("p1")
        .attributes(sample.attributes())
        .build();
  }

  private HttpResponse<String> post(String path, String bearer, String body) {
    return send(path, bearer, HttpRequest.newBuilder().POST(BodyPublishers.ofString(body)));
  }

  private HttpResponse<String> get(String path, String bearer) {
    return send(path, bearer, HttpRequest.newBuilder().GET());
  }

  private HttpResponse<String> send(String path, String bearer, HttpRequest.Builder request) {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(
          request
              .uri(URI.create(server.url() + path))
              .header("Authorization", "Bearer " + bearer)
              .build(),
          BodyHandlers.ofString());
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
