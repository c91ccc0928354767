import type { SimTime } from '#kernel';
import type { FaultTarget } from '../../core/faults.ts';
import { rows } from '../../core/tables.ts';
import { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';

/** Records when a fault occurred in a run and which target it affected. */
export interface FaultOccurrence {
  readonly fault: string;
  readonly at: SimTime;
  /** If absent, only the time is pinned, and the target is resolved when the fault occurs. */
  readonly hit?: string;
}

/**
 * Replaces an owner-based target with the node that it resolved to, so that later ownership changes have no
 * effect.
 */
export function pinFaultTarget(target: FaultTarget, hit: string): FaultTarget {
  return target.kind === 'ownerOfEvs' || target.kind === 'ownerOfGroup'
    ? { kind: 'node', node: hit }
    : target;
}

/**
 * Returns a world in which each pending fault has the same time and target as in another run. Faults that
 * never occurred in that run are suppressed.
 */
export function pinFaultsToOccurrences(world: World, occurrences: readonly FaultOccurrence[]): World {
  const pending = rows(world, 'fault').filter(({ state }) => state === 'waiting' || state === 'scheduled');
  const ids = new Set<unknown>(pending.map(({ id }) => id));
  const queue = world.queue.filter(({ to, event }) => to !== 'faults' || !ids.has(event.fault));
  const tx = new Tx({ ...world, queue }, { kind: 'start' });
  for (const { id, target } of pending) {
    const occurrence = occurrences.find(({ fault, at }) => fault === id && at >= world.now);
    tx.patch('fault', id, {
      state: 'scheduled',
      strikesAt: occurrence?.at ?? null,
      target: occurrence?.hit === undefined ? target : pinFaultTarget(target, occurrence.hit),
    });
    if (occurrence !== undefined)
      tx.scheduleInjection('faults', { type: 'STRIKE', fault: id }, occurrence.at - world.now, {
        kind: 'fault',
        fault: id,
      });
  }
  return tx.world;
}
