package dev.handoff.beacon.check;

import dev.handoff.beacon.config.BeaconConfig;
import dev.handoff.beacon.host.Host;
import dev.handoff.beacon.host.driver.Advice;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.beacon.loop.message.Action;
import dev.handoff.beacon.loop.message.Event;
import dev.handoff.beacon.loop.message.Measurement;
import dev.handoff.beacon.loop.message.MonitorTarget;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.Plan;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Service;
import dev.handoff.events.text.Columns;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs all monitors and probes of this machine's latest plan in parallel, as the beacon might, and
 * prints the results. Also lists services that are refused or misconfigured. It changes nothing and
 * can run beside a beacon.
 */
public final class CheckCommand {

  private final Plan plan;
  private final Host host;
  private final BlockingQueue<Event> resultEvents = new LinkedBlockingQueue<>();
  private final List<PendingCheck> checks = new ArrayList<>();

  /**
   * A monitor or probe that has one row in the result table. The task number of the check is its
   * 1-based position in {@code checks}.
   */
  private static final class PendingCheck {
    final String group;
    final String name;
    final String description;
    final Duration timeout;
    final long deadlineNanos;
    @Nullable Finding finding;

    PendingCheck(String group, String name, String description, Duration timeout) {
      this.group = group;
      this.name = name;
      this.description = description;
      this.timeout = timeout;
      this.deadlineNanos = System.nanoTime() + timeout.toNanos();
    }
  }

  private CheckCommand(Plan plan, StateDirectory state, BeaconConfig config, PrintStream err) {
    this.plan = plan;
    this.host = new Host(state, config, resultEvents::add, fault -> fault.printStackTrace(err));
  }

  /**
   * Runs every monitor and probe of the saved plan once, and prints a table of the results.
   *
   * @param out receives the table
   * @param err receives errors
   * @return 0 if all pass, 1 if a check failed or is unknown, 2 if there is no plan
   * @throws InterruptedException if the thread is interrupted while it waits for a check
   */
  public static int run(BeaconConfig config, PrintStream out, PrintStream err)
      throws InterruptedException {
    Path stateDirectory = config.stateDirectory();
    try (StateDirectory state = StateDirectory.openReadOnly(stateDirectory)) {
      Optional<Plan> plan = state.loadPlan();
      if (plan.isEmpty()) {
        err.println(
            stateDirectory
                + " holds no plan yet: start the beacon, and apply the spec of its cluster");
        return 2;
      }
      return new CheckCommand(plan.get(), state, config, err)
          .runChecksAndPrintTable(config.reboot(), out);
    } catch (IOException e) {
      err.println("the plan in " + stateDirectory + " cannot be read: " + e);
      return 2;
    }
  }

  private int runChecksAndPrintTable(List<String> rebootCommand, PrintStream out)
      throws InterruptedException {
    plan.groups().forEach(this::startMonitors);
    plan.probes().forEach(this::startProbe);
    awaitResults();
    for (GroupSpec group : plan.groups()) {
      addSetupAdviceRows(group);
    }
    if (!rebootCommand.isEmpty()) {
      addRowIfRefused("-", "self-fencing", "reboot", Host.rebootRefusalReason(rebootCommand));
    }
    if (checks.isEmpty()) {
      out.println("plan " + plan.version() + " has neither monitors nor probes");
      return 0;
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("GROUP", "NAME", "CHECK", "OUTCOME", "DETAIL"));
    boolean allPassed = true;
    for (PendingCheck pending : checks) {
      Finding finding =
          pending.finding == null ? Finding.timedOut(pending.timeout) : pending.finding;
      allPassed &= finding.passed();
      rows.add(
          List.of(
              pending.group,
              pending.name,
              pending.description,
              finding.outcomeLabel(),
              finding.detail()));
    }
    Columns.formatRows(rows).forEach(out::println);
    return allPassed ? 0 : 1;
  }

  private void startMonitors(GroupSpec group) {
    for (Service service : group.services()) {
      addRowIfRefused(group.name(), service.name(), "start", host.refusalReason(service));
      for (Monitor monitor : service.monitors()) {
        String description = CheckText.of(monitor.check(), service.kind());
        checks.add(new PendingCheck(group.name(), service.name(), description, monitor.timeout()));
        host.monitor(
            new Action.RunMonitor(checks.size(), new MonitorTarget.LocalService(service), monitor));
      }
    }
  }

