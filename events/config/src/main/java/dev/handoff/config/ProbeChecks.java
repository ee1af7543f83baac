package dev.handoff.config;

import static dev.handoff.config.ValueChecks.HOUR;
import static dev.handoff.config.ValueChecks.MIN_DURATION;

import dev.handoff.events.spec.Probe;
import java.time.Duration;
import java.util.List;

/** Validates the settings and the timing of a probe. */
record ProbeChecks(ValueChecks values) {
  private static final int MAX_MULTIPLIER = 1_000_000;

  /**
   * The maximum number of packets that a ping probe sends to a host in one round. The packets share
   * the probe's timeout, so more packets would leave too little time for each reply.
   */
  private static final int MAX_ATTEMPTS = 10;

  void check(Origin specOrigin, Probe probe) {
    String label = "probe " + Problems.quote(probe.name());
    Origin origin =
        probe instanceof Probe.Primary primary
            ? FollowChecks.followsOrigin(specOrigin, primary)
            : specOrigin.child("probes").child(probe.name(), label);
    switch (probe) {
      case Probe.Ping ping -> {
        values.checkTextList(origin.child("hosts"), ping.hosts(), Formats.HOST);
        values.checkNumber(origin.child("multiplier"), ping.multiplier(), 1, MAX_MULTIPLIER);
        values.checkNumber(
            origin.child("attempts"),
            ping.attemptsOrDefault(),
            1,
            MAX_ATTEMPTS,
            label + " has " + ping.attemptsOrDefault() + " attempts");
      }
      case Probe.Tcp tcp -> {
        values.checkNotEmpty("the endpoints of " + label, tcp.endpoints());
        tcp.endpoints().forEach(e -> values.checkPort(origin.child("endpoints"), e.port()));
        values.checkNumber(origin.child("multiplier"), tcp.multiplier(), 1, MAX_MULTIPLIER);
      }
      case Probe.Command command ->
          values.checkCommand("the command of " + label, command.command());
      case Probe.Primary primary -> {
        new MonitorChecks(values).check(origin, primary.asMonitor());
        return;
      }
      case Probe.Disk disk -> values.checkText(origin.child("path"), disk.path(), Formats.PATH);
      case Probe.Load load ->
          checkLoadAverageMinutes(origin.child("minutes"), label, load.minutes());
    }
    Probe.Timing timing = probe.timing();
    values.checkDuration(origin.child("interval"), timing.interval(), MIN_DURATION, HOUR);
    values.checkDuration(origin.child("timeout"), timing.timeout(), MIN_DURATION, HOUR);
    values.checkDuration(origin.child("dampen"), timing.dampen(), Duration.ZERO, HOUR);
  }

  private void checkLoadAverageMinutes(Origin origin, String label, int minutes) {
    String message = label + " has an average of " + minutes + " minutes";
    List<Integer> averages = Probe.Load.AVERAGING_MINUTES;
    if (values.checkNumber(origin, minutes, averages.getFirst(), averages.getLast(), message)
        && !averages.contains(minutes)) {
      values.reportError(
          origin,
          origin.isInFile() ? "there is no load average of " + minutes + " minutes" : message,
          "1, 5 or 15, as the kernel keeps them");
    }
  }
}
