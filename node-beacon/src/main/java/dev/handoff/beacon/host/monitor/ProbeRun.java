package dev.handoff.beacon.host.monitor;

import dev.handoff.beacon.host.exec.CommandRun;
import dev.handoff.beacon.host.exec.CommandRun.Result;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.Measurement;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.threads.Background;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.text.Secrets;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.regex.Pattern;

/**
 * Runs probes, which measure node attributes such as the number of reachable hosts. An unreachable
 * target adds zero to the value. A local error, such as an unresolved name or a missing permission
 * or command, makes the whole result unknown.
 */
public final class ProbeRun {

  /**
   * Matches a valid node attribute value: one word of at most 64 characters. The values are sent
   * with every heartbeat.
   */
  private static final Pattern ATTRIBUTE_VALUE = Pattern.compile("\\S{1,64}");

  /**
   * Whether this process may send ICMP packets. Only then does a missing reply show that a host is
   * unreachable.
   */
  private final boolean mayPing;

  private final Pinger pinger;
  private final DiskSpace disks = new DiskSpace();

  /** Pings a host once. */
  interface Pinger {
    boolean isReachable(InetAddress host, int timeoutMillis) throws IOException;
  }

  /**
   * Creates a runner of probes.
   *
   * @param mayPing whether this process may send ICMP
   */
  public ProbeRun(boolean mayPing) {
    this(mayPing, InetAddress::isReachable);
  }

  /** Creates a runner of probes with a custom ping implementation. */
  ProbeRun(boolean mayPing, Pinger pinger) {
    this.mayPing = mayPing;
    this.pinger = pinger;
  }

  /**
   * Runs a probe once.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for the probe
   */
  public Measurement run(Probe probe, Task task) throws InterruptedException {
    Duration timeout = probe.timing().timeout();
    return switch (probe) {
      case Probe.Ping ping ->
          countReachable(
              ping.hosts().stream()
                  .<Callable<TaskResult>>map(
                      host -> () -> ping(host, ping.attemptsOrDefault(), timeout))
                  .toList(),
              ping.multiplier());
      case Probe.Tcp tcp ->
          countReachable(
              tcp.endpoints().stream()
                  .map(endpoint -> Monitor.Check.Tcp.connectOnly(endpoint.host(), endpoint.port()))
                  .<Callable<TaskResult>>map(
                      check -> () -> MonitorRun.checkTcp(check, timeout, task))
                  .toList(),
              tcp.multiplier());
      case Probe.Command command -> runCommand(command, task);
      case Probe.Primary primary -> probeWhetherPrimary(primary, task);
      case Probe.Disk disk -> disks.measure(disk.path(), task);
      case Probe.Load load -> LoadAverage.measure(load);
    };
  }

  private static Measurement probeWhetherPrimary(Probe.Primary probe, Task task)
      throws InterruptedException {
    MonitorRun.OwnCheck noOwnCheck = _ -> new TaskResult.Unknown("there is no check");
    return switch (MonitorRun.run(probe.asMonitor(), noOwnCheck, task)) {
      case TaskResult.Ok _ -> new Measurement.Value(Probe.Primary.PASSES);
      case TaskResult.Failed failed -> new Measurement.NotPrimary(failed.detail());
      case TaskResult.Unknown unknown -> new Measurement.Unknown(unknown.detail());
    };
  }

  /**
   * Returns the number of reachable targets times the multiplier, or an unknown measurement if any
   * target could not be checked. Checks the targets in parallel, so that their timeouts do not add
   * up.
   */
  private static Measurement countReachable(List<Callable<TaskResult>> checks, int multiplier)
      throws InterruptedException {
    List<TaskResult> outcomes = new ArrayList<>();
    try {
      for (Future<TaskResult> answer : checks.stream().map(Background::submit).toList()) {
        outcomes.add(answer.get());
      }
    } catch (ExecutionException e) {
      return new Measurement.Unknown(String.valueOf(e.getCause()));
    }
    for (TaskResult outcome : outcomes) {
      if (outcome instanceof TaskResult.Unknown unknown) {
        return new Measurement.Unknown(unknown.detail());
      }
    }
    long answered = outcomes.stream().filter(TaskResult.Ok.class::isInstance).count();
    return new Measurement.Value(Long.toString(answered * multiplier));
  }

  /**
   * Pings a host until it replies or the attempts are used up. Splits the timeout across the
   * attempts, so that the probe finishes on time.
   */
  private TaskResult ping(String host, int attempts, Duration timeout) {
    return NameLookup.SYSTEM.tryEachAddress(
        host,
        timeout,
        (address, addressTimeout) -> {
          int timeoutMillis = MonitorRun.toTimeoutMillis(addressTimeout.dividedBy(attempts));
          for (int attempt = 0; attempt < attempts; attempt++) {
            if (pinger.isReachable(address, timeoutMillis)) {
              return TaskResult.OK;
            }
          }
          if (mayPing) {
            throw new ConnectException("no answer from " + host);
          }
          // Report the result as unknown, because without permission to send ICMP, Java tries TCP
          // port 7 instead, which many reachable hosts do not answer.
          return new TaskResult.Unknown(
              "this beacon may not ping (run it as root, or with CAP_NET_RAW), and "
                  + host
                  + " does not answer TCP port 7 either");
        });
  }

  private static Measurement runCommand(Probe.Command probe, Task task)
      throws InterruptedException {
    return switch (CommandRun.run(probe.command(), task)) {
      case Result.Exited r when Probe.Command.publishesExitCode(probe) ->
          new Measurement.Value(r.code() == 0 ? "1" : "0");
      case Result.Exited r when r.code() != 0 -> new Measurement.Unknown(r.describe());
      case Result.Exited r -> toValue(r.lastLines());
      case Result.NotRun r -> new Measurement.Unknown("cannot be run: " + r.reason());
    };
  }

  /**
   * Returns a command's output as an attribute. Only the recognised forms are masked. A suspected
   * secret of the command, as in {@code --key zone}, may be part of a value that a rule compares.
   */
  private static Measurement toValue(String output) {
    String value = Secrets.mask(output);
    return ATTRIBUTE_VALUE.matcher(value).matches()
        ? new Measurement.Value(value)
        : new Measurement.Unknown("one number or word was expected, not: " + output);
  }
}
