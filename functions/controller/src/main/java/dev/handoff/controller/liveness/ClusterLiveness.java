package dev.handoff.controller.liveness;

import dev.handoff.events.Beat;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The liveness of all nodes of a cluster, as judged from one read of their heartbeats. It is
 * immutable, and lists the nodes in the order of their names.
 *
 * <p>The queries about one node accept null, so that a caller can pass the owner of a group that
 * may have none. They treat null like a node that is not in the spec.
 *
 * @param byNode the verdict for each node in the spec, by node name
 */
public record ClusterLiveness(Map<String, LivenessVerdict> byNode) {

  public ClusterLiveness {
    byNode = Collections.unmodifiableMap(new TreeMap<>(byNode));
  }

  public Set<String> nodes() {
    return byNode.keySet();
  }

  public Collection<LivenessVerdict> verdicts() {
    return byNode.values();
  }

  /** Returns a node's verdict, or null if the node is not in the spec. */
  public @Nullable LivenessVerdict verdictOf(@Nullable String node) {
    return node == null ? null : byNode.get(node);
  }

  /**
   * Returns a node's newest heartbeat if the node is alive or only suspect, and otherwise empty.
   */
  public Optional<Beat> heartbeatOf(@Nullable String node) {
    return Optional.ofNullable(verdictOf(node)).flatMap(LivenessVerdict::heartbeatIfReachable);
  }

  /** Returns the newest heartbeat of each node that is alive or only suspect. */
  public Stream<Beat> heartbeats() {
    return verdicts().stream().flatMap(verdict -> verdict.heartbeatIfReachable().stream());
  }

  /** Returns whether a node is alive, and not suspected of having failed. */
  public boolean isAlive(@Nullable String node) {
    return verdictOf(node) instanceof LivenessVerdict.Alive;
  }

  /** Returns whether a node's heartbeat could not be read, so that its state is unknown. */
  public boolean isUnreadable(@Nullable String node) {
    return verdictOf(node) instanceof LivenessVerdict.Unreadable;
  }

  /** Returns whether at least one node is unreachable, and no node is alive or only suspect. */
  public boolean allUnreachable() {
    return verdicts().stream().anyMatch(LivenessVerdict.Unreachable.class::isInstance)
        && heartbeats().findAny().isEmpty();
  }

  public boolean noneAlive() {
    return nodes().stream().noneMatch(this::isAlive);
  }

  public boolean anyUnreadable() {
    return nodes().stream().anyMatch(this::isUnreadable);
  }

  /** Returns whether the cluster has nodes, and none of their heartbeats could be read. */
  public boolean allUnreadable() {
    return !byNode.isEmpty() && nodes().stream().allMatch(this::isUnreadable);
  }

  /** Returns a copy in which each verdict is replaced by the function's result. */
  public ClusterLiveness withEachVerdict(UnaryOperator<LivenessVerdict> change) {
    Map<String, LivenessVerdict> changed = new TreeMap<>(byNode);
    changed.replaceAll((_, verdict) -> change.apply(verdict));
    return new ClusterLiveness(changed);
  }
}
