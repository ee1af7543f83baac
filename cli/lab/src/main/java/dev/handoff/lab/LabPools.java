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
 * Simulates EC2 Auto Scaling with the lab's machines. Each pool has two members, named {@code
 * i-POOL-1}, {@code i-POOL-2} and so on. The methods that replace a member block until the
 * replacement has finished.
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

  /**
   * Returns whether the name has the form {@code i-POOL-N}, which the lab gives to members, for one
   * of the spec's pools.
   */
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
   * Replaces a member as an instance refresh does: the old member is terminated only if the new
   * member becomes ready.
   *
   * @param broken whether the demo servers of the new member respond with an error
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
   * Simulates a spot interruption of a member, and launches a replacement. Unlike EC2, the lab does
   * not wait two minutes, but terminates the member as soon as it is drained.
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
            .filter(record -> record.isIdleWhileJoiningOrLeaving(node) && !record.isHandingOver())
            .isPresent());
    lab.machine(node).orElseThrow().powerOff();
    recordTermination(node);
  }

  /** Terminates and replaces a fenced node, if the node is a member of a pool. */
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
   * Boots a new member, and returns whether the controller completed its launch hook in time. The
   * wait ends early if the controller marks the member as unfit.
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
    // Evaluate now, so that the user need not wait a minute for the next scheduled evaluation to
    // notice the termination.
    lab.triggerScheduledEvaluation();
  }

  private static void waitUntil(BooleanSupplier condition) {
    long deadlineNanos = System.nanoTime() + HOOK_TIMEOUT.toNanos();
    while (!condition.getAsBoolean() && System.nanoTime() - deadlineNanos < 0) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }
}
