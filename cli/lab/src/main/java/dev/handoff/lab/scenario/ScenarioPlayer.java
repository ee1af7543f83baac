package dev.handoff.lab.scenario;

import static java.util.stream.Collectors.toSet;

import dev.handoff.controller.port.Time;
import dev.handoff.events.spec.Address;
import dev.handoff.lab.scenario.Scenario.Placed;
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
  private final Set<String> reportedGaps = new HashSet<>();
  private boolean broken;
  private int alertsBefore;

  public ScenarioPlayer(ScenarioTarget target, ScenarioListener listener, Time time) {
    this.target = target;
    this.listener = listener;
    this.time = time;
  }

  /** Runs the scenario. Returns true if every expectation was met. */
  public boolean run(Scenario scenario) {
    long begin = time.nanos();
    boolean ok = true;
    scenario.steps().forEach(this::countIfAsked);
    for (Placed placed : scenario.steps()) {
      if (ok) {
        ok = run(scenario, placed);
      }
    }
    reportGaps(scenario);
    listener.onScenarioEnd(scenario, ok, since(begin));
    return ok;
  }

  private boolean run(Scenario scenario, Placed placed) {
    if (placed.step() instanceof ScenarioStep.Action action && action.breaks()) {
      reportGaps(scenario);
    }
    listener.onStepStart(placed);
    long begin = time.nanos();
    StepResult seen =
        switch (placed.step()) {
          case ScenarioStep.Action action -> perform(scenario, action);
          case ScenarioStep.Wait wait -> {
            time.pause(wait.duration());
            yield StepResult.met("");
          }
          case ScenarioStep.Say _ -> StepResult.met("");
          case ScenarioStep.Show show -> show(scenario, placed, show);
          case ScenarioStep.Expect expect -> {
            if (expect.expectation() instanceof Expectation.GapUnder gap) {
              yield gap(scenario, gap);
            }
            yield checker(scenario).await(expect.expectation());
          }
        };
    listener.onStepEnd(placed, seen.isMet(), seen.message(), since(begin));
    return seen.isMet();
  }

  /** Starts counting early for expectations that cover the whole run. */
  private void countIfAsked(Placed placed) {
    if (placed.step() instanceof ScenarioStep.Expect(Expectation.NeverTwo(String resource))) {
      target.count(resource);
    }
    if (placed.step()
        instanceof ScenarioStep.Expect(Expectation.Nowhere(String resource, Duration _))) {
      target.count(resource);
    }
  }

  private StepResult show(Scenario scenario, Placed placed, ScenarioStep.Show show) {
    IdleWaiter waiter = new IdleWaiter(target, time, scenario.spec().beat().interval());
    Optional<ClusterView> view = waiter.await();
    List<String> lines =
        switch (show) {
          case ScenarioStep.Status _ ->
              view.map(StatusText::lines)
                  .orElse(
                      List.of("there is no cluster " + scenario.spec().cluster() + " any more"));
          case ScenarioStep.Explain explain -> target.explain(explain.group());
          case ScenarioStep.Mail mail -> mailed(scenario, mail);
        };
    listener.onOutput(placed, lines);
    return waiter.isMet()
        ? StepResult.met("")
        : StepResult.notMet("timed out waiting for the cluster to settle");
  }

  private List<String> mailed(Scenario scenario, ScenarioStep.Mail mail) {
    return checker(scenario).mailed(mail.about()).stream()
        .flatMap(alert -> alert.text().lines())
        .toList();
  }

  private StepResult perform(Scenario scenario, ScenarioStep.Action action) {
    alertsBefore = target.alerts().size();
    if (action.breaks()) {
      broken = true;
      reportedGaps.clear();
      scenario
          .spec()
          .addresses()
          .forEach(a -> target.gaps(a.name()).ifPresent(g -> g.mark(time.nanos())));
    }
    try {
      target.perform(action);
      return StepResult.met("");
    } catch (ActionFailedException e) {
      return StepResult.notMet(String.valueOf(e.getMessage()));
    }
  }

  private ExpectationChecker checker(Scenario scenario) {
    Set<String> addresses = scenario.spec().addresses().map(Address::name).collect(toSet());
    return new ExpectationChecker(target, time, alertsBefore, addresses);
  }

  private StepResult gap(Scenario scenario, Expectation.GapUnder expected) {
    StepResult seen = checker(scenario).awaitGap(expected);
    reportedGaps.add(expected.address());
    reportGap(expected.address());
    return seen;
  }

  /** Reports the gaps that no expectation checked, before the next fault. */
  private void reportGaps(Scenario scenario) {
    if (!broken) {
      return;
    }
    for (Address address : scenario.spec().addresses().toList()) {
      if (reportedGaps.add(address.name())) {
        reportGap(address.name());
      }
    }
  }

  private void reportGap(String address) {
    target.gaps(address).ifPresent(gaps -> listener.gap(address, gaps.largest(time.nanos())));
  }

  private Duration since(long begin) {
    return Duration.ofNanos(time.nanos() - begin);
  }
}
