package dev.handoff.beacon.host.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import dev.handoff.beacon.config.Allowed;
import dev.handoff.beacon.config.Allowed.Names;
import dev.handoff.beacon.host.exec.AllowedCommands;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Monitor.Tls;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A server that demands a client certificate. OpenSSL makes the private CA and all files. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before the first test
@Requires(Tool.OPENSSL)
class ClientCertificateTest {

  private static final String FILES =
      """
      set -e
      ec='-newkey ec -pkeyopt ec_paramgen_curve:P-256'
      for ca in ca other-ca; do openssl req -x509 $ec -nodes -subj /CN=$ca -keyout $ca.key -out $ca.pem; done
      issue() {
        openssl req $2 -nodes -subj /CN=$1 -addext subjectAltName=IP:127.0.0.1 -keyout $1.key |
          openssl x509 -req -CA ca.pem -CAkey ca.key -copy_extensions copy -days $3 -out $1.pem
      }
      issue server "$ec" 1; issue client '-newkey rsa:2048' 1; issue expired "$ec" -1
      cat client.key client.pem ca.pem >both.pem
      printf %s "$(cat other-ca.pem)" "$(cat ca.pem)" | sed 's/^/  /' >joined.pem
      openssl pkey -in client.key -traditional -out old.key
      """;

  private Path folder;
  private HttpsServer server;

  @BeforeAll
  void start(@TempDir Path temporary) throws Exception {
    folder = temporary;
    Process openssl =
        new ProcessBuilder("sh", "-c", FILES)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(openssl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, openssl.waitFor(), output);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        PemFiles.loadKeyManagers(file("server.pem"), file("server.key")),
        PemFiles.loadTrustManagers(file("ca.pem")),
        null);
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(context) {
          @Override
          public void configure(HttpsParameters parameters) {
            SSLParameters demanding = context.getDefaultSSLParameters();
            demanding.setNeedClientAuth(true);
            parameters.setSSLParameters(demanding);
          }
        });
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    server.start();
  }

  @AfterAll
  void stop() {
    if (server != null) {
      server.stop(0);
    }
  }

  @Test
  void passesWithTheCaAndACertificate() {
    assertEquals(TaskResult.OK, run("ca.pem", "client.pem", "client.key"));
  }

  @Test
  void findsTheKeyInTheFileOfTheCertificate() {
    assertEquals(TaskResult.OK, run("ca.pem", "both.pem", null));
  }

  /** A template indents a file, and {@code cat} joins files that lack their last line break. */
  @Test
  void findsACertificateInAFileThatIsIndentedAndJoined() {
    assertEquals(TaskResult.OK, run("joined.pem", "both.pem", null));
  }

  @Test
  void failsWithoutACertificate() {
    assertInstanceOf(TaskResult.Failed.class, run("ca.pem", null, null));
  }

  @Test
  void aServerOfAnotherCaIsUnknown() {
    assertInstanceOf(TaskResult.Unknown.class, run("other-ca.pem", "both.pem", null));
  }

  @Test
  void anExpiredClientCertificateIsUnknown() {
    assertEquals(
        new TaskResult.Unknown(
            "the certificate in " + file("expired.pem") + " is not valid at this time"),
        run("ca.pem", "expired.pem", "expired.key"));
  }

  @Test
  void aMissingFileIsUnknown() {
    assertEquals(
        new TaskResult.Unknown(file("none.pem") + " is not a readable file of at most 1 MB"),
        run("none.pem", null, null));
  }

  @Test
  void saysHowToConvertAKeyOfAnotherFormat() {
    assertEquals(
        new TaskResult.Unknown(
            file("old.key")
                + " has no unencrypted key in PKCS #8 format: convert it with openssl pkey"),
        run("ca.pem", "client.pem", "old.key"));
  }

  @Test
  void readsOnlyFilesThatTheMachineAllows() {
    AllowedCommands allowed =
        new AllowedCommands(
            new Allowed(
                Names.NONE,
                Set.of(),
                Names.NONE,
                Names.of(folder + "/"),
                Names.NONE,
                Names.NONE,
                Allowed.AGENT_ROOT));

    assertNull(allowed.refusalReason(check("ca.pem", "client.pem", "client.key")));
    assertEquals(
        "the beacon.yaml of this machine does not allow %s: add it to 'files' of 'allow' in beacon_settings, and enroll again"
            .formatted(file("../host.key")),
        allowed.refusalReason(check("ca.pem", "client.pem", "../host.key")));
  }

  private TaskResult run(String ca, @Nullable String certificate, @Nullable String key) {
    return new HttpCheck(check(ca, certificate, key), Duration.ofSeconds(20), new Task(1)).run();
  }

  private Check.Http check(String ca, @Nullable String certificate, @Nullable String key) {
    Tls tls =
        new Tls(
            true,
            null,
            file(ca),
            certificate == null ? null : file(certificate),
            key == null ? null : file(key));
    return new Check.Http(
        "https://127.0.0.1:" + server.getAddress().getPort() + "/", List.of(), null, null, tls);
  }

  private String file(String name) {
    return folder.resolve(name).toString();
  }
}
