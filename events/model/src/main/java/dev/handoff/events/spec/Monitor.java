package dev.handoff.events.spec;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A periodic check of a service.
 *
 * @param interval from the start of one check to the start of the next
 * @param timeout after which a check that has not answered counts as failed
 * @param onFail the reaction to a failure
 * @param startDelay how long the first check waits after the service was started, or found running;
 *     null: not at all
 * @param retry how a failed check is repeated before it counts; null: the first failure counts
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
   * Tolerates short failures of a running service, like {@code fall} in keepalived and HAProxy.
   *
   * @param fall how many checks in a row must fail, 2 to {@value #MAX_FALL}
   * @param interval from the start of a failed check to the start of the next
   */
  public record Retry(int fall, Duration interval) {
    public static final int MAX_FALL = 100;
  }

  /** Returns a monitor that has no start delay, and does not retry a failed check. */
  public static Monitor immediate(Check check, Duration interval, Duration timeout, OnFail onFail) {
    return new Monitor(check, interval, timeout, onFail, null, null);
  }

  /**
   * Returns the built-in check for a service whose monitors do not include it. It has the default
   * timing, and reacts to a failure as the first of those monitors does that reacts at all.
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

  /** How long the first check waits; zero: not at all. */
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
     * Returns the URL, port or socket that the monitor names, without credentials and query, so fit
     * for a mail; null: it names none.
     */
    default @Nullable String target() {
      return switch (this) {
        case Http http -> http.url().replaceFirst("[?#].*", "").replaceFirst("//[^/]*@", "//");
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
     * A GET of the URL returns the expected response. Redirects are not followed.
     *
     * @param status the accepted statuses; empty: from 200 to 399
     * @param body a regular expression that the beginning of the answer's body must contain; null:
     *     the body is not read
     * @param host the name that the request asks for; null: that of the URL
     * @param tls the https settings; null: the certificate must be valid for the server's name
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

      /** Whether a status counts as success. */
      public boolean acceptsStatus(int statusCode) {
        return status.isEmpty()
            ? statusCode >= 200 && statusCode <= 399
            : status.stream().anyMatch(range -> range.contains(statusCode));
      }
    }

    /**
     * One of several targets answers. They are asked in turn, each with an equal share of the
     * timeout.
     *
     * @param checks 2 to {@value #MAX_TARGETS}: all {@link Tcp}, or all {@link Http} with only a
     *     URL
     */
    record AnyOf(List<Check> checks) implements Check {
      public static final int MAX_TARGETS = 5;

      public AnyOf {
        checks = List.copyOf(checks);
      }
    }

    /**
     * A TCP connection is accepted. Nothing is ever sent on it.
     *
     * @param expect a regular expression that the server's greeting must contain, in which each
     *     character stands for one byte; null: nothing is read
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
     * HAProxy's worker answers {@code show info}.
     *
     * @param socket the path of its stats socket; null: the sockets that distributions configure
     */
    record Haproxy(@Nullable String socket) implements Check {}

    /**
     * A datagram gets the expected reply. In both texts each character stands for one byte.
     *
     * @param send the payload: characters up to U+00FF, at most {@value #MAX_BYTES}
     * @param expect a regular expression that the reply must contain; null: any reply will do
     */
    record Udp(String host, int port, String send, @Nullable String expect) implements Check {
      /** Fits one packet on every network. */
      public static final int MAX_BYTES = 1200;
    }

    /**
     * A name server answers a query with a record.
     *
     * @param recordType for example {@code AAAA}
     * @param answer the data of one of the records, as in a zone file; null: any record will do
     */
    record Dns(String host, int port, String name, String recordType, @Nullable String answer)
        implements Check {}

    /** A command exits with 0; 7 and any other code is a failure. */
    record Command(List<String> command) implements Check {
      public Command {
        command = List.copyOf(command);
      }
    }

    /**
     * The process that a file names is alive.
     *
     * @param name what that process must be called; null: any name will do, as long as the process
     *     is not younger than the file
     */
    record PidFile(String file, @Nullable String name) implements Check {}

    /**
     * Processes of a name are alive.
     *
     * @param name the process's own, or that of its program without the path
     * @param atLeast how many; 1 or more
     */
    record Processes(String name, int atLeast) implements Check {}

    /** The service kind's own check: process alive, unit active, agent's or command's monitor. */
    record Own() implements Check {}
  }

  /** Statuses of HTTP, both ends included. */
  public record StatusRange(int from, int to) {
    boolean contains(int status) {
      return status >= from && status <= to;
    }
  }

  /**
   * The TLS settings of an https check.
   *
   * @param verify false: any certificate is accepted
   * @param serverName the name to request, for which the certificate must be valid; null: that of
   *     the HTTP request
   * @param ca a PEM file on the node with the only certificates to trust; null: the runtime's
   * @param certificate a PEM file with the client's certificate and its chain; null: none is shown
   * @param key a PEM file with that certificate's key; null: it is in the same file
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

  /** Pacemaker's {@code on-fail} of a monitor. */
  public enum OnFail {
    RESTART,
    STOP,
    BLOCK,
    IGNORE,
    STANDBY
  }
}
