package dev.handoff.recipes;

import dev.handoff.testbed.VirtualMachine;
import java.util.List;

/** What keeps a recipe's address alive on one test bed: a build of Handoff, or keepalived. */
interface FailoverTool {

  /** Installs it on the nodes, without starting a cluster yet. */
  void install() throws Exception;

  /** Starts the cluster. The first node has the addresses, and the recipe's server is set up. */
  void start() throws Exception;

  /** Waits until the cluster is at rest, and could fail over. */
  void awaitReady() throws Exception;

  /** Does what an operator types to move the first address. It may fail. */
  void move(VirtualMachine from, VirtualMachine to) throws Exception;

  /** Does what an operator types before patching a node. */
  void standby(VirtualMachine node) throws Exception;

  /** Returns where the tool's reports differ from what the clients got, one sentence each. */
  List<String> disagreements(Observation seen) throws Exception;

  /** Does what an operator types after the event, once the node is repaired and on. */
  void recover(Event event, VirtualMachine struck) throws Exception;
}
