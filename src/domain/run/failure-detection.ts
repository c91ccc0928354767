import type { SimTime } from '#kernel';
import type { DomainEvent } from '../core/domain-event.ts';

/** A node failure and the time at which the other nodes detected it. */
export interface DetectedNodeFailure {
  readonly node: string;
  readonly failedAt: SimTime;
  /**
   * The start of the regroup, after six missed heartbeats (W-6). The `detection` downtime interval ends at
   * the same time.
   */
  readonly noticedAt: SimTime;
}

interface Pending {
  readonly failedAt: SimTime;
  noticedAt: SimTime | null;
}

/**
 * Lists the node failures and hangs that the cluster detected, in the order in which the nodes were removed
 * from membership.
 */
export function listDetectedNodeFailures(events: readonly DomainEvent[]): readonly DetectedNodeFailure[] {
  const pending = new Map<string, Pending>();
  const found: DetectedNodeFailure[] = [];
  for (const event of events) {
    if (event.type === 'computer.died' || event.type === 'computer.hung') {
      const { node } = event.data;
      if (!pending.has(node)) pending.set(node, { failedAt: event.at, noticedAt: null });
    } else if (event.type === 'computer.started') pending.delete(event.data.node);
    else if (event.type === 'regroup.stage' && event.data.stage === 'activate') {
      for (const failure of pending.values()) failure.noticedAt ??= event.at;
    } else if (event.type === 'node.removed') {
      const { node } = event.data;
      const failure = pending.get(node);
      pending.delete(node);
      if (failure === undefined) continue;
      const { failedAt, noticedAt } = failure;
      // If a node fails during a regroup, that same regroup detects the failure.
      found.push({ node, failedAt, noticedAt: noticedAt ?? event.at });
    }
  }
  return found;
}
