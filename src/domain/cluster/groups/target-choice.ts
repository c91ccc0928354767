import type { NodeId } from '../../core/ids.ts';

/** The reason that a group needs a new owner. */
export type FailoverTrigger = 'nodeFailure' | 'resourceFailure' | 'bestPossible';

/** The inputs for selecting a group's new owner. */
export interface TargetSelectionInput {
  readonly situation: FailoverTrigger;
  readonly current: NodeId;
  readonly preferred: readonly NodeId[];
  /** All cluster nodes, ordered by node ID. */
  readonly nodes: readonly NodeId[];
  /** The eligible nodes, excluding the current owner (P-20). */
  readonly available: readonly NodeId[];
  /** Nodes that host a group with a shared anti-affinity class (P-21). */
  readonly repelling: readonly NodeId[];
}

/** The selected node, a set of nodes to choose from at random, or no node. */
export type TargetSelectionResult =
  | { readonly kind: 'node'; readonly node: NodeId }
  | { readonly kind: 'anyOf'; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'none' };

/** Returns the failover order: the preferred owners first, then the other nodes by node ID (P-13). */
function nodeList(input: TargetSelectionInput): readonly NodeId[] {
  const { preferred, nodes } = input;
  return [
    ...preferred.filter((node) => nodes.includes(node)),
    ...nodes.filter((node) => !preferred.includes(node)),
  ];
}

/** Returns the nodes after `current`, wrapping around to the start of the list (P-14). */
function nodesAfter(list: readonly NodeId[], current: NodeId): readonly NodeId[] {
  const index = list.indexOf(current);
  return index < 0 ? list : [...list.slice(index + 1), ...list.slice(0, index)];
}

/**
 * Applies the rules for selecting a group's new owner (P-13 to P-22). This function is pure, so the caller
 * makes any random choice.
 */
export function selectFailoverCandidates(input: TargetSelectionInput): TargetSelectionResult {
  const { situation, preferred, available, repelling } = input;
  const free = available.filter((node) => !repelling.includes(node));
  const candidates = free.length > 0 ? free : available; // P-21: best effort only
  if (candidates.length === 0) return { kind: 'none' };
  const list = nodeList(input);
  const random: TargetSelectionResult = {
    kind: 'anyOf',
    nodes: list.filter((node) => candidates.includes(node)),
  };
  if (situation === 'bestPossible') {
    const top = preferred.find((node) => candidates.includes(node)); // P-17
    return top === undefined ? random : { kind: 'node', node: top }; // P-18
  }
  if (situation === 'nodeFailure' && preferred.length === 0) return random; // P-16
  const next = nodesAfter(list, input.current).find((node) => candidates.includes(node)); // P-14, P-15
  return next === undefined ? { kind: 'none' } : { kind: 'node', node: next };
}
