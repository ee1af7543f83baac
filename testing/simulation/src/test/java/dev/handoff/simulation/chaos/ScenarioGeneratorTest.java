package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.events.spec.BeatSpec;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.History;
import dev.handoff.simulation.invariant.TimeLimits;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ScenarioGeneratorTest {

  private static final List<ChaosScenario> SCENARIOS =
      LongStream.range(0, 500).mapToObj(ScenarioGenerator::draw).toList();

  @Test
  void mostSeedsPlayTwoNodesWithTheDefaultsOrWithWhatInitWrites() {
    long usual =
        SCENARIOS.stream().filter(scenario -> isUsual(scenario.specs().getFirst())).count();

    assertTrue(usual > SCENARIOS.size() / 2, usual + " of " + SCENARIOS.size());
  }

  @Test
  void everydayFaultsAreSeveralTimesAsFrequentAsRareOnes() {
    assertTrue(
        count(fault -> fault.kind() == FaultKind.NODE_CRASH)
            > 4 * count(fault -> fault.kind() == FaultKind.NODE_PAUSE));
  }

  @Test
  void anAimedFaultBeginsWithTheCommitThatChangesAPhase() {
    ClusterSpec spec =
        SCENARIOS.stream()
            .map(scenario -> scenario.specs().getFirst())
            .filter(first -> isUsual(first) && first.pools().isEmpty())
            .findFirst()
            .orElseThrow();
    long minute = Duration.ofMinutes(1).toNanos();
    Fault aimed = new Fault(FaultKind.CLOUD_SLOW, minute, minute, 0, 0, 1, 0).withPhases(1);
    Fault crash = new Fault(FaultKind.NODE_CRASH, 2 * minute, minute, 0, Fault.OWNER, 1, 0);
    ChaosScenario scenario =
        new ChaosScenario(
            1, Provider.AWS, List.of(spec), List.of(aimed, crash), 4 * minute, Set.of(), false);

    List<History.Line> lines = new Chaos(Set.of(), 1).simulate(scenario, true).lines();

    History.Line began =
        lines.stream().filter(l -> l.message().startsWith("FAULT  the cloud")).findFirst().get();
    History.Line before = lines.get(lines.indexOf(began) - 1);
    assertTrue(before.message().contains("HandoverBegun"), before::message);
    assertEquals(before.atNanos(), began.atNanos());
    assertFalse(began.atNanos() < crash.atNanos());
  }

  /** A node and the controller disagree only if beats arrive and their replies do not. */
  @Test
  void oneInTenSeedsHasASelfFencingOwnerWithoutRepliesForLongerThanTheCheckersWait() {
    Set<FaultKind> kinds = Set.of(FaultKind.REPLIES_LOST, FaultKind.REPLIES_LATE);
    long seeds =
        SCENARIOS.stream()
            .filter(scenario -> {
              ClusterSpec spec = scenario.specs().getFirst();
              return spec.selfFencing().action() != SelfFencing.Action.IGNORE
                  && scenario.faults().stream()
                      .filter(fault -> fault.node() == Fault.OWNER && kinds.contains(fault.kind()))
                      .anyMatch(fault ->
                          fault.lastingNanos() > TimeLimits.longestOutageLimit(spec).toNanos());
            })
            .count();

    assertTrue(seeds >= SCENARIOS.size() / 10, seeds + " of " + SCENARIOS.size());
  }

  private static boolean isUsual(ClusterSpec spec) {
    BeatSpec beat = spec.beat();
    return spec.nodes().size() == 2
        && BeatSpec.withoutLink(beat.interval(), beat.timeout()).equals(BeatSpec.DEFAULT)
        && (beat.link() == null || beat.link().equals(LinkSpec.DEFAULT))
        && spec.selfFencing().action() == SelfFencing.Action.IGNORE
        && spec.groups().getFirst().meta().equals(Meta.DEFAULT);
  }

  private static long count(Predicate<Fault> which) {
    return SCENARIOS.stream().flatMap(s -> s.faults().stream()).filter(which).count();
  }
}
