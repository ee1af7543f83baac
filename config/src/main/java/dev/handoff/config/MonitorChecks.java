package dev.handoff.config;

import static dev.handoff.config.ValueChecks.HOUR;
import static dev.handoff.config.ValueChecks.MIN_DURATION;

import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Monitor.StatusRange;
import java.time.Duration;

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
      case Check.Tcp tcp -> values.port(at.key("tcp"), tcp.port());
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
    String body = http.body();
    String error =
        body != null && values.text(at.key("body"), body, Formats.ANY)
            ? Expressions.validate(body)
            : null;
    if (error != null) {
      values.refuse(at.key("body"), error, Expressions.ALLOWED);
    }
    values.text(at.key("host").orCalled(at.what() + ": the host"), http.host(), Formats.HOST);
    Monitor.Tls tls = http.tls();
    if (tls != null) {
      Origin ofTls = at.key("tls", "tls of http").orCalled(at.what());
      values.text(ofTls.key("server-name"), tls.serverName(), Formats.SERVER_NAME);
      if (http.url().startsWith("http:")) {
        values.report(
            ofTls, "'tls' is set for a plain http URL", "https://… in 'url', or no 'tls'");
      }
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
