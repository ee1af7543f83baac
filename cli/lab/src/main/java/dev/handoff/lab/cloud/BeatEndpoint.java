package dev.handoff.lab.cloud;

import com.google.gson.Gson;
import com.google.gson.JsonSyntaxException;
import dev.handoff.controller.memory.MemoryNodeChannel;
import dev.handoff.events.Beat;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.lab.net.LabLink;
import dev.handoff.ui.http.LocalHttpServer;
import dev.handoff.ui.http.LocalHttpServer.Reply;
import dev.handoff.ui.http.LocalHttpServer.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * The HTTP endpoint that replaces DynamoDB for the lab's beacons. It answers a heartbeat with the
 * node's orders, and serves plans and the peers' heartbeats. Each token is valid for one node, like
 * instance credentials.
 *
 * <p>Only urgent heartbeats invoke the controller immediately, as with the stream filter in
 * production.
 */
public final class BeatEndpoint {

  private record Identity(String cluster, String node) {
    String key() {
      return MemoryNodeChannel.key(cluster, node);
    }
  }

  private record CutLink(String node, LabLink link) {}

  /** The part of a peer's heartbeat that shows whether the peer is alive. */
  private record PeerBeat(String key, String boot, long sequence) {}

  /**
   * How long a request over a cut link hangs. This is longer than any beacon waits for a response.
   */
  private static final Duration HANG_TIME = Duration.ofSeconds(30);

  private final MemoryNodeChannel channel;
  private final Consumer<Beat> urgentBeats;
  private final Map<String, Identity> identitiesByToken = new ConcurrentHashMap<>();
  private final Set<CutLink> cutLinks = ConcurrentHashMap.newKeySet();

  /**
   * Creates the endpoint, and registers its handlers on the server.
   *
   * @param urgentBeats receives each urgent heartbeat after it has been stored
   */
  public BeatEndpoint(
      LocalHttpServer server, MemoryNodeChannel channel, Consumer<Beat> urgentBeats) {
    this.channel = channel;
    this.urgentBeats = urgentBeats;
    server.addHandler("/beats", this::handleHeartbeat);
    server.addHandler("/peers", this::handlePeersRequest);
    server.addHandler("/orders", this::handleOrdersRequest);
    server.addHandler("/plans", this::handlePlanRequest);
  }

  /** Registers a node and returns its token. */
  public String registerNode(String cluster, String node) {
    String token = LocalHttpServer.newToken();
    identitiesByToken.put(token, new Identity(cluster, node));
    return token;
  }

  /** Cuts or restores a node's link to the store or its peers. */
  public void setConnected(String node, LabLink link, boolean connected) {
    if (connected) {
      cutLinks.remove(new CutLink(node, link));
    } else {
      cutLinks.add(new CutLink(node, link));
    }
  }

  /**
   * Simulates a network partition if the node's link is cut: blocks until the calling beacon has
   * timed out, and then throws.
   */
  private void hangIfLinkIsCut(Identity identity, LabLink link) throws IOException {
    if (cutLinks.contains(new CutLink(identity.node, link))) {
      LockSupport.parkNanos(HANG_TIME.toNanos());
      throw new IOException(identity.node + " is cut from the " + link);
    }
  }

  private Reply handleHeartbeat(Request request) throws IOException {
    Identity identity = identitiesByToken.get(request.token());
    if (identity == null) {
      return forbiddenReply();
    }
    hangIfLinkIsCut(identity, LabLink.STORE);
    Beat beat;
    try {
      beat = Json.read(request.body(), Beat.class);
    } catch (MalformedMessageException e) {
      return Reply.refused(400, String.valueOf(e.getMessage()));
    }
    if (!beat.cluster().equals(identity.cluster) || !beat.node().equals(identity.node)) {
      return Reply.refused(403, "this token is valid for " + identity.key() + " only");
    }
    Reply reply =
        channel.storeBeat(identity.key(), request.body()).map(Reply::json).orElse(Reply.NO_CONTENT);
    if (beat.urgent()) {
      urgentBeats.accept(beat);
    }
    return reply;
  }

  private Reply handlePeersRequest(Request request) throws IOException {
    Identity identity = identitiesByToken.get(request.token());
    if (identity == null) {
      return forbiddenReply();
    }
    hangIfLinkIsCut(identity, LabLink.PEERS);
    hangIfLinkIsCut(identity, LabLink.STORE);
    List<PeerBeat> found = new ArrayList<>();
    try {
      for (String key : new Gson().fromJson(request.body(), String[].class)) {
        if (key.startsWith(MemoryNodeChannel.key(identity.cluster, ""))) {
          for (String body : channel.beatOf(key).stream().toList()) {
            Beat beat = Json.read(body, Beat.class);
            found.add(new PeerBeat(key, beat.boot(), beat.sequence()));
          }
        }
      }
    } catch (JsonSyntaxException | MalformedMessageException e) {
      return Reply.refused(400, String.valueOf(e.getMessage()));
    }
    return Reply.json(Json.write(found));
  }

  private Reply handleOrdersRequest(Request request) throws IOException {
    Identity identity = identitiesByToken.get(request.token());
    if (identity == null) {
      return forbiddenReply();
    }
    hangIfLinkIsCut(identity, LabLink.STORE);
    return Reply.json("[" + channel.ordersOf(identity.key()).orElse("") + "]");
  }

  private Reply handlePlanRequest(Request request) throws IOException {
    Identity identity = identitiesByToken.get(request.token());
    if (identity == null || !identity.key().equals(request.path())) {
      return forbiddenReply();
    }
    hangIfLinkIsCut(identity, LabLink.STORE);
    return channel.planOf(identity.key()).map(Reply::json).orElse(Reply.refused(404, "no plan"));
  }

  private static Reply forbiddenReply() {
    return Reply.refused(403, "missing or invalid node token");
  }
}
