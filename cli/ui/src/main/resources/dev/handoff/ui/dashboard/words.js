/** The words for the states of groups, nodes and services, which all parts of the page share. */

const AVAILABILITY = {served: "served", fallback: "NAT gateway", "not-served": "NOT SERVED", unknown: "not known"};
const PRESENCE = {online: "online", overdue: "no recent heartbeat", unreachable: "UNREACHABLE", "shut-down": "shut down", "never-seen": "never seen"};
const LINK = {up: "up", failsafe: "up, but that node cannot reach the store", down: "down", lost: "down", released: "down"};

/**
 * The number that represents an infinite score or threshold in JSON. It is also the fail count
 * after a failed start.
 */
export const INFINITY = 1_000_000;

export const describeAvailability = ({state, probablyDown}) => probablyDown ? "probably DOWN" : AVAILABILITY[state];

export function describePresence({presence, standby, poweredOff}) {
  const state = !poweredOff || poweredOff.unconfirmed ? PRESENCE[presence] : poweredOff.terminated ? "TERMINATED" : "POWERED OFF";
  return state + (standby ? ", standby" : "");
}

/** Returns the state of a node's link to each peer, as text. */
export const describeLinks = (node) => Object.entries(node.link ?? {}).map(([peer, state]) => `${peer}: ${LINK[state]}`);

/** Describes a service's state and failures, for example "running, failed 1 of 3" or "failed to start". */
export function describeService({state, failCount, threshold}) {
  if (!failCount) return state;
  if (failCount >= INFINITY) return state === "failed" ? "failed to start" : `${state} after a failed start`;
  const count = failCount <= threshold && threshold < INFINITY ? `${failCount} of ${threshold}` : `${failCount}×`;
  return `${state === "failed" ? "" : `${state}, `}failed ${count}`;
}
