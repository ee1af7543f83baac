package dev.handoff.aws.local;

import com.amazonaws.services.dynamodbv2.local.server.LocalDynamoDBRequestHandler;
import com.amazonaws.services.dynamodbv2.local.server.LocalDynamoDBServerHandler;
import dev.handoff.aws.client.AwsSettings;
import dev.handoff.aws.client.AwsSettings.Endpoints;
import dev.handoff.aws.dynamodb.Tables;
import dev.handoff.testing.requests.AwsRequestRecorder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.ContextHandler;
import org.eclipse.jetty.server.handler.ContextHandlerCollection;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * DynamoDB Local with Streams, in memory, on a loopback port. Only its request handlers are used,
 * because its own server listens on every interface and sends telemetry. Its licence limits it to
 * tests: never ship it.
 */
public final class DynamoDbLocalServer implements AutoCloseable {

  /**
   * The function's credentials. DynamoDB Local accepts any alphanumeric key. Here the key names the
   * role whose policy must allow the requests.
   */
  public static final AwsCredentialsProvider CREDENTIALS = credentials("function");

  /** Credentials for test setup and inspection. Their requests are not recorded. */
  public static final AwsCredentialsProvider TEST = credentials(AwsRequestRecorder.TEST);

  public static final String ACCOUNT = "123456789012";
  public static final Region REGION = Region.EU_CENTRAL_1;

  private static @Nullable DynamoDbLocalServer shared;

  private final Server server;

  private DynamoDbLocalServer(Server server) {
    this.server = server;
  }

  /** Credentials of a role. */
  public static AwsCredentialsProvider credentials(String role) {
    return StaticCredentialsProvider.create(AwsBasicCredentials.create(role, "test"));
  }

  /** Starts a server on a port that is free, with no tables. */
  public static DynamoDbLocalServer start() {
    return start(0);
  }

  /**
   * Starts a server with no tables.
   *
   * @param port on loopback; zero: any that is free
   */
  public static DynamoDbLocalServer start(int port) {
    Server server = new Server(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    // The 0 stands for no proxied port; then: in memory, no file, one database for all keys and
    // regions, no artificial delay of table creation.
    var requests = new LocalDynamoDBRequestHandler(0, true, null, true, false);
    ContextHandler context = new ContextHandler();
    context.setHandler(new RecordingHandler(new LocalDynamoDBServerHandler(requests, null)));
    server.setHandler(new ContextHandlerCollection(context));
    try {
      server.start();
    } catch (Exception e) {
      throw new IllegalStateException("DynamoDB Local did not start on port " + port, e);
    }
    return new DynamoDbLocalServer(server);
  }

  /** One server for all tests of this JVM; each takes tables of its own. Ends with the JVM. */
  public static synchronized DynamoDbLocalServer shared() {
    if (shared == null) {
      shared = start();
    }
    return shared;
  }

  public URI endpoint() {
    int port = ((ServerConnector) server.getConnectors()[0]).getLocalPort();
    return URI.create("http://127.0.0.1:" + port);
  }

  /** Returns settings that point to this server, and nowhere for other services. */
  public AwsSettings settings(String tables) {
    return settings(tables, endpoint());
  }

  /** Like {@link #settings(String)}, through a proxy. */
  public static AwsSettings settings(String tables, URI endpoint) {
    URI nowhere = URI.create("http://127.0.0.1:1");
    return new AwsSettings(REGION, ACCOUNT, tables, new Endpoints(endpoint, nowhere, nowhere));
  }

  /** Creates the tables with this prefix and returns a test client. */
  public DynamoDbClient client(String tables) {
    DynamoDbClient client =
        DynamoDbClient.builder()
            .region(REGION)
            .credentialsProvider(TEST)
            .endpointOverride(endpoint())
            // On a busy machine the first call takes longer than the controller would wait.
            .httpClient(
                UrlConnectionHttpClient.builder().socketTimeout(Duration.ofMinutes(1)).build())
            .build();
    new Tables(tables).create(client);
    return client;
  }

  @Override
  public void close() {
    try {
      server.stop();
    } catch (Exception e) {
      throw new IllegalStateException("DynamoDB Local did not stop", e);
    }
  }

  /** Serves until the process is ended: {@code DynamoDbLocalServer [port [table-prefix]]}. */
  @SuppressWarnings("SystemOut")
  public static void main(String[] arguments) {
    DynamoDbLocalServer server = start(arguments.length > 0 ? Integer.parseInt(arguments[0]) : 0);
    if (arguments.length > 1) {
      server.client(arguments[1]).close();
    }
    System.out.println(server.endpoint());
  }
}
