package dev.handoff.beacon.transport.aws;

import dev.handoff.beacon.transport.HttpCall;
import dev.handoff.beacon.transport.HttpCall.Response;
import dev.handoff.beacon.transport.LocalAddresses;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Client for EC2's instance metadata service, version 2 only: every request carries a session
 * token.
 *
 * <p>Role credentials are cached and renewed {@link #RENEWAL_MARGIN} before they expire. A failed
 * renewal is retried with each call, and the old credentials are used while they are valid.
 */
public final class InstanceMetadata implements Credentials, LocalAddresses {

  /** AWS issues new credentials at least five minutes before the old ones expire. */
  static final Duration RENEWAL_MARGIN = Duration.ofMinutes(5);

  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final String ROLES = "/latest/meta-data/iam/security-credentials/";
  private static final String DOCUMENT = "/latest/dynamic/instance-identity/document";
  private static final String INTERFACES = "/latest/meta-data/network/interfaces/macs/";
  private static final String PARTITION = "/latest/meta-data/services/partition";
  private static final String DOMAIN = "/latest/meta-data/services/domain";
  private static final String SESSION = "/latest/api/token";

  private final URI base;
  private final InstantSource clock;
  private @Nullable RoleCredentials current;

  private record RoleCredentials(
      String AccessKeyId, String SecretAccessKey, String Token, Instant Expiration) {}

  private record IdentityDocument(String region, String accountId, String instanceId) {}

  InstanceMetadata(URI base, InstantSource clock) {
    this.base = base;
    this.clock = clock;
  }

  /** Returns a lookup of this machine's assigned addresses. */
  public static LocalAddresses localAddresses(URI metadata) {
    return new InstanceMetadata(metadata, InstantSource.system());
  }

  @Override
  public synchronized AwsKeys get() throws IOException {
    RoleCredentials known = current;
    if (known == null || !isValid(known, RENEWAL_MARGIN)) {
      known = renewed(known);
      current = known;
    }
    return new AwsKeys(known.AccessKeyId, known.SecretAccessKey, known.Token);
  }

  /**
   * Returns the instance ARN, which is its key in the store.
   *
   * @throws IOException if the lookup fails
   */
  String instanceArn() throws IOException {
    String session = session();
    IdentityDocument document = read(DOCUMENT, session, IdentityDocument.class);
    return String.join(
        ":",
        "arn",
        fetch(PARTITION, session).strip(),
        "ec2",
        document.region,
        document.accountId,
        "instance/" + document.instanceId);
  }

  /**
   * Returns the regional DynamoDB endpoint. Its domain depends on the AWS partition.
   *
   * @throws IOException if the service does not answer
   */
  URI dynamoDb(String region) throws IOException {
    return URI.create("https://dynamodb." + region + "." + fetch(DOMAIN, session()).strip());
  }

  @Override
  public List<String> of(String mac) throws IOException {
    return fetch(INTERFACES + mac + "/local-ipv4s", session()).lines().map(String::strip).toList();
  }

  private RoleCredentials renewed(@Nullable RoleCredentials old) throws IOException {
    try {
      String session = session();
      String role = fetch(ROLES, session).lines().findFirst().orElse("").strip();
      if (role.isEmpty()) {
        throw new IOException("the instance has no role; give it an instance profile");
      }
      return read(ROLES + role, session, RoleCredentials.class);
    } catch (IOException e) {
      if (old != null && isValid(old, Duration.ZERO)) {
        return old;
      }
      throw e;
    }
  }

  private boolean isValid(RoleCredentials credentials, Duration longer) {
    return clock.instant().plus(longer).isBefore(credentials.Expiration);
  }

  private String session() throws IOException {
    Map<String, List<String>> lifetime =
        Map.of("X-aws-ec2-metadata-token-ttl-seconds", List.of("60"));
    return body(HttpCall.send("PUT", URI.create(base + SESSION), lifetime, "", TIMEOUT), SESSION);
  }

  private String fetch(String path, String session) throws IOException {
    Map<String, List<String>> headers = Map.of("X-aws-ec2-metadata-token", List.of(session));
    return body(HttpCall.send("GET", URI.create(base + path), headers, "", TIMEOUT), path);
  }

  private <T> T read(String path, String session, Class<T> type) throws IOException {
    try {
      return Json.read(fetch(path, session), type);
    } catch (MalformedMessageException e) {
      throw new IOException(base + path + " is malformed: " + e.getMessage(), e);
    }
  }

  private String body(Response answer, String path) throws IOException {
    if (!answer.isOk()) {
      throw new IOException(base + path + " answered " + answer.status());
    }
    return Objects.requireNonNull(answer.body());
  }
}
