package dev.handoff.events.spec;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A node of the cluster, which is a machine that runs a beacon.
 *
 * @param instance the cloud's id of the machine ({@code i-…} or an instance OCID)
 * @param networkInterface the interface that addresses move to ({@code eni-…} or a VNIC OCID);
 *     required where the cluster has a cloud address
 * @param attributes fixed node attributes that location rules can use
 * @param pool the pool from which the controller has added the node, or null if the operator has
 *     declared the node in the spec
 */
public record NodeSpec(
    String name,
    @Nullable String instance,
    @Nullable String networkInterface,
    Map<String, String> attributes,
    @Nullable String pool) {

  public NodeSpec {
    attributes = SortedCopy.of(attributes);
  }

  /** Returns a node that the operator has declared, and that belongs to no pool. */
  public static NodeSpec declared(
      String name,
      @Nullable String instance,
      @Nullable String networkInterface,
      Map<String, String> attributes) {
    return new NodeSpec(name, instance, networkInterface, attributes, null);
  }

  /** Returns whether the node belongs to a pool. */
  public boolean isPoolMember() {
    return pool != null;
  }
}
