package dev.handoff.config;

import static dev.handoff.config.ValueChecks.HOUR;
import static dev.handoff.config.ValueChecks.MIN_DURATION;

import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Monitor.StatusRange;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rules for monitors. */
record MonitorChecks(ValueChecks values) {
  static final Duration MAX_INTERVAL = Duration.ofHours(24);

  private static final int MAX_PROCESSES = 100_000;

  void check(Origin at, Monitor monitor) {
    String what = at.what();
    values.duration(at.key("interval"), monitor.interval(), MIN_DURATION, MAX_INTERVAL);
    values.duration(at.key("timeout"), monitor.timeout(), MIN_DURATION, HOUR);
    // A service that needs longer must wait in its own start action.
    values.duration(at.key("start-delay"), monitor.delay(), Duration.ZERO, HOUR);
    if (monitor.retry() instanceof Monitor.Retry(int fall, Duration interval)) {
      values.number(at.key("fall"), fall, 1, Monitor.Retry.MAX_FALL);
      values.duration(at.key("retry-interval"), interval, MIN_DURATION, MAX_INTERVAL);
      if (fall == 1) {
        values.report(at, what + " retries with a fall of 1", "2 or more, or no retry");
      }
    }
    Origin process = at.key("process", "process").orCalled(what);
    switch (monitor.check()) {
      case Check.Http http -> http(at, http);
      case Check.Tcp tcp -> {
        values.port(at.key("tcp"), tcp.port());
        expression(at.key("tcp", "tcp").orCalled(what).key("expect"), tcp.expect());
      }
      case Check.Haproxy haproxy ->
          values.text(
              at.key("haproxy", "haproxy").orCalled(what).key("socket"),
              haproxy.socket(),
              Formats.SOCKET);
      case Check.AnyOf any -> anyOf(at, any.checks());
      case Check.Udp udp -> udp(at.key("udp", "udp").orCalled(what), udp);
      case Check.Dns dns -> {
        Origin query = at.key("dns", "dns").orCalled(what);
        values.port(query.key("server"), dns.port());
        values.text(query.key("name"), dns.name(), Formats.DNS_NAME);
        values.text(query.key("type"), dns.recordType(), Formats.RECORD_TYPE);
        values.text(query.key("answer"), dns.answer(), Formats.ANY);
      }
      case Check.PidFile file -> {
        values.text(
            process.key("pid-file").orCalled(what + ": the pid-file"), file.file(), Formats.PATH);
        values.text(process.key("name"), file.name(), Formats.PROCESS);
      }
      case Check.Processes(String name, int count) -> {
        values.text(process.key("name"), name, Formats.PROCESS);
        values.number(
            process.key("at-least"),
            count,
            1,
            MAX_PROCESSES,
            what + " needs at least " + count + " processes");
      }
      case Check.Command command -> values.command(what, command.command());
      case Check.Own _ -> {}
    }
  }

  private void anyOf(Origin monitor, List<Check> checks) {
    boolean tcp = checks.stream().allMatch(Check.Tcp.class::isInstance);
    Origin at = monitor.key(tcp ? "tcp" : "http");
    // An empty list has been reported by the reader.
    if (checks.size() > Check.AnyOf.MAX_TARGETS || (checks.size() < 2 && !at.isWritten())) {
      values.refuse(
          at,
          monitor.what() + " has " + checks.size() + " targets",
          "2 to " + Check.AnyOf.MAX_TARGETS);
    }
    for (int i = 0; i < checks.size(); i++) {
      Origin one = at.element(i, monitor.what());
      switch (checks.get(i)) {
        case Check.Tcp check when tcp && check.expect() == null -> values.port(one, check.port());
        case Check.Http check
            when check.equals(Check.Http.ofUrl(check.url())) && Networks.isUrl(check.url()) -> {}
        default ->
            values.refuse(
                one,
                "a target of " + monitor.what() + " is not a URL that a monitor can get",
                "http://host:port/path or https://…");
      }
    }
  }

  private void http(Origin monitor, Check.Http http) {
    Origin at = monitor.key("http", "http").orCalled(monitor.what());
    if (!Networks.isUrl(http.url())) {
      // 'http' is a mapping with a 'url', or the URL alone.
      values.refuse(
          at.text().isEmpty() ? at.key("url") : at,
          Problems.quoted(http.url()) + " is not a URL that a monitor can get",
          "http://host:port/path or https://…");
    }
    Origin status = at.key("status");
    for (int i = 0; i < http.status().size(); i++) {
      status(status.element(i, at.what()), http.status().get(i));
    }
    expression(at.key("body"), http.body());
    values.text(at.key("host").orCalled(at.what() + ": the host"), http.host(), Formats.HOST);
    Monitor.Tls tls = http.tls();
    if (tls != null) {
      Origin ofTls = at.key("tls", "tls of http").orCalled(at.what());
      values.text(ofTls.key("server-name"), tls.serverName(), Formats.SERVER_NAME);
      values.text(ofTls.key("ca"), tls.ca(), Formats.PATH);
      values.text(ofTls.key("certificate"), tls.certificate(), Formats.PATH);
      values.text(ofTls.key("key"), tls.key(), Formats.PATH);
      if (tls.key() != null && tls.certificate() == null) {
        values.report(ofTls, "'tls' has a 'key' but no 'certificate'", "both, or neither");
      }
      if (tls.ca() != null && !tls.verify()) {
        values.report(ofTls, "'ca' has no effect with 'verify: false'", "one of them");
      }
      if (http.url().startsWith("http:")) {
        values.report(
            ofTls, "'tls' is set for a plain http URL", "https://… in 'url', or no 'tls'");
      }
    }
  }

  private void udp(Origin at, Check.Udp udp) {
    values.port(at.key("server"), udp.port());
    Origin send = at.key("send");
    if (values.text(send, udp.send(), Formats.ANY)
        && (udp.send().length() > Check.Udp.MAX_BYTES
            || udp.send().chars().anyMatch(c -> c > 255))) {
      values.refuse(
          send,
          send.what() + " is not a datagram",
          "at most " + Check.Udp.MAX_BYTES + " characters from \\x00 to \\xff, one for each byte");
    }
    expression(at.key("expect"), udp.expect());
  }

  private void expression(Origin at, @Nullable String expression) {
    String error =
        expression != null && values.text(at, expression, Formats.ANY)
            ? Expressions.validate(expression)
            : null;
    if (error != null) {
      values.refuse(at, error, Expressions.ALLOWED);
    }
  }

  private void status(Origin at, StatusRange range) {
    if (range.from() < 100 || range.from() > range.to() || range.to() > 599) {
      String shown =
          at.isWritten()
              ? Problems.quoted(at.text())
              : at.what() + ": " + range.from() + "-" + range.to();
      values.refuse(
          at,
          shown + " is not a status",
          "a status from 100 to 599, a range such as 200-299, or a list of these");
    }
  }
}
