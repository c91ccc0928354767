import { createSession, instantiateLevel, type Session } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';

const MAX_SEED = 500;

/** Starts a built-in level with the first seed that selects all the given variants. */
export function startVariant(levelId: string, ...variants: readonly string[]): Session {
  const level = getBuiltInLevel(levelId);
  for (let seed = 1; seed <= MAX_SEED; seed += 1) {
    const { drawn = [] } = instantiateLevel(level, seed);
    if (variants.every((variant) => drawn.includes(variant))) return createSession({ level, seed });
  }
  throw new Error(`No seed selects ${variants.join(' and ')} in ${levelId}.`);
}
