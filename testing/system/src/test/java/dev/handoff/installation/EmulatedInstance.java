package dev.handoff.installation;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.handoff.beacon.config.ConfigReader;
import dev.handoff.beacon.config.ConfigResult;
import dev.handoff.beacon.host.Transports;
import dev.handoff.beacon.transport.Transport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.helpers.NOPLogger;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * A fake EC2 metadata service that gives the role's credentials to every process. Written from
 * AWS's page "Instance metadata categories", because the real service exists only on EC2.
 */
public final class EmulatedInstance implements AutoCloseable {

  /** The access key of the role's session. */
  static final String ACCESS_KEY = "ASIANODE";

  private static final String ROLES = "/latest/meta-data/iam/security-credentials/";

  private final Map<String, String> pages = new ConcurrentHashMap<>();
  private final HttpServer metadata;

  EmulatedInstance(String account, String instance) throws IOException {
    this(account, instance, ACCESS_KEY);
  }

  /** Starts the service with another access key for the role's session. */
  public EmulatedInstance(String account, String instance, String accessKey) throws IOException {
    show("instance-id", instance);
    pages.putAll(
        Map.of(
            "/latest/api/token",
            "session",
            "/latest/meta-data/services/partition",
            "aws",
            "/latest/meta-data/services/domain",
            "amazonaws.com",
            "/latest/dynamic/instance-identity/document",
            """
            {"region": "eu-central-1", "accountId": "%s", "instanceId": "%s"}\
            """
                .formatted(account, instance),
            ROLES,
            "node",
            ROLES + "node",
            """
            {"AccessKeyId": "%s", "SecretAccessKey": "secret", "Token": "token",
             "Expiration": "%s"}\
            """
                .formatted(accessKey, Instant.now().plus(Duration.ofHours(6)))));
    metadata = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    metadata.createContext("/", this::answer);
    metadata.start();
  }

  /** Sets an item below {@code meta-data}. */
  public void show(String item, String value) {
    pages.put("/latest/meta-data/" + item, value);
  }

  /** Where the service listens. */
  public URI endpoint() {
    return URI.create("http://127.0.0.1:" + metadata.getAddress().getPort());
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String page = pages.getOrDefault(exchange.getRequestURI().getPath(), "");
      byte[] bytes = page.getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(page.isEmpty() ? 404 : 200, page.isEmpty() ? -1 : bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  /**
   * The real transport of this machine's beacon.
   *
   * @param folder where its configuration is written to
   */
  Transport beacon(Path folder, URI store) throws IOException {
    String yaml =
        """
        cluster: web
        node: a
        state-directory: %s
        transport: {type: dynamodb, table: handoff-nodes, region: eu-central-1, endpoint: "%s",
                    metadata: "http://127.0.0.1:%d"}
        """
            .formatted(folder, store, metadata.getAddress().getPort());
    Path file = Files.writeString(folder.resolve("beacon.yaml"), yaml);
    return switch (ConfigReader.read(file, Map.of())) {
      case ConfigResult.Valid valid -> Transports.open(valid.config(), NOPLogger.NOP_LOGGER);
      case ConfigResult.Invalid invalid -> throw new AssertionError(invalid.problems());
    };
  }

  /** Any other process of this machine, with AWS's own client. */
  static DynamoDbClient process(URI store) {
    return DynamoDbClient.builder()
        .region(Region.EU_CENTRAL_1)
        .endpointOverride(store)
        .credentialsProvider(
            StaticCredentialsProvider.create(
                AwsSessionCredentials.create(ACCESS_KEY, "secret", "token")))
        .build();
  }

  @Override
  public void close() {
    metadata.stop(0);
  }
}
