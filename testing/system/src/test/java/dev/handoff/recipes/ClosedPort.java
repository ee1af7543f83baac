package dev.handoff.recipes;

import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;

/** A firewall rule that drops what clients and other nodes send to a node's web server. */
record ClosedPort(TestBed bed, VirtualMachine node) {

  static final String RULE =
      "table inet site { chain in { type filter hook input priority 0; iifname eth0 tcp dport 80 drop; }; }";

  /** Adds the rule, which lasts until the next boot. The node's own monitors still pass. */
  void add() {
    bed.vpc().of(node.host()).sh("nft \"$0\"", RULE);
  }

  void remove() {
    bed.vpc().of(node.host()).sh("nft delete table inet site");
  }
}
