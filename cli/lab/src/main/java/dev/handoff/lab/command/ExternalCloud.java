package dev.handoff.lab.command;

import dev.handoff.lab.Lab;
import dev.handoff.lab.LabListener;

/**
 * An external API server that the lab uses instead of its embedded cloud. This interface keeps the
 * cloud SDKs out of the lab's module.
 */
@FunctionalInterface
public interface ExternalCloud {

  /** Returns the factory of the cloud's adapters, which report problems to the listener. */
  Lab.CloudFactory factory(LabListener listener);
}
