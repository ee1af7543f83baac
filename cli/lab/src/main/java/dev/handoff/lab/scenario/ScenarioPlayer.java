package dev.handoff.lab.scenario;

import static java.util.stream.Collectors.toSet;

import dev.handoff.controller.port.Time;
import dev.handoff.events.spec.Address;
import dev.handoff.lab.scenario.Scenario.NumberedStep;
import dev.handoff.lab.scenario.ScenarioTarget.ActionFailedException;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.StatusText;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs a scenario's steps in order, until one fails. */
public final class ScenarioPlayer {

  private final ScenarioTarget target;
  private final ScenarioListener listener;
  private final Time time;
  private final Set<String> reportedAddresses = new HashSet<>();
  private boolean hasInjectedFault;
  private int alertsBeforeLastAction;

  public ScenarioPlayer(ScenarioTarget target, ScenarioListener listener, Time time) {
    this.target = target;
    this.listener = listener;
    this.time = time;
  }

  /** Runs the scenario. Returns true if every step succeeded. */
  public boolean run(Scenario scenario) {
    long startNanos = time.nanos();
    boolean ok = true;
    scenario.steps().forEach(this::startInstanceCountIfNeeded);
    for (NumberedStep numbered : scenario.steps()) {
      if (ok) {
        ok = runStep(scenario, numbered);
      }
    }
    reportRemainingOutages(scenario);
    listener.onScenarioEnd(scenario, ok, elapsedSince(startNanos));
    return ok;
  }

  private boolean runStep(Scenario scenario, NumberedStep numbered) {
    if (numbered.step() instanceof ScenarioStep.Action action && action.isDisruptive()) {
      reportRemainingOutages(scenario);
    }
    listener.onStepStart(numbered);
    long startNanos = time.nanos();
    StepResult result =
        switch (numbered.step()) {
          case ScenarioStep.Action action -> performAction(scenario, action);
          case ScenarioStep.Wait wait -> {
            time.pause(wait.duration());
            yield StepResult.met("");
          }
          case ScenarioStep.Say _ -> StepResult.met("");
          case ScenarioStep.Show show -> runShowStep(scenario, numbered, show);
          case ScenarioStep.Expect expect -> {
            if (expect.expectation() instanceof Expectation.GapUnder gap) {
              yield checkAndReportOutage(scenario, gap);
            }
            yield newExpectationChecker(scenario).await(expect.expectation());
          }
        };
    listener.onStepEnd(numbered, result.isMet(), result.message(), elapsedSince(startNanos));
    return result.isMet();
  }

  /**
   * Starts counting the nodes that run a service, if the step's expectation needs that count. This
   * is done before the first step, because some expectations cover the whole run.
   */
  private void startInstanceCountIfNeeded(NumberedStep numbered) {
    if (numbered.step() instanceof ScenarioStep.Expect(Expectation.NeverTwo(String resource))) {
      target.startCountingInstances(resource);
    }
    if (numbered.step()
        instanceof ScenarioStep.Expect(Expectation.Nowhere(String resource, Duration _))) {
      target.startCountingInstances(resource);
    }
  }

  private StepResult runShowStep(Scenario scenario, NumberedStep numbered, ScenarioStep.Show show) {
    IdleWaiter waiter = new IdleWaiter(target, time, scenario.spec().beat().interval());
    Optional<ClusterView> view = waiter.await();
    List<String> lines =
        switch (show) {
          case ScenarioStep.Status _ ->
              view.map(StatusText::lines)
                  .orElse(
                      List.of("there is no cluster " + scenario.spec().cluster() + " any more"));
          case ScenarioStep.Explain explain -> target.explain(explain.group());
          case ScenarioStep.Mail mail -> matchingAlertLines(scenario, mail);
        };
    listener.onOutput(numbered, lines);
    return waiter.becameIdle()
        ? StepResult.met("")
        : StepResult.notMet("timed out waiting for the cluster to settle");
  }

  private List<String> matchingAlertLines(Scenario scenario, ScenarioStep.Mail mail) {
    return newExpectationChecker(scenario).newAlertsContaining(mail.about()).stream()
        .flatMap(alert -> alert.text().lines())
        .toList();
  }

  private StepResult performAction(Scenario scenario, ScenarioStep.Action action) {
    alertsBeforeLastAction = target.alerts().size();
    if (action.isDisruptive()) {
      hasInjectedFault = true;
      reportedAddresses.clear();
      scenario
          .spec()
          .addresses()
          .forEach(
              a -> target.outageLog(a.name()).ifPresent(g -> g.startMeasurement(time.nanos())));
    }
    try {
      target.perform(action);
      return StepResult.met("");
    } catch (ActionFailedException e) {
      return StepResult.notMet(String.valueOf(e.getMessage()));
    }
  }

  private ExpectationChecker newExpectationChecker(Scenario scenario) {
    Set<String> addresses = scenario.spec().addresses().map(Address::name).collect(toSet());
    return new ExpectationChecker(target, time, alertsBeforeLastAction, addresses);
  }

  private StepResult checkAndReportOutage(Scenario scenario, Expectation.GapUnder expected) {
    StepResult result = newExpectationChecker(scenario).awaitEndOfOutage(expected);
    reportedAddresses.add(expected.address());
    reportLongestOutage(expected.address());
    return result;
  }

  /**
   * Reports each address's longest outage since the last fault, unless an expectation has already
   * reported it. This method is called before each fault and at the end of the scenario.
   */
  private void reportRemainingOutages(Scenario scenario) {
    if (!hasInjectedFault) {
      return;
    }
    for (Address address : scenario.spec().addresses().toList()) {
      if (reportedAddresses.add(address.name())) {
        reportLongestOutage(address.name());
      }
    }
  }

  private void reportLongestOutage(String address) {
    target
        .outageLog(address)
        .ifPresent(
            outageLog -> listener.onOutageMeasured(address, outageLog.largestGap(time.nanos())));
  }

  private Duration elapsedSince(long startNanos) {
    return Duration.ofNanos(time.nanos() - startNanos);
  }
}
