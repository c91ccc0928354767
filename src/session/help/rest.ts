import type { World } from '#domain';
import { listRunningCopies, listWork, type WorkKind } from '#domain/selectors';
import { isAutomaticRecovery } from '../pace/automatic-pace.ts';
import type { Rest } from './plan-types.ts';

/** The work that can go on at each degree of rest. */
const toleratedWork: Readonly<Record<Exclude<Rest, 'none'>, readonly WorkKind[]>> = {
  cluster: ['settling', 'visit', 'delivery', 'rebuild', 'installation'],
  work: ['settling'],
  all: [],
};

export const restDegrees: readonly Rest[] = ['none', 'cluster', 'work', 'all'];

/** Whether the system has come to rest as far as a step needs. */
export function isAtRest(world: World, rest: Rest): boolean {
  if (rest === 'none') return true;
  if (isAutomaticRecovery(world) || listRunningCopies(world).length > 0) return false;
  return listWork(world).every(({ kind }) => toleratedWork[rest].includes(kind));
}

/** Whether work is in progress that has a known end, however long it takes. */
export const hasTimedWork = (world: World): boolean =>
  listRunningCopies(world).length > 0 ||
  listWork(world).some(({ kind }) => !['settling', 'join', 'online', 'offline'].includes(kind));
