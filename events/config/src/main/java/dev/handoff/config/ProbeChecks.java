package dev.handoff.config;

import static dev.handoff.config.ValueChecks.HOUR;
import static dev.handoff.config.ValueChecks.MIN_DURATION;

import dev.handoff.events.spec.Probe;
import java.time.Duration;
import java.util.List;

/** The rules for probes. */
record ProbeChecks(ValueChecks values) {
  private static final int MAX_MULTIPLIER = 1_000_000;

  /** With more packets per round, none would have time to return. */
  private static final int MAX_ATTEMPTS = 10;

  void check(Origin top, Probe probe) {
    String what = "probe " + Problems.quoted(probe.name());
    Origin at =
        probe instanceof Probe.Primary primary
            ? FollowChecks.origin(top, primary)
            : top.key("probes").key(probe.name(), what);
    switch (probe) {
      case Probe.Ping ping -> {
        values.texts(at.key("hosts"), ping.hosts(), Formats.HOST);
        values.number(at.key("multiplier"), ping.multiplier(), 1, MAX_MULTIPLIER);
        values.number(
            at.key("attempts"),
            ping.tries(),
            1,
            MAX_ATTEMPTS,
            what + " has " + ping.tries() + " attempts");
      }
      case Probe.Tcp tcp -> {
        values.notEmpty("the endpoints of " + what, tcp.endpoints());
        tcp.endpoints().forEach(e -> values.port(at.key("endpoints"), e.port()));
        values.number(at.key("multiplier"), tcp.multiplier(), 1, MAX_MULTIPLIER);
      }
      case Probe.Command command -> values.command("the command of " + what, command.command());
      case Probe.Primary primary -> {
        new MonitorChecks(values).check(at, primary.asMonitor());
        return;
      }
      case Probe.Disk disk -> values.text(at.key("path"), disk.path(), Formats.PATH);
      case Probe.Load load -> minutes(at.key("minutes"), what, load.minutes());
    }
    Probe.Timing timing = probe.timing();
    values.duration(at.key("interval"), timing.interval(), MIN_DURATION, HOUR);
    values.duration(at.key("timeout"), timing.timeout(), MIN_DURATION, HOUR);
    values.duration(at.key("dampen"), timing.dampen(), Duration.ZERO, HOUR);
  }

  private void minutes(Origin at, String what, int minutes) {
    String wrong = what + " has an average of " + minutes + " minutes";
    List<Integer> averages = Probe.Load.AVERAGES;
    if (values.number(at, minutes, averages.getFirst(), averages.getLast(), wrong)
        && !averages.contains(minutes)) {
      values.report(
          at,
          at.isWritten() ? "there is no load average of " + minutes + " minutes" : wrong,
          "1, 5 or 15, as the kernel keeps them");
    }
  }
}
