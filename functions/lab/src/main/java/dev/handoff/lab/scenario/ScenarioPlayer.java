package dev.handoff.lab.scenario;

import static java.util.stream.Collectors.toSet;

import dev.handoff.controller.port.Time;
import dev.handoff.events.spec.Address;
import dev.handoff.lab.scenario.Scenario.Placed;
import dev.handoff.lab.scenario.ScenarioTarget.ActionFailed;
import dev.handoff.status.ClusterView;
import dev.handoff.status.StatusText;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Plays a scenario's steps one after the other, up to the first that does not come true. */
public final class ScenarioPlayer {

  private final ScenarioTarget stage;
  private final ScenarioListener listener;
  private final Time time;
  private final Set<String> gapsTold = new HashSet<>();
  private boolean broken;
  private int alertsBefore;

  public ScenarioPlayer(ScenarioTarget stage, ScenarioListener listener, Time time) {
    this.stage = stage;
    this.listener = listener;
    this.time = time;
  }

  /** Plays it; true if every expectation was met. */
  public boolean play(Scenario scenario) {
    long begin = time.nanos();
    boolean ok = true;
    scenario.steps().forEach(this::countIfAsked);
    for (Placed placed : scenario.steps()) {
      if (ok) {
        ok = play(scenario, placed);
      }
    }
    tellGaps(scenario);
    listener.closes(scenario, ok, since(begin));
    return ok;
  }

  private boolean play(Scenario scenario, Placed placed) {
    if (placed.step() instanceof ScenarioStep.Action action && action.breaks()) {
      tellGaps(scenario);
    }
    listener.begins(placed);
    long begin = time.nanos();
    StepResult seen =
        switch (placed.step()) {
          case ScenarioStep.Action action -> perform(scenario, action);
          case ScenarioStep.Wait wait -> {
            time.pause(wait.duration());
            yield StepResult.met("");
          }
          case ScenarioStep.Show show -> show(scenario, placed, show);
          case ScenarioStep.Expect expect -> {
            if (expect.expectation() instanceof Expectation.GapUnder gap) {
              yield gap(scenario, gap);
            }
            yield expectant(scenario).await(expect.expectation());
          }
        };
    listener.ends(placed, seen.isMet(), seen.words(), since(begin));
    return seen.isMet();
  }

  /** What is expected of the whole play has to be watched from its beginning. */
  private void countIfAsked(Placed placed) {
    if (placed.step() instanceof ScenarioStep.Expect(Expectation.NeverTwo(String resource))) {
      stage.count(resource);
    }
    if (placed.step()
        instanceof ScenarioStep.Expect(Expectation.Nowhere(String resource, Duration _))) {
      stage.count(resource);
    }
  }

  private StepResult show(Scenario scenario, Placed placed, ScenarioStep.Show show) {
    IdleWaiter calm = new IdleWaiter(stage, time, scenario.spec().beat().interval());
    Optional<ClusterView> view = calm.await();
    List<String> lines =
        switch (show) {
          case ScenarioStep.Status _ ->
              view.map(StatusText::lines)
                  .orElse(
                      List.of("there is no cluster " + scenario.spec().cluster() + " any more"));
          case ScenarioStep.Explain explain -> stage.explain(explain.group());
          case ScenarioStep.Mail mail -> mailed(scenario, mail);
        };
    listener.shows(placed, lines);
    return calm.isMet() ? StepResult.met("") : StepResult.notMet("it does not come to rest");
  }

  private List<String> mailed(Scenario scenario, ScenarioStep.Mail mail) {
    return expectant(scenario).mailed(mail.about()).stream()
        .flatMap(alert -> alert.text().lines())
        .toList();
  }

  private StepResult perform(Scenario scenario, ScenarioStep.Action action) {
    alertsBefore = stage.alerts().size();
    if (action.breaks()) {
      broken = true;
      gapsTold.clear();
      scenario
          .spec()
          .addresses()
          .forEach(a -> stage.gaps(a.name()).ifPresent(g -> g.mark(time.nanos())));
    }
    try {
      stage.perform(action);
      return StepResult.met("");
    } catch (ActionFailed e) {
      return StepResult.notMet(String.valueOf(e.getMessage()));
    }
  }

  private ExpectationChecker expectant(Scenario scenario) {
    Set<String> addresses = scenario.spec().addresses().map(Address::name).collect(toSet());
    return new ExpectationChecker(stage, time, alertsBefore, addresses);
  }

  private StepResult gap(Scenario scenario, Expectation.GapUnder expected) {
    StepResult seen = expectant(scenario).awaitGap(expected);
    gapsTold.add(expected.address());
    tellGap(expected.address());
    return seen;
  }

  /** A gap that no expectation has asked for is told all the same, before the next one begins. */
  private void tellGaps(Scenario scenario) {
    if (!broken) {
      return;
    }
    for (Address address : scenario.spec().addresses().toList()) {
      if (gapsTold.add(address.name())) {
        tellGap(address.name());
      }
    }
  }

  private void tellGap(String address) {
    stage.gaps(address).ifPresent(gaps -> listener.gap(address, gaps.largest(time.nanos())));
  }

  private Duration since(long begin) {
    return Duration.ofNanos(time.nanos() - begin);
  }
}
