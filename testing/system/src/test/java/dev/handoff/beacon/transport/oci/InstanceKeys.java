package dev.handoff.beacon.transport.oci;

import dev.handoff.testing.RsaKeys;
import dev.handoff.testing.http.SelfSigned;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.Locale;

/** An instance certificate with its key. Also serves as the intermediate certificate. */
record InstanceKeys(X509Certificate x509, PrivateKey privateKey) {

  static final String TENANCY = "ocid1.tenancy.oc1..t";

  /**
   * Generates one with the JDK's tool.
   *
   * @param file where the keys are put
   */
  static InstanceKeys generate(Path file) throws Exception {
    KeyStore pair =
        SelfSigned.pair(
            file,
            "RSA",
            "CN=ocid1.instance.oc1.i, OU=opc-certtype:instance, OU=opc-compartment:ocid1.c,"
                + " OU=opc-instance:ocid1.instance.oc1.i, OU=opc-tenant:"
                + TENANCY,
            "-keysize",
            Integer.toString(RsaKeys.bits()));
    return new InstanceKeys(
        (X509Certificate) pair.getCertificate("server"), SelfSigned.privateKey(pair));
  }

  byte[] der() {
    try {
      return x509.getEncoded();
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException(e);
    }
  }

  String fingerprint() throws Exception {
    byte[] digest = MessageDigest.getInstance("SHA-256").digest(der());
    return HexFormat.ofDelimiter(":").formatHex(digest).toUpperCase(Locale.ROOT);
  }
}
