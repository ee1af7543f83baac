package dev.handoff.beacon.footprint;

import static dev.handoff.testing.http.LoopbackServer.reply;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpExchange;
import dev.handoff.beacon.Plans;
import dev.handoff.events.Order;
import dev.handoff.events.Plan;
import dev.handoff.events.Role;
import dev.handoff.events.json.Json;
import dev.handoff.testing.aws.Ec2Metadata;
import dev.handoff.testing.http.LoopbackServer;
import dev.handoff.testing.oci.Functions;
import dev.handoff.testing.oci.InstanceKeys;
import dev.handoff.testing.oci.LocalObjectStorage;
import dev.handoff.testing.oci.LocalOci;
import dev.handoff.testing.oci.LocalStreaming;
import dev.handoff.testing.oci.OciMetadata;
import dev.handoff.testing.oci.OciReply;
import dev.handoff.testing.oci.OciRequest;
import dev.handoff.testing.oci.OciService;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Stores on loopback that answer every beat with the same orders: active. Oracle Cloud is the
 * emulator. DynamoDB is a stub, because DynamoDB Local cannot report that a beat has arrived.
 */
final class Stores implements AutoCloseable {

  static final String STREAM = "ocid1.stream.oc1.a";
  static final String FUNCTION = "ocid1.fnfunc.oc1.f";
  static final String BUCKET = "handoff";

  /** The boot that the orders are for. */
  static final String BOOT = "boot-1";

  /** Handshakes needed to warm up the store. */
  private static final int WARM_UP_HANDSHAKES = 100;

  private final Plan plan;
  private final AtomicLong beats = new AtomicLong();

  /** It appears in the orders once it is started. */
  final QuietPeer peer = new QuietPeer();

  private final LocalObjectStorage storage = new LocalObjectStorage(InstantSource.system());
  private final List<Runnable> closers = new ArrayList<>();
  private volatile Duration delay = Duration.ZERO;

  Stores(Plan plan) {
    this.plan = plan;
  }

  long beats() {
    return beats.get();
  }

  /** Makes each later request to DynamoDB or Oracle Cloud wait this long for its answer. */
  void setDelay(Duration delay) {
    this.delay = delay;
  }

