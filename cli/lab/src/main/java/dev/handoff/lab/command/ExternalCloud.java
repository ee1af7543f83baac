package dev.handoff.lab.command;

import dev.handoff.lab.Lab;
import dev.handoff.lab.LabListener;

/** An API server that replaces the embedded cloud. It keeps cloud SDKs out of this module. */
@FunctionalInterface
public interface ExternalCloud {

  /** Returns the factory of the cloud's adapters, which report problems to the listener. */
  Lab.CloudFactory factory(LabListener listener);
}
