import type { SimTime } from '#kernel';
import { rows } from '../../core/tables.ts';
import { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import type { FaultTarget } from '../goal.ts';

/** Records when a fault occurred in a run and which target it affected. */
export interface Strike {
  readonly fault: string;
  readonly at: SimTime;
  readonly hit: string;
}

/**
 * Replaces an owner-based target with the node that it resolved to, so that later ownership changes have no
 * effect.
 */
export function sameTarget(target: FaultTarget, hit: string): FaultTarget {
  return target.kind === 'ownerOfEvs' || target.kind === 'ownerOfGroup'
    ? { kind: 'node', node: hit }
    : target;
}

/**
 * Returns a world in which each pending fault has the same time and target as in another run. Faults that
 * never occurred in that run are suppressed.
 */
export function pinFaults(world: World, strikes: readonly Strike[]): World {
  const coming = rows(world, 'fault').filter(({ state }) => state === 'waiting' || state === 'scheduled');
  const ids = new Set<unknown>(coming.map(({ id }) => id));
  const queue = world.queue.filter(({ to, event }) => to !== 'faults' || !ids.has(event.fault));
  const tx = new Tx({ ...world, queue }, { kind: 'start' });
  for (const { id, target } of coming) {
    const strike = strikes.find(({ fault, at }) => fault === id && at >= world.now);
    tx.patch('fault', id, {
      state: 'scheduled',
      strikesAt: strike?.at ?? null,
      target: strike === undefined ? target : sameTarget(target, strike.hit),
    });
    if (strike !== undefined)
      tx.scheduleInjection('faults', { type: 'STRIKE', fault: id }, strike.at - world.now, {
        kind: 'fault',
        fault: id,
      });
  }
  return tx.world;
}
