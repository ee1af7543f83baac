package dev.handoff.commands.installation;

import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.ClusterStore;
import dev.handoff.controller.port.Journal;
import dev.handoff.controller.port.NodeChannel;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.spec.ClusterSpec;
import java.util.Collection;
import java.util.Optional;

/**
 * Gives the command line access to a deployed controller. It invokes the controller function, and
 * reads state directly with the same cloud adapters that the function uses.
 */
public interface Installation extends AutoCloseable {

  ClusterStore store();

  NodeChannel channel();

  Journal journal();

  Addresses addresses();

  Time time();

  /**
   * Reads the network resources that a spec names, and returns a {@link Preflight} that checks
   * specs against them. A failed read does not throw, but is reported as a finding.
   *
   * @param knownIds valid resource IDs, to suggest as corrections for a mistyped ID
   */
  Preflight preflight(ClusterSpec spec, Collection<String> knownIds);

  /** Invokes the controller function with a JSON event, and waits for the response. */
  InvocationResult invoke(String event);

  /** Returns the caller's identity for the log and journal. Informational only. */
  String callerIdentity();

  /**
   * Returns the account of the caller's credentials, if it is known to differ from the
   * installation's account. Takes at most two seconds.
   */
  default Optional<String> findForeignAccount() {
    return Optional.empty();
  }

  /** Returns the installation's topic for alerts, or an empty string if it is unknown. */
  String topic();

  /** Returns the installation's name, region and account or compartment, for display. */
  String describeLocation();

  @Override
  void close();
}
