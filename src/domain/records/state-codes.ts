/** Resource state codes in cluster.log, keyed by the state names used in events. */
const resourceCodes: Readonly<Record<string, number>> = {
  online: 2,
  offline: 3,
  failed: 4,
  onlinePending: 129,
  offlinePending: 130,
};

/** Node state codes in cluster.log, keyed by Cluster service state (N-1 to N-4). Other states mean Down. */
const nodeCodes: Readonly<Record<string, number>> = { up: 0, hung: 0, stopping: 0, paused: 2, joining: 3 };

/** The values of a network's Role property (W-1 to W-4). */
export const networkRoleCodes: Readonly<Record<string, number>> = {
  disabled: 0,
  internal: 1,
  client: 2,
  all: 3,
};

/** The values of a resource's RestartAction property. */
export const restartActionCodes: Readonly<Record<string, number>> = {
  doNotRestart: 0,
  restart: 1,
  restartAffectGroup: 2,
};

const UNKNOWN = -1;
const DOWN = 1;

/** Returns the cluster.log code for a resource state, or -1 if the state is unknown (KB286052). */
export function resourceStateCode(state: string): number {
  return resourceCodes[state] ?? UNKNOWN;
}

/** Returns the cluster.log node state code for a Cluster service state (KB286052). */
export function nodeStateCode(serviceState: string): number {
  return nodeCodes[serviceState] ?? DOWN;
}
