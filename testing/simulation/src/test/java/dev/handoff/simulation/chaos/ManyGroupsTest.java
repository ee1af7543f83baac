package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.simulation.fault.Fault;
import dev.handoff.simulation.fault.FaultKind;
import dev.handoff.simulation.fault.Provider;
import dev.handoff.simulation.invariant.Fact;
import dev.handoff.testing.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Groups that leave one node move at the same time. Each call of the cloud takes a second. */
final class ManyGroupsTest {

  private static final int ROUNDS = 3;

  private static final class Pair extends ScriptedCluster {
    final List<Long> callsNanos = new ArrayList<>();
    final List<Duration> waits = new ArrayList<>();

    Pair(Provider provider, long seed) {
      super(provider, seed);
    }

    @Override
    void observe(Fact fact) {
      if (fact instanceof Fact.OutageEnded(_, _, Duration lasted)) {
        waits.add(lasted);
      } else if (fact instanceof Fact.MoveRequested) {
        callsNanos.add(queue.nowNanos());
      }
    }

    /** Returns the longest wait of a client after a fault of the node that has all groups. */
    Duration lose(String spec, FaultKind fault) {
      cloud.moveWithoutLag();
      apply(boot(spec));
      pass(Duration.ofMinutes(1));
      record().groups().keySet().forEach(group -> operate(TestRecords.move(group, "a", null)));
      pass(Duration.ofSeconds(30));
      callsNanos.clear();
      cloud.faults().begin(new Fault(FaultKind.CLOUD_SLOW, queue.nowNanos(), 0, 0, 0, 1, 0));
      begin("a", fault);
      pass(Duration.ofSeconds(50));
      noInvariantIsBroken();
      assertEquals(
          record().spec().groups().size(), waits.size(), () -> cloud.journal("c").toString());
      return Collections.max(waits);
    }
  }

  /** The groups prefer a, and after it each backup in turn. */
  private static String spec(int groups, int backups) {
    StringBuilder yaml = new StringBuilder("cluster: c\nlink: {}\nnodes:\n");
    for (char node = 'a'; node <= 'a' + backups; node++) {
      yaml.append("  %c: {instance: i-%<c, interface: eni-%<c}\n".formatted(node));
    }
    yaml.append("groups:\n");
    for (int i = 0; i < groups; i++) {
      yaml.append(
          """
            g%d:
              resources:
                ip%<d: {type: route, destination: 192.168.%<d.1/32, tables: [rtb-%<d]}
                httpd: {type: systemd, unit: httpd, runs: everywhere, migration-threshold: 1, monitor: {tcp: 80, interval: 1s}}
          """
              .formatted(i));
    }
    yaml.append("constraints:\n");
    for (int i = 0; i < groups; i++) {
      yaml.append("- {type: location, group: g%d, node: a, score: 100}\n".formatted(i));
      yaml.append(
          "- {type: location, group: g%d, node: %c, score: 50}\n".formatted(i, 'b' + i % backups));
    }
    return yaml.toString();
  }

  private static Duration medianWait(Provider provider, String spec, FaultKind fault) {
    return IntStream.range(0, ROUNDS)
        .mapToObj(seed -> new Pair(provider, seed).lose(spec, fault))
        .sorted()
        .toList()
        .get(ROUNDS / 2);
  }

  static Stream<Arguments> losses() {
    List<Arguments> crashes =
        List.of(
            Arguments.of(Provider.AWS, 1, FaultKind.NODE_CRASH),
            Arguments.of(Provider.AWS, 2, FaultKind.NODE_CRASH),
            Arguments.of(Provider.OCI, 1, FaultKind.NODE_CRASH),
            Arguments.of(Provider.OCI, 2, FaultKind.NODE_CRASH));
    return Stream.concat(
        Level.sample(crashes, 3).stream(),
        Stream.of(Arguments.of(Provider.AWS, 1, FaultKind.SERVICE_HANGS)));
  }

  /** It prints its figures, which are virtual time. */
  @ParameterizedTest
  @MethodSource("losses")
  void sixGroupsWaitLittleLongerThanOne(Provider provider, int backups, FaultKind fault) {
    Duration one = medianWait(provider, spec(1, backups), fault);
    Duration six = medianWait(provider, spec(6, backups), fault);

    String figures =
        "%s, %d backups, %s: one %s, six %s".formatted(provider, backups, fault, one, six);
    System.out.println(figures);
    assertTrue(six.toMillis() <= 1.25 * one.toMillis(), figures);
  }

  @Test
  void theCallsForDifferentNodesAreMadeTogetherAndOnce() {
    Pair pair = new Pair(Provider.AWS, 1);

    pair.lose(spec(6, 2), FaultKind.NODE_CRASH);

    assertEquals(6, pair.callsNanos.size());
    assertTrue(
        pair.callsNanos.getLast() - pair.callsNanos.getFirst() < Duration.ofSeconds(1).toNanos(),
        pair.callsNanos::toString);
  }
}
