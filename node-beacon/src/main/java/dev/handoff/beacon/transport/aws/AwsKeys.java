package dev.handoff.beacon.transport.aws;

import org.jspecify.annotations.Nullable;

/**
 * AWS signing credentials.
 *
 * @param token the session token; null for a user's keys
 */
record AwsKeys(String accessKey, String secretKey, @Nullable String token) {

  /** Omits secrets. */
  @Override
  public String toString() {
    return "AwsKeys[" + accessKey + "]";
  }
}
