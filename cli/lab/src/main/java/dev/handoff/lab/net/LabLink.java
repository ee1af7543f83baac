package dev.handoff.lab.net;

/** A node's network link that can be cut. */
public enum LabLink {
  /**
   * The link to the state store. While it is cut, the node cannot send heartbeats or receive
   * orders.
   */
  STORE,
  /**
   * The peer link. In a cluster without a peer link, this is the node's access to its peers'
   * heartbeats in the store.
   */
  PEERS,
  /** The link to the simulated gateway that the node's probes check. */
  GATEWAY,
  /** The link over which clients reach the node's services, on any address. */
  CLIENTS
}
