package dev.handoff.beacon.transport;

import dev.handoff.beacon.loop.message.PeerBeat;
import dev.handoff.beacon.transport.HttpCall.Response;
import dev.handoff.events.Beat;
import dev.handoff.events.Orders;
import dev.handoff.events.Plan;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * JSON over HTTP, as the lab's embedded cloud speaks it:
 *
 * <ul>
 *   <li>{@code POST /beats} with a beat: 200 with orders, or 204 when there are none;
 *   <li>{@code POST /peers} with a list of keys: a list of {@link PeerBeat};
 *   <li>{@code GET /orders}: a list with this node's orders, or an empty list;
 *   <li>{@code GET /plans/{key}}: the plan of this node.
 * </ul>
 *
 * Every request carries {@code Authorization: Bearer} with the node's token.
 */
public final class HttpTransport implements Transport {

  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final URI base;
  private final @Nullable StoreSockets sockets;
  private final String key;
  private final Map<String, List<String>> headers;

  /**
   * Creates a transport to the lab's store.
   *
   * @param base without a trailing slash
   * @param key this node's key in the store
   */
  public HttpTransport(URI base, String token, String key) {
    this.base = base;
    this.sockets =
        "https".equals(base.getScheme())
            ? new StoreSockets((SSLSocketFactory) SSLSocketFactory.getDefault(), null)
            : null;
    this.key = key;
    this.headers =
        Map.of(
            "Authorization", List.of("Bearer " + token),
            "Content-Type", List.of("application/json"));
  }

  @Override
  public Reply publish(Beat beat) {
    try {
      Response answer = call("POST", "/beats", Json.write(beat));
      if (answer.status() == 204) {
        return new Reply.Acknowledged(null, null);
      }
      return answer.isOk()
          ? new Reply.Acknowledged(Json.read(answer.body(), Orders.class), null)
          : new Reply.Failed(refusal("/beats", answer));
    } catch (IOException | MalformedMessageException e) {
      return new Reply.Failed("POST " + base + "/beats: " + e);
    }
  }

  @Override
  public List<PeerBeat> peers(List<Plan.Peer> peers) throws StoreUnavailableException {
    String keys = Json.write(peers.stream().map(Plan.Peer::key).toList());
    return List.of(read("POST", "/peers", keys, PeerBeat[].class));
  }

  @Override
  public @Nullable Orders orders() throws StoreUnavailableException {
    Orders[] found = read("GET", "/orders", "", Orders[].class);
    return found.length == 0 ? null : found[0];
  }

  @Override
  public StoredPlan plan() throws StoreUnavailableException {
    String path = "/plans/" + URLEncoder.encode(key, StandardCharsets.UTF_8);
    return new StoredPlan(text("GET", path, ""));
  }

  private <T> T read(String method, String path, String body, Class<T> type)
      throws StoreUnavailableException {
    try {
      return Json.read(text(method, path, body), type);
    } catch (MalformedMessageException e) {
      throw new StoreUnavailableException(method + " " + base + path + ": " + e, e);
    }
  }

  private String text(String method, String path, String body) throws StoreUnavailableException {
    try {
      Response answer = call(method, path, body);
      if (!answer.isOk()) {
        throw new StoreUnavailableException(refusal(path, answer));
      }
      return answer.body();
    } catch (IOException e) {
      throw new StoreUnavailableException(method + " " + base + path + ": " + e, e);
    }
  }

  private Response call(String method, String path, String body) throws IOException {
    var limits = new HttpCall.CallLimits(TIMEOUT, TIMEOUT, HttpCall.MAX_BYTES);
    return HttpCall.send(method, URI.create(base + path), headers, body, limits, sockets);
  }

  private String refusal(String path, Response answer) {
    return base + path + " answered " + answer.status() + ": " + answer.body().strip();
  }
}
