package dev.handoff.config;

import static dev.handoff.config.ValueChecks.HOUR;
import static dev.handoff.config.ValueChecks.MIN_DURATION;

import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Monitor.StatusRange;
import dev.handoff.events.text.Secrets;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Validates the timing and the health check of a monitor. */
record MonitorChecks(ValueChecks values) {
  static final Duration MAX_INTERVAL = Duration.ofHours(24);

  private static final int MAX_PROCESSES = 100_000;

  void check(Origin origin, Monitor monitor) {
    String label = origin.label();
    values.checkDuration(origin.child("interval"), monitor.interval(), MIN_DURATION, MAX_INTERVAL);
    values.checkDuration(origin.child("timeout"), monitor.timeout(), MIN_DURATION, HOUR);
    // Limit the start delay to one hour. A service that takes longer to become ready must wait in
    // its own start action.
    values.checkDuration(
        origin.child("start-delay"), monitor.startDelayOrZero(), Duration.ZERO, HOUR);
    if (monitor.retry() instanceof Monitor.Retry(int fall, Duration interval)) {
      values.checkNumber(origin.child("fall"), fall, 1, Monitor.Retry.MAX_FALL);
      values.checkDuration(origin.child("retry-interval"), interval, MIN_DURATION, MAX_INTERVAL);
      if (fall == 1) {
        values.reportError(origin, label + " retries with a fall of 1", "2 or more, or no retry");
      }
    }
    Origin process = origin.child("process", "process").withFallbackLabel(label);
    switch (monitor.check()) {
      case Check.Http http -> checkHttpSettings(origin, http);
      case Check.Tcp tcp -> {
        values.checkPort(origin.child("tcp"), tcp.port());
        checkRegularExpression(
            origin.child("tcp", "tcp").withFallbackLabel(label).child("expect"), tcp.expect());
      }
      case Check.Haproxy haproxy ->
          values.checkText(
              origin.child("haproxy", "haproxy").withFallbackLabel(label).child("socket"),
              haproxy.socket(),
              Formats.SOCKET);
      case Check.AnyOf any -> checkTargetList(origin, any.checks());
      case Check.Udp udp ->
          checkUdpSettings(origin.child("udp", "udp").withFallbackLabel(label), udp);
      case Check.Dns dns -> {
        Origin query = origin.child("dns", "dns").withFallbackLabel(label);
        values.checkPort(query.child("server"), dns.port());
        values.checkText(query.child("name"), dns.name(), Formats.DNS_NAME);
        values.checkText(query.child("type"), dns.recordType(), Formats.RECORD_TYPE);
        values.checkText(query.child("answer"), dns.answer(), Formats.ANY);
      }
      case Check.PidFile file -> {
        values.checkText(
            process.child("pid-file").withFallbackLabel(label + ": the pid-file"),
            file.file(),
            Formats.PATH);
        values.checkText(process.child("name"), file.name(), Formats.PROCESS);
      }
      case Check.Processes(String name, int count) -> {
        values.checkText(process.child("name"), name, Formats.PROCESS);
        values.checkNumber(
            process.child("at-least"),
            count,
            1,
            MAX_PROCESSES,
            label + " needs at least " + count + " processes");
      }
      case Check.Command command -> values.checkCommand(label, command.command());
      case Check.Own _ -> {}
    }
  }

  private void checkTargetList(Origin monitor, List<Check> checks) {
    boolean allTcp = checks.stream().allMatch(Check.Tcp.class::isInstance);
    Origin origin = monitor.child(allTcp ? "tcp" : "http");
    // Report too few targets only for a JSON spec. For a YAML file, the reader has already reported
    // an empty list.
    if (checks.size() > Check.AnyOf.MAX_TARGETS || (checks.size() < 2 && !origin.isInFile())) {
      values.reportInvalidValue(
          origin,
          monitor.label() + " has " + checks.size() + " targets",
          "2 to " + Check.AnyOf.MAX_TARGETS);
    }
    for (int i = 0; i < checks.size(); i++) {
      Origin targetOrigin = origin.element(i, monitor.label());
      switch (checks.get(i)) {
        case Check.Tcp check when allTcp && check.expect() == null ->
            values.checkPort(targetOrigin, check.port());
        case Check.Http check
            when check.equals(Check.Http.ofUrl(check.url()))
                && Networks.isHttpUrl(check.url()) -> {}
        default ->
            values.reportInvalidValue(
                targetOrigin,
                "a target of " + monitor.label() + " is not a URL that a monitor can get",
                "http://host:port/path or https://…");
      }
    }
  }

