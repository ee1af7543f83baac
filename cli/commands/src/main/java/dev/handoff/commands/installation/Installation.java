package dev.handoff.commands.installation;

import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.Journal;
import dev.handoff.controller.port.NodeChannel;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.spec.ClusterSpec;
import java.util.Collection;

/** Reads a deployment through the function's adapters, and invokes the function. */
public sealed interface Installation extends AutoCloseable
    permits AwsInstallation, OciInstallation {

  ClusterStore store();

  NodeChannel channel();

  Journal journal();

  Addresses addresses();

  Time time();

  /**
   * Reads the network that a spec names, and returns its judge. It throws nothing: what cannot be
   * read becomes a finding.
   *
   * @param knownIds IDs that a mistyped one may have been meant to be
   */
  Preflight preflight(ClusterSpec spec, Collection<String> knownIds);

  /** Calls the function with an event, and waits for its answer. */
  InvocationResult invoke(String event);

  /** Returns the caller's identity for the log and journal. Informational only. */
  String callerIdentity();

  /** Returns the installation's topic for alerts, or an empty string if it is unknown. */
  String topic();

  /** Describes the installation. */
  String describeLocation();

  @Override
  void close();
}
