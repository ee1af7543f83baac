package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.Hold;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.importer.KeepalivedPair;
import dev.handoff.importer.ParameterSamples.Sample;
import dev.handoff.importer.draft.ImportResult.Imported;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.testing.OnDemand;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the real keepalived beside the spec that was imported from its files, lets the same checks
 * fail and recover in both, and compares where the address is after each step. It also compares the
 * effect of a pause, and the expansion of parameters.
 *
 * <p>keepalived runs in real time, one pair after the other. The production controller and beacons
 * run the spec in the simulation, so that it keeps its delays and limits. Only the cluster's name
 * is filled in.
 */
@OnDemand
@Requires({Tool.ROOT, Tool.IPROUTE2, Tool.KEEPALIVED})
final class RealKeepalivedTest extends ScriptedCluster {

  /** Handoff has acted by then, even if it had to wait for the failback delay. */
  private static final Duration STEP = Duration.ofMinutes(3);

  @TempDir Path folder = Path.of("");

  /** The actions that end the failures, by node and check. */
  private final Map<String, Runnable> recoveries = new HashMap<>();

  /**
   * Where the address is after a step.
   *
   * @param failures the checks that fail, each with its node, as in {@code a.x}
   */
  private record Owners(Set<String> failures, String keepalived, String handoff) {
    boolean agree() {
      return keepalived.equals(handoff);
    }

    Set<String> failingOn(String node) {
      return failures.stream()
          .filter(failure -> failure.startsWith(node + "."))
          .map(failure -> failure.substring(2))
          .collect(Collectors.toSet());
    }
  }

  /** Node a has the priority 110, and b has 100 unless its settings say otherwise. */
  @ParameterizedTest(name = "a: {0}; b: {1}; weights: {2}")
  @CsvSource({
    // nopreempt on neither node
    "state MASTER, state BACKUP, 0",
    "state MASTER, state BACKUP, -20",
    "state BACKUP, state BACKUP, 0 -11",
    "state BACKUP, state BACKUP, -6 5",
    "state BACKUP, state BACKUP, 0 -10",
    "state BACKUP, priority 110, 0 -1",
    // on the preferred node
    "state BACKUP;nopreempt, state BACKUP, 0",
    "state BACKUP;nopreempt, state BACKUP, -20",
    "state BACKUP;nopreempt, state BACKUP, 0 -11",
    "state BACKUP;nopreempt, state BACKUP, -10 20",
    // on the backup
    "state BACKUP, state BACKUP;nopreempt, 20",
    "state MASTER, state BACKUP;nopreempt, 0 -20",
    // on both nodes
    "state BACKUP;nopreempt, state BACKUP;nopreempt, 0",
    "state BACKUP;nopreempt, state BACKUP;nopreempt, 0 -20",
    "state MASTER;nopreempt, state BACKUP;nopreempt, 0 -20",
    "state BACKUP;nopreempt, state MASTER;priority 100;nopreempt, 0 -20",
    "state MASTER;nopreempt;strict_mode, state BACKUP;nopreempt, 0"
  })
  void theImportedPairFailsOverWheneverKeepalivedDoes(String a, String b, String weights)
      throws Exception {
    KeepalivedPair pair = new KeepalivedPair("priority 110;" + a, b, weights);
    Imported imported = pair.writeAndImport(folder);
    List<String> marked = pair.checksMarkedIn(imported);
    assertEquals(marked.isEmpty(), imported.complete(), imported::spec);
    apply(boot(imported.spec().replace("cluster: imported", "cluster: c")));
    pass(STEP);
    List<Owners> steps = new ArrayList<>(List.of(new Owners(Set.of(), "a", handoffOwner())));
    assertTrue(steps.getFirst().agree(), imported::spec);

    try (RunningKeepalived keepalived = new RunningKeepalived(pair, folder)) {
      keepalived.start();
      for (Set<String> failures : story(pair)) {
        Owners before = steps.getLast();
        Owners now =
            new Owners(failures, keepalived.ownerWith(failures), handoffOwnerWith(pair, failures));
        steps.add(now);
        System.out.println(pair + ": " + now);
        assertTrue(isAllowed(before, now), () -> steps + "\n" + imported.spec());
        if (failures.isEmpty() && !now.agree()) {
          steps.add(moveToOwnerOfKeepalived(now));
        }
      }
    }

    assertEquals(marked, checksThatNeverMovedTheGroup(pair, steps), steps::toString);
  }

