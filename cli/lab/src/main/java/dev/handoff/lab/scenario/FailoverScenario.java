package dev.handoff.lab.scenario;

import dev.handoff.controller.port.Time;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.ui.status.GroupState;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Builds a demonstration scenario for any spec. The scenario powers off a group's owner, and
 * expects another node to take over.
 */
public final class FailoverScenario {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private FailoverScenario() {}

  /**
   * Waits up to a minute for a group to become active, and returns a scenario that fails this group
   * over. A group with an address is preferred. If the group gets no owner, the returned scenario
   * explains why and then fails.
   */
  public static Scenario createWhenActive(ClusterSpec spec, ScenarioTarget target, Time time) {
    GroupSpec group =
        Collections.min(
            spec.groups(),
            Comparator.comparing((GroupSpec g) ->
                    !g.isManaged() || g.targetRole() == GroupSpec.TargetRole.STOPPED)
                .thenComparing(g -> g.addresses().isEmpty()));
    String name = group.name();
    new ExpectationChecker(target, time, 0, Set.of())
        .await(new Expectation.GroupIs(name, null, GroupState.ACTIVE, TIMEOUT));
    new IdleWaiter(target, time, spec.beat().interval()).await();
    String owner = target.record().map(record -> record.group(name).owner()).orElse(null);
    ScenarioStep active =
        new ScenarioStep.Expect(
            new Expectation.GroupIs(name, owner, GroupState.ACTIVE, Duration.ZERO));
    List<ScenarioStep> steps =
        owner == null
            ? List.of(new ScenarioStep.Explain(name), active)
            : List.of(
                active,
                new ScenarioStep.StopNode(owner),
                new ScenarioStep.Expect(
                    new Expectation.TakenOver(name, owner, TIMEOUT.plus(spec.beat().timeout()))),
                new ScenarioStep.Status("after the failover"));
    return new Scenario(
        "failover of " + name,
        spec,
        Set.of(),
        IntStream.range(0, steps.size())
            .mapToObj(i -> new Scenario.NumberedStep(i + 1, "step " + (i + 1), steps.get(i)))
            .toList());
  }
}
