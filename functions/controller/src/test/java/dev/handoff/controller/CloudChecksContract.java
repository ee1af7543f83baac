package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.selection.PlacementPreview;
import dev.handoff.controller.warning.Conditions;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningDefinition.Trait;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.ClusterSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What every cloud's scheduled checks must do after someone has changed the cloud. This extends
 * {@link dev.handoff.controller.port.AddressesContract} by the real controller, which runs in
 * virtual time with fake nodes.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class CloudChecksContract {

  private static final int MINUTES_TO_NOTICE = 10;

  /**
   * One change in the cloud, and its repair.
   *
   * @param node the node that the warning must name, or null if it concerns no single node
   * @param fix a part of the fix, which the warning must have
   * @param spec returns the cluster to change, or is null for the usual one
   * @param action makes the change, and returns its repair. The repair returns the spec to apply,
   *     which differs only if a resource had to be replaced
   */
  public record Change(
      String name,
      WarningKind warning,
      @Nullable String node,
      String fix,
      @Nullable Supplier<ClusterSpec> spec,
      Supplier<UnaryOperator<ClusterSpec>> action) {

    /** Returns a change that {@code cloud-check-failed} must report. */
    public static Change of(
        String name,
        @Nullable String node,
        String fix,
        Supplier<UnaryOperator<ClusterSpec>> action) {
      return new Change(name, WarningKind.CLOUD_CHECK_FAILED, node, fix, null, action);
    }

    public Change withWarning(WarningKind other) {
      return new Change(name, other, node, fix, spec, action);
    }

    public Change withSpec(Supplier<ClusterSpec> other) {
      return new Change(name, warning, node, fix, other, action);
    }

    /** Returns a repair that needs no change of the spec. */
    public static UnaryOperator<ClusterSpec> undoneBy(Runnable repair) {
      return spec -> {
        repair.run();
        return spec;
      };
    }

    @Override
    public String toString() {
      return name;
    }
  }

  /** Returns the addresses under test. */
  protected abstract Addresses cloud();

  /**
   * Returns a healthy cluster of {@code n1} and {@code n2}, with one group that prefers neither.
   */
  protected abstract ClusterSpec spec();

  /** Returns what the function does in a scheduled run, wired to this cloud. */
  protected abstract Runnable scheduledRun(Ports ports);

  /** Returns one change for each scheduled check. */
  protected abstract List<Change> changes();

  /** Makes the cloud refuse the read that shows the first change, or permits it again. */
  protected abstract void denyChecks(boolean isDenied);

  @Test
  void aHealthyClusterStaysOk() {
    Installation installation = new Installation(spec());

    installation.runFor(MINUTES_TO_NOTICE);

    assertEquals(List.of(), installation.listedInStatus());
    assertEquals(List.of(), installation.raised());
  }

  @ParameterizedTest
  @MethodSource("changes")
  void aChangeRaisesOneWarningUntilItIsRepaired(Change change) {
    Installation installation =
        new Installation(change.spec() == null ? spec() : change.spec().get());

    UnaryOperator<ClusterSpec> repair = change.action().get();
    installation.runUntil(() -> !installation.raised().isEmpty());
    installation.runFor(2);

    List<Warning> raised = installation.raised();
    assertEquals(
        List.of(change.warning()), raised.stream().map(Warning::kind).toList(), raised::toString);
    assertEquals(change.node(), raised.getFirst().node());
    assertTrue(raised.getFirst().detail().contains(change.fix()), raised::toString);
    assertEquals(raised, installation.listedInStatus());
    assertEquals("n1", installation.owner(), "a finding moves nothing");

    installation.cluster.apply(repair.apply(installation.cluster.record().spec()));
    installation.runUntil(() -> installation.cluster.record().warnings().isEmpty());

    assertEquals(List.of(), installation.listedInStatus());
    assertEquals(raised, installation.raised());
  }

  @Test
  void deniedChecksNeitherRaiseNorClearAWarning() {
    Installation installation = new Installation(spec());
    denyChecks(true);
    var repair = changes().getFirst().action().get();
    installation.runFor(MINUTES_TO_NOTICE);
    assertEquals(List.of(), installation.listedInStatus());

    denyChecks(false);
    installation.runUntil(() -> !installation.raised().isEmpty());
    denyChecks(true);
    var _ = repair.apply(installation.cluster.spec);
    installation.runFor(3);

    assertEquals(installation.raised(), installation.listedInStatus());
  }

  /** A cluster that serves on n1, and has just been checked. */
  private final class Installation {
    final TestCluster cluster;
    final Runnable scheduledRun;

    Installation(ClusterSpec spec) {
      cluster = new TestCluster(spec, cloud());
      scheduledRun = scheduledRun(cluster.ports);
      cluster.apply(cluster.spec);
      cluster.advance(10);
      runFor(1);
      assertEquals("n1", owner());
    }

    @Nullable String owner() {
      return cluster.record().group(cluster.spec.groups().getFirst().name()).owner();
    }

    void runFor(int minutes) {
      for (int i = 0; i < minutes; i++) {
        cluster.advance((int) Duration.ofMinutes(1).dividedBy(cluster.spec.beat().interval()));
        scheduledRun.run();
      }
    }

    void runUntil(BooleanSupplier isDone) {
      for (int minute = 0; !isDone.getAsBoolean(); minute++) {
        assertTrue(minute < MINUTES_TO_NOTICE, () -> "too late: " + cluster.record());
        runFor(1);
      }
    }

    List<Warning> raised() {
      return cluster.events(ClusterEvent.WarningRaised.class).stream()
          .map(ClusterEvent.WarningRaised::warning)
          .toList();
    }

    /** Returns the warnings that take {@code handoff status} out of OK. */
    List<Warning> listedInStatus() {
      var record = cluster.record();
      var evidence =
          new Evidence(
              record,
              cluster.channel.read(record.spec()),
              Map.of(),
              Duration.ZERO,
              cluster.time.now());
      return Conditions.findForDisplay(PlacementPreview.of(evidence)).stream()
          .filter(warning -> warning.kind().hasTrait(Trait.LISTED_IN_STATUS))
          .toList();
    }
  }
}
