package dev.handoff.config;

import dev.handoff.events.spec.Probe;
import java.time.Duration;

/** Applies the reader's rules to probes that did not come from YAML. */
record ProbeChecks(ValueChecks values) {

  void check(Probe probe) {
    String what = "probe " + Problems.quoted(probe.name());
    values.checkFormat("the name of a probe", probe.name(), Formats.ATTRIBUTE);
    switch (probe) {
      case Probe.Ping ping -> {
        values.notEmpty("the hosts of " + what, ping.hosts());
        ping.hosts().forEach(host -> values.checkFormat("a host of " + what, host, Formats.HOST));
        multiplier(what, ping.multiplier());
        if (ping.tries() < 1 || ping.tries() > ProbeReader.MAX_ATTEMPTS) {
          values.report(
              what + " has " + ping.tries() + " attempts", "from 1 to " + ProbeReader.MAX_ATTEMPTS);
        }
      }
      case Probe.Tcp tcp -> {
        values.notEmpty("the endpoints of " + what, tcp.endpoints());
        tcp.endpoints().forEach(endpoint -> values.port("an endpoint of " + what, endpoint.port()));
        multiplier(what, tcp.multiplier());
      }
      case Probe.Command command -> values.notEmpty("the command of " + what, command.command());
      case Probe.Disk disk -> values.checkFormat("the path of " + what, disk.path(), Formats.PATH);
      case Probe.Load load -> {
        if (!Probe.Load.AVERAGES.contains(load.minutes())) {
          values.report(
              what + " has an average of " + load.minutes() + " minutes", ProbeReader.MINUTES);
        }
      }
    }
    Probe.Timing timing = probe.timing();
    values.within(
        "the interval of " + what,
        timing.interval(),
        ProbeReader.MIN_DURATION,
        ProbeReader.MAX_DURATION);
    values.within(
        "the timeout of " + what,
        timing.timeout(),
        ProbeReader.MIN_DURATION,
        ProbeReader.MAX_DURATION);
    values.within(
        "the dampen of " + what, timing.dampen(), Duration.ZERO, ProbeReader.MAX_DURATION);
  }

  private void multiplier(String what, int multiplier) {
    if (multiplier < 1) {
      values.report(what + " has an invalid multiplier", "a multiplier of at least 1");
    }
  }
}
