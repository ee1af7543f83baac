package dev.handoff.events.spec;

import dev.handoff.events.text.Secrets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A periodic check of a service.
 *
 * @param interval the time from the start of one check to the start of the next
 * @param timeout the time after which a check that has not answered counts as failed
 * @param onFail the reaction to a failure
 * @param startDelay how long the first check waits after the service was started or found running,
 *     or null for no delay
 * @param retry how a failed check is repeated before the service is considered failed, or null if
 *     one failed check is enough
 */
public record Monitor(
    Check check,
    Duration interval,
    Duration timeout,
    OnFail onFail,
    @Nullable Duration startDelay,
    @Nullable Retry retry) {

  public static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(10);

  /**
   * The settings for tolerating short failures of a running service, like {@code fall} in
   * keepalived and HAProxy.
   *
   * @param fall how many checks in a row must fail, 2 to {@value #MAX_FALL}
   * @param interval the time from the start of a failed check to the start of the next
   */
  public record Retry(int fall, Duration interval) {
    public static final int MAX_FALL = 100;
  }

  /** Returns a monitor that has no start delay, and does not retry a failed check. */
  public static Monitor immediate(Check check, Duration interval, Duration timeout, OnFail onFail) {
    return new Monitor(check, interval, timeout, onFail, null, null);
  }

  /**
   * Returns a monitor that runs the built-in check of the service's type. It is used if no
   * configured monitor runs that check. The monitor has the default timing. Its {@code on-fail}
   * action is the first configured action other than {@code ignore}, or {@code restart} if there is
   * none.
   */
  public static Monitor builtInMonitorFor(List<Monitor> configuredMonitors) {
    OnFail onFail =
        configuredMonitors.stream()
            .map(Monitor::onFail)
            .filter(action -> action != OnFail.IGNORE)
            .findFirst()
            .orElse(OnFail.RESTART);
    return Monitor.immediate(new Check.Own(), DEFAULT_INTERVAL, DEFAULT_INTERVAL, onFail);
  }

  /** Returns the delay before the first check, or zero if there is no start delay. */
  public Duration startDelayOrZero() {
    return startDelay == null ? Duration.ZERO : startDelay;
  }

  /** Returns the longest time from the start of a fault until this monitor counts a failure. */
  public Duration maxDetectionTime() {
    Duration firstAttempt = interval.plus(timeout);
    if (retry == null) {
      return firstAttempt;
    }
    Duration attempt = timeout.compareTo(retry.interval()) > 0 ? timeout : retry.interval();
    return firstAttempt.plus(attempt.multipliedBy(retry.fall() - 1));
  }

  /** Returns a copy with another check. */
  public Monitor withCheck(Check newCheck) {
    return new Monitor(newCheck, interval, timeout, onFail, startDelay, retry);
  }

  /** How the service is checked. */
  public sealed interface Check {

    /**
     * Returns the URL, endpoint or socket that the check connects to, or null if the check
     * specifies none. The result is safe to include in an alert: a URL's secrets are masked, and
     * its login and query, which may hold a secret in any form, are removed.
     */
    default @Nullable String target() {
      return switch (this) {
        case Http http ->
            Secrets.mask(http.url().replaceFirst("[?#].*", "").replaceFirst("//[^/]*@", "//"));
        case Tcp tcp -> tcp.host() + ":" + tcp.port();
        case Udp udp -> udp.host() + ":" + udp.port();
        case Dns dns -> dns.host() + ":" + dns.port();
        case Haproxy haproxy -> haproxy.socket();
        case AnyOf any ->
            any.checks().stream().map(Check::target).collect(Collectors.joining(" and "));
        case Command _, PidFile _, Processes _, Own _ -> null;
      };
    }

    /**
     * A check that passes if a GET of the URL returns the expected response. Redirects are not
     * followed.
     *
     * @param status the accepted status codes, or an empty list to accept 200 to 399
     * @param body a regular expression that must be found in the first part of the response body,
     *     or null to skip reading the body
     * @param host the value of the {@code Host} header, or null to use the URL's host
     * @param tls the HTTPS settings, or null for the default, which requires a valid certificate
     *     for the server's name
     */
    record Http(
        String url,
        List<StatusRange> status,
        @Nullable String body,
        @Nullable String host,
        @Nullable Tls tls)
        implements Check {
      public Http {
        status = List.copyOf(status);
      }

      /** Returns a check that accepts any status from 200 to 399. */
      public static Http ofUrl(String url) {
        return new Http(url, List.of(), null, null, null);
      }

      /** Returns a copy with another URL. */
      public Http withUrl(String otherUrl) {
        return new Http(otherUrl, status, body, host, tls);
      }

      /** Returns whether an HTTP status code counts as success. */
      public boolean acceptsStatus(int statusCode) {
        return status.isEmpty()
            ? statusCode >= 200 && statusCode <= 399
            : status.stream().anyMatch(range -> range.contains(statusCode));
      }
    }

    /**
     * A check that passes if any of several targets answers. The targets are tried in turn, each
     * with an equal share of the timeout.
     *
     * @param checks 2 to {@value #MAX_TARGETS} checks, which are either all {@link Tcp}, or all
     *     {@link Http} with only a URL
     */
    record AnyOf(List<Check> checks) implements Check {
      public static final int MAX_TARGETS = 5;

      public AnyOf {
        checks = List.copyOf(checks);
      }
    }

    /**
     * A check that passes if the server accepts a TCP connection. The check never sends data.
     *
     * @param expect a regular expression that the server's greeting must contain, or null to read
     *     nothing. Each character stands for one byte
     */
    record Tcp(String host, int port, @Nullable String expect) implements Check {

      /** Returns a check that passes as soon as the connection is established. */
      public static Tcp connectOnly(String host, int port) {
        return new Tcp(host, port, null);
      }

      /** Returns a copy with another endpoint. */
      public Tcp withEndpoint(String otherHost, int otherPort) {
        return new Tcp(otherHost, otherPort, expect);
      }
    }

    /**
     * A check that passes if HAProxy's worker answers {@code show info}.
     *
     * @param socket the path of HAProxy's stats socket, or null to try the paths that Linux
     *     distributions configure
     */
    record Haproxy(@Nullable String socket) implements Check {}

    /**
     * A check that passes if a UDP datagram gets the expected reply. In {@code send} and {@code
     * expect}, each character stands for one byte.
     *
     * @param send the payload: characters up to U+00FF, at most {@value #MAX_BYTES}
     * @param expect a regular expression that the reply must contain, or null to accept any reply
     */
    record Udp(String host, int port, String send, @Nullable String expect) implements Check {
      /** The maximum payload size in bytes, chosen to fit into one packet on every network. */
      public static final int MAX_BYTES = 1200;
    }

    /**
     * A check that passes if a name server answers a query with a record.
     *
     * @param recordType the DNS record type, for example {@code AAAA}
     * @param answer the data that one of the records must have, in zone file syntax, or null to
     *     accept any record
     */
    record Dns(String host, int port, String name, String recordType, @Nullable String answer)
        implements Check {}

    /**
     * A check that passes if a command exits with 0. Any other exit code is a failure, including 7
     * (OCF's "not running").
     */
    record Command(List<String> command) implements Check {
      public Command {
        command = List.copyOf(command);
      }
    }

    /**
     * A check that passes if the process in a PID file is alive.
     *
     * @param name the required process name, or null to accept any process that is not younger than
     *     the file
     */
    record PidFile(String file, @Nullable String name) implements Check {}

    /**
     * A check that passes if enough processes with the given name are alive.
     *
     * @param name the name of the process, or of its executable without the path
     * @param atLeast the minimum number of processes, 1 or more
     */
    record Processes(String name, int atLeast) implements Check {}

    /**
     * The built-in check of the service's type. It tests that the process is alive or the systemd
     * unit is active, or runs the monitor action of the OCF agent or of the custom commands.
     */
    record Own() implements Check {}
  }

  /** An inclusive range of HTTP status codes. */
  public record StatusRange(int from, int to) {
    boolean contains(int status) {
      return status >= from && status <= to;
    }
  }

  /**
   * The TLS settings of an HTTPS check.
   *
   * @param verify whether to verify the server's certificate. If false, any certificate is accepted
   * @param serverName the server name to request, for which the certificate must be valid, or null
   *     to use the host of the HTTP request
   * @param ca a PEM file on the node with the only certificates to trust, or null to use the
   *     runtime's trust store
   * @param certificate a PEM file with the client certificate and its chain, or null to present no
   *     client certificate
   * @param key a PEM file with the client certificate's key, or null if the key is in the
   *     certificate's file
   */
  public record Tls(
      boolean verify,
      @Nullable String serverName,
      @Nullable String ca,
      @Nullable String certificate,
      @Nullable String key) {

    /** Returns the paths of the files that the check reads. */
    public List<String> files() {
      return Stream.of(
              Stream.ofNullable(ca), Stream.ofNullable(certificate), Stream.ofNullable(key))
          .flatMap(file -> file)
          .toList();
    }
  }

  /** The reaction to a failed monitor, like Pacemaker's {@code on-fail}. */
  public enum OnFail {
    RESTART,
    STOP,
    BLOCK,
    IGNORE,
    STANDBY
  }
}
