package dev.handoff.beacon.transport.oci;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A repeated GET that reuses its signature for {@link #SIGNATURE_TTL}. Signing is most of a call's
 * cost (some ten milliseconds of CPU, because the beacon's code is not optimized). Only the date
 * changes, and services accept a date for five minutes.
 */
final class CachedSignatureGet {

  static final Duration SIGNATURE_TTL = Duration.ofMinutes(1);

  private final OciRequest request;
  private volatile @Nullable Signed last;

  /** Signed headers, with the key and time of signing. */
  record Signed(SigningKey key, Instant at, Map<String, List<String>> headers) {}

  CachedSignatureGet(URI url) {
    this.request = OciRequest.get(url);
  }

  OciRequest request() {
    return request;
  }

  /** Returns the cached signature, or null. */
  @Nullable Signed last() {
    return last;
  }

  /** Returns signed headers, cached if possible. */
  Signed signed(SigningKey key, Instant now) {
    Signed known = last;
    if (known != null
        && known.key.equals(key)
        && Duration.between(known.at, now).abs().compareTo(SIGNATURE_TTL) < 0) {
      return known;
    }
    Signed fresh = new Signed(key, now, key.sign(request, now));
    last = fresh;
    return fresh;
  }

  /** Clears the cached signature. */
  void invalidate() {
    last = null;
  }
}
