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
 * The way out of a company's network: a proxy, and the certificates that it needs. The clouds'
 * command lines take both from variables, and the JDK from system properties, so this class
 * translates them. Loopback and the instance metadata are always reached directly.
 */
final class Egress {

  private static final String INSTANCE_METADATA_IP = "169.254.169.254";

  private Egress() {}

  /**
   * Applies the variables to this process. It must be called before the first connection.
   *
   * @param bundleVariable the variable that names a PEM file; like the cloud's own command line,
   *     the process then trusts only the certificates in that file
   * @throws NoCredentialsException if a variable cannot be used
   */
  static void configure(Map<String, String> environment, String bundleVariable)
      throws NoCredentialsException {
    Map<String, String> properties = proxyProperties(environment);
    String bundle = environment.getOrDefault(bundleVariable, "");
    if (!bundle.isEmpty()) {
      properties.put(
          "javax.net.ssl.trustStore", writeTrustStore(bundleVariable, bundle).toString());
    }
    // What the user has set in HANDOFF_JAVA_OPTIONS wins.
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
        // By default the JDK sends no password for a tunnel.
        properties.put("jdk.http.auth.tunneling.disabledSchemes", "");
      }
    }
    return properties;
  }

  /** As in curl and Python, the name in lower case comes first. */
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
      // The message leaves out the value, which may contain a password.
    }
    throw new NoCredentialsException(
        scheme.toUpperCase(Locale.ROOT) + "_PROXY cannot be used",
        "set it to a URL such as http://proxy.example.org:3128");
  }

  /** An entry stands for a host and its subdomains. The JDK adds loopback by itself. */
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

  /** The SDKs build their own TLS contexts, which share nothing but the JDK's trust store. */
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

  /** Gives the proxy's password to the proxy, and to no server that asks for one. */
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
