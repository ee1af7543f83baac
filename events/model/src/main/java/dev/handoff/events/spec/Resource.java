package dev.handoff.events.spec;

/** An address that is assigned to a node, or a service that runs on a node. */
public sealed interface Resource permits Address, Service {

  /**
   * Returns the resource's name, which is unique in the cluster. It consists of letters, digits,
   * '-' and '_', and has at most 63 characters.
   */
  String name();
}