  /** The pair advertises every 0.4 s, so 20 missed advertisements are 8 s. */
  @ParameterizedTest(name = "{0}: a pause of {1} s")
  @CsvSource({
    "down_timer_adverts 20, 5, false",
    "down_timer_adverts 20, 12, true",
    "down_timer_adverts 20;strict_mode, 5, true",
    "down_timer_adverts 3, 5, true"
  })
  void aPausedOwnerLosesTheAddressOnlyIfItDoesInKeepalived(
      String settings, int seconds, boolean failsOver) throws Exception {
    KeepalivedPair pair = new KeepalivedPair("priority 110;" + settings, settings, "0");
    Duration pause = Duration.ofSeconds(seconds);
    Imported imported = pair.writeAndImport(folder);
    assertTrue(imported.complete(), imported::spec);
    try (RunningKeepalived keepalived = new RunningKeepalived(pair, folder)) {
      keepalived.start();
      assertEquals("a", keepalived.ownerWith(Set.of()));
      assertEquals(failsOver, keepalived.failsOverDuringPauseOfA(pause), "keepalived");
    }
    apply(boot(imported.spec().replace("cluster: imported", "cluster: c")));
    pass(STEP);
    assertEquals("a", handoffOwner());

    Runnable resume = begin("a", FaultKind.NODE_FREEZE);
    pass(pause);
    resume.run();
    // Let a move finish that has begun, but do not wait for the failback.
    pass(Duration.ofSeconds(20));

    assertEquals(failsOver ? "b" : "a", handoffOwner(), imported::spec);
  }

  @ParameterizedTest
  @MethodSource("dev.handoff.importer.ParameterSamples#all")
  void theImportExpandsParametersAsKeepalivedDoes(Sample sample) throws Exception {
    String dump = RunningKeepalived.dumpConfiguration(sample.conf(), folder);

    // The dump has each word of the command in single quotes.
    String command = dump.replaceFirst("(?s).*Command = ([^\n]*).*", "$1").replace("'", "");
    assertEquals(command.strip(), sample.importedCommand());
  }

  /**
   * Returns the failing checks of each step. First each check fails alone and recovers, on a and
   * then on b. Then the weighted checks fail one after the other on a, and finally on b too.
   */
  private static List<Set<String>> story(KeepalivedPair pair) {
    List<Set<String>> story = new ArrayList<>();
    for (String check : pair.checks()) {
      for (String node : KeepalivedPair.NODES) {
        story.add(Set.of(node + "." + check));
        story.add(Set.of());
      }
    }
    Set<String> failures = new TreeSet<>();
    for (String node : KeepalivedPair.NODES) {
      for (String check : pair.checks()) {
        if (pair.weightOf(check) != 0) {
          failures.add(node + "." + check);
          story.add(Set.copyOf(failures));
        }
      }
    }
    if (!failures.isEmpty()) {
      story.add(Set.of());
    }
    return story;
  }

