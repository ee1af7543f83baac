package dev.handoff.beacon.transport;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.handoff.beacon.SelfSigned;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The root signs the issuer, which signs the server. */
@SuppressWarnings("NullAway.Init") // set before the first test
class CompactTrustManagerTest {

  /** The authentication type of TLS 1.3. */
  private static final String TYPE = "UNKNOWN";

  @TempDir static Path folder;

  private static X509Certificate root;
  private static X509Certificate issuer;
  private static X509Certificate server;

  @BeforeAll
  static void createsAChain() throws Exception {
    root = create("root", "CN=Root", "-ext", "bc:c");
    issuer = create("issuer", "CN=Issuer", "-ext", "bc:c", "-signer", "root");
    server = create("server", "CN=Server", "-signer", "issuer");
  }

  @Test
  void acceptsAChainToATrustedRoot() {
    assertDoesNotThrow(() -> check(trusting(root), server, issuer));
  }

  @Test
  void acceptsAChainThatContinuesBeyondATrustedCertificate() {
    assertDoesNotThrow(() -> check(trusting(issuer), server, issuer, root));
  }

  @Test
  void acceptsAServerWhoseOwnCertificateIsTrusted() {
    assertDoesNotThrow(() -> check(trusting(server), server, issuer));
  }

  @Test
  void namesTheAuthorityThatIsNotTrusted() {
    var refusal =
        assertThrows(
            CertificateException.class, () -> check(new CompactTrustManager(null), server, issuer));

    assertEquals(
        "no valid certification path: the trust store lacks CN=Root", refusal.getMessage());
  }

  @Test
  void aTrustedNameIsNotEnoughWithoutItsKey() throws Exception {
    CompactTrustManager other = trusting(create("other", "CN=Root", "-ext", "bc:c"));

    assertThrows(CertificateException.class, () -> check(other, server, issuer));
  }

  @Test
  void findsTheRightOneOfTwoRootsWithTheSameName() throws Exception {
    X509Certificate renewed = create("renewed", "CN=Root", "-ext", "bc:c");
    CompactTrustManager both = trusting(renewed, root);

    assertDoesNotThrow(() -> check(both, server, issuer));
    assertDoesNotThrow(() -> check(both, renewed));
  }

  @Test
  void trustsEveryRootOfTheJvm() throws Exception {
    TrustManagerFactory standard = TrustManagerFactory.getInstance("PKIX");
    standard.init((KeyStore) null);
    X509Certificate[] roots =
        ((X509TrustManager) standard.getTrustManagers()[0]).getAcceptedIssuers();
    CompactTrustManager compact = new CompactTrustManager(null);

    assertTrue(roots.length > 0);
    for (X509Certificate each : roots) {
      assertDoesNotThrow(() -> check(compact, each));
    }
  }

  @Test
  void aHandshakeChecksTheHostName() throws Exception {
    Path file = folder.resolve("localhost.p12");
    HttpsServer https =
        HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    https.setHttpsConfigurator(new HttpsConfigurator(SelfSigned.context(file, "localhost")));
    SSLContext client = SSLContext.getInstance("TLS");
    client.init(null, new TrustManager[] {new CompactTrustManager(SelfSigned.load(file))}, null);
    https.start();
    try {
      int port = https.getAddress().getPort();

      assertEquals(404, status("https://localhost:" + port, client));
      assertThrows(SSLHandshakeException.class, () -> status("https://127.0.0.1:" + port, client));
    } finally {
      https.stop(0);
    }
  }

  private static int status(String url, SSLContext client) throws IOException {
    Duration timeout = Duration.ofSeconds(30);
    return HttpCall.send("GET", URI.create(url), Map.of(), "", timeout, client.getSocketFactory())
        .status();
  }

  private static void check(CompactTrustManager trust, X509Certificate... chain)
      throws CertificateException {
    trust.checkServerTrusted(chain, TYPE);
  }

  private static CompactTrustManager trusting(X509Certificate... anchors) throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (X509Certificate anchor : anchors) {
      store.setCertificateEntry("anchor-" + store.size(), anchor);
    }
    return new CompactTrustManager(store);
  }

  private static X509Certificate create(String alias, String subject, String... options)
      throws Exception {
    KeyStore keys = SelfSigned.add(folder.resolve("chain.p12"), alias, "EC", subject, options);
    return (X509Certificate) keys.getCertificate(alias);
  }
}
