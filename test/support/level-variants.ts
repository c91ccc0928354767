import { createSession, instantiateLevel, type Session } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';

const MAX_SEED = 500;

/** Starts a built-in level with the first seed that selects a variant. */
export function startVariant(levelId: string, variant: string): Session {
  const level = getBuiltInLevel(levelId);
  for (let seed = 1; seed <= MAX_SEED; seed += 1)
    if (instantiateLevel(level, seed).drawn?.includes(variant) === true)
      return createSession({ level, seed });
  throw new Error(`No seed selects ${variant} in ${levelId}.`);
}
