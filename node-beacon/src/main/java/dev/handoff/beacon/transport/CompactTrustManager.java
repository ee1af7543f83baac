package dev.handoff.beacon.transport;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Verifies servers with the JDK's trust manager, but keeps the trusted certificates encoded between
 * handshakes. The parsed certificates would take a fifth of the beacon's heap.
 *
 * <p>Each check gives the JDK the trusted certificates whose names occur in the server's chain. No
 * other certificate could complete that chain (RFC 5280, section 6.1).
 */
final class CompactTrustManager extends X509ExtendedTrustManager {

  private static boolean installed;

  /** A trusted certificate. Equal hashes of different names only add an unused certificate. */
  @SuppressWarnings("ArrayRecordComponent") // never compared or changed
  private record Anchor(int subjectHash, byte[] encoded) {}

  private final List<Anchor> anchors = new ArrayList<>();

  /**
   * @param trusted null: the JVM's trust store
   */
  CompactTrustManager(@Nullable KeyStore trusted) throws GeneralSecurityException {
    for (X509Certificate anchor : standard(trusted).getAcceptedIssuers()) {
      anchors.add(new Anchor(anchor.getSubjectX500Principal().hashCode(), anchor.getEncoded()));
    }
  }

  /**
   * Makes this the JVM's default, unless it already is. Call it before opening an HTTPS connection,
   * which would load the JDK's default.
   *
   * @throws IOException if the JVM's trust store cannot be read
   */
  static synchronized void install() throws IOException {
    if (installed) {
      return;
    }
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {new CompactTrustManager(null)}, null);
      SSLContext.setDefault(context);
      installed = true;
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot read the trust store: " + e.getMessage(), e);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    verifier(chain).checkServerTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    verifier(chain).checkServerTrusted(chain, type, socket);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    verifier(chain).checkServerTrusted(chain, type, engine);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw new CertificateException("the beacon accepts no TLS clients");
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    checkClientTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    checkClientTrusted(chain, type);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }

  private X509ExtendedTrustManager verifier(X509Certificate[] chain) throws CertificateException {
    Set<Integer> names = new HashSet<>();
    for (X509Certificate certificate : chain) {
      names.add(certificate.getSubjectX500Principal().hashCode());
      names.add(certificate.getIssuerX500Principal().hashCode());
    }
    List<Anchor> named = anchors.stream().filter(a -> names.contains(a.subjectHash)).toList();
    if (named.isEmpty()) {
      throw new CertificateException(
          "no valid certification path: the trust store lacks "
              + chain[chain.length - 1].getIssuerX500Principal());
    }
    try {
      return standard(decode(named));
    } catch (GeneralSecurityException | IOException e) {
      throw new CertificateException("cannot decode the trusted certificates", e);
    }
  }

  private static KeyStore decode(List<Anchor> anchors)
      throws GeneralSecurityException, IOException {
    CertificateFactory parser = CertificateFactory.getInstance("X.509");
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    for (Anchor anchor : anchors) {
      store.setCertificateEntry(
          "anchor-" + store.size(),
          parser.generateCertificate(new ByteArrayInputStream(anchor.encoded)));
    }
    return store;
  }

  private static X509ExtendedTrustManager standard(@Nullable KeyStore trusted)
      throws GeneralSecurityException {
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(trusted);
    return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
  }
}