  private void awaitDelay() {
    try {
      Thread.sleep(delay);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Starts a store like the lab's embedded cloud. */
  URI plain() {
    return started(LoopbackServer.start(this::answer));
  }

  /** Starts a store like DynamoDB; without TLS if the context is null. */
  URI dynamoDb(@Nullable SSLContext tls) {
    return started(
        tls == null
            ? LoopbackServer.start(this::answerAsDynamoDb)
            : LoopbackServer.start(tls, this::answerAsDynamoDb));
  }

  /** Starts the emulator of Oracle Cloud; without TLS if the context is null. */
  LocalOci oci(@Nullable SSLContext tls) {
    storage.bucket(BUCKET).put(BUCKET, "nodes/web/a/plan", Json.write(plan));
    storeOrders();
    LocalStreaming streaming = new LocalStreaming(InstantSource.system());
    streaming.create(STREAM, "a");
    Functions functions = new Functions();
    functions.adopt(FUNCTION, _ -> new byte[0]);
    OciService[] services = {this::noteBeat, streaming, storage, functions};
    LocalOci oci = tls == null ? LocalOci.start(services) : LocalOci.startWithTls(tls, services);
    oci.identity().issueTokensFor(Duration.ofHours(1));
    closers.add(oci::close);
    return oci;
  }

  /** Starts the metadata service of EC2. */
  URI ec2Metadata() {
    Ec2Metadata metadata = new Ec2Metadata("123456789012", "i-0a", "AK");
    closers.add(metadata::close);
    return metadata.endpoint();
  }

  /** Starts the metadata service of Oracle Cloud, for an instance with the store's own keys. */
  URI ociMetadata(Path keyStore, String password) throws IOException, GeneralSecurityException {
    KeyStore keys = KeyStore.getInstance(keyStore.toFile(), password.toCharArray());
    String alias = keys.aliases().nextElement();
    OciMetadata metadata =
        new OciMetadata(
            new InstanceKeys(
                (X509Certificate) keys.getCertificate(alias),
                (PrivateKey) keys.getKey(alias, password.toCharArray())));
    closers.add(metadata::close);
    return metadata.endpoint();
  }

  @Override
  public void close() {
    closers.forEach(Runnable::run);
  }

  static SSLContext tls(Path keyStore, String password)
      throws IOException, GeneralSecurityException {
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(keyStore)) {
      keys.load(in, password.toCharArray());
    }
    KeyManagerFactory managers =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    managers.init(keys, password.toCharArray());
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(managers.getKeyManagers(), null, null);
    return tls;
  }

  /**
   * Repeats handshakes until the store's side is compiled, so its warm-up does not count as beacon
   * startup. A cloud store is already warm.
   */
  static void warmUp(Path keyStore, String password, int port)
      throws IOException, GeneralSecurityException {
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(KeyStore.getInstance(keyStore.toFile(), password.toCharArray()));
    URI store = URI.create("https://localhost:" + port + "/");
    for (int greeted = 0; greeted < WARM_UP_HANDSHAKES; greeted++) {
      // Use a new context each time: a resumed session skips most of the work.
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(null, trust.getTrustManagers(), null);
      HttpsURLConnection call = (HttpsURLConnection) store.toURL().openConnection();
      call.setSSLSocketFactory(tls.getSocketFactory());
      call.setRequestProperty("X-Amz-Target", "DynamoDB_20120810.GetItem");
      // Oracle Cloud refuses the request, but only the handshake matters.
      var _ = call.getResponseCode();
      call.disconnect();
    }
  }

  private URI started(LoopbackServer server) {
    closers.add(server::close);
    return server.endpoint();
  }

  private void answer(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    switch (exchange.getRequestURI().getPath()) {
      case "/beats" -> {
        peer.onBeat(body);
        beats.incrementAndGet();
        reply(exchange, 200, orders());
      }
      case "/orders" -> reply(exchange, 200, "[" + orders() + "]");
      case "/peers" -> reply(exchange, 200, "[]");
      default -> reply(exchange, 200, Json.write(plan));
    }
  }

  private void answerAsDynamoDb(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    awaitDelay();
    String target = exchange.getRequestHeaders().getFirst("X-Amz-Target");
    switch (target.substring(target.indexOf('.') + 1)) {
      case "UpdateItem" -> {
        JsonObject values =
            JsonParser.parseString(body)
                .getAsJsonObject()
                .getAsJsonObject("ExpressionAttributeValues");
        peer.onBeat(values.getAsJsonObject(":beat").get("S").getAsString());
        beats.incrementAndGet();
        reply(exchange, 200, "{}");
      }
      case "GetItem" -> reply(exchange, 200, holder("Item", "plan", Json.write(plan)));
      default -> reply(exchange, 200, batch(JsonParser.parseString(body).getAsJsonObject()));
    }
  }

  /** The orders, if they are asked for; there are no peers. */
  private String batch(JsonObject input) {
    JsonArray items = new JsonArray();
    JsonObject table = input.getAsJsonObject("RequestItems").getAsJsonObject("nodes");
    for (JsonElement key : table.getAsJsonArray("Keys")) {
      JsonObject item = key.getAsJsonObject().deepCopy();
      if (item.getAsJsonObject("kind").get("S").getAsString().equals("orders")) {
        JsonObject orders = new JsonObject();
        orders.addProperty("S", orders());
        item.add("orders", orders);
        items.add(item);
      }
    }
    return "{\"Responses\":{\"nodes\":%s},\"UnprocessedKeys\":{}}".formatted(items);
  }

  /** Plays the controller when a beat arrives, and leaves the answer to the emulator. */
  private Optional<OciReply> noteBeat(OciRequest request) {
    awaitDelay();
    if (request.has("POST", "/messages")) {
      JsonObject message = request.json().getAsJsonArray("messages").get(0).getAsJsonObject();
      byte[] beat = Base64.getDecoder().decode(message.get("value").getAsString());
      try {
        peer.onBeat(new String(beat, StandardCharsets.UTF_8));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      storeOrders();
      beats.incrementAndGet();
    }
    return Optional.empty();
  }

  /** Writes only changed orders, because the beacon downloads them after each write. */
  private void storeOrders() {
    String name = "nodes/web/a/orders";
    String orders = orders();
    if (!storage.text(BUCKET, name).equals(Optional.of(orders))) {
      storage.put(BUCKET, name, orders);
    }
  }

  private static String holder(String name, String attribute, String text) {
    JsonObject value = new JsonObject();
    value.addProperty("S", text);
    JsonObject item = new JsonObject();
    item.add(attribute, value);
    JsonObject answer = JsonParser.parseString("{}").getAsJsonObject();
    answer.add(name, item);
    return answer.toString();
  }

  private String orders() {
    List<Order> active =
        plan.groups().stream()
            .map(g -> Order.forWholeGroup(g.name(), 1, Role.ACTIVE, Map.of()))
            .toList();
    return Json.write(Plans.orders(BOOT, 1, plan.version(), active, peer.forOrders()));
  }
}
