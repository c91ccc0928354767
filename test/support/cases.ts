import { readdirSync } from 'node:fs';
import type { CompiledLevel } from '#levels';
import { instantiateLevel } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';

/** The IDs of the built-in levels that declare causes. */
export const caseIds = readdirSync(new URL('../../levels/', import.meta.url)).filter(
  (name) => /^\d/.test(name) && getBuiltInLevel(name).setup.causes !== undefined,
);

/** Returns the first seed whose run includes the cause. */
export function findSeedWithCause(level: CompiledLevel, causeId: string): number {
  for (let seed = 1; seed <= 1000; seed++)
    if (instantiateLevel(level, seed).setup.causes?.some(({ id }) => id === causeId)) return seed;
  throw new Error(`No seed of ${level.id} includes the cause ${causeId}.`);
}
