package dev.handoff.lab.command;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.Lab;
import dev.handoff.lab.LabListener;

/** An API server that replaces the embedded cloud. It keeps cloud SDKs out of this module. */
@FunctionalInterface
public interface ExternalCloud {

  /** Returns the factory of the cloud's adapters, which report problems to the listener. */
  Lab.CloudFactory factory(LabListener listener);

  /** Resolves the option {@code --endpoint}. */
  @FunctionalInterface
  interface Resolver {
    /**
     * Returns the server at a URL, without calling it.
     *
     * @throws IllegalArgumentException if the lab must not use that URL
     */
    ExternalCloud resolve(String endpoint, ClusterSpec spec);
  }
}
