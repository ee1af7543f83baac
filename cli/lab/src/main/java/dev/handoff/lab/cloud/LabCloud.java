package dev.handoff.lab.cloud;

import dev.handoff.controller.evaluation.Ports;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.net.LabLink;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The cloud that a lab runs against. It provides the controller's cloud interfaces, and the
 * additional operations that the lab needs.
 */
public interface LabCloud extends AutoCloseable {

  /**
   * Creates the missing cloud resources of a spec.
   *
   * @return the spec with the assigned ids
   */
  ClusterSpec prepare(ClusterSpec spec);

  Ports ports();

  /** Returns the simulated Auto Scaling groups, or empty if this cloud does not support them. */
  default Optional<EmbeddedPools> pools() {
    return Optional.empty();
  }

  /** Returns the transport section of a node's beacon configuration. */
  Map<String, String> transportConfig(ClusterSpec spec, String node);

  /**
   * Cuts or restores a node's link to the cloud.
   *
   * @throws UnsupportedOperationException if this link cannot be cut separately
   */
  void setConnected(String node, LabLink link, boolean connected);

  /** Returns notes about the created resources, one per line. */
  List<String> notes();

  @Override
  void close();
}