  /**
   * Returns whether the owners are the same, or differ in one of three ways: Handoff has left a
   * failed node for a healthy one where keepalived stays, keepalived has moved between nodes with
   * the same failures, or neither has moved since they came to differ.
   */
  private boolean isAllowed(Owners before, Owners now) {
    boolean keepalivedStays = before.keepalived().equals(now.keepalived());
    boolean handoffStays = before.handoff().equals(now.handoff());
    Set<String> failingAtKeepalived = now.failingOn(now.keepalived());
    Set<String> failingAtHandoff = now.failingOn(now.handoff());
    if (now.agree() || (keepalivedStays && handoffStays)) {
      return true;
    }
    if (keepalivedStays) {
      return !failingAtKeepalived.isEmpty() && failingAtHandoff.isEmpty();
    }
    // Between healthy nodes, only the move limit excuses a missing failback.
    return handoffStays
        && failingAtHandoff.equals(failingAtKeepalived)
        && (!failingAtHandoff.isEmpty()
            || record().group("web").hold() instanceof Hold.MoveLimitReached);
  }

  /**
   * Returns the checks that had no part in making Handoff leave a node. A check has no part in a
   * move if an earlier step has shown that the other failures were enough.
   */
  private static List<String> checksThatNeverMovedTheGroup(
      KeepalivedPair pair, List<Owners> steps) {
    List<String> idle = new ArrayList<>(pair.checks());
    List<Set<String>> causes = new ArrayList<>();
    for (int i = 1; i < steps.size(); i++) {
      String formerOwner = steps.get(i - 1).handoff();
      Set<String> failing = steps.get(i).failingOn(formerOwner);
      if (!steps.get(i).handoff().equals(formerOwner)
          && !failing.isEmpty()
          && causes.stream().noneMatch(failing::containsAll)) {
        causes.add(failing);
        idle.removeAll(failing);
      }
    }
    return idle;
  }

  /** Lets exactly these checks fail in the simulation, and returns the owner after one step. */
  private String handoffOwnerWith(KeepalivedPair pair, Set<String> failures) {
    List<String> services =
        record().spec().groups().getFirst().services().stream().map(Service::name).toList();
    machines.forEach((node, machine) -> {
      List<String> failing =
          pair.checks().stream().filter(check -> failures.contains(node + "." + check)).toList();
      machine
          .files()
          .setFailingScripts(
              failing.stream()
                  .map(check -> KeepalivedPair.commandOf(folder, check))
                  .collect(Collectors.toSet()));
      for (String check : pair.checks()) {
        String name = node + "." + check;
        if (failing.contains(check)) {
          // A check has become either a service with the check's name, or a probe.
          recoveries.computeIfAbsent(
              name,
              _ ->
                  services.contains(check)
                      ? begin(node, FaultKind.SERVICE_AILS, services.indexOf(check))
                      : recordProbeFailure(name));
        } else if (recoveries.containsKey(name)) {
          recoveries.remove(name).run();
        }
      }
    });
    pass(STEP);
    return handoffOwner();
  }

  /**
   * Tells the simulation's invariants that a probe fails, because they allow no move without a
   * cause. Returns the action that tells them of the recovery.
   */
  private Runnable recordProbeFailure(String name) {
    Fault fault = new Fault(FaultKind.GATEWAY_LOST, queue.nowNanos(), 0, 0, 0, 1, 0);
    history.emit(new Fact.FaultBegan("c", fault, name + " fails"));
    return () -> history.emit(new Fact.FaultEnded("c", fault, name + " fails"));
  }

  /** Moves the group, so that the next failure meets both clusters with the same owner. */
  private Owners moveToOwnerOfKeepalived(Owners owners) {
    operate(TestRecords.move("web", owners.keepalived(), null));
    pass(STEP);
    operate(new OperatorCommand.Clear("web", null));
    pass(STEP);
    assertEquals(owners.keepalived(), handoffOwner(), "the group does not stay there");
    return new Owners(owners.failures(), owners.keepalived(), handoffOwner());
  }

  private String handoffOwner() {
    ClusterSpec spec = record().spec();
    Place place = cloud.addresses().place(spec, spec.addresses().findFirst().orElseThrow());
    return assertInstanceOf(Place.AtNode.class, place).node();
  }
}
