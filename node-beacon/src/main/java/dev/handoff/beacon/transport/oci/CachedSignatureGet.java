package dev.handoff.beacon.transport.oci;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A GET request that is sent repeatedly, and reuses its signature for {@link #SIGNATURE_TTL}.
 *
 * <p>Signing is most of a call's cost: about ten milliseconds of CPU, because the beacon's code is
 * not optimized. A signature can be reused because only the date would differ between the requests,
 * and Oracle's services accept a date for five minutes.
 */
final class CachedSignatureGet {

  static final Duration SIGNATURE_TTL = Duration.ofMinutes(1);

  private final OciRequest request;
  private volatile @Nullable SignedHeaders cachedSignature;

  /** Signed headers, with the key and time of signing. */
  record SignedHeaders(SigningKey key, Instant signedAt, Map<String, List<String>> headers) {}

  CachedSignatureGet(URI url) {
    this.request = OciRequest.get(url);
  }

  OciRequest request() {
    return request;
  }

  /** Returns the cached signature, or null. */
  @Nullable SignedHeaders cachedSignature() {
    return cachedSignature;
  }

  /** Returns signed headers, cached if possible. */
  SignedHeaders signOrReuse(SigningKey key, Instant now) {
    SignedHeaders cached = cachedSignature;
    if (cached != null
        && cached.key.equals(key)
        && Duration.between(cached.signedAt, now).abs().compareTo(SIGNATURE_TTL) < 0) {
      return cached;
    }
    SignedHeaders fresh = new SignedHeaders(key, now, key.sign(request, now));
    cachedSignature = fresh;
    return fresh;
  }

  /** Clears the cached signature. */
  void invalidate() {
    cachedSignature = null;
  }
}