  private void checkHttpSettings(Origin monitor, Check.Http http) {
    Origin origin = monitor.child("http", "http").withFallbackLabel(monitor.label());
    if (!Networks.isHttpUrl(http.url())) {
      // Point the error at the URL, which is either the 'url' key of a mapping or the value of
      // 'http' itself. Whatever precedes an '@' may be a login in which no password is recognised.
      values.reportInvalidValue(
          origin.scalarText().isEmpty() ? origin.child("url") : origin,
          Problems.quote(http.url().replaceFirst("(?s)^(\\w+://)?.*@", "$1" + Secrets.MASK + "@"))
              + " is not a URL that a monitor can get",
          "http://host:port/path or https://…");
    }
    Origin status = origin.child("status");
    for (int i = 0; i < http.status().size(); i++) {
      checkStatusRange(status.element(i, origin.label()), http.status().get(i));
    }
    checkRegularExpression(origin.child("body"), http.body());
    values.checkText(
        origin.child("host").withFallbackLabel(origin.label() + ": the host"),
        http.host(),
        Formats.HOST);
    Monitor.Tls tls = http.tls();
    if (tls != null) {
      Origin tlsOrigin = origin.child("tls", "tls of http").withFallbackLabel(origin.label());
      values.checkText(tlsOrigin.child("server-name"), tls.serverName(), Formats.SERVER_NAME);
      values.checkText(tlsOrigin.child("ca"), tls.ca(), Formats.PATH);
      values.checkText(tlsOrigin.child("certificate"), tls.certificate(), Formats.PATH);
      values.checkText(tlsOrigin.child("key"), tls.key(), Formats.PATH);
      if (tls.key() != null && tls.certificate() == null) {
        values.reportError(tlsOrigin, "'tls' has a 'key' but no 'certificate'", "both, or neither");
      }
      if (tls.ca() != null && !tls.verify()) {
        values.reportError(tlsOrigin, "'ca' has no effect with 'verify: false'", "one of them");
      }
      if (http.url().startsWith("http:")) {
        values.reportError(
            tlsOrigin, "'tls' is set for a plain http URL", "https://… in 'url', or no 'tls'");
      }
    }
  }

  private void checkUdpSettings(Origin origin, Check.Udp udp) {
    values.checkPort(origin.child("server"), udp.port());
    Origin send = origin.child("send");
    if (values.checkText(send, udp.send(), Formats.ANY)
        && (udp.send().length() > Check.Udp.MAX_BYTES
            || udp.send().chars().anyMatch(c -> c > 255))) {
      values.reportInvalidValue(
          send,
          send.label() + " is not a datagram",
          "at most " + Check.Udp.MAX_BYTES + " characters from \\x00 to \\xff, one for each byte");
    }
    checkRegularExpression(origin.child("expect"), udp.expect());
  }

  private void checkRegularExpression(Origin origin, @Nullable String expression) {
    String error =
        expression != null && values.checkText(origin, expression, Formats.ANY)
            ? Expressions.validationError(expression)
            : null;
    if (error != null) {
      values.reportInvalidValue(origin, error, Expressions.ALLOWED);
    }
  }

  private void checkStatusRange(Origin origin, StatusRange range) {
    if (range.from() < 100 || range.from() > range.to() || range.to() > 599) {
      String shown =
          origin.isInFile()
              ? Problems.quote(origin.scalarText())
              : origin.label() + ": " + range.from() + "-" + range.to();
      values.reportInvalidValue(
          origin,
          shown + " is not a status",
          "a status from 100 to 599, a range such as 200-299, or a list of these");
    }
  }
}
