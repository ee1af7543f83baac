package dev.handoff.lab.net;

/** A node's network link that can be cut. */
public enum LabLink {
  /** The controller's store: beats do not arrive, orders do not come back. */
  STORE,
  /** The peer link; in a cluster without one, the beats of its peers. */
  PEERS,
  /** The targets of the node's probes. */
  GATEWAY,
  /** The clients of the node's services, on any address. */
  CLIENTS
}
