package dev.handoff.simulation.node;

import dev.handoff.beacon.loop.message.TaskResult;

/** What the files of a machine's services look like to its checks. They outlast a reboot. */
public final class MachineFiles {
  private boolean broken;
  private int revision;

  /** Breaks or repairs the configuration. A server that runs does not notice. */
  public void breakConfiguration(boolean isBroken) {
    broken = isBroken;
  }

  /** Replaces the certificate with the next one. Machines agree after equally many renewals. */
  public void renewCertificate() {
    revision++;
  }

  /** Returns a word that stands for the content of the files. */
  String digest() {
    return "digest-" + revision;
  }

  /** Returns the result of a backup check. */
  TaskResult check() {
    return broken ? TaskResult.Failed.of("simulated: unknown keyword") : TaskResult.OK;
  }
}
