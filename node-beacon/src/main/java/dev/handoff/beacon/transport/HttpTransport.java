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
 * The transport to the lab's embedded cloud, which uses JSON over HTTP:
 *
 * <ul>
 *   <li>{@code POST /beats} with a heartbeat: 200 with orders, or 204 when there are none;
 *   <li>{@code POST /peers} with a list of keys: a list of {@link PeerBeat};
 *   <li>{@code GET /orders}: a list with this node's orders, or an empty list;
 *   <li>{@code GET /plans/{key}}: the plan of this node.
 * </ul>
 *
 * Every request carries {@code Authorization: Bearer} with the node's token.
 */
public final class HttpTransport implements Transport {

  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final URI baseUrl;
  private final @Nullable StoreSockets sockets;
  private final String key;
  private final Map<String, List<String>> headers;

  /**
   * Creates a transport to the lab's store.
   *
   * @param baseUrl the store's URL, without a trailing slash
   * @param key this node's key in the store
   */
  public HttpTransport(URI baseUrl, String token, String key) {
    this.baseUrl = baseUrl;
    this.sockets =
        "https".equals(baseUrl.getScheme())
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
      Response response = sendRequest("POST", "/beats", Json.write(beat));
      if (response.status() == 204) {
        return new Reply.Acknowledged(null, null);
      }
      return response.isOk()
          ? new Reply.Acknowledged(Json.read(response.body(), Orders.class), null)
          : new Reply.Failed(describeErrorResponse("/beats", response));
    } catch (IOException | MalformedMessageException e) {
      return new Reply.Failed("POST " + baseUrl + "/beats: " + e);
    }
  }

  @Override
  public List<PeerBeat> readPeers(List<Plan.Peer> peers) throws StoreUnavailableException {
    String keys = Json.write(peers.stream().map(Plan.Peer::key).toList());
    return List.of(fetchJson("POST", "/peers", keys, PeerBeat[].class));
  }

  @Override
  public @Nullable Orders readOrders() throws StoreUnavailableException {
    Orders[] found = fetchJson("GET", "/orders", "", Orders[].class);
    return found.length == 0 ? null : found[0];
  }

  @Override
  public StoredPlan readPlan() throws StoreUnavailableException {
    String path = "/plans/" + URLEncoder.encode(key, StandardCharsets.UTF_8);
    return new StoredPlan(fetchText("GET", path, ""));
  }

  private <T> T fetchJson(String method, String path, String body, Class<T> type)
      throws StoreUnavailableException {
    try {
      return Json.read(fetchText(method, path, body), type);
    } catch (MalformedMessageException e) {
      throw new StoreUnavailableException(method + " " + baseUrl + path + ": " + e, e);
    }
  }

  private String fetchText(String method, String path, String body)
      throws StoreUnavailableException {
    try {
      Response response = sendRequest(method, path, body);
      if (!response.isOk()) {
        throw new StoreUnavailableException(describeErrorResponse(path, response));
      }
      return response.body();
    } catch (IOException e) {
      throw new StoreUnavailableException(method + " " + baseUrl + path + ": " + e, e);
    }
  }

  private Response sendRequest(String method, String path, String body) throws IOException {
    var limits = new HttpCall.CallLimits(TIMEOUT, TIMEOUT, HttpCall.MAX_BYTES);
    return HttpCall.send(method, URI.create(baseUrl + path), headers, body, limits, sockets);
  }

  private String describeErrorResponse(String path, Response response) {
    return baseUrl + path + " answered " + response.status() + ": " + response.body().strip();
  }
}
