package dev.handoff.beacon.transport.aws;

import dev.handoff.beacon.transport.HttpCall;
import dev.handoff.beacon.transport.HttpCall.Response;
import dev.handoff.beacon.transport.LocalAddresses;
import dev.handoff.events.Notice;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the instance's ARN, addresses and notices from EC2's metadata service, version 2 only:
 * every request carries a session token. The SDK reads the credentials.
 */
public final class InstanceMetadata implements LocalAddresses {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final String DOCUMENT = "/latest/dynamic/instance-identity/document";
  private static final String INTERFACES = "/latest/meta-data/network/interfaces/macs/";
  private static final String PARTITION = "/latest/meta-data/services/partition";
  private static final String ID = "/latest/meta-data/instance-id";
  private static final String LIFECYCLE = "/latest/meta-data/autoscaling/target-lifecycle-state";
  private static final String INTERRUPTION = "/latest/meta-data/spot/instance-action";
  private static final String REBALANCE = "/latest/meta-data/events/recommendations/rebalance";
  private static final String SCHEDULED = "/latest/meta-data/events/maintenance/scheduled";
  private static final String SESSION = "/latest/api/token";

  /** The list of scheduled events is often empty, and may keep those that are over or cancelled. */
  private static final Pattern ACTIVE_EVENT = Pattern.compile("\"State\"\\s*:\\s*\"active\"");

  private final URI base;

  private record IdentityDocument(String region, String accountId, String instanceId) {}

  InstanceMetadata(URI base) {
    this.base = base;
  }

  /** Returns a lookup of this machine's assigned addresses. */
  public static LocalAddresses localAddresses(URI metadata) {
    return new InstanceMetadata(metadata);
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

  @Override
  public List<String> of(String mac, boolean ipv6) throws IOException {
    String path = INTERFACES + mac + (ipv6 ? "/ipv6s" : "/local-ipv4s");
    return find(path, session()).orElse("").lines().map(String::strip).toList();
  }

  String instanceId() throws IOException {
    return fetch(ID, session()).strip();
  }

  /**
   * Returns the firmest notice about this instance; null: there is none.
   *
   * @throws IOException if that is not known
   */
  @Nullable Notice notice() throws IOException {
    String session = session();
    if (find(LIFECYCLE, session).filter(state -> !state.strip().equals("InService")).isPresent()) {
      return Notice.LIFECYCLE;
    }
    if (find(INTERRUPTION, session).isPresent()) {
      return Notice.INTERRUPTION;
    }
    if (find(REBALANCE, session).isPresent()) {
      return Notice.REBALANCE;
    }
    return find(SCHEDULED, session).filter(ACTIVE_EVENT.asPredicate()).isPresent()
        ? Notice.SCHEDULED_EVENT
        : null;
  }

  /** Reads an item that exists only at times. */
  private Optional<String> find(String path, String session) throws IOException {
    Response answer = get(path, session);
    return answer.status() == HttpURLConnection.HTTP_NOT_FOUND
        ? Optional.empty()
        : Optional.of(body(answer, path));
  }

  private String session() throws IOException {
    Map<String, List<String>> lifetime =
        Map.of("X-aws-ec2-metadata-token-ttl-seconds", List.of("60"));
    return body(HttpCall.send("PUT", URI.create(base + SESSION), lifetime, "", TIMEOUT), SESSION);
  }

  private String fetch(String path, String session) throws IOException {
    return body(get(path, session), path);
  }

  private Response get(String path, String session) throws IOException {
    Map<String, List<String>> headers = Map.of("X-aws-ec2-metadata-token", List.of(session));
    return HttpCall.send("GET", URI.create(base + path), headers, "", TIMEOUT);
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
