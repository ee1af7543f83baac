package dev.handoff.commands;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.operation.Operations;
import dev.handoff.events.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * Runs {@code handoff status} for each cloud against a stub server on loopback, to prepare the
 * JVM's class archive.
 *
 * <p>When the package is installed, the classes that this run loads are recorded and put into the
 * archive. Without the archive, the command spends most of its CPU time on loading the clouds'
 * SDKs.
 */
public final class StatusPriming {

  private static final String AWS_DEPLOYMENT =
      """
      {"region": "eu-central-1", "account": "123456789012", "tables": "handoff",
       "function": "arn:aws:lambda:eu-central-1:123456789012:function:handoff:live"}
      """;
  private static final String OCI_DEPLOYMENT =
      """
      {"cloud": "oci", "region": "eu-frankfurt-1", "compartment": "ocid1.compartment.oc1..a",
       "namespace": "a", "bucket": "handoff", "function": "ocid1.fnfunc.oc1..a",
       "functionEndpoint": "http://127.0.0.1:1"}
      """;

  /**
   * The JDK packages that implement TLS. They are loaded explicitly, because the stub server speaks
   * plain HTTP: the JDK has no API that creates a certificate.
   */
  private static final List<String> TLS_PACKAGES =
      List.of("sun/security", "com/sun/crypto/provider", "sun/net/www/protocol/https");

  private StatusPriming() {}

  /**
   * Runs {@code status} against a stub of each cloud. The argument is an empty folder for temporary
   * files.
   *
   * @throws IOException if the stub cannot listen on loopback, or the folder cannot be written
   * @throws GeneralSecurityException if the JDK lacks TLS or RSA
   */
  public static void main(String[] args) throws IOException, GeneralSecurityException {
    Path folder = Path.of(args[0]);
    System.setProperty("aws.accessKeyId", "priming");
    System.setProperty("aws.secretAccessKey", "priming");
    loadTlsClasses();
    HttpServer stub =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    stub.createContext("/", StatusPriming::handleStubRequest);
    stub.start();
    try {
      String url = "http://127.0.0.1:" + stub.getAddress().getPort();
      runStatusCommand(folder, AWS_DEPLOYMENT, Map.of("AWS_ENDPOINT_URL", url));
      runStatusCommand(
          folder,
          OCI_DEPLOYMENT,
          Map.of(
              "HANDOFF_OCI_ENDPOINT",
              url,
              "OCI_CLI_CONFIG_FILE",
              writeOciProfile(folder).toString()));
    } finally {
      stub.stop(0);
    }
  }

  private static void runStatusCommand(
      Path folder, String deploymentJson, Map<String, String> environment) throws IOException {
    Path file = Files.writeString(folder.resolve("deployment.json"), deploymentJson);
    Handoff.commandLine(environment).execute("status", "--deployment", file.toString());
  }

  private static Path writeOciProfile(Path folder) throws IOException, GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    byte[] key = generator.generateKeyPair().getPrivate().getEncoded();
    Path pem =
        Files.writeString(
            folder.resolve("key.pem"),
            "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                .formatted("PRIVATE KEY", Base64.getMimeEncoder().encodeToString(key)));
    String profile =
        """
        [DEFAULT]
        tenancy=ocid1.tenancy.oc1..a
        user=ocid1.user.oc1..a
        fingerprint=00
        region=eu-frankfurt-1
        key_file=%s
        """
            .formatted(pem);
    return Files.writeString(folder.resolve("config"), profile);
  }

  private static void loadTlsClasses() throws IOException, GeneralSecurityException {
    SSLContext.getDefault().createSSLEngine().getSupportedCipherSuites();
    Path base = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/java.base");
    for (String name : TLS_PACKAGES) {
      try (Stream<Path> files = Files.walk(base.resolve(name))) {
        files
            .map(file -> base.relativize(file).toString())
            .filter(file -> file.endsWith(".class"))
            .map(file -> file.replaceFirst("\\.class$", "").replace('/', '.'))
            .forEach(type -> Class.forName(Object.class.getModule(), type));
      }
    }
  }

  private static void handleStubRequest(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      String operation = String.valueOf(exchange.getRequestHeaders().getFirst("X-Amz-Target"));
      String path = exchange.getRequestURI().getPath();
      String reply = path.equals("/") ? awsResponseBody(operation, body) : ociResponseBody(path);
      byte[] bytes = (reply.isEmpty() ? "{\"code\": \"ObjectNotFound\"}" : reply).getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.getResponseHeaders().set("ETag", "1");
      exchange.sendResponseHeaders(reply.isEmpty() ? 404 : 200, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  private static String awsResponseBody(String operation, String requestBody) {
    if (operation.endsWith(".Query")) {
      return "{\"Items\": [{\"cluster\": {\"S\": \"on-aws\"}}]}";
    }
    if (operation.endsWith(".GetItem")) {
      return "{\"Item\": {\"version\": {\"N\": \"1\"}, \"record\": {\"S\": %s}}}"
          .formatted(
              Json.write(sampleRecordJson("on-aws", "{type: elastic-ip, allocation: eipalloc-a}")));
    }
    return requestBody.startsWith("Action=")
        ? "<Response><addressesSet><item><allocationId>eipalloc-a</allocationId>"
            + "<networkInterfaceId>eni-a</networkInterfaceId></item></addressesSet></Response>"
        : "{\"Responses\": {}}";
  }

  /**
   * Returns the stub's response to a request to Oracle Cloud, or an empty string if the requested
   * object does not exist.
   */
  private static String ociResponseBody(String path) {
    if (path.endsWith("/o")) {
      return "{\"objects\": [{\"name\": \"clusters/on-oci/record\", \"timeModified\": \"2026-01-01T00:00:00Z\"}], \"prefixes\": [\"clusters/on-oci/\"]}";
    }
    return path.endsWith("/record")
        ? "{\"version\": 1, \"writer\": \"a\", \"record\": %s}"
            .formatted(
                sampleRecordJson("on-oci", "{type: private-ip, address: 10.0.0.9, prefix: 24}"))
        : "";
  }

  private static String sampleRecordJson(String cluster, String addressYaml) {
    String spec =
        """
        cluster: %s
        nodes: {a: {instance: i-a, interface: eni-a}, b: {instance: i-b, interface: eni-b}}
        groups: {web: {resources: {address: %s, proxy: {type: systemd, unit: proxy}}}}
        """
            .formatted(cluster, addressYaml);
    var read = (SpecResult.Valid) SpecReader.read("cluster.yaml", spec);
    return Json.write(Operations.create(read.spec(), 1, Instant.now(), null));
  }
}
