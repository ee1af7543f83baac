package dev.handoff.beacon.transport.oci;

import com.oracle.bmc.auth.BasicAuthenticationDetailsProvider;
import com.oracle.bmc.http.signing.DefaultRequestSigner;
import com.oracle.bmc.http.signing.RequestSigner;
import dev.handoff.beacon.transport.HttpCall;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A private key and its id, with the SDK's signer for them. Immutable. */
final class SigningKey {

  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
          .withZone(ZoneOffset.UTC);

  private final String id;
  private final String pem;
  private final RequestSigner signer;

  /**
   * Parses a private key.
   *
   * @param id the key ID by which the service finds the public key: {@code
   *     TENANCY/USER/FINGERPRINT} or {@code ST$TOKEN}
   * @param pem an RSA key in PEM format without a password
   * @throws IOException if {@code pem} is not an unencrypted RSA key
   */
  SigningKey(String id, String pem) throws IOException {
    this.id = id;
    this.pem = pem;
    try {
      this.signer = DefaultRequestSigner.createRequestSigner(new SdkKeyProvider());
    } catch (RuntimeException _) {
      // Drop the SDK's exception, because its message may quote the private key.
      throw new IOException("not an RSA key as PEM without a password");
    }
  }

  String id() {
    return id;
  }

  String pem() {
    return pem;
  }

  /**
   * Returns the signed headers of a request.
   *
   * @param now the date to sign, which must be within five minutes of the service's clock
   */
  Map<String, List<String>> sign(OciRequest request, Instant now) {
    Map<String, List<String>> headers = new HashMap<>();
    headers.put("date", List.of(DATE.format(now)));
    // Set the Host header here. Otherwise the SDK would sign it with an explicit port 443, which
    // the HTTP connection omits, and the signature would not match.
    headers.put("host", List.of(HttpCall.hostHeader(request.url())));
    String body = request.body().isEmpty() ? null : request.body();
    if (body != null) {
      headers.put("content-type", List.of("application/json"));
    }
    signer
        .signRequest(request.url(), request.method(), headers, body)
        .forEach((name, value) -> headers.put(name, List.of(value)));
    return headers;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof SigningKey key && id.equals(key.id) && pem.equals(key.pem);
  }

  @Override
  public int hashCode() {
    return id.hashCode();
  }

  /** Returns only the start of the key ID, to keep the secret token out of logs. */
  @Override
  public String toString() {
    return "SigningKey[" + id.substring(0, Math.min(id.length(), 3)) + "…]";
  }

  private final class SdkKeyProvider implements BasicAuthenticationDetailsProvider {
    @Override
    public String getKeyId() {
      return id;
    }

    @Override
    public InputStream getPrivateKey() {
      return new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8));
    }

    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // No inlining hint: only the SDK calls this method.
    @Override
    public @Nullable String getPassPhrase() {
      return null;
    }

    @Override
    public char @Nullable [] getPassphraseCharacters() {
      return null;
    }
  }
}
