package dev.handoff.beacon.host.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsServer;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Monitor.Tls;
import dev.handoff.testing.LinuxOnly;
import dev.handoff.testing.http.SelfSigned;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real server that has a certificate for {@code www.example.test}, signed by itself. */
class HttpsCheckTest {

  private static final String NAME = "www.example.test";
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private static @Nullable HttpsServer server;
  private static @Nullable X509TrustManager trusted;
  private static volatile String askedFor = "";

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    SSLContext context = SelfSigned.context(folder.resolve("keys.p12"), NAME);
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(SelfSigned.load(folder.resolve("keys.p12")));
    trusted = (X509TrustManager) trust.getTrustManagers()[0];
    HttpsServer made =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    made.setHttpsConfigurator(new HttpsConfigurator(context));
    made.createContext("/", HttpsCheckTest::answer);
    made.start();
    server = made;
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      server.stop(0);
    }
  }

  private static void answer(HttpExchange exchange) throws IOException {
    ExtendedSSLSession session = (ExtendedSSLSession) ((HttpsExchange) exchange).getSSLSession();
    askedFor =
        session.getRequestedServerNames().stream()
            .map(Object::toString)
            .collect(Collectors.joining());
    exchange.sendResponseHeaders(200, -1);
    exchange.close();
  }

  @Test
  void untrustedCertificateIsUnknown() {
    TaskResult.Unknown unknown =
        assertInstanceOf(
            TaskResult.Unknown.class, new HttpCheck(check(null, null), TIMEOUT, new Task(1)).run());

    assertTrue(unknown.detail().contains("certification path"), unknown::detail);
  }

  @Test
  void acceptsAnyCertificateIfConfigured() {
    assertEquals(
        TaskResult.OK,
        new HttpCheck(check(null, new Tls(false, null, null, null, null)), TIMEOUT, new Task(1))
            .run());
  }

  @Test
  void certificateNameMismatchIsUnknown() throws Exception {
    TaskResult.Unknown unknown =
        assertInstanceOf(
            TaskResult.Unknown.class, trusting(null, new Tls(true, null, null, null, null)));

    assertTrue(unknown.detail().contains("127.0.0.1"), unknown::detail);
    assertInstanceOf(
        TaskResult.Unknown.class,
        trusting(null, new Tls(true, "other.example.test", null, null, null)));
  }

  @Test
  void sendsConfiguredServerName() throws Exception {
    assertEquals(TaskResult.OK, trusting(null, new Tls(true, NAME, null, null, null)));
    assertTrue(askedFor.contains(NAME), () -> "asked for " + askedFor);
  }

  @Test
  void serverNameDefaultsToHost() throws Exception {
    assertEquals(TaskResult.OK, trusting(NAME + ":443", null));
    assertTrue(askedFor.contains(NAME), () -> "asked for " + askedFor);
  }

  @Test
  @LinuxOnly
  void verifiesTheNameOfTheUrlAtWhicheverAddressAnswers() {
    Check.Http named = Check.Http.ofUrl(check(null, null).url().replace("127.0.0.1", NAME));
    NameLookup names =
        new NameLookup(_ ->
            new InetAddress[] {
              InetAddress.ofLiteral("127.0.0.2"), InetAddress.ofLiteral("127.0.0.1")
            });

    assertEquals(
        TaskResult.OK,
        new HttpCheck(named, TIMEOUT, new Task(1)).run(names, () -> new TrustManager[] {trusted}));
    assertTrue(askedFor.contains(NAME), () -> "asked for " + askedFor);
  }

  @Test
  void certificateThatExpiresBetweenTwoChecksIsNoticed() {
    Expiring trust = new Expiring();
    assertEquals(TaskResult.OK, run(check(NAME, null), trust));

    trust.now = Instant.now().plus(Duration.ofDays(4_000));

    assertInstanceOf(TaskResult.Unknown.class, run(check(NAME, null), trust));
  }

  /** Trusts any certificate that is valid at a time which the test sets. */
  private static final class Expiring implements X509TrustManager {
    volatile Instant now = Instant.now();

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      chain[0].checkValidity(Date.from(now));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }

  private static TaskResult trusting(@Nullable String host, @Nullable Tls tls) {
    return run(check(host, tls), Objects.requireNonNull(trusted));
  }

  private static TaskResult run(Check.Http check, TrustManager trust) {
    return new HttpCheck(check, TIMEOUT, new Task(1))
        .run(NameLookup.SYSTEM, () -> new TrustManager[] {trust});
  }

  private static Check.Http check(@Nullable String host, @Nullable Tls tls) {
    int port = server == null ? 0 : server.getAddress().getPort();
    return new Check.Http("https://127.0.0.1:" + port + "/", List.of(), null, host, tls);
  }
}
