/** The inputs that rules P-13 to P-22 use to select a group's new owner. Nodes are identified by name. */
export interface FailoverTargetInput {
  /** All cluster nodes in node ID order, including those that are down. */
  readonly cluster: readonly string[];
  readonly preferred: readonly string[];
  readonly current: string;
  /** The nodes that are Up and are possible owners of every resource. May include the current node. */
  readonly available: readonly string[];
  /** The nodes that host a group with the same anti-affinity class name. */
  readonly repelling: readonly string[];
  readonly situation: 'nodeFailure' | 'resourceFailure' | 'bestPossible';
}

/**
 * An independent implementation of the failover rules, for comparison with the engine. Returns the nodes from
 * which the target is chosen at random: one if the choice is deterministic, or none if the group cannot move.
 */
export function expectedFailoverTargets(input: FailoverTargetInput): ReadonlySet<string> {
  const { cluster, preferred, current, available, situation } = input;
  // P-13: Preferred owners change the order but never exclude a node.
  const nodeList = [...new Set([...preferred, ...cluster])];
  // P-20, P-21: Anti-affinity is best effort. Conflicting nodes are used if no others are available.
  const all = nodeList.filter((node) => node !== current && available.includes(node));
  const withoutConflict = all.filter((node) => !input.repelling.includes(node));
  const candidates = withoutConflict.length > 0 ? withoutConflict : all;
  // P-22
  if (candidates.length === 0) return new Set();
  if (preferred.length === 0 && situation !== 'resourceFailure') return new Set(candidates); // P-16, P-18
  if (situation === 'bestPossible') {
    // P-17: "If no preferred owner is up" is read as "if none is a valid target", so the current node does
    // not count.
    const firstPreferred = candidates.filter((node) => preferred.includes(node)).slice(0, 1);
    return new Set(firstPreferred.length > 0 ? firstPreferred : candidates);
  }
  // P-14, P-15: Search from the entry after the current node, not from the top, and wrap around.
  for (let index = nodeList.indexOf(current) + 1; ; index++) {
    const node = nodeList[index % nodeList.length];
    if (node !== undefined && candidates.includes(node)) return new Set([node]);
  }
}
