package dev.handoff.beacon.host.monitor;

import dev.handoff.config.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * Reads the certificates and keys of https checks. Each check reads them again, so a renewed file
 * needs no restart. An error names the file and never quotes it, because errors leave the node.
 *
 * <p>This class uses no PEM library, because Bouncy Castle's makes the beacon 34 MB larger in
 * memory. {@code internals/footprint.md} has the figures, and the reasons against other libraries.
 */
final class PemFiles {

  private static final int MAX_BYTES = 1 << 20;
  private static final char[] NO_PASSWORD = {};

  private PemFiles() {}

  /** Returns trust managers that trust only the certificates in the given PEM file. */
  static TrustManager[] loadTrustManagers(String caFile)
      throws IOException, GeneralSecurityException {
    KeyStore store = createEmptyKeyStore();
    for (X509Certificate certificate : readCertificates(caFile)) {
      store.setCertificateEntry("ca-" + store.size(), certificate);
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return factory.getTrustManagers();
  }

  /**
   * Returns key managers that present a client certificate. The certificate and the key may be in
   * the same file.
   */
  static KeyManager[] loadKeyManagers(String certificateFile, String keyFile)
      throws IOException, GeneralSecurityException {
    List<X509Certificate> chain = readCertificates(certificateFile);
    try {
      chain.getFirst().checkValidity();
    } catch (CertificateException e) {
      // Report a client certificate outside its validity period as a local error. Otherwise the
      // server would reject the certificate on every node, and each rejection would be treated as a
      // failure of the service.
      throw new IOException(
          "the certificate in " + certificateFile + " is not valid at this time", e);
    }
    KeyStore store = createEmptyKeyStore();
    store.setKeyEntry(
        "client",
        readPrivateKey(keyFile, chain.getFirst().getPublicKey().getAlgorithm()),
        NO_PASSWORD,
        chain.toArray(X509Certificate[]::new));
    KeyManagerFactory factory =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(store, NO_PASSWORD);
    return factory.getKeyManagers();
  }

  private static List<X509Certificate> readCertificates(String file) throws IOException {
    List<X509Certificate> certificates = new ArrayList<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      for (byte[] block : readPemBlocks(file, "CERTIFICATE")) {
        certificates.add(
            (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block)));
      }
    } catch (CertificateException e) {
      throw new IOException(file + " has a damaged certificate", e);
    }
    if (certificates.isEmpty()) {
      throw new IOException(file + " has no certificate in PEM format");
    }
    return certificates;
  }

  private static PrivateKey readPrivateKey(String file, String algorithm)
      throws IOException, GeneralSecurityException {
    List<byte[]> keys = readPemBlocks(file, "PRIVATE KEY");
    if (keys.isEmpty()) {
      throw new IOException(
          file + " has no unencrypted key in PKCS #8 format: convert it with openssl pkey");
    }
    try {
      return KeyFactory.getInstance(algorithm)
          .generatePrivate(new PKCS8EncodedKeySpec(keys.getFirst()));
    } catch (InvalidKeySpecException e) {
      throw new IOException(file + " has no " + algorithm + " key, as its certificate needs", e);
    }
  }

  private static List<byte[]> readPemBlocks(String file, String label) throws IOException {
    Path path = Path.of(file);
    // Accept only a regular file of limited size, because reading a pipe or a device might never
    // end.
    if (!Files.isRegularFile(path) || !Files.isReadable(path) || Files.size(path) > MAX_BYTES) {
      throw new IOException(file + " is not a readable file of at most 1 MB");
    }
    try {
      return Pattern.compile("-----BEGIN " + label + "-----([^-]*)-----END")
          .matcher(TextFiles.read(path, MAX_BYTES))
          .results()
          .map(block -> Base64.getMimeDecoder().decode(block.group(1)))
          .toList();
    } catch (IllegalArgumentException e) {
      throw new IOException(file + " is not in PEM format", e);
    }
  }

  /**
   * Returns an empty in-memory key store. It uses the JKS format, because PKCS #12 would spend
   * thousands of key derivation rounds at each check to protect a key that is only in memory.
   */
  private static KeyStore createEmptyKeyStore() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    return store;
  }
}
