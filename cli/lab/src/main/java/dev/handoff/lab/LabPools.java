package dev.handoff.lab;

import dev.handoff.controller.port.Pools;
import dev.handoff.controller.port.Pools.Hook;
import dev.handoff.controller.record.PoolMember;
import dev.handoff.events.Notice;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.lab.cloud.EmbeddedPools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * Does what Auto Scaling does, with the lab's machines. Each pool has two members, named {@code
 * i-POOL-1}, {@code i-POOL-2} and so on. Each method returns when the replacement is over.
 */
public final class LabPools {
  private static final int POOL_SIZE = 2;
  private static final Duration HOOK_TIMEOUT = Duration.ofSeconds(90);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final int HTTP_UNAVAILABLE = 503;

  private final Lab lab;
  private final EmbeddedPools cloud;
  private final List<NodeSpec> members = new CopyOnWriteArrayList<>();
  private final Map<String, Integer> launchCounts = new ConcurrentHashMap<>();

  LabPools(Lab lab, EmbeddedPools cloud) {
    this.lab = lab;
    this.cloud = cloud;
  }

  /** Whether the lab may give this name to a member of one of the spec's pools. */
  public static boolean isMemberName(ClusterSpec spec, String name) {
    return spec.pools().stream()
        .anyMatch(pool -> name.matches("i-" + Pattern.quote(pool.name()) + "-[1-9][0-9]*"));
  }

  List<NodeSpec> members() {
    return members;
  }

  /** Launches the first members of each new pool, without booting them. */
  void launchInitialMembers(ClusterSpec spec) {
    for (PoolSpec pool : spec.pools()) {
      while (launchCounts.getOrDefault(pool.name(), 0) < POOL_SIZE) {
        launchMember(pool);
      }
    }
  }

  /**
   * Replaces a member as an instance refresh does: the old one goes only if the new one gets ready.
   *
   * @param broken whether the demo servers of the new one answer with an error
   * @throws IOException if the beacon of the new member cannot be started, or its files cannot be
   *     written
   */
  public void replaceMember(String node, boolean broken) throws IOException {
    String replacement = launchMember(poolOf(node));
    if (broken) {
      for (GroupSpec group : lab.spec().groups()) {
        for (Service service : group.services()) {
          Path fault = lab.directory().faultFile(replacement, service.name());
          Files.createDirectories(fault.getParent());
          Files.writeString(fault, Integer.toString(HTTP_UNAVAILABLE));
        }
      }
    }
    String leaving = bootAndAwaitReady(replacement) ? node : replacement;
    cloud.publishNotice(leaving, Notice.LIFECYCLE);
    waitUntil(() -> cloud.isCompleted(leaving, Hook.TERMINATE));
    lab.machine(leaving).orElseThrow().shutDown();
    recordTermination(leaving);
  }

  /**
   * Interrupts a spot instance. The lab does not wait two minutes, but only until it is drained.
   *
   * @throws IOException if the beacon of the new member cannot be started, or its files cannot be
   *     written
   */
  public void interruptSpotInstance(String node) throws IOException {
    PoolSpec pool = poolOf(node);
    cloud.publishNotice(node, Notice.INTERRUPTION);
    bootAndAwaitReady(launchMember(pool));
    waitUntil(() ->
        lab.record()
            .filter(record -> record.isIdleJoiningOrLeaving(node) && !record.isHandingOver())
            .isPresent());
    lab.machine(node).orElseThrow().powerOff();
    recordTermination(node);
  }

  /** Terminates and replaces a node that the fence has powered off, if it is a member. */
  void onFenced(String node) {
    if (members.stream().anyMatch(member -> member.name().equals(node))) {
      try {
        launchMember(poolOf(node));
        recordTermination(node);
        lab.bootNewNodes(Set.of());
      } catch (IOException e) {
        throw new UncheckedIOException("the successor of " + node + " does not boot", e);
      }
    }
  }

  private PoolSpec poolOf(String node) throws IOException {
    ClusterSpec spec = lab.spec();
    return spec.node(node)
        .flatMap(spec::poolOf)
        .orElseThrow(() -> new IOException(node + " is not a member of a pool"));
  }

  private String launchMember(PoolSpec pool) {
    int number = launchCounts.merge(pool.name(), 1, Integer::sum);
    String name = pool.name() + "-" + number;
    String zone = number % 2 == 1 ? "a" : "b";
    members.add(pool.createMember("i-" + name, "eni-" + name, zone));
    cloud.launch(pool, "i-" + name, zone);
    return "i-" + name;
  }

  /**
   * Returns whether the launch hook was completed. An unfit member need not wait for its timeout.
   */
  private boolean bootAndAwaitReady(String node) throws IOException {
    lab.bootNewNodes(Set.of());
    BooleanSupplier ready = () -> cloud.isCompleted(node, Hook.LAUNCH);
    waitUntil(() ->
        ready.getAsBoolean()
            || lab.record()
                .map(record -> record.members().get(node))
                .filter(member -> member.stage() == PoolMember.Stage.UNFIT)
                .isPresent());
    return ready.getAsBoolean();
  }

  private void recordTermination(String node) {
    members.removeIf(member -> member.name().equals(node));
    cloud.removeInstance(node, Pools.State.TERMINATED);
    lab.triggerScheduledEvaluation(); // The next one would find it too, but nobody wants to wait a
    // minute here.
  }

  private static void waitUntil(BooleanSupplier condition) {
    long deadlineNanos = System.nanoTime() + HOOK_TIMEOUT.toNanos();
    while (!condition.getAsBoolean() && System.nanoTime() - deadlineNanos < 0) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }
}
