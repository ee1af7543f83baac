package dev.handoff.beacon.transport.oci;

import java.security.PrivateKey;

/**
 * A private key and its id.
 *
 * @param id by which the service finds the public key: {@code TENANCY/USER/FINGERPRINT}, {@code
 *     TENANCY/fed-x509-sha256/FINGERPRINT} or {@code ST$TOKEN}
 * @param key an RSA key
 */
record SigningKey(String id, PrivateKey key) {

  /** Keeps the token out of logs: it is a secret. */
  @Override
  public String toString() {
    return "SigningKey[" + id.substring(0, Math.min(id.length(), 3)) + "…]";
  }
}
