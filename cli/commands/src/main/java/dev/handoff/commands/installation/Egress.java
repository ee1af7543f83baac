package dev.handoff.commands.installation;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Authenticator;
import java.net.PasswordAuthentication;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Configures the proxy and the trusted certificates for outbound connections, as corporate networks
 * often require. The AWS and OCI CLIs read these settings from environment variables, but the JDK
 * reads system properties, so this class translates the variables to properties. Loopback and the
 * instance metadata service always bypass the proxy.
 */
final class Egress {

  private static final String INSTANCE_METADATA_IP = "169.254.169.254";

  private Egress() {}

  /**
   * Applies the environment's proxy and CA bundle settings to this process. Call this before
   * opening the first connection.
   *
   * @param bundleVariable the environment variable that names a PEM file. If it is set, the process
   *     trusts only the certificates in that file, as the cloud's own CLI does
   * @throws NoCredentialsException if a proxy URL or the PEM file is unusable
   */
  static void configure(Map<String, String> environment, String bundleVariable)
      throws NoCredentialsException {
    Map<String, String> properties = proxyProperties(environment);
    String bundle = environment.getOrDefault(bundleVariable, "");
    if (!bundle.isEmpty()) {
      properties.put(
          "javax.net.ssl.trustStore", writeTrustStore(bundleVariable, bundle).toString());
    }
    // Keep existing system properties, so that the user's HANDOFF_JAVA_OPTIONS take precedence.
    properties.forEach(System.getProperties()::putIfAbsent);
    if (properties.containsKey("https.proxyUser")) {
      Authenticator.setDefault(new ProxyAuthenticator());
    }
  }

  /**
   * Returns the JDK's properties for {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY}.
   */
  static Map<String, String> proxyProperties(Map<String, String> environment)
      throws NoCredentialsException {
    Map<String, String> properties = new HashMap<>();
    for (String scheme : List.of("http", "https")) {
      String value = readProxyVariable(environment, scheme + "_proxy");
      if (value.isEmpty()) {
        continue;
      }
      URI proxy = parseProxyUrl(scheme, value);
      properties.put(scheme + ".proxyHost", proxy.getHost());
      properties.put(scheme + ".proxyPort", "" + (proxy.getPort() < 0 ? 80 : proxy.getPort()));
      properties.put(
          "http.nonProxyHosts", toNonProxyHosts(readProxyVariable(environment, "no_proxy")));
      if (proxy.getUserInfo() != null) {
        String[] login = proxy.getUserInfo().split(":", 2);
        properties.put(scheme + ".proxyUser", login[0]);
        properties.put(scheme + ".proxyPassword", login.length == 2 ? login[1] : "");
        // Allow all authentication schemes, because by default the JDK does not send a proxy
        // password when it opens an HTTPS tunnel.
        properties.put("jdk.http.auth.tunneling.disabledSchemes", "");
      }
    }
    return properties;
  }

  /**
   * Returns the value of an environment variable, or an empty string if it is not set. As in curl
   * and Python, the lower-case name takes precedence over the upper-case name.
   */
  private static String readProxyVariable(Map<String, String> environment, String lowerCaseName) {
    return environment
        .getOrDefault(
            lowerCaseName, environment.getOrDefault(lowerCaseName.toUpperCase(Locale.ROOT), ""))
        .strip();
  }

  private static URI parseProxyUrl(String scheme, String value) throws NoCredentialsException {
    try {
      URI proxy = new URI(value.contains("://") ? value : "http://" + value);
      if (proxy.getHost() != null && proxy.getScheme().equals("http")) {
        return proxy;
      }
    } catch (URISyntaxException _) {
      // Throw the general error below instead. It omits the proxy URL, which may contain a
      // password.
    }
    throw new NoCredentialsException(
        scheme.toUpperCase(Locale.ROOT) + "_PROXY cannot be used",
        "set it to a URL such as http://proxy.example.org:3128");
  }

  /**
   * Converts {@code NO_PROXY} to the JDK's {@code http.nonProxyHosts} format. Each entry matches a
   * host and its subdomains. Loopback is omitted, because the JDK adds it.
   */
  private static String toNonProxyHosts(String noProxy) {
    List<String> patterns = new ArrayList<>(List.of(INSTANCE_METADATA_IP));
    for (String entry : noProxy.split("[,\\s]+", -1)) {
      String host = entry.replaceFirst("^\\*?\\.", "").replaceFirst(":\\d+$", "");
      if (host.equals("*")) {
        return host;
      }
      if (!host.isEmpty()) {
        patterns.addAll(List.of(host, "*." + host));
      }
    }
    return String.join("|", patterns);
  }

  /**
   * Writes the certificates of a PEM file to a temporary trust store, and returns its path. A trust
   * store is needed because each SDK builds its own TLS context, and the JDK's trust store is the
   * only setting that they share.
   */
  private static Path writeTrustStore(String variableName, String pemFile)
      throws NoCredentialsException {
    try (InputStream pem = Files.newInputStream(Path.of(pemFile))) {
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      for (Certificate certificate :
          CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
        store.setCertificateEntry("ca" + store.size(), certificate);
      }
      Path file = Files.createTempFile("handoff-trust", ".jks");
      file.toFile().deleteOnExit();
      try (OutputStream out = Files.newOutputStream(file)) {
        store.store(out, new char[0]);
      }
      return file;
    } catch (IOException | GeneralSecurityException e) {
      throw new NoCredentialsException(
          "%s names %s, which cannot be read (%s)".formatted(variableName, pemFile, e),
          "set it to a PEM file with the certificates to trust");
    }
  }

  /**
   * Supplies the proxy's user name and password, but only if the configured proxy asks for them.
   */
  private static final class ProxyAuthenticator extends Authenticator {

    @Override
    protected @Nullable PasswordAuthentication getPasswordAuthentication() {
      return getRequestorType() == RequestorType.PROXY
              && getRequestingHost().equals(System.getProperty("https.proxyHost"))
          ? new PasswordAuthentication(
              System.getProperty("https.proxyUser"),
              System.getProperty("https.proxyPassword").toCharArray())
          : null;
    }
  }
}
