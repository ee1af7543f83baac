package dev.handoff.beacon.host.monitor;

import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Monitor.Tls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * A TLS socket factory whose server name may differ from the URL's host, for example to check a
 * local site over loopback.
 */
final class NamedTls extends SSLSocketFactory {

  /** Matches IP addresses, which are not sent as SNI. */
  private static final Pattern IP_LITERAL = Pattern.compile("[0-9.]+|.*:.*");

  private static final Pattern PORT_SUFFIX = Pattern.compile(":[0-9]+$");

  private static @Nullable TrustManagerFactory defaultTrust;

  private final SSLSocketFactory delegate;
  private final String serverName;

  private NamedTls(SSLSocketFactory delegate, String serverName) {
    this.delegate = delegate;
    this.serverName = serverName;
  }

  /**
   * Returns the socket factory for a check.
   *
   * @param urlHost the host of the URL
   * @param defaultTrustManagers supplies the trust managers to use if the check does not name its
   *     own CA
   * @throws IOException if a certificate or key file of the check is unusable
   */
  static SSLSocketFactory socketFactoryFor(
      Check.Http check, String urlHost, Supplier<TrustManager[]> defaultTrustManagers)
      throws IOException {
    Tls tls = Objects.requireNonNullElse(check.tls(), new Tls(true, null, null, null, null));
    String certificate = tls.certificate();
    try {
      // Create a new context for each check, so that no TLS session is resumed. A resumed session
      // presents no certificate, so the check would keep passing long after the certificate has
      // expired.
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          certificate == null
              ? null
              : PemFiles.loadKeyManagers(
                  certificate, Objects.requireNonNullElse(tls.key(), certificate)),
          selectTrustManagers(tls, defaultTrustManagers),
          null);
      return new NamedTls(context.getSocketFactory(), selectServerName(check.host(), tls, urlHost));
    } catch (GeneralSecurityException e) {
      throw new IOException("TLS cannot be set up: " + e.getClass().getSimpleName(), e);
    }
  }

  private static TrustManager[] selectTrustManagers(
      Tls tls, Supplier<TrustManager[]> defaultTrustManagers)
      throws IOException, GeneralSecurityException {
    if (!tls.verify()) {
      return new TrustManager[] {new TrustAllCertificates()};
    }
    return tls.ca() == null ? defaultTrustManagers.get() : PemFiles.loadTrustManagers(tls.ca());
  }

  /** Returns the trust managers for the JVM's default trust store, which is read only once. */
  static synchronized TrustManager[] defaultTrustManagers() {
    try {
      if (defaultTrust == null) {
        TrustManagerFactory factory =
            TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init((KeyStore) null);
        defaultTrust = factory;
      }
      return defaultTrust.getTrustManagers();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the trust store cannot be read", e);
    }
  }

  private static String selectServerName(@Nullable String hostHeader, Tls tls, String urlHost) {
    if (tls.serverName() != null) {
      return tls.serverName();
    }
    return hostHeader == null ? urlHost : PORT_SUFFIX.matcher(hostHeader).replaceFirst("");
  }

  /**
   * Layers TLS over a connected socket, using the configured server name instead of {@code host}.
   * The JDK's HTTPS connections call this overload.
   */
  @Override
  public Socket createSocket(Socket socket, String host, int port, boolean autoClose)
      throws IOException {
    SSLSocket secured = (SSLSocket) delegate.createSocket(socket, serverName, port, autoClose);
    SSLParameters parameters = secured.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    if (!IP_LITERAL.matcher(serverName).matches()) {
      try {
        parameters.setServerNames(List.of(new SNIHostName(serverName)));
      } catch (IllegalArgumentException e) {
        throw new IOException(serverName + " cannot be the name of a server: " + e.getMessage(), e);
      }
    }
    secured.setSSLParameters(parameters);
    return secured;
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    return createSocket(new Socket(host, port), host, port, true);
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress from, int fromPort)
      throws IOException {
    return createSocket(new Socket(host, port, from, fromPort), host, port, true);
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    return createSocket(new Socket(host, port), host.getHostAddress(), port, true);
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress from, int fromPort)
      throws IOException {
    return createSocket(new Socket(host, port, from, fromPort), host.getHostAddress(), port, true);
  }

  @Override
  public String[] getDefaultCipherSuites() {
    return delegate.getDefaultCipherSuites();
  }

  @Override
  public String[] getSupportedCipherSuites() {
    return delegate.getSupportedCipherSuites();
  }

  /** Accepts any certificate. */
  private static final class TrustAllCertificates extends X509ExtendedTrustManager {
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
