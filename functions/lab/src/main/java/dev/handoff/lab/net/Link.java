package dev.handoff.lab.net;

/** What a node can be cut from. */
public enum Link {
  /** The controller's store: beats do not arrive, orders do not come back. */
  STORE,
  /** The beats of its peers. */
  PEERS,
  /** What its probes ask for. */
  GATEWAY,
  /** Whoever asks it for its service, by whichever address. */
  CLIENTS
}
