import { DAY_MS, HOUR_MS } from '#kernel';
import { chartStatePath, groupChartId } from '../../core/charts.ts';
import type { NodeId } from '../../core/ids.ts';
import { rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import type { FailbackPolicy, Group } from '../world.ts';
import { listFailoverTargets } from './failover.ts';

/**
 * Returns the milliseconds until the failback window opens, 0 if it is open, or null if failback is prevented
 * (P-26 to P-28).
 */
export function msUntilFailbackWindow(world: World, failback: FailbackPolicy): number | null {
  if (failback.kind === 'prevent') return null;
  if (failback.kind === 'immediate') return 0;
  const timeOfDay = (world.startsAtMs + world.now) % DAY_MS;
  const from = failback.from * HOUR_MS;
  const to = failback.to * HOUR_MS;
  const inside = from < to ? timeOfDay >= from && timeOfDay < to : timeOfDay >= from || timeOfDay < to;
  return inside ? 0 : (from - timeOfDay + DAY_MS) % DAY_MS;
}

/**
 * Returns the first available preferred owner, or null if there is none or it already owns the group (P-25,
 * P-30).
 */
function failbackTarget(world: World, group: Group): NodeId | null {
  const available = listFailoverTargets(world, group);
  const best = group.preferredOwners.find((node) => node === group.owner || available.includes(node));
  return best === undefined || best === group.owner ? null : best;
}

/**
 * Schedules a failback check for each group that prefers a node that has just come up. The check waits for
 * the group's failback window (P-24 to P-32).
 */
export function scheduleFailbackChecks(tx: Tx, node: NodeId): void {
  for (const group of rows(tx.world, 'group')) {
    const wait = msUntilFailbackWindow(tx.world, group.failback);
    if (wait !== null && group.preferredOwners.includes(node))
      tx.schedule('failback', { type: 'CHECK', group: group.id }, wait, group.id);
  }
}

/** Fails a group back if it is idle, its window is open and a preferred owner is still available. */
export function failBackIfEligible(tx: Tx, groupId: Group['id']): void {
  const group = tx.get('group', groupId);
  if (msUntilFailbackWindow(tx.world, group.failback) !== 0) return;
  const target = failbackTarget(tx.world, group);
  if (target === null || chartStatePath(tx.world, groupChartId(group.id)) !== 'idle') return;
  tx.ask(groupChartId(group.id), { type: 'MOVE', target, reason: 'failback' });
}