  private void addRowIfRefused(
      String group, String name, String action, @Nullable String refusalReason) {
    if (refusalReason != null) {
      PendingCheck refused = new PendingCheck(group, name, action, Duration.ZERO);
      refused.finding = new Finding(false, "refused", refusalReason);
      checks.add(refused);
    }
  }

  /**
   * Adds a table row for each problem in the setup of the group's services. Call this method after
   * the monitors have finished, so that it does not slow them down.
   */
  private void addSetupAdviceRows(GroupSpec group) throws InterruptedException {
    for (Service service : group.services()) {
      for (Advice advice : host.checkSetup(service)) {
        PendingCheck setup = new PendingCheck(group.name(), service.name(), "setup", Duration.ZERO);
        setup.finding =
            new Finding(!advice.fatal(), advice.fatal() ? "failed" : "warning", advice.text());
        checks.add(setup);
      }
    }
  }

  /**
   * Starts one run of a probe, and allows it 1.5 times the probe's timeout. The margin is needed
   * because each probed host gets the full timeout.
   */
  private void startProbe(Probe probe) {
    Duration timeout = probe.timing().timeout();
    Duration roundTimeout = timeout.plus(timeout.dividedBy(2));
    checks.add(
        probe instanceof Probe.Primary primary
            ? new PendingCheck(primary.group(), "follows", CheckText.of(probe), roundTimeout)
            : new PendingCheck("-", probe.name(), CheckText.of(probe), roundTimeout));
    host.probe(new Action.RunProbe(checks.size(), probe));
  }

  /** Waits until all checks finish or time out. */
  private void awaitResults() throws InterruptedException {
    for (Optional<PendingCheck> next = nextCheckToTimeOut();
        next.isPresent();
        next = nextCheckToTimeOut()) {
      long waitNanos = next.get().deadlineNanos - System.nanoTime();
      Event answer = resultEvents.poll(Math.max(0, waitNanos), TimeUnit.NANOSECONDS);
      switch (answer) {
        case null -> {
          host.kill(checks.indexOf(next.get()) + 1);
          next.get().finding = Finding.timedOut(next.get().timeout);
        }
        case Event.Monitored e -> recordCheckResult(e.task(), Finding.of(e.outcome()));
        case Event.Probed e -> recordCheckResult(e.task(), Finding.of(e.measurement()));
        default -> {
          // Ignore the other events from the service drivers, because they are not check results.
          // Only the beacon's loop needs them.
        }
      }
    }
  }

  private Optional<PendingCheck> nextCheckToTimeOut() {
    return checks.stream()
        .filter(pending -> pending.finding == null)
        .min(Comparator.comparingLong(pending -> pending.deadlineNanos));
  }

  private void recordCheckResult(long task, Finding finding) {
    PendingCheck pending = checks.get(Math.toIntExact(task - 1));
    if (pending.finding == null) {
      pending.finding = finding;
    }
  }

  /** The result of one check, as the table shows it. */
  private record Finding(boolean passed, String outcomeLabel, String detail) {

    static Finding timedOut(Duration limit) {
      return new Finding(
          false, "failed", "no answer in time (timeout: " + limit.toMillis() + " ms)");
    }

    static Finding of(TaskResult outcome) {
      return switch (outcome) {
        case TaskResult.Ok _ -> new Finding(true, "ok", "");
        case TaskResult.Failed o -> new Finding(false, "failed", o.detail());
        case TaskResult.Unknown o -> new Finding(false, "unknown", o.detail());
      };
    }

    static Finding of(Measurement measurement) {
      return switch (measurement) {
        case Measurement.Value m -> new Finding(true, "ok", m.value());
        case Measurement.NotPrimary m -> new Finding(true, "not primary", m.detail());
        case Measurement.Level m ->
            new Finding(true, "ok", String.format(Locale.ROOT, "%.1f %%", m.percent()));
        case Measurement.Unknown m -> new Finding(false, "unknown", m.detail());
      };
    }
  }
}
