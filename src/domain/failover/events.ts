/** The payload of each event that this subject logs. */
export interface FailoverEvents {
  /** `nodes` lists the nodes that have a vote, separated by commas. */
  'votes.changed': { nodes: string; hasWitness: boolean; total: number; needed: number };
  'witness.configured': { resource: string };
  'witness.removed': { resource: string };
  /** A side that did not own the witness has waited for its turn to lock it (WS-76). */
  'witness.claimed': { resource: string };
  /** The node could not use the witness share: WS-33 (1564). */
  'witness.shareFailed': { resource: string; group: string; node: string; path: string; reason: string };
  'quorum.forced': { node: string };
  /** The forced state has ended, because a majority is present (WS-38). */
  'quorum.regained': { cluster: string };
  /** The node cannot form the cluster with its copy of the configuration: WS-41 (1561). */
  'node.outdated': { node: string };
  /** The node cannot join, because it has no connection to `nodes`, which are running: WS-3 (1652). */
  'node.connectionFailed': { node: string; nodes: string };
  /** The node and those that it can reach cannot form the cluster: WS-35 (5398, 1573). */
  'node.tooFewVotes': { node: string; present: number; needed: number; lacksWitness: boolean };
  /** `on` is the member that logs the event: WS-49 (1672). */
  'node.quarantined': { node: string; on: string; minutes: number };
  'node.quarantineEnded': { node: string };
  'drain.started': { node: string };
  'drain.completed': { node: string };
  'drain.failed': { node: string };
  /** The group could not leave the node: WS-54 (1137). */
  'drain.moveFailed': { group: string; node: string };
}
