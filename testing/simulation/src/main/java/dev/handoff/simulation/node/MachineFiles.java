package dev.handoff.simulation.node;

import dev.handoff.beacon.loop.message.TaskResult;
import java.util.List;
import java.util.Set;

/** What the files of a machine's services look like to its checks. They outlast a reboot. */
public final class MachineFiles {
  private boolean broken;
  private int revision;
  private Set<List<String>> failingScripts = Set.of();

  /** Breaks or repairs the configuration. A server that runs does not notice. */
  public void breakConfiguration(boolean isBroken) {
    broken = isBroken;
  }

  /** Replaces the certificate with the next one. Machines agree after equally many renewals. */
  public void renewCertificate() {
    revision++;
  }

  /** Lets exactly these command lines fail when a probe runs them for their exit code. */
  public void setFailingScripts(Set<List<String>> commands) {
    failingScripts = Set.copyOf(commands);
  }

  boolean scriptFails(List<String> command) {
    return failingScripts.contains(command);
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
