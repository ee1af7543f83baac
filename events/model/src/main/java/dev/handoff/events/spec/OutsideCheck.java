package dev.handoff.events.spec;

import dev.handoff.events.spec.Monitor.Check;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;

/**
 * A check that the other nodes run against a group, as a client would.
 *
 * @param check a {@link Check.Tcp} or a {@link Check.Http}. Its host name is never resolved,
 *     because {@link #monitorForAddress} replaces it with an IP address
 * @param interval the time from the start of one check to the start of the next
 * @param timeout the time after which a check that has not answered counts as failed
 */
public record OutsideCheck(Check check, Duration interval, Duration timeout, OnFail onFail) {

  public static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(5);
  public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(2);

  /**
   * Requires three failed checks in a row, so that a single lost connection is not reported as an
   * outage.
   */
  private static final Monitor.Retry RETRY = new Monitor.Retry(3, Duration.ofSeconds(1));

  /**
   * The controller's reaction if the outside check fails while the owner reports the group as
   * running.
   */
  public enum OnFail {
    /** Treat the group as down, which raises a critical alert if the failure persists. */
    ALERT,
    /** Alert as with {@link #ALERT}, and also move the group to another node, at most once. */
    MOVE
  }

  /** Returns the longest time from a fault until the node that checks reports it. */
  public Duration maxDetectionTime() {
    Duration attempt = timeout.compareTo(RETRY.interval()) > 0 ? timeout : RETRY.interval();
    return interval.plus(attempt.multipliedBy(RETRY.fall()));
  }

  /**
   * Returns a monitor that runs this check against the given IP address. The host of a URL is still
   * sent as the {@code Host} header, and is the name that a certificate must have.
   *
   * @throws IllegalStateException if the check is neither TCP nor HTTP
   */
  public Monitor monitorForAddress(String address) {
    Check retargeted =
        switch (check) {
          case Check.Tcp tcp -> tcp.withEndpoint(address, tcp.port());
          case Check.Http http -> retargetHttpCheck(http, address);
          default -> throw new IllegalStateException("not an outside check: " + check);
        };
    return new Monitor(retargeted, interval, timeout, Monitor.OnFail.IGNORE, null, RETRY);
  }

  private static Check retargetHttpCheck(Check.Http http, String address) {
    URI uri = URI.create(http.url());
    String port = uri.getPort() < 0 ? "" : ":" + uri.getPort();
    String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
    String user = uri.getRawUserInfo() == null ? "" : uri.getRawUserInfo() + "@";
    String host = address.contains(":") ? "[" + address + "]" : address;
    String url = uri.getScheme() + "://" + user + host + port + uri.getRawPath() + query;
    String name = Objects.requireNonNullElse(http.host(), uri.getHost() + port);
    return new Check.Http(url, http.status(), http.body(), name, http.tls());
  }
}
